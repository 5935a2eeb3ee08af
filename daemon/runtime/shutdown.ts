// Orderly shutdown: components stop in reverse order of starting, each with a timeout so that none can block
// the exit.
import type { Clock } from "./clock.ts";
import type { Log } from "./logs/log.ts";

export interface Shutdown {
  /** Registers a component. It is stopped before all that were added earlier. */
  add(name: string, stop: () => Promise<void> | void): void;
  /**
   * Stops everything; repeated calls share one run. Resolves to the names of the components that failed or
   * timed out.
   */
  run(reason: string): Promise<readonly string[]>;
  readonly begun: boolean;
}

/** Timeout per step. Well below systemd's 90 s, so that one hanging step leaves time for the others. */
export const stopLimitMs = 10_000;

/** Creates a shutdown sequence in which each step may take up to `limitMs`. */
export function createShutdown({
  clock,
  log,
  limitMs = stopLimitMs,
}: {
  clock: Clock;
  log: Log;
  limitMs?: number;
}): Shutdown {
  const steps: { name: string; stop: () => Promise<void> | void }[] = [];
  let ending: Promise<readonly string[]> | undefined;

  const stopAll = async (reason: string): Promise<readonly string[]> => {
    log.info("stopping", { reason });
    const failed: string[] = [];
    for (let step = steps.pop(); step; step = steps.pop()) {
      const error = await stopOne(step.stop, clock, limitMs);
      if (error === undefined) continue;
      failed.push(step.name);
      log.error("did not stop", { step: step.name, error });
    }
    log.info("stopped", { failed: failed.length });
    return failed;
  };

  return {
    add: (name, stop) => void steps.push({ name, stop }),
    run: (reason) => (ending ??= stopAll(reason)),
    get begun() {
      return ending !== undefined;
    },
  };
}

/** Stops one component. Resolves to its error, or to undefined on success. */
async function stopOne(stop: () => Promise<void> | void, clock: Clock, limitMs: number): Promise<unknown> {
  let cancel = (): void => {};
  const timeout = new Promise<Error>((resolve) => {
    cancel = clock.after(limitMs, () => resolve(new Error(`still running after ${limitMs} ms`)));
  });
  try {
    return await Promise.race([Promise.resolve(stop()).then(() => undefined), timeout]);
  } catch (error) {
    return error ?? new Error("stopped without a reason");
  } finally {
    cancel();
  }
}
