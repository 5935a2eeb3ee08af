// Small graphics shown beside a text: a person's initials, an icon on a tinted background, a count, a bar.
import type { Icon } from "@tabler/icons-react";
import type { Tone } from "../../shared/theme.ts";
import { useWords } from "../../shared/words.tsx";
import classes from "./marks.module.css";

export function Initials({ name, isLarge }: { readonly name: string; readonly isLarge?: boolean }) {
  const letters = [...name.matchAll(/(?:^|\s)(\p{L})/gu)].map(([, letter]) => letter);
  const initials = `${letters[0] ?? ""}${letters.length > 1 ? letters.at(-1) : ""}`.toUpperCase();
  // The style sheet draws the letters, so that they are no part of the page's text.
  return (
    <span
      className={classes.initials}
      data-initials={initials}
      data-large={isLarge || undefined}
      aria-hidden
    />
  );
}

export function Glyph({ Icon, tone = "held" }: { readonly Icon: Icon; readonly tone?: Tone }) {
  return (
    <span className={classes.glyph} data-tone={tone}>
      <Icon size={16} stroke={1.6} aria-hidden />
    </span>
  );
}

/** Number beside a heading, a tab or a menu entry. Zero is not shown. */
export function Count({ value, isStrong }: { readonly value: number; readonly isStrong?: boolean }) {
  const { count } = useWords();
  if (value === 0) return null;
  return (
    <span className={classes.count} data-strong={isStrong || undefined}>
      {count(value)}
    </span>
  );
}

interface BarProps {
  readonly value: number;
  /** The value of a full bar. */
  readonly of: number;
  /** Makes the bar amber, for something that will run out. */
  readonly isRunningOut?: boolean;
  /** Leaves out the track, for bars that compare rows instead of showing a part of a whole. */
  readonly isOpen?: boolean;
}

/** Draws a share as a bar. Screen readers skip it, so its number has to stand beside it. */
export function Bar({ value, of, isRunningOut, isOpen }: BarProps) {
  const share = of > 0 ? Math.min(Math.max(value / of, 0), 1) : 0;
  return (
    <span
      className={classes.bar}
      data-running-out={isRunningOut || undefined}
      data-open={isOpen || undefined}
      aria-hidden
    >
      <span style={{ width: `${share * 100}%` }} />
    </span>
  );
}
