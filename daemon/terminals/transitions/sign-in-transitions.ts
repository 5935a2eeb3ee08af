// State transitions before a user is signed in: by card, code or login, and the PIN. Pure.
import { defined } from "#domain/defined.ts";
import {
  entryMs,
  type InputNamed,
  maxDigits,
  messageMs,
  type Problem,
  passwordEntryMs,
  requestTimeoutMs,
  type SignedInState,
  type State,
  type TerminalKey,
} from "../states-and-timeouts.ts";
import { openCopying } from "../walk-up/walk-up-transitions.ts";
import { idleState, type Transition, type TransitionTable } from "./transition.ts";

/**
 * How long a terminal shows that a queue prints here, when a client asks it to identify itself: enough to
 * look around a corridor.
 */
export const identifyMs = 10_000;

/** Says whether a key is one of 0 to 9. */
export const isDigit = (key: TerminalKey): boolean => key !== "enter" && key !== "back";

/**
 * Ends a session because the next person has begun to type their code. Its # would otherwise prolong the session, or
 * open the copier in it. Returns undefined for a visitor, who may have change to take.
 */
export function yieldToCode(turn: Transition, state: SignedInState, key: TerminalKey): State | undefined {
  if (!isDigit(key) || state.visit.person.guest) return undefined;
  turn.leaveForNextPerson(state);
  return { name: "code", digits: key, touchedAt: turn.now };
}

const toMessageState = (turn: Transition, problem: Problem): State => ({
  name: "message",
  problem,
  until: turn.now + messageMs,
});
const timeoutProblem: Problem = { fault: "timeout" };

const startLogin = (turn: Transition, _state: State, { login, secret }: InputNamed<"login">): State => ({
  name: "checking",
  id: turn.request({ name: "sign-in-by-login", login, secret }),
  since: turn.now,
  whole: true,
});

const checkCardSecret = (turn: Transition, card: string, secret: string): State => ({
  name: "checking",
  id: turn.request({ name: "sign-in-by-card-and-secret", number: card, secret }),
  since: turn.now,
  whole: true,
  card,
});

const refuseCard = (turn: Transition, _state: State, { problem }: InputNamed<"unusable-card">): State =>
  toMessageState(turn, problem);

export const signingInMoves: TransitionTable<
  "idle" | "identify" | "code" | "checking" | "card-secret" | "pin" | "checking-pin" | "message"
> = {
  idle: {
    "unusable-card": refuseCard,
    login: startLogin,
    key: (turn, state, { key }) =>
      isDigit(key) ? { name: "code", digits: key, touchedAt: turn.now } : state,
    identify: (turn, _state, { queue }) => ({ name: "identify", queue, until: turn.now + identifyMs }),
    "buy-card": (turn, _state, { price }) => ({
      name: "checking",
      id: turn.request({ name: "begin-sale" }),
      since: turn.now,
      price,
    }),
  },
  identify: {
    "unusable-card": refuseCard,
    login: startLogin,
    key: (turn, _state, { key }) =>
      isDigit(key) ? { name: "code", digits: key, touchedAt: turn.now } : idleState,
    identify: (turn, _state, { queue }) => ({ name: "identify", queue, until: turn.now + identifyMs }),
    tick: (turn, state) => (turn.now >= state.until ? idleState : state),
  },
  code: {
    login: startLogin,
    key: (turn, state, { key }) => {
      const { digits, vouchers } = state;
      if (digits === "" && !isDigit(key)) return key === "back" ? idleState : state;
      if (key === "enter")
        return {
          name: "checking",
          id: turn.request({ name: "sign-in-by-code", code: digits, ...defined({ vouchers }) }),
          ...defined({ vouchers }),
          since: turn.now,
          // The digits may turn out to be the number of a library card.
          card: digits,
        };
      const typed = key === "back" ? digits.slice(0, -1) : appendDigit(digits, key);
      return typed === "" && !vouchers ? idleState : { ...state, digits: typed, touchedAt: turn.now };
    },
    tick: (turn, state) => (turn.now >= state.touchedAt + entryMs ? idleState : state),
  },
  checking: {
    known: (turn, state, { id, person, paid }) => {
      if (id !== state.id) return state;
      return person.hasPin && !state.whole
        ? { name: "pin", person, digits: "", touchedAt: turn.now }
        : turn.open(person, paid);
    },
    voucher: (turn, state, { id, code, amount }) =>
      id === state.id
        ? { name: "code", digits: "", touchedAt: turn.now, vouchers: { ...state.vouchers, [code]: amount } }
        : state,
    "walked-up": (turn, state, input) => (input.id === state.id ? openCopying(turn, input) : state),
    buyer: (turn, state, { id, person, paid }) =>
      id === state.id && state.price !== undefined ? turn.openSale(person, state.price, paid) : state,
    failed: (turn, state, { id, problem }) => {
      if (id !== state.id) return state;
      const { card, whole } = state;
      const asking = whole ? ["sign-in-failed"] : ["card-needs-secret", "patron-needs-pin"];
      const asksSecret = "refused" in problem && asking.includes(problem.refused);
      return card !== undefined && asksSecret
        ? { name: "card-secret", card, digits: "", touchedAt: turn.now, problem }
        : toMessageState(turn, problem);
    },
    tick: (turn, state) =>
      turn.now >= state.since + requestTimeoutMs ? toMessageState(turn, timeoutProblem) : state,
  },
  "card-secret": {
    login: startLogin,
    secret: (turn, { card }, { secret }) => checkCardSecret(turn, card, secret),
    key: (turn, { card, digits }, { key }) => {
      if (key === "back" && digits === "") return idleState;
      if (key === "enter" && digits !== "") return checkCardSecret(turn, card, digits);
      const typed = isDigit(key) ? appendDigit(digits, key) : digits.slice(0, -1);
      return { name: "card-secret", card, digits: typed, touchedAt: turn.now };
    },
    tick: (turn, state) => (turn.now >= state.touchedAt + passwordEntryMs ? idleState : state),
  },
  pin: {
    key: (turn, { person, digits }, { key }) => {
      if (key === "back")
        return digits === ""
          ? idleState
          : { name: "pin", person, digits: digits.slice(0, -1), touchedAt: turn.now };
      if (key !== "enter")
        return { name: "pin", person, digits: appendDigit(digits, key), touchedAt: turn.now };
      // Ignore an empty PIN, which would only cost the user one of their attempts.
      if (digits === "") return { name: "pin", person, digits, touchedAt: turn.now };
      return {
        name: "checking-pin",
        person,
        id: turn.request({ name: "check-pin", user: person.id, pin: digits }),
        since: turn.now,
      };
    },
    tick: (turn, state) => (turn.now >= state.touchedAt + entryMs ? idleState : state),
  },
  "checking-pin": {
    "pin-right": (turn, state, { id }) => (id === state.id ? turn.open(state.person) : state),
    failed: (turn, state, { id, problem }) => {
      if (id !== state.id) return state;
      // After a wrong PIN the user may try again; a locked or closed user only gets the message.
      if ("refused" in problem && problem.refused === "sign-in-failed")
        return { name: "pin", person: state.person, digits: "", touchedAt: turn.now, problem };
      return toMessageState(turn, problem);
    },
    tick: (turn, state) =>
      turn.now >= state.since + requestTimeoutMs ? toMessageState(turn, timeoutProblem) : state,
  },
  message: {
    "unusable-card": refuseCard,
    login: startLogin,
    key: (turn, _state, { key }) =>
      isDigit(key) ? { name: "code", digits: key, touchedAt: turn.now } : idleState,
    tick: (turn, state) => (turn.now >= state.until ? idleState : state),
  },
};

const appendDigit = (digits: string, key: string): string =>
  digits.length < maxDigits ? digits + key : digits;
