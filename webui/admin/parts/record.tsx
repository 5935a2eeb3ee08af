// The parts of a record's page: its header, its menu of rare actions, its figures and its two columns.
import { ActionIcon, Menu } from "@mantine/core";
import { IconDots } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { type Crumb, Crumbs, useDocumentTitle } from "./frame/page-head.tsx";
import classes from "./record.module.css";

interface RecordHeadProps {
  readonly crumbs: readonly Crumb[];
  /** Initials or a glyph, at the left of the title. */
  readonly picture?: ReactNode;
  /** Dimmed, before the title. */
  readonly code?: string | undefined;
  readonly title: string;
  /** A `StatusBadge` with `isPill`. */
  readonly state?: ReactNode;
  readonly subtitle?: ReactNode;
  /** One sentence on what matters most, below the head. */
  readonly lead?: ReactNode;
  /** The buttons. At most one is filled, and a {@link MoreMenu} comes last. */
  readonly children?: ReactNode;
}

export function RecordHead({
  crumbs,
  picture,
  code,
  title,
  state,
  subtitle,
  lead,
  children,
}: RecordHeadProps) {
  useDocumentTitle(title);
  return (
    <div className={classes.top}>
      <Crumbs crumbs={crumbs} />
      <div className={classes.head}>
        {picture}
        <div className={classes.name}>
          <div className={classes.title}>
            <h1 dir="auto">
              {code !== undefined && <span className={classes.code}>{code} </span>}
              {title}
            </h1>
            {state}
          </div>
          {subtitle && <div className={classes.subtitle}>{subtitle}</div>}
        </div>
        {children && <div className={classes.acts}>{children}</div>}
      </div>
      {lead && <p className={classes.lead}>{lead}</p>}
    </div>
  );
}

/** The "…" button, for rare or destructive actions. Its children are `Menu.Item`s. */
export function MoreMenu({ label, children }: { readonly label?: string; readonly children: ReactNode }) {
  const { say } = useWords();
  return (
    <Menu position="bottom-end" shadow="md" withinPortal={false}>
      <Menu.Target>
        <ActionIcon variant="default" size={32} aria-label={label ?? say("page.more-acts")}>
          <IconDots size={16} aria-hidden />
        </ActionIcon>
      </Menu.Target>
      <Menu.Dropdown>{children}</Menu.Dropdown>
    </Menu>
  );
}

/**
 * A row of a few {@link Figure}s. With `isBare` it has no background and smaller figures, for use below a
 * chart.
 */
export function Figures({ isBare, children }: { readonly isBare?: boolean; readonly children: ReactNode }) {
  return (
    <dl className={classes.figures} data-bare={isBare || undefined}>
      {children}
    </dl>
  );
}

interface FigureProps {
  readonly name: string;
  readonly value: ReactNode;
  /** Dimmed text after the value, such as "left of 100". */
  readonly unit?: ReactNode;
  /** A `StatusBadge` at the right of the name. */
  readonly state?: ReactNode;
  /** A line of dimmed text or a `Bar` below the value. */
  readonly children?: ReactNode;
}

export function Figure({ name, value, unit, state, children }: FigureProps) {
  return (
    <div className={classes.figure}>
      <dt>
        {name}
        {state}
      </dt>
      <dd>
        <b>{value}</b> {unit}
      </dd>
      {children && <dd className={classes.below}>{children}</dd>}
    </div>
  );
}

interface HeadlineProps {
  readonly value: string;
  /** How the figure compares with last year's. */
  readonly change?: { readonly percent: string; readonly sentence: string } | undefined;
}

/** The one large figure of a page. */
export function Headline({ value, change }: HeadlineProps) {
  return (
    <div className={classes.headline}>
      <p className="figures">{value}</p>
      {change && (
        <p>
          <b>{change.percent}</b> {change.sentence}
        </p>
      )}
    </div>
  );
}

/** The timeline on the left and the facts on the right. A narrow screen shows them one below the other. */
export function RecordColumns({
  side,
  children,
}: {
  readonly side: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className={classes.columns}>
      <div>{children}</div>
      <div>{side}</div>
    </div>
  );
}
