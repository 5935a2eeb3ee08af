// Runs periodic tasks. Runs never overlap, and errors are logged instead of thrown.
import { channel } from "node:diagnostics_channel";
import type { Clock } from "./clock.ts";
import type { Log } from "./logs/log.ts";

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

/** Frequent tasks start on a common beat, so that an idle box wakes once for all of them. */
const beatMs = 1_000;
/** Rarer tasks do more work, which must not add up in one turn of the event loop. */
const maxIntervalOnBeatMs = 10_000;
/** A timer may fire this long before its beat. */
const earlyMs = 5;

/** Shortens the pause of a frequent task, so that it ends on a beat. */
function shortenToBeat(ms: number, now: number): number {
  if (ms <= earlyMs || ms > maxIntervalOnBeatMs) return ms;
  const stepMs = Math.min(ms, beatMs);
  return Math.ceil(Math.floor((now + ms + earlyMs) / stepMs) * stepMs - now);
}

/**
 * Runs `task` repeatedly, `ms` after the end of each run or on the last beat before that. The first run waits as
 * long. A function is asked for each pause. Errors are logged.
 */
export function runEvery(
  ms: number | (() => number),
  name: string,
  task: () => Promise<void> | void,
  { clock, log }: { clock: Clock; log: Log },
): ScheduledTask {
  let running: Promise<void> | undefined;
  let stopped = false;
  let cancel: () => void;

  const planNextRun = (): void => {
    const pauseMs = typeof ms === "number" ? ms : ms();
    cancel = clock.after(shortenToBeat(pauseMs, clock.monotonic()), () => void run());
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
