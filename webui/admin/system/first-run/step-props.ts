// Props that every step of the setup wizard receives.
import type { FirstRunView } from "../../../../daemon/features/system/routes/first-run.ts";

export interface StepProps {
  readonly run: FirstRunView;
  /** Number of this step, starting at 1. */
  readonly step: number;
  /** Advances to the next step, passing on the printer or user that this step created. */
  readonly next: (created?: { readonly printer?: string; readonly person?: string }) => void;
  readonly back?: () => void;
}
