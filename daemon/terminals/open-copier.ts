// When a session has the copier and the coin slot open. People who came to print often walk away without signing
// out, so they must neither pay for the next person's copies nor get that person's coins. Pure.
import type { UserSession } from "./job-selection.ts";
import { isSignedIn, type SignedInState, type State } from "./states-and-timeouts.ts";

const copyKey = "9";

export const isCopierOpen = ({ copier }: UserSession): boolean => copier === "presumed" || copier === "asked";

/** Returns the keypad key that opens the copier, unless it is open already or the key belongs to the list. */
export const copyKeyOf = ({ copier, rows }: UserSession): string | undefined =>
  copier === "closed" && rows.length < Number(copyKey) ? copyKey : undefined;

export const closeCopier = (visit: UserSession): UserSession =>
  visit.copier ? { ...visit, copier: "closed" } : visit;

/** Says whether coins and copied pages delay the sign-out. */
export const isProlongedByDevices = ({ name, visit }: SignedInState): boolean =>
  isCopierOpen(visit) || name === "card-sale";

/** Says whether the coin slot is open for the person who is signed in. */
export function takesCoins(state: State): boolean {
  if (state.name === "countdown") return isProlongedByDevices(state.under);
  if (!isSignedIn(state) || state.visit.sealed || state.name === "change") return false;
  // If nothing was printed, credit may be what is missing.
  if (state.name === "result") return !state.run.ended.some((outcome) => "settled" in outcome);
  return !("run" in state);
}
