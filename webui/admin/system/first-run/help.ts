// Manual sections for the steps of the setup wizard.
import type { HelpAddress } from "../../../help/chapters.ts";

/** Help sections for the steps of the setup wizard, in order. */
export const helpByStep: readonly HelpAddress[] = (
  ["code", "place", "network", "printer", "calibration", "prices", "person", "ready"] as const
).map((heading): HelpAddress => `first-run#${heading}`);
