// The steps that make a new site ready to print, as the first run and the home page's checklist show them.
import { isWalkIn, type PlaceKind } from "./place-kind.ts";
import { precautionSteps } from "./precautions.ts";

/** The place, a printer, its terminal, people, who pays, ways to pay, a library's own two, mail, backups, and a first print. */
export const firstSteps = [
  "place",
  "printer",
  "terminal",
  "person",
  "prices",
  "payment",
  "patrons",
  "photocopy",
  "mail",
  "backup",
  "ready",
] as const;
export type FirstStep = (typeof firstSteps)[number];

/** What an administrator can take off the home page for good. */
export const declinableSteps = [...firstSteps, ...precautionSteps] as const;
export type DeclinableStep = (typeof declinableSteps)[number];

/**
 * Lists the steps of a kind of place. One that is open to all sets up ways to pay, where the others import
 * people. A library also connects its library system, and sets up its terminal with its copier and coins.
 * One that charges nothing needs no way to pay, and has no money to lose.
 */
export function firstStepsOf(kind: PlaceKind, charges: boolean): FirstStep[] {
  const needless: FirstStep[] = [isWalkIn(kind) ? "person" : "payment"];
  if (kind !== "library") needless.push("patrons", "photocopy");
  else if (charges) needless.push("terminal");
  if (!charges) needless.push("payment", "photocopy", "backup");
  return firstSteps.filter((step) => !needless.includes(step));
}
