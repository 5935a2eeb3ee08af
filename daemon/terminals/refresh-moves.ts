// Moves of a signed-in screen when the world changes: jobs, credit and prices are fetched again. PURE.
import { defined } from "../domain/defined.ts";
import { listed } from "./list-keys.ts";
import type { InputNamed, SignedInState, State } from "./states.ts";
import type { Transition } from "./transition.ts";
import {
  chosenRows,
  offerOf,
  priceOf,
  type Row,
  rowOf,
  sumOf,
  type Visit,
  withJobs,
  withPrices,
} from "./visit.ts";

/** Returns the moves that keep a signed-in state up to date. Only the answer to the latest listing or pricing counts. */
export function follow<S extends SignedInState>(): {
  readonly changed: (turn: Transition, state: S, input: InputNamed<"changed">) => State;
  readonly listed: (turn: Transition, state: S, input: InputNamed<"listed">) => State;
  readonly priced: (turn: Transition, state: S, input: InputNamed<"priced">) => State;
} {
  return {
    changed: (turn, state, { user }) => (user === state.visit.person.id ? turn.fetch(state) : state),
    listed: (turn, state, input) =>
      input.id === state.visit.listing
        ? withoutGoneJobs({ ...state, visit: relisted(turn, state.visit, input) })
        : state,
    priced: (turn, state, { id, prices, elsewhere }) =>
      id === state.visit.pricing ? repriced(turn, state, withPrices(state.visit, prices, elsewhere)) : state,
  };
}

/** Puts newly listed jobs and credit into a visit, and asks for their prices. */
export function relisted(
  turn: Transition,
  visit: Visit,
  { jobs, automatic, userCredit, cards }: InputNamed<"listed">,
): Visit {
  return turn.price({ ...withJobs(visit, jobs, turn.busy()), ...defined({ automatic, userCredit, cards }) });
}

/** Drops jobs that have gone from a state; returns to the list where none of its jobs is left. */
function withoutGoneJobs(state: SignedInState): SignedInState {
  const { visit } = state;
  if ("job" in state && !rowOf(visit, state.job)) return listed(visit);
  if (state.name === "basket" && chosenRows(visit).length === 0) return listed(visit);
  if (state.name === "deleting" && state.waiting.length === 0) {
    const jobs = state.jobs.filter((job) => rowOf(visit, job));
    return jobs.length === 0 ? listed(visit) : { ...state, jobs };
  }
  return state;
}

/** A total that became another under the person's eyes is marked: it is not accepted in the same breath. */
function repriced(turn: Transition, state: SignedInState, visit: Visit): State {
  const rows = (of: Visit): Row[] =>
    state.name === "job" ? of.rows.filter((row) => row.job.id === state.job) : chosenRows(of);
  const before = rows(state.visit);
  const after = rows(visit);
  const moved = before.some(priceOf) && before.every((row) => offerOf(row)) && sumOf(before) !== sumOf(after);
  return { ...state, visit: moved ? { ...visit, repricedAt: turn.now } : visit };
}
