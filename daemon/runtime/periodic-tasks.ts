// Runs periodic tasks. Runs never overlap, and errors are logged instead of thrown.
import { channel } from "node:diagnostics_channel";
import type { Clock } from "./clock.ts";
import type { Log } from "./log.ts";

export interface ScheduledTask {
  /** Runs the task now, or joins the current run. */
  runNow(): Promise<void>;
  /** Stops scheduling, and resolves when the current run has ended. */
  stop(): Promise<void>;
}

/** The next run of a periodic task. */
export interface PlannedRun {
  readonly name: string;
  task(): Promise<void> | void;
  /** Drops this run. The task then waits until something calls `runNow`. */
  cancel(): void;
  stop(): Promise<void>;
}

/**
 * Announces each {@link PlannedRun}, so that a benchmark can list a box's timers and fire them one by one.
 */
const plannedRuns = channel("quoin:planned-run");

/** Runs `task` repeatedly, `ms` after the end of each run. The first run is after `ms`. Errors are logged. */
export function runEvery(
  ms: number,
  name: string,
  task: () => Promise<void> | void,
  { clock, log }: { clock: Clock; log: Log },
): ScheduledTask {
  let running: Promise<void> | undefined;
  let stopped = false;
  let cancel: () => void;

  const planNextRun = (): void => {
    cancel = clock.after(ms, () => void run());
    plannedRuns.publish({ name, task, cancel, stop } satisfies PlannedRun);
  };

  const run = (): Promise<void> => {
    if (running) return running;
    if (stopped) return Promise.resolve();
    cancel();
    running = (async () => {
      try {
        await task();
      } catch (error) {
        log.error("scheduled work failed", { work: name, error });
      } finally {
        running = undefined;
        if (!stopped) planNextRun();
      }
    })();
    return running;
  };

  const stop = async (): Promise<void> => {
    stopped = true;
    cancel();
    await running;
  };

  planNextRun();
  return { runNow: run, stop };
}
