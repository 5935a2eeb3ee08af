// The steps of the setup wizard, and the props that each of them receives.
import type { FirstRunView, FirstStepView } from "../../../daemon/features/first-run/routes/first-run.ts";

export type StepName = FirstStepView["step"];

export const stepNames = [
  "place",
  "printer",
  "prices",
  "person",
  "mail",
  "ready",
] as const satisfies readonly StepName[];

export const wizardUrl = "/admin/first-run";
export const stepUrl = (name: StepName): string => `${wizardUrl}/${name}`;

export interface StepProps {
  readonly run: FirstRunView;
  /** True if the site's records show that this step is done. */
  readonly isDone: boolean;
  /** Goes to the next step, or to the home page once the first run is over. */
  readonly next: () => void;
  readonly back: (() => void) | undefined;
}
