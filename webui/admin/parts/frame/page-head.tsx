// Head of every console page: title, hint and action buttons.
import { VisuallyHidden } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { createContext, type ReactNode, useContext, useEffect } from "react";
import { createPortal } from "react-dom";
import { Link } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { PageTitleContext } from "#shared/layout/page-title.ts";
import { Hint } from "#shared/layout/states.tsx";
import classes from "./page-head.module.css";

interface HeadSlot {
  /** The element above the frame's tabs, into which the page's head is drawn. */
  readonly element: HTMLElement | null;
  /** The name of the menu entry, which all of its tabs show as their title. */
  readonly title?: string | undefined;
}

/** Provided by the frame, which keeps its tabs in place while a page loads. */
export const HeadSlotContext = createContext<HeadSlot | undefined>(undefined);

interface Props {
  readonly title?: string;
  /** Short dimmed text beside the title, such as the date. */
  readonly beside?: ReactNode;
  /** A sentence at the top of the page, below the tabs. */
  readonly hint?: string;
  readonly children?: ReactNode;
}

export function PageHead(props: Props) {
  const pageTitle = useContext(PageTitleContext);
  const { title = pageTitle, beside, hint, children } = props;
  useDocumentTitle(title);
  const slot = useContext(HeadSlotContext);
  const visibleTitle = slot?.title ?? title;
  const head = (
    <div className={classes.head}>
      <h1 className={classes.title}>
        {visibleTitle === title ? (
          title
        ) : (
          <>
            <span aria-hidden>{visibleTitle}</span>
            <VisuallyHidden>{title}</VisuallyHidden>
          </>
        )}
      </h1>
      {beside && <span className={classes.beside}>{beside}</span>}
      {children && <div className={classes.acts}>{children}</div>}
    </div>
  );
  return (
    <>
      {slot ? slot.element && createPortal(head, slot.element) : <div className={classes.alone}>{head}</div>}
      {hint !== undefined && <Hint mb="sm">{hint}</Hint>}
    </>
  );
}

export function useDocumentTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Quoin`;
  }, [title]);
}

export interface Crumb {
  readonly at: string;
  readonly label: string;
}

/** Breadcrumbs that lead back from the page of a record, or from a page that has no tab of its own. */
export function Crumbs({ crumbs }: { readonly crumbs: readonly Crumb[] }) {
  const { say } = useWords();
  return (
    <nav className={classes.crumbs} aria-label={say("page.crumbs")}>
      {crumbs.length === 1 && <IconChevronLeft size={12} aria-hidden />}
      {crumbs.map(({ at, label }, index) => (
        <span key={label}>
          {index > 0 && <IconChevronRight size={12} aria-hidden />}
          <Link href={at} dir="auto">
            {label}
          </Link>
        </span>
      ))}
    </nav>
  );
}
