// Runs periodic tasks. Runs never overlap, and errors are logged instead of thrown.
import type { Clock } from "./clock.ts";
import type { Log } from "./log.ts";

export interface ScheduledTask {
  /** Runs the task now, or joins the current run. */
  runNow(): Promise<void>;
  /** Stops scheduling, and resolves when the current run has ended. */
  stop(): Promise<void>;
}

/** Runs `task` repeatedly, `ms` after the end of each run. The first run is after `ms`. Errors are logged. */
export function runEvery(
  ms: number,
  name: string,
  task: () => Promise<void> | void,
  { clock, log }: { clock: Clock; log: Log },
): ScheduledTask {
  let running: Promise<void> | undefined;
  let stopped = false;
  let cancel = clock.after(ms, () => void run());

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
        if (!stopped) cancel = clock.after(ms, () => void run());
      }
    })();
    return running;
  };

  return {
    runNow: run,
    stop: async () => {
      stopped = true;
      cancel();
      await running;
    },
  };
}
