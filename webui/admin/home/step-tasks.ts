// Merges the unfinished setup steps into the home page's tasks. A step replaces a finding that says the same.
import type { FirstStepView } from "#features/first-run/routes/first-run.ts";
import { isLeftToDo, type StepName } from "../parts/first-steps.ts";
import type { TaskView } from "./task-line.tsx";

export interface StepTask extends FirstStepView {
  readonly kind: "step";
  /** Set if it stands for a finding that needs attention. */
  readonly isUrgent: boolean;
}

/** The findings that only say that a step was not taken. */
const findingsOfStep: Readonly<Partial<Record<StepName, readonly string[]>>> = {
  printer: ["no-printer", "no-queue"],
  prices: ["no-price"],
  backup: ["backup-none", "backup-own-disk"],
};

const saysTheSame = (task: TaskView, step: StepName): boolean =>
  task.kind === "finding" && (findingsOfStep[step]?.includes(task.finding.code) ?? false);

const isAdvice = (task: TaskView): boolean => task.kind === "finding" && task.finding.level !== "needs";

/** Steps come after the tasks and before mere advice. One that replaces an urgent finding takes its place. */
export function addStepTasks(
  tasks: readonly TaskView[],
  steps: readonly FirstStepView[],
): (TaskView | StepTask)[] {
  const pressing = tasks.filter((task) => !isAdvice(task));
  const left = steps.filter(isLeftToDo).map(
    (each): StepTask => ({
      ...each,
      kind: "step",
      isUrgent: pressing.some((task) => saysTheSame(task, each.step)),
    }),
  );
  const replace = (task: TaskView) => left.find(({ step }) => saysTheSame(task, step)) ?? task;
  return [...new Set([...pressing.map(replace), ...left, ...tasks.filter(isAdvice).map(replace)])];
}
