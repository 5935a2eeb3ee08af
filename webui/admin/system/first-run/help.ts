// Places in the manual for the first run.
import type { HelpAddress } from "../../../help/chapters.ts";

/** Places for the steps of the first run, in their order. */
export const helpOfStep: readonly HelpAddress[] = (
  ["code", "place", "network", "printer", "calibration", "prices", "person", "ready"] as const
).map((heading): HelpAddress => `first-run#${heading}`);
