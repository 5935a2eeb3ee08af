// Runs the self-test of printing while a new system is on trial, for the status by which the updater judges it.
import { isFault } from "../../../runtime/faults.ts";
import type { Log } from "../../../runtime/log.ts";
import type { SelfTestState } from "./trial.ts";
import type { Updates } from "./updates.ts";

interface TrialParts {
  readonly updates: Pick<Updates, "state">;
  readonly selfTest: () => Promise<void>;
  readonly log: Log;
}

/** Begins the test at once. The answer tells its state without waiting, and repeats a test that failed; undefined: no system is on trial. */
export function selfTestOnTrial({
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
      // The disk is as full under the former system.
      state = isFault(error, "disk-full") ? "passed" : "failed";
    } finally {
      isRunning = false;
    }
  };
  const look = async (): Promise<SelfTestState | undefined> => {
    const update = await updates.state().catch(() => undefined);
    if (update?.state !== "trying") return undefined;
    if (state !== "passed" && !isRunning) void run();
    return state;
  };
  void look();
  return look;
}
