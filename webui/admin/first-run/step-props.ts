// The props that each step of the setup wizard receives.
import type { FirstRunView } from "#features/first-run/routes/first-run.ts";
import type { PlaceKind, placePresets } from "#words/place-kinds.ts";

/** The kind of place and who pays there, as chosen in the first step. */
export interface PlaceChoice {
  readonly kind: PlaceKind;
  readonly payers: (typeof placePresets)[PlaceKind]["payers"];
}

export interface StepProps {
  readonly choice: PlaceChoice;
  readonly choose: (choice: PlaceChoice) => void;
  /** The number of the card that was last shown to the wizard. */
  readonly card: string | undefined;
  readonly setCard: (number: string | undefined) => void;
  readonly run: FirstRunView;
  /** True if the site's records show that this step is done. */
  readonly isDone: boolean;
  /** Goes to the next step, or to the home page once the first run is over. */
  readonly next: () => void;
  readonly back: (() => void) | undefined;
}
