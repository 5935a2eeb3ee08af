// A section of a page: a heading and its content, separated from the previous section by space and a thin
// line.
import { Stack } from "@mantine/core";
import type { ReactNode } from "react";
import { PageLink } from "#shared/links.tsx";
import classes from "./section.module.css";

interface Props {
  readonly title: string;
  /** Element id, so that a URL fragment can link to the section. */
  readonly id?: string;
  /** A count or a short dimmed text beside the heading. */
  readonly beside?: ReactNode;
  /** A link or buttons at the right of the heading. */
  readonly aside?: ReactNode;
  /** Leaves out the line above the section, for example where two sections are side by side. */
  readonly isBare?: boolean;
  readonly children: ReactNode;
}

/**
 * Scrolls to the section that the URL names, by its fragment or as a group of settings. The browser follows a
 * fragment only to an element that is there when the page loads.
 */
function revealIfLinked(section: HTMLElement | null): void {
  const linked = new URLSearchParams(location.search).get("settings") ?? location.hash.slice(1);
  if (section?.id && section.id === linked) section.scrollIntoView({ block: "center" });
}

export function Section({ title, id, beside, aside, isBare, children }: Props) {
  return (
    <section className={classes.section} id={id} ref={revealIfLinked} data-bare={isBare || undefined}>
      <div className={classes.head}>
        <h2>{title}</h2>
        {beside && <span className={classes.beside}>{beside}</span>}
        {aside && <div className={classes.aside}>{aside}</div>}
      </div>
      <Stack gap="sm">{children}</Stack>
    </section>
  );
}

/** A link to the page that has more on a section's subject. */
export const SectionLink = (props: { readonly href: string; readonly children: string }) => (
  <PageLink fz={13} fw={500} {...props} />
);
