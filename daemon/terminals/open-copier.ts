// How long a session keeps the copier open for somebody who has only printed. They often walk away without signing
// out, and would pay for the next person's copies. Pure.
import type { UserSession } from "./job-selection.ts";
import { automaticResultMs, inactivityMs, type SignedInState } from "./states-and-timeouts.ts";

/** Says whether the result of a print offers to go on with copies. */
export const offersCopies = ({ asksCopies, copied, sealed }: UserSession): boolean =>
  asksCopies === true || (copied !== undefined && !copied.obstacle && !sealed);

/** Returns when a user times out who has printed beside a copier and copied nothing; undefined for anybody else. */
export function findDeadlineAfterPrint(state: SignedInState): number | undefined {
  const { person, copied, coins, touchedAt } = state.visit;
  if (copied?.pages !== 0 || person.moreTime) return undefined;
  if (state.name === "releasing" && !state.run.byCard) return touchedAt + inactivityMs;
  if (state.name !== "result") return undefined;
  // A card that printed by itself may have been shown in order to copy, and a visitor has change to take.
  const needsTime = state.automatic || (person.guest && coins) || touchedAt > state.since;
  return needsTime ? Math.max(state.since, touchedAt) + inactivityMs : state.since + automaticResultMs;
}
