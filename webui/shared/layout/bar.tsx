// The bar that stands beside a number.
import classes from "./bar.module.css";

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
