// State transitions for paying missing credit by bank card: the whole amount is approved first, then printing
// starts. Pure.

import { missingCreditFor, type Row, type UserSession } from "../job-selection.ts";
import { clearSelection } from "../list-keys.ts";
import { cardPayMs, type State } from "../states-and-timeouts.ts";
import { signOutWithChange, withPayment } from "./coin-change-transitions.ts";
import { beginRun, orderOf } from "./printing-transitions.ts";
import type { Transition, TransitionTable } from "./transition.ts";

/**
 * Starts a card payment for the missing credit. Returns undefined if this terminal takes no cards, or some of
 * the documents are other people's.
 */
export function startCardPayment(
  turn: Transition,
  visit: UserSession,
  rows: readonly Row[],
): State | undefined {
  if (!visit.cards || rows.some(({ job }) => job.owner)) return undefined;
  const amount = missingCreditFor(visit, rows);
  return {
    name: "paying",
    visit,
    orders: rows.flatMap(orderOf),
    amount,
    id: turn.request({ name: "pay-by-card", user: visit.person.id, amount }),
    since: turn.now,
  };
}

export const payingMoves: TransitionTable<"paying"> = {
  paying: {
    paid: (turn, state, { id }) =>
      id === state.id
        ? beginRun(turn, withPayment(clearSelection(state.visit), state.amount), state.orders)
        : state,
    failed: (turn, state, { id, problem }) =>
      id === state.id ? turn.fetch({ name: "notice", visit: state.visit, problem }) : state,
    key: (turn, state, { key }) => {
      if (key === "back") turn.emit({ name: "cancel-card" });
      return state;
    },
    tick: (turn, state) => (turn.now >= state.since + cardPayMs ? signOutWithChange(turn, state) : state),
  },
};
