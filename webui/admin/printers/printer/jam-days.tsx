// The last thirty days as a strip, in which the days with a jam stand out.
import type { RecordedAlertView } from "#features/printers/routes/printers.ts";
import { dayMs } from "#shared/time-units.ts";
import classes from "./printer-page.module.css";

const daysAgo = Array.from({ length: 30 }, (_, place) => 29 - place);

interface Props {
  readonly alerts: readonly RecordedAlertView[];
  readonly recentJams: number;
}

/** The list below it has the same in words. Draws nothing if `alerts` lacks some of the jams. */
export function JamDays({ alerts, recentJams }: Props) {
  const jams = alerts.filter(({ cause }) => cause === "jam");
  if (recentJams === 0 || jams.length < recentJams) return null;
  const jammed = new Set(jams.map(({ since }) => Math.max(0, Math.floor((Date.now() - since) / dayMs))));
  return (
    <span className={classes.jamDays} aria-hidden>
      {daysAgo.map((days) => (
        <i key={days} data-jam={jammed.has(days) || undefined} />
      ))}
    </span>
  );
}
