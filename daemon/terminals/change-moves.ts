// Change for people without an account, whose credit ends soon: what they paid here and did not print comes back in coins, and the rest as a code
// for the desk or the next print. PURE.
import { money } from "../domain/money.ts";
import type { SignedInState, State } from "./states.ts";
import type { Transition, TransitionTable } from "./transition.ts";
import { limitOf, type Visit } from "./visit.ts";

/** Signs out, for guests after their change. */
export function leaving(turn: Transition, state: SignedInState): State {
  const { coins, ...visit } = state.visit;
  const amount = money(Math.min(coins?.amount ?? 0, limitOf(visit) ?? 0));
  if (!visit.person.guest || amount <= 0) return turn.leave(state);
  return { name: "change", visit, waiting: turn.request({ name: "give-back", amount }), since: turn.now };
}

/** Counts a payment by card like coins, for people without an account. */
export const withPayment = (visit: Visit, amount: number): Visit =>
  visit.person.guest
    ? {
        ...visit,
        coins: {
          amount: money((visit.coins?.amount ?? 0) + amount),
          returnable: visit.coins?.returnable ?? false,
        },
      }
    : visit;

export const changeMoves: TransitionTable<"change"> = {
  change: {
    key: (turn, state) => (state.waiting === undefined ? turn.leave(state) : state),
  },
};
