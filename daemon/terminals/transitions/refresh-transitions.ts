// State transitions that refresh a signed-in screen: when the user's data changes, jobs, credit and prices
// are fetched again. Pure.
import { defined } from "#domain/defined.ts";
import { encodeSizeChanges } from "#domain/jobs/paper/size-change.ts";
import {
  chosenRows,
  offerOf,
  priceOf,
  type Row,
  rowOf,
  totalPriceOf,
  type UserSession,
  withJobs,
  withPrices,
} from "../job-selection.ts";
import { toListState } from "../list-keys.ts";
import { closeCopier } from "../open-copier.ts";
import { isOrdering, rowsToPrint } from "../print-order.ts";
import type { InputNamed, SignedInState, State } from "../states-and-timeouts.ts";
import { listBusyJobs, type Transition } from "./transition.ts";

/**
 * Returns the transitions that keep a signed-in state up to date. Only the response to the latest list or
 * price request is used.
 */
export function refreshMoves<S extends SignedInState>(): {
  readonly changed: (turn: Transition, state: S, input: InputNamed<"changed">) => State;
  readonly listed: (turn: Transition, state: S, input: InputNamed<"listed">) => State;
  readonly priced: (turn: Transition, state: S, input: InputNamed<"priced">) => State;
} {
  return {
    changed: (turn, state, { user }) => (user === state.visit.person.id ? turn.fetch(state) : state),
    listed: (turn, state, input) =>
      input.id === state.visit.listing
        ? withoutRemovedJobs({ ...state, visit: applyListing(turn, state.visit, input) })
        : state,
    priced: (turn, state, { id, prices, elsewhere }) =>
      id === state.visit.pricing
        ? applyPrices(turn, state, withPrices(state.visit, prices, elsewhere))
        : state,
  };
}

/**
 * Stores newly listed jobs and credit in the user's session, and requests their prices. A document shows that the
 * user came to print, so it closes a copier that they have not asked for.
 */
export function applyListing(
  turn: Transition,
  visit: UserSession,
  { jobs, automatic, userCredit, cards, payers, copyPrices, kept, keepsCopierShut }: InputNamed<"listed">,
): UserSession {
  // Jobs of a run that continues are hidden, so that none is released twice.
  const { payers: _before, ...listed } = withJobs(visit, jobs, listBusyJobs(turn.background));
  const cameToPrint = visit.copier === "presumed" && (listed.rows.length > 0 || keepsCopierShut);
  return turn.price({
    ...(cameToPrint ? closeCopier(listed) : listed),
    ...defined({ automatic, userCredit, cards, payers, copyPrices, kept }),
  });
}

/** Drops jobs that no longer exist from a state, and returns to the list if none of its jobs is left. */
function withoutRemovedJobs(state: SignedInState): SignedInState {
  const { visit } = state;
  if ("job" in state && !rowOf(visit, state.job)) return toListState(visit);
  if (state.name === "basket" && chosenRows(visit).length === 0) return toListState(visit);
  if (state.name === "deleting" && state.waiting.length === 0) {
    const jobs = state.jobs.filter((job) => rowOf(visit, job));
    return jobs.length === 0 ? toListState(visit) : { ...state, jobs };
  }
  return state;
}

/**
 * Applies new prices. If the total or a size on the screen changed, records the time of the change, so that a
 * key pressed at that moment does not accept it.
 */
function applyPrices(turn: Transition, state: SignedInState, visit: UserSession): State {
  const rows = (of: UserSession): readonly Row[] =>
    isOrdering(state) ? rowsToPrint({ ...state, visit: of }) : chosenRows(of);
  const before = rows(state.visit);
  const after = rows(visit);
  const hasChanged =
    before.some(priceOf) &&
    before.every((row) => offerOf(row)) &&
    (totalPriceOf(before) !== totalPriceOf(after) || sizesOf(before) !== sizesOf(after));
  return { ...state, visit: hasChanged ? { ...visit, repricedAt: turn.now } : visit };
}

const sizesOf = (rows: readonly Row[]): string =>
  encodeSizeChanges(rows.flatMap((row) => priceOf(row)?.resized ?? []));
