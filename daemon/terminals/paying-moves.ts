// Moves of a user whose credit lacks something and who pays it by card: the amount is approved whole, then the print begins. PURE.
import { withPayment } from "./change-moves.ts";
import { noneChosen } from "./list-keys.ts";
import { beginRun, orderOf } from "./release-moves.ts";
import { cardPayMs, type State } from "./states.ts";
import type { Transition, TransitionTable } from "./transition.ts";
import { missingFor, type Row, type Visit } from "./visit.ts";

/** Begins to pay what the credit lacks by card. undefined: no card pays here, or others pay for these documents. */
export function payingByCard(turn: Transition, visit: Visit, rows: readonly Row[]): State | undefined {
  if (!visit.cards || rows.some(({ job }) => job.owner)) return undefined;
  const amount = missingFor(visit, rows);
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
        ? beginRun(turn, withPayment(noneChosen(state.visit), state.amount), state.orders)
        : state,
    failed: (turn, state, { id, problem }) =>
      id === state.id ? turn.fetch({ name: "notice", visit: state.visit, problem }) : state,
    key: (turn, state, { key }) => {
      if (key === "back") turn.tell({ name: "cancel-card" });
      return state;
    },
    tick: (turn, state) => (turn.now >= state.since + cardPayMs ? turn.leave(state) : state),
  },
};
