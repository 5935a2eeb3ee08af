// Properties of every step of the first run.
import type { FirstRunView } from "../../../../daemon/features/system/routes/first-run.ts";

export interface StepProps {
  readonly run: FirstRunView;
  /** Its place among the steps, from 1. */
  readonly step: number;
  /** Goes on to the next step, with what was made in this one. */
  readonly next: (made?: { readonly printer?: string; readonly person?: string }) => void;
  readonly back?: () => void;
}
