// Moves of a user who types the secret of a locked job: digits on a keypad, any word on a page. PURE.
import { askedFor } from "./list-moves.ts";
import { follow } from "./refresh-moves.ts";
import { isDigit } from "./sign-in-moves.ts";
import { mostDigits, type State, type StateNamed, unlockMs } from "./states.ts";
import type { TransitionTable, Transition } from "./transition.ts";
import { rowOf } from "./visit.ts";

function tried(turn: Transition, { visit, job }: StateNamed<"secret">, secret: string): State {
  const waiting = turn.request({ name: "unlock", job, secret, person: visit.person });
  return { name: "secret", visit, job, digits: "", waiting, since: turn.now };
}

export const unlockingMoves: TransitionTable<"secret"> = {
  secret: {
    ...follow<StateNamed<"secret">>(),
    key: (turn, state, { key }) => {
      const { visit, job, digits } = state;
      if (state.waiting !== undefined) return state;
      if (isDigit(key))
        return { ...askedFor(visit, job, turn.now), digits: `${digits}${key}`.slice(0, mostDigits) };
      // Without a digit it says that the problem was read.
      if (key === "enter") return digits === "" ? askedFor(visit, job, turn.now) : tried(turn, state, digits);
      return digits === "" ? { name: "job", visit, job } : { ...state, digits: digits.slice(0, -1) };
    },
    secret: (turn, state, { secret }) =>
      state.waiting === undefined && secret !== "" ? tried(turn, state, secret) : state,
    unlocked: (turn, state, { id }) => {
      const { visit, job } = state;
      if (id !== state.waiting) return state;
      const isDocument = rowOf(visit, job)?.job.pin === undefined;
      // An open copy replaces a locked document: the list knows it.
      return turn.fetch(isDocument ? { name: "list", visit } : { name: "job", visit, job });
    },
    failed: (turn, state, { id, problem }) =>
      id === state.waiting ? { ...askedFor(state.visit, state.job, turn.now), problem } : state,
    tick: (turn, state) =>
      state.waiting !== undefined && turn.now >= state.since + unlockMs
        ? { ...askedFor(state.visit, state.job, turn.now), problem: { fault: "timeout" } }
        : state,
  },
};
