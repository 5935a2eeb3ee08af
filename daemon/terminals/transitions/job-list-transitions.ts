// State transitions for selecting jobs and their printers, deleting jobs, and starting to print. Pure.
import { defined } from "#domain/defined.ts";
import type { JobId } from "#domain/ids.ts";
import { afterRequest, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import {
  affordableRows,
  atNextPrinter,
  chosenRows,
  isCheaperElsewhere,
  missingCreditFor,
  offerOf,
  priceOf,
  type Row,
  refusalOf,
  rowOf,
  type UserSession,
  withPrices,
} from "../job-selection.ts";
import { clearSelection, handleListKey, restartSelection, toListState, toReviewState } from "../list-keys.ts";
import { copyKeyOf } from "../open-copier.ts";
import { payerKey } from "../payer-choice.ts";
import {
  isSignedIn,
  maxBackgroundRuns,
  type PrintRun,
  type Problem,
  readingMs,
  requestTimeoutMs,
  type SignedInState,
  type State,
  type StateNamed,
  type TerminalSession,
  withoutCountdown,
} from "../states-and-timeouts.ts";
import { startCardPayment } from "./bank-card-transitions.ts";
import { signOutWithChange } from "./coin-change-transitions.ts";
import { askActivityOrList, openCopier } from "./copier-transitions.ts";
import { confirmsCopies } from "./copy-question-transitions.ts";
import { findPersonAskedForCard, toWelcomeState } from "./message-transitions.ts";
import { toCopyPayerState, toPayerState } from "./payer-transitions.ts";
import {
  beginRun,
  listAutomaticRows,
  listAutomaticShortages,
  listRowsForCard,
  orderOf,
  toUnpricedOrders,
} from "./printing-transitions.ts";
import { applyListing, refreshMoves } from "./refresh-transitions.ts";
import { toPagesState } from "./rest-transitions.ts";
import type { Transition, TransitionTable } from "./transition.ts";

const notice = (visit: UserSession, problem: Problem): State => ({ name: "notice", visit, problem });

export const choosingMoves: TransitionTable<"opening" | "list" | "basket" | "deleting" | "notice"> = {
  opening: {
    listed: (turn, state, input) => {
      if (input.id !== state.visit.listing) return state;
      const { messages = [], asksCopies, hasCopier, isLoneReader } = input;
      const visit: UserSession = {
        ...state.visit,
        ...(hasCopier ? { copier: confirmsCopies(turn, state.visit) ? "asked" : "presumed" } : {}),
        ...defined({ asksCopies, isLoneReader }),
        ...(messages.length === 0 ? {} : { messages }),
      };
      return { ...state, visit: applyListing(turn, visit, input) };
    },
    priced: (turn, state, { id, prices, elsewhere }) => {
      if (id !== state.visit.pricing) return state;
      const visit = withPrices(state.visit, prices, elsewhere);
      const rows = state.automatic ? listAutomaticRows(visit) : [];
      if (visit.copier === "asked" || asksForCopierByCard(turn, visit, rows))
        return askActivityOrList(turn, { ...visit, copier: "asked" });
      if (visit.isLoneReader && state.automatic) tellOfRefusedJobs(turn, visit);
      if (rows.length === 0 || turn.background.length >= maxBackgroundRuns)
        return toWelcomeState(turn, visit);
      return rows.some(isCheaperElsewhere)
        ? askBeforePrinting(turn, visit)
        : beginRun(turn, visit, toUnpricedOrders(rows), {
            byCard: true,
            ended: listAutomaticShortages(visit),
          });
    },
    failed: (turn, state, { id, problem }) =>
      id === state.visit.listing || id === state.visit.pricing
        ? signOutWithChange(turn, state, problem)
        : state,
    tick: (turn, state) =>
      turn.now >= state.since + requestTimeoutMs
        ? signOutWithChange(turn, state, { fault: "timeout" })
        : state,
  },
  list: {
    ...refreshMoves<StateNamed<"list">>(),
    key: (turn, { visit }, { key }) =>
      (key === copyKeyOf(visit) && openCopier(turn, visit)) ||
      (key === payerKey && toCopyPayerState(visit)) ||
      handleListKey(turn, visit, key),
    // A box that keeps the document may be ahead of this one, so the list is fetched when it has answered.
    confirmed: (turn, state, { id }) => (id === state.visit.reprinting ? turn.fetch(state) : state),
    failed: (_turn, state, { id, problem }) =>
      id === state.visit.reprinting ? notice(state.visit, problem) : state,
  },
  basket: {
    ...refreshMoves<StateNamed<"basket">>(),
    key: (turn, state, { key }) => {
      const { visit } = state;
      const again = confirmsByCard(visit) ? restartSelection(visit, key) : undefined;
      if (again) return again;
      const ids = chosenRows(visit).map((row) => row.job.id);
      if (key === "back") return toListState(visit);
      if (key === payerKey) return toPayerState(visit, chosenRows(visit)) ?? state;
      if (key === "4") return toDeletingState(turn, visit, filterOwnJobs(visit, ids)) ?? state;
      if (key === "5") return { name: "basket", visit: atNextPrinter(visit, ids, turn.session.printers) };
      return key === "enter" ? acceptSelection(turn, state, chosenRows(visit)) : state;
    },
  },
  deleting: {
    ...refreshMoves<StateNamed<"deleting">>(),
    key: (turn, state, { key }) => {
      if (state.waiting.length > 0) return state;
      if (key === "back") return toListState(state.visit);
      if (key !== "enter") return state;
      const waiting = state.jobs.map((job) =>
        turn.request({ name: "delete", job, person: state.visit.person }),
      );
      return { ...state, waiting, since: turn.now };
    },
    deleted: (turn, state, { id }) => handleDeletionResult(turn, state, id),
    failed: (turn, state, { id, problem }) => handleDeletionResult(turn, state, id, problem),
    tick: (turn, state) =>
      state.waiting.length > 0 && turn.now >= state.since + requestTimeoutMs
        ? turn.fetch({ name: "notice", visit: state.visit, problem: { fault: "timeout" } })
        : state,
  },
  notice: {
    ...refreshMoves<StateNamed<"notice">>(),
    key: (turn, { visit }, { key }) => {
      // The # key retries the selected jobs; a digit starts a new selection.
      const next =
        key === "back" || visit.rows.length === 0
          ? toListState(visit)
          : (restartSelection(visit, key) ?? handleListKey(turn, visit, key));
      return isSignedIn(next) ? turn.fetch(next) : next;
    },
  },
};

/**
 * Says whether the user has shown their card again, although the copier is shut and the card can print
 * nothing. At a terminal without keys, that is the way to the copier.
 */
function asksForCopierByCard(
  { session: { yes } }: Transition,
  visit: UserSession,
  rows: readonly Row[],
): boolean {
  const isShownAgain = yes?.person === visit.person.id && yes.to === undefined;
  return isShownAgain && visit.copier === "closed" && affordableRows(visit, rows).length === 0;
}

/** A reader without a screen says by a message why a card leaves a job waiting, and asks for its approval. */
function tellOfRefusedJobs(turn: Transition, visit: UserSession): void {
  for (const row of listRowsForCard(visit)) {
    const refusal = offerOf(row)?.obstacles && refusalOf(row);
    if (!refusal || refusal.refused === "rule-approval-awaited") continue;
    recordRefusal(turn, visit, row, refusal);
    turn.emit({ name: "tell", job: row.job.id, refusal: afterRequest(refusal), person: visit.person });
  }
}

/** State that asks for the secret of a locked job. */
export const toSecretState = (visit: UserSession, job: JobId, now: number): StateNamed<"secret"> => ({
  name: "secret",
  visit,
  job,
  digits: "",
  since: now,
});

/**
 * Used when a job costs less at another printer. Instead of printing automatically, shows the price at this
 * terminal and waits for the # key or a second tap of the card.
 */
function askBeforePrinting(turn: Transition, visit: UserSession): State {
  const preselected: UserSession = { ...selectAutomaticJobs(visit), asked: turn.now };
  const { yes } = turn.session;
  const isConfirmed = yes?.person === visit.person.id && yes.to === summarizeSelection(preselected);
  if (isConfirmed)
    return acceptSelection(turn, { name: "basket", visit: preselected }, chosenRows(preselected), {
      byCard: true,
    });
  // With several jobs, show the basket (the summary of the selected jobs), where digit keys still select
  // jobs. On the screen of a single job, digit keys would change that job's options instead.
  return preselected.rows.length === 1 ? toReviewState(preselected) : { name: "basket", visit: preselected };
}

/** Selects the jobs that a card tap would print automatically, at the printers where they would go. */
function selectAutomaticJobs(visit: UserSession): UserSession {
  const automatic = new Map(listAutomaticRows(visit).map((row) => [row.job.id, { ...row, chosen: true }]));
  return { ...visit, rows: visit.rows.map((row) => automatic.get(row.job.id) ?? { ...row, chosen: false }) };
}

/**
 * Whether a second card tap counts as confirming the print on the screen. It does if the terminal asked the
 * user to confirm, and the user has changed nothing since.
 */
export function confirmsByCard(visit: UserSession): boolean {
  const unchanged = visit.rows.map(({ at: _, ...row }) => ({ ...row, ticket: row.job.ticket }));
  return (
    visit.asked !== undefined &&
    summarizeSelection(visit) === summarizeSelection(selectAutomaticJobs({ ...visit, rows: unchanged }))
  );
}

/**
 * Returns what a second card tap would mean in this state. It means nothing before the user has had time to read
 * the question, nor during a print, when people tap again out of impatience.
 */
export function pendingConfirmationOf(state: State, now: number): TerminalSession["yes"] {
  const current = withoutCountdown(state);
  if (!isSignedIn(current) || current.visit.sealed) return undefined;
  const { person, asked } = current.visit;
  if (current.name === "list" || current.name === "result") return { person: person.id };
  if (current.name === "told") return findPersonAskedForCard(current) ? undefined : { person: person.id };
  if (current.name !== "job" && current.name !== "basket") return undefined;
  return asked === undefined || now < asked + readingMs
    ? undefined
    : { person: person.id, to: summarizeSelection(current.visit) };
}

/** A comparable summary of the selection: jobs, printers, options and prices. */
const summarizeSelection = (visit: UserSession): string => JSON.stringify(chosenRows(visit).flatMap(orderOf));

/**
 * Returns the state that asks for confirmation before jobs are deleted, or undefined if there are none to
 * delete.
 */
export const toDeletingState = (
  turn: Transition,
  visit: UserSession,
  jobs: readonly JobId[],
): State | undefined =>
  jobs.length === 0 ? undefined : { name: "deleting", visit, jobs, waiting: [], since: turn.now };

/** Filters out other people's jobs, because only owners may delete documents. */
export const filterOwnJobs = (visit: UserSession, jobs: readonly JobId[]): readonly JobId[] =>
  jobs.filter((job) => !rowOf(visit, job)?.job.owner);

function handleDeletionResult(
  turn: Transition,
  state: StateNamed<"deleting">,
  id: number,
  problem = state.problem,
): State {
  if (!state.waiting.includes(id)) return state;
  const waiting = state.waiting.filter((waited) => waited !== id);
  if (waiting.length > 0) return { ...state, waiting, ...(problem ? { problem } : {}) };
  return turn.fetch(
    problem
      ? { name: "notice", visit: clearSelection(state.visit), problem }
      : toListState(clearSelection(state.visit)),
  );
}

/**
 * Starts printing the jobs that the user has confirmed. A job that cannot be printed is reported and never
 * tried. Jobs that the credit does not cover stay held.
 */
export function acceptSelection(
  turn: Transition,
  state: SignedInState,
  rows: readonly Row[],
  { paysRest, ...options }: Pick<PrintRun, "byCard"> & { readonly paysRest?: true } = {},
): State {
  const { visit } = state;
  if (visit.repricedAt !== undefined && turn.now < visit.repricedAt + readingMs) return state;
  if (turn.session.printers.length === 0) return notice(visit, notFound("printer", ""));
  if (turn.background.length >= maxBackgroundRuns) return notice(visit, refuse("printer-busy"));
  if (rows.some((row) => !offerOf(row))) return state;
  const unsure = rows.find(({ ticket }) => ticket.resumeAt?.suggested);
  if (unsure) return toPagesState(visit, unsure);
  const printable = rows.filter(priceOf);
  const refusal = rows.map(refusalOf).find((refused) => refused);
  if (printable.length === 0) {
    for (const row of rows) recordRefusal(turn, visit, row, refusalOf(row));
    return refusal ? notice(visit, afterRequest(refusal)) : state;
  }
  const payable = affordableRows(visit, printable);
  const lacksCredit = paysRest ? payable.length < printable.length : payable.length === 0;
  const paying = lacksCredit ? startCardPayment(turn, visit, printable) : undefined;
  if (paying || paysRest) return paying ?? state;
  if (payable.length === 0) {
    const creditRefusal = (of: readonly Row[]): Refusal =>
      refuse("account-limit-reached", { missing: missingCreditFor(visit, of) });
    for (const row of printable) recordRefusal(turn, visit, row, creditRefusal([row]));
    return notice(visit, creditRefusal(printable));
  }
  return beginRun(turn, clearSelection(visit), payable.flatMap(orderOf), options);
}

/** Records why a job cannot be printed, when the terminal found that out without trying to print it. */
function recordRefusal(
  turn: Transition,
  { person }: UserSession,
  row: Row,
  refusal: Refusal | undefined,
): void {
  const printer = offerOf(row)?.printer;
  if (refusal && printer !== undefined)
    turn.emit({ name: "refused", job: row.job.id, printer, ticket: row.ticket, refusal, person });
}
