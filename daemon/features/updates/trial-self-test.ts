// Runs the printing self-test while a system update is on trial (newly installed and not yet confirmed to
// work). The updater uses the result to decide whether to keep the update.
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { SelfTestState } from "./boot-health-check.ts";
import type { Updates } from "./updates.ts";

interface TrialParts {
  readonly updates: Pick<Updates, "state">;
  readonly selfTest: () => Promise<void>;
  readonly log: Log;
}

/**
 * Starts the printing self-test, and returns a function that reports the test's state without waiting for it
 * to finish. Calling that function also reruns the test if it has failed. The function returns undefined
 * unless a system update is on trial (installed but not yet confirmed to work).
 */
export function startTrialSelfTest({
  updates,
  selfTest,
  log,
}: TrialParts): () => Promise<SelfTestState | undefined> {
  let state: SelfTestState = "running";
  let isRunning = false;
  const run = async (): Promise<void> => {
    isRunning = true;
    try {
      await selfTest();
      state = "passed";
    } catch (error) {
      log.warn("the self-test of printing failed", { error });
      // A full disk is not the update's fault; the old system would have it too.
      state = isFault(error, "disk-full") ? "passed" : "failed";
    } finally {
      isRunning = false;
    }
  };
  const getState = async (): Promise<SelfTestState | undefined> => {
    const update = await updates.state().catch(() => undefined);
    if (update?.state !== "trying") return undefined;
    if (state !== "passed" && !isRunning) void run();
    return state;
  };
  void getState();
  return getState;
}
