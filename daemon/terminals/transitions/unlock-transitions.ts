// State transitions for typing the secret that unlocks a locked job. On a keypad the secret consists of
// digits; on a web page it can be any text. Pure.

import { rowOf } from "../job-selection.ts";
import { maxDigits, type State, type StateNamed } from "../states-and-timeouts.ts";
import { toSecretState } from "./job-list-transitions.ts";
import { refreshMoves } from "./refresh-transitions.ts";
import { isDigit } from "./sign-in-transitions.ts";
import type { Transition, TransitionTable } from "./transition.ts";

/** Timeout for unlocking a document, which includes inspecting it. */
export const unlockMs = 60_000;

function submitSecret(turn: Transition, { visit, job }: StateNamed<"secret">, secret: string): State {
  const waiting = turn.request({ name: "unlock", job, secret, person: visit.person });
  return { name: "secret", visit, job, digits: "", waiting, since: turn.now };
}

export const unlockingMoves: TransitionTable<"secret"> = {
  secret: {
    ...refreshMoves<StateNamed<"secret">>(),
    key: (turn, state, { key }) => {
      const { visit, job, digits } = state;
      if (state.waiting !== undefined) return state;
      if (isDigit(key))
        return { ...toSecretState(visit, job, turn.now), digits: `${digits}${key}`.slice(0, maxDigits) };
      // With no digits typed, # only dismisses the error message.
      if (key === "enter")
        return digits === "" ? toSecretState(visit, job, turn.now) : submitSecret(turn, state, digits);
      return digits === "" ? { name: "job", visit, job } : { ...state, digits: digits.slice(0, -1) };
    },
    secret: (turn, state, { secret }) =>
      state.waiting === undefined && secret !== "" ? submitSecret(turn, state, secret) : state,
    unlocked: (turn, state, { id }) => {
      const { visit, job } = state;
      if (id !== state.waiting) return state;
      const isDocument = rowOf(visit, job)?.job.pin === undefined;
      // An unlocked document is replaced by a decrypted copy, so return to the list, which will show it.
      return turn.fetch(isDocument ? { name: "list", visit } : { name: "job", visit, job });
    },
    failed: (turn, state, { id, problem }) =>
      id === state.waiting ? { ...toSecretState(state.visit, state.job, turn.now), problem } : state,
    tick: (turn, state) =>
      state.waiting !== undefined && turn.now >= state.since + unlockMs
        ? { ...toSecretState(state.visit, state.job, turn.now), problem: { fault: "timeout" } }
        : state,
  },
};
