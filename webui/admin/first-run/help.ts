// Manual sections for the steps of the setup wizard.
import type { HelpAddress } from "#help/chapters.ts";
import { firstSteps } from "#words/choices.ts";

/** Help sections for the page that creates the administrator, and then for each step. */
export const helpByStep: readonly HelpAddress[] = (["code", ...firstSteps] as const).map(
  (heading): HelpAddress => `first-run#${heading}`,
);
