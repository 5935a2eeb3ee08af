// State transitions for a visitor who buys a card at a terminal: they insert coins, confirm with one key
// press, and the dispensed card becomes theirs. Pure.
import { money } from "#domain/money/money.ts";
import { type SignedInState, type State, type StateNamed, withoutCountdown } from "../states-and-timeouts.ts";
import type { Transition, TransitionTable } from "./transition.ts";

type Sale = StateNamed<"card-sale">;

const paidIn = ({ visit }: Sale): number => visit.coins?.amount ?? 0;

/**
 * Whether the inserted coins cover the price of a card. Even a free card needs one coin, which becomes the
 * card's first credit. Otherwise anyone could empty the dispenser just by pressing a keypad key.
 */
export const isSaleCovered = (sale: Sale): boolean => paidIn(sale) > 0 && paidIn(sale) >= sale.price;

/** Says whether the terminal is in the state in which a visitor buys a card. */
export const isSale = (state: SignedInState): state is Sale => state.name === "card-sale";

/**
 * Whether the sale of a card is in progress. No card signs in during a sale: a tap would abandon the
 * inserted coins, or the tapped card would be mistaken for the one being dispensed.
 */
export const isSaleInProgress = (state: State): boolean => {
  const current = withoutCountdown(state);
  return (
    current.name === "card-sale" && !current.sold && (current.waiting !== undefined || paidIn(current) > 0)
  );
};

/** Cancels the sale and returns all coins that were paid. */
export function cancelSale(turn: Transition, sale: Sale, problem?: StateNamed<"change">["problem"]): State {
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
      if (key === "back") return cancelSale(turn, state);
      if (key !== "enter" || !isSaleCovered(state)) return state;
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
    failed: (turn, state, { id, problem }) =>
      id === state.waiting ? cancelSale(turn, state, problem) : state,
  },
};
