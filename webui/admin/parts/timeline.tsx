// A record's timeline: what happened, newest first, one line each.
import type { Icon } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Tone } from "#shared/layout/theme.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import classes from "./timeline.module.css";

interface TimelineProps {
  /** Name of the list, for screen readers. */
  readonly name: string;
  /** Makes the lines as compact as a table's rows. */
  readonly isTight?: boolean;
  readonly children: ReactNode;
}

export function Timeline({ name, isTight, children }: TimelineProps) {
  return (
    <ol className={classes.timeline} aria-label={name} data-tight={isTight || undefined}>
      {children}
    </ol>
  );
}

interface TimelineItemProps {
  readonly at: number;
  readonly Icon: Icon;
  readonly tone?: Tone;
  readonly title: ReactNode;
  /** Dimmed text after the title, such as the pages and the printer. */
  readonly detail?: ReactNode;
  /** Shown at the right edge, such as an amount or a duration. */
  readonly end?: ReactNode;
  /** Tints the line, because somebody has to act on it. */
  readonly isOpen?: boolean;
  /** Buttons or a form below the line. */
  readonly children?: ReactNode;
}

export function TimelineItem(props: TimelineItemProps) {
  const { at, Icon, tone = "held", title, detail, end, isOpen, children } = props;
  return (
    <li className={classes.item} data-tone={tone} data-open={isOpen || undefined}>
      <div className={classes.time}>
        <RelativeTime at={at} mayWrap />
      </div>
      <span className={classes.dot}>
        <Icon size={14} stroke={1.8} aria-hidden />
      </span>
      <div className={classes.text}>
        <div className={classes.title} dir="auto">
          {title}
        </div>
        {detail && <div className={classes.detail}>{detail}</div>}
        {children && <div className={classes.acts}>{children}</div>}
      </div>
      {end && <div className={classes.end}>{end}</div>}
    </li>
  );
}
