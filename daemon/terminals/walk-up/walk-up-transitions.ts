// State transitions for somebody who photocopies without an account: they pay, copy, and leave with change and a
// receipt. Pure.
import { defined } from "#domain/defined.ts";
import { zero } from "#domain/money/money.ts";
import type { VisitEnding } from "#domain/printers/copy-offer.ts";
import { newUserSession, type UserSession } from "../job-selection.ts";
import {
  cardPayMs,
  type InputNamed,
  isSignedIn,
  readingMs,
  receiptMs,
  type State,
  type StateNamed,
  withoutCountdown,
} from "../states-and-timeouts.ts";
import { toReceiptState, withPayment } from "../transitions/coin-change-transitions.ts";
import type { Transition, TransitionTable } from "../transitions/transition.ts";

/** A code that is worth money stays long enough to find a pen. */
const codeMs = 90_000;
/** Longer than the box waits for its devices, and than full hoppers take. */
export const changeMs = 5 * 60_000;

const hasCode = ({ receipt, unsettled }: VisitEnding): boolean => Boolean(receipt?.voucher ?? unsettled);

/** Returns how long the screen of change and receipt stays. */
export function receiptMsFor({ ending }: StateNamed<"receipt">): number {
  if (!ending) return changeMs;
  return hasCode(ending) ? codeMs : receiptMs;
}

const hasBegun = ({ visit: { coins, copied }, card }: StateNamed<"copying">): boolean =>
  Boolean(card || coins?.amount || copied?.left || copied?.pages);

/** Says whether a visitor's money is at stake, so that nobody else's card or phone may take over the terminal. */
export function holdsVisitorMoney(state: State): boolean {
  const current = withoutCountdown(state);
  if (current.name === "receipt") return !current.ending || hasCode(current.ending);
  if (current.name === "change") return current.waiting !== undefined || current.code !== undefined;
  if (current.name === "copying") return hasBegun(current);
  // A jam can last minutes. If a card ends it, the visitor gets their change with their code.
  if (!isSignedIn(current) || current.name === "stopped") return false;
  const { person, coins, userCredit } = current.visit;
  return person.guest === true && coins !== undefined && userCredit?.spendable !== 0;
}

const isTyping = ({ name }: State): boolean => ["code", "pin", "card-secret"].includes(name);

/** Says whether somebody is typing a code or a PIN, or waiting for its check. */
export const isSigningIn = (state: State): boolean =>
  isTyping(state) || state.name === "checking" || state.name === "checking-pin";

/**
 * Handles the wish to photocopy. A phone also takes over from the screen that showed its QR code. A coin that fell
 * before the slot closed interrupts the typing of a code, so that it does not wait for the next person.
 */
export function startCopying(turn: Transition, state: State, { person }: InputNamed<"photocopy">): State {
  const current = withoutCountdown(state);
  const isFree = ["idle", "identify", "message"].includes(state.name);
  const vouchers = state.name === "code" ? state.vouchers : undefined;
  if (!person)
    return isFree || isTyping(state)
      ? {
          name: "checking",
          id: turn.request({ name: "begin-walk-up", ...defined({ vouchers }) }),
          since: turn.now,
        }
      : state;
  if (current.name === "copying" && !hasBegun(current)) turn.leave(current);
  else if (!isFree) return state;
  return openCopying(turn, { person, paid: zero, isEnding: false });
}

export function openCopying(
  turn: Transition,
  { person, paid, isEnding }: Omit<InputNamed<"walked-up">, "name" | "id">,
): State {
  turn.emit({ name: "signed-in", user: person.id });
  const session: UserSession = { ...newUserSession(person, turn.now), copier: "asked" };
  const visit = paid > 0 ? withPayment(session, paid) : session;
  return isEnding ? toReceiptState(turn, visit) : { name: "copying", visit };
}

/** Ends the copies, on a key, the coin lever or a timeout. A card payment that is awaited is cancelled instead. */
export function stopCopying(turn: Transition, state: StateNamed<"copying">): State {
  if (!state.card) return hasBegun(state) ? toReceiptState(turn, state.visit) : turn.leave(state);
  turn.emit({ name: "cancel-card" });
  return state;
}

export const walkUpMoves: TransitionTable<"copying" | "receipt"> = {
  copying: {
    key: (turn, state, { key }) => (key === "back" ? stopCopying(turn, state) : state),
    "card-amount": (turn, state, { amount }) => {
      if (state.card) return state;
      const id = turn.request({ name: "pay-by-card", user: state.visit.person.id, amount });
      return { name: "copying", visit: state.visit, card: { id, amount, since: turn.now } };
    },
    paid: (turn, state, { id }) =>
      id === state.card?.id
        ? { name: "copying", visit: { ...withPayment(state.visit, state.card.amount), touchedAt: turn.now } }
        : state,
    failed: (turn, state, { id, problem }) => {
      if (id !== state.card?.id) return state;
      const unpaid = "refused" in problem && problem.refused === "card-unsure" ? "unsure" : "declined";
      return { name: "copying", visit: { ...state.visit, touchedAt: turn.now }, unpaid };
    },
    tick: (turn, state) =>
      state.card && turn.now >= state.card.since + cardPayMs ? toReceiptState(turn, state.visit) : state,
  },
  receipt: {
    settled: (turn, state, { id, ending }) => {
      if (id !== state.id) return state;
      return ending.receipt || ending.unsettled ? { ...state, ending, since: turn.now } : turn.leave(state);
    },
    // A key that was pressed twice must not clear a voucher that nobody has read.
    key: (turn, state, { key }) =>
      key === "back" && state.ending && turn.now >= state.since + readingMs ? turn.leave(state) : state,
    tick: (turn, state) => (turn.now >= state.since + receiptMsFor(state) ? turn.leave(state) : state),
  },
};
