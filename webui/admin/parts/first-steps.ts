// The steps of the setup wizard, and their addresses.
import type { FirstStepView } from "#features/first-run/routes/first-run.ts";

export type StepName = FirstStepView["step"];

/** Whether the home page lists a step. A site may well do without a terminal, but not with an untried copier. */
export const isLeftToDo = ({ step, state, copier }: FirstStepView): boolean =>
  state === "waiting" && (step !== "terminal" || copier !== undefined);

export const wizardUrl = "/admin/first-run";
export const stepUrl = (name: StepName): string => `${wizardUrl}/${name}`;
