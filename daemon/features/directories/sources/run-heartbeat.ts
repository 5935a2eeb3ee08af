// Tells the cluster that a long synchronisation is still going on. One that falls silent counts as interrupted.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import { minuteMs } from "#domain/time-units.ts";

interface HeartbeatParts extends Pick<Core, "clock" | "log"> {
  readonly accounting: Pick<Accounting, "execute">;
}

/** Several signs of life may get lost before the run's 15 minutes of silence are over. */
const intervalMs = 3 * minuteMs;

/** Gives signs of life until `work` has ended, and returns its result. */
export function keepRunAlive<T>(
  { accounting, clock, log }: HeartbeatParts,
  { source, run, box }: SourceRun,
  work: Promise<T>,
): Promise<T> {
  const beat = (): void => {
    stop = clock.after(intervalMs, beat);
    accounting
      .execute({ name: "continue-run", by: { kind: "box", name: box }, source, run })
      .catch((error: unknown) => log.warn("a run could not say that it goes on", { source, error }));
  };
  let stop = clock.after(intervalMs, beat);
  return work.finally(() => stop());
}
