// Moves of a visitor without an account who buys a card: coins fall in, one key says yes, and the card that comes out is theirs. PURE.
import { money } from "../domain/money.ts";
import type { SignedInState, State, StateNamed } from "./states.ts";
import type { Transition, TransitionTable } from "./transition.ts";

type Sale = StateNamed<"card-sale">;

const paidIn = ({ visit }: Sale): number => visit.coins?.amount ?? 0;

/** A free card costs a coin, too: it is the first credit. Else one key would empty the dispenser. */
export const isCovered = (sale: Sale): boolean => paidIn(sale) > 0 && paidIn(sale) >= sale.price;

/** Says whether a state is the sale of a card. */
export const isSale = (state: SignedInState): state is Sale => state.name === "card-sale";

/** Says whether a card that is shown now has to wait: it would leave money behind, or be taken for the one that comes. */
export const holdsMoney = (state: State): boolean => {
  const seen = state.name === "countdown" ? state.under : state;
  return seen.name === "card-sale" && !seen.sold && (seen.waiting !== undefined || paidIn(seen) > 0);
};

/** Ends the sale without a card: all that was paid comes back. */
export function givenUp(turn: Transition, sale: Sale, problem?: StateNamed<"change">["problem"]): State {
  const { coins, ...visit } = sale.visit;
  if (!coins || coins.amount <= 0) return turn.leave(sale);
  const waiting = turn.request({ name: "give-back", amount: coins.amount });
  return { name: "change", visit, waiting, since: turn.now, ...(problem ? { problem } : {}) };
}

export const saleMoves: TransitionTable<"card-sale"> = {
  "card-sale": {
    key: (turn, state, { key }) => {
      if (state.waiting !== undefined) return state;
      if (state.sold) return turn.leave(state);
      if (key === "back") return givenUp(turn, state);
      if (key !== "enter" || !isCovered(state)) return state;
      return {
        ...state,
        waiting: turn.request({ name: "sell-card", user: state.visit.person.id }),
        since: turn.now,
      };
    },
    sold: (turn, state, { id, login, credit }) => {
      if (id !== state.waiting) return state;
      const { coins: _, ...visit } = state.visit;
      return {
        name: "card-sale",
        visit: { ...visit, touchedAt: turn.now },
        price: state.price,
        sold: { login, credit: money(credit) },
        since: turn.now,
      };
    },
    failed: (turn, state, { id, problem }) => (id === state.waiting ? givenUp(turn, state, problem) : state),
  },
};
