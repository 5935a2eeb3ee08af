// Tests how the home page merges the remaining setup steps into its tasks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadPlainModule } from "./plain-modules.ts";

interface StepTasks {
  addStepTasks(tasks: readonly object[], steps: readonly object[]): object[];
}

const finding = (code: string, level = "needs") => ({ kind: "finding", finding: { code, level } });

test("a step takes the place of the findings that say the same, and the other steps precede mere advice", async () => {
  const { addStepTasks } = await loadPlainModule<StepTasks>("admin/home/step-tasks.ts");
  const [refund, advice] = [{ kind: "refund" }, finding("no-tls", "advice")];
  const [mail, backup] = ["mail", "backup"].map((step) => ({ step, state: "waiting" }));
  const tasks = [finding("backup-none"), refund, advice];
  assert.deepEqual(addStepTasks(tasks, [{ ...mail }, { ...backup }, { step: "place", state: "done" }]), [
    { ...backup, kind: "step", isUrgent: true },
    refund,
    { ...mail, kind: "step", isUrgent: false },
    advice,
  ]);
  assert.deepEqual(addStepTasks(tasks, []), tasks);
});
