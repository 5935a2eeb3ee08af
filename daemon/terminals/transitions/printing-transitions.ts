// State transitions while jobs print one after another: progress, a stopped printer, a changed price and the
// result, as well as prints that continue after their user has left. Pure.
import { unreachable } from "#domain/bug.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, QueueName } from "#domain/ids.ts";
import { isSentTwice } from "#domain/jobs/duplicate-job.ts";
import { hasStrength } from "#domain/jobs/job.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import { isShortage } from "#domain/jobs/release-step.ts";
import { encodeRuleEffect } from "#domain/limits/rule-effect.ts";
import { isStuck, waitsForTrouble } from "#domain/printers/state-reasons.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { ConfirmedJob } from "../confirmed-job.ts";
import {
  atCheapestPrinter,
  chosenRows,
  findOfferForRest,
  isCheaperElsewhere,
  newUserSession,
  offerOf,
  priceOf,
  type Row,
  sortBySendTime,
  type UserSession,
  withPrices,
} from "../job-selection.ts";
import { restartSelection } from "../list-keys.ts";
import { closeCopier, copyKeyOf } from "../open-copier.ts";
import { offerRest, requestRestPrices, withRestPrices } from "../print-order.ts";
import {
  countdownMsFor,
  type Input,
  inactivityMsFor,
  type PrintRun,
  type Problem,
  type RunJobOutcome,
  readingMs,
  type State,
  type StateNamed,
  stopGiveUpMs,
  type TerminalKey,
} from "../states-and-timeouts.ts";
import { signOutWithChange } from "./coin-change-transitions.ts";
import { openCopier } from "./copier-transitions.ts";
import { toWelcomeState } from "./message-transitions.ts";
import { applyListing } from "./refresh-transitions.ts";
import {
  answerByItself,
  answerByKey,
  askAbout,
  findRefusedJob,
  turnChoices,
  withChoices,
  withSearch,
  withTerms,
} from "./run-questions.ts";
import { isDigit, yieldToCode } from "./sign-in-transitions.ts";
import { isLeftUnasked, type Transition, type TransitionTable, toKept } from "./transition.ts";

/** Starts releasing the user's jobs, one after another. The copier closes until they ask for it again. */
export const beginRun = (
  turn: Transition,
  visit: UserSession,
  orders: readonly ConfirmedJob[],
  options: Partial<Pick<PrintRun, "byCard" | "ended">> = {},
): State =>
  advanceRun(turn, closeCopier(visit), { person: visit.person, left: orders, ended: [], ...options });

/**
 * Builds the request to release a listed job at the price that the user sees. Returns an empty array if the
 * job has no price.
 */
export function orderOf(row: Row): ConfirmedJob[] {
  const offer = offerOf(row);
  const quote = priceOf(row);
  if (!offer || !quote) return [];
  const { id: job, title } = row.job;
  const { ticket, instead } = row;
  const order = {
    job,
    title,
    printer: offer.printer,
    ticket,
    impressions: quote.impressions,
    shown: quote.total,
    effect: encodeRuleEffect(quote),
  };
  return [{ ...order, ...defined({ instead, owner: row.job.owner && row.job.sender.user }) }];
}

/**
 * Says whether a card tap alone prints a queue's documents. The user's setting decides, or the queue's if the
 * user has left it at the default.
 */
const isAutomatic = ({ person, automatic = [] }: UserSession, queue: QueueName): boolean =>
  person.release === "automatic" || (person.release === "default" && automatic.includes(queue));

/**
 * Returns the listed jobs that a card tap prints automatically: those that have a price, were verifiably sent
 * by this user, and were not sent twice. A job whose sender only stated the user's name never prints
 * automatically, and the rest of a stopped print only at another printer and from a proven page.
 */
export const listAutomaticRows = (visit: UserSession): Row[] =>
  listRowsForCard(visit).filter(
    (row) => priceOf(row) && (!row.job.rest || (row.job.rest.certain && findOfferForRest(row))),
  );

export const listRowsForCard = (visit: UserSession): Row[] =>
  sortBySendTime(
    visit.rows.filter(
      ({ job }) =>
        !job.owner &&
        isAutomatic(visit, job.queue) &&
        hasStrength(job.sender.strength, "bound") &&
        !isSentTwice(job),
    ),
  ).map(atCheapestPrinter);

/** Lists the jobs that a card tap leaves waiting because a quota or a budget lacks, so that its result names them. */
export const listAutomaticShortages = (visit: UserSession): RunJobOutcome[] =>
  listRowsForCard(visit).flatMap((row) => {
    const { answer, printer } = offerOf(row) ?? {};
    if (!printer || !isRefusal(answer) || !isShortage(answer)) return [];
    const { job, ticket } = row;
    return { order: { job: job.id, title: job.title, printer, ticket, impressions: 0 }, problem: answer };
  });

/** Builds release requests without a shown price, for jobs that print without the user seeing one. */
export const toUnpricedOrders = (rows: readonly Row[]): ConfirmedJob[] =>
  rows.flatMap(orderOf).map(({ shown: _shown, effect: _effect, ...order }) => order);

/** Starts the next release, or shows the result if there is none. */
function advanceRun(turn: Transition, visit: UserSession, run: PrintRun): State {
  const next = turn.advance(run);
  if (next) return { name: "releasing", visit, run: next };
  return turn.fetch({ name: "result", visit, run, since: turn.now, automatic: run.byCard ?? false });
}

const advanceAfterAnswer = (turn: Transition, visit: UserSession, key: TerminalKey, run: PrintRun): State =>
  advanceRun(turn, { ...visit, answered: { key, at: turn.now } }, run);

type Outcome =
  | { readonly settled: Extract<RunJobOutcome, { settled: unknown }>["settled"] }
  | { readonly problem: Problem }
  | { readonly kept: true };

const withOutcome = ({ current: _, ...run }: PrintRun, order: ConfirmedJob, outcome: Outcome): PrintRun => ({
  ...run,
  ended: [...run.ended, { order, ...outcome }],
});

type ReleaseInput = Extract<Input, { readonly name: "progress" | "ended" | "failed" }>;

/**
 * Updates a print run (one user's jobs, printed in turn) when one of its jobs reports progress, ends or
 * fails. Returns undefined if the input is not about the job that is currently printing.
 */
function applyReleaseInput(run: PrintRun, input: ReleaseInput): PrintRun | undefined {
  const { current } = run;
  if (!current || current.id !== input.id) return undefined;
  switch (input.name) {
    case "ended": {
      if (!input.settled) return withoutCurrent(run);
      const ended = withOutcome(run, current.order, { settled: input.settled });
      // The documents after a stopped print's remainder wait with it, and are not sent into the jam.
      const following = run.left.map((order): RunJobOutcome => ({ order, kept: true, isAfterJam: true }));
      return input.settled.rest ? { ...ended, left: [], ended: [...ended.ended, ...following] } : ended;
    }
    case "failed": {
      const refused = findRefusedJob(run, input);
      // The run was stopped while its jobs were being reserved.
      if (!refused) return withOutcome(run, current.order, { kept: true });
      const { problem } = input;
      const answered =
        isRefusal(problem) && !current.stopping && answerByItself({ ...refused, refusal: problem });
      return answered || withOutcome(refused.run, refused.order, { problem });
    }
    case "progress":
      return { ...run, current: { ...current, progress: input.progress } };
    default:
      return unreachable(input);
  }
}

/** Handles a release's progress, end or failure while its user is signed in. */
function handleReleaseInput(
  turn: Transition,
  state: StateNamed<"releasing"> | StateNamed<"stopped">,
  input: ReleaseInput,
): State {
  const { visit } = state;
  const run = applyReleaseInput(state.run, input);
  if (!run) return state;
  const question = input.name === "failed" && askAbout(turn, state, input);
  if (question) return question;
  const isAway = hasWalkedAway(turn, state);
  // Nobody pressed a key here, so the owner may be at another printer. Their list must not stay open.
  const hasLeftRest = state.name === "stopped" && input.name === "ended" && input.settled?.rest !== undefined;
  if (hasLeftRest && !isAway) return advanceRun(turn, encryptSession(turn, visit), run);
  if (!run.current) return isAway ? continueInBackground(turn, state, run) : advanceRun(turn, visit, run);
  if (isStuck(run.current.progress ?? {}) && !run.current.stopping) {
    const since = state.name === "stopped" ? state.since : turn.now;
    return requestRestPrices(turn, { name: "stopped", visit, run, since });
  }
  return isAway ? continueInBackground(turn, state, run) : { name: "releasing", visit, run };
}

/**
 * Whether to offer the user the option of cancelling a print. It is offered once the printer has been stopped
 * for long enough, which is decided by the code that sends jobs to printers, and at once if the printer has
 * not taken the job.
 */
export const mayStop = ({ current }: PrintRun): boolean =>
  current?.progress?.mayStop === true || current?.progress?.state === "waiting";

/**
 * Whether the printer has stopped and the terminal has been idle for so long that the next key press might
 * come from another person.
 */
export const isDeserted = (state: State, now: number): state is StateNamed<"stopped"> =>
  state.name === "stopped" && now >= state.visit.touchedAt + inactivityMsFor(state.visit);

/**
 * Whether the user may be clearing the jam of their own print, or is waiting for the printer to wake up. Inactivity
 * then signs nobody out. Behind any other trouble it does, and so stops a print that would come out unattended.
 */
export function isMendingOrWaking(state: State): boolean {
  if (state.name !== "stopped") return false;
  const { state: printState, reasons = [], ahead } = state.run.current?.progress ?? {};
  return printState !== "waiting" || (ahead === undefined && reasons.includes("printer-unreachable"));
}

/**
 * Cancels the print. If the job's owner seems to have left the terminal, the person who cancels sees only how
 * this job ends, and none of the owner's other data.
 */
export function stopPrinting(turn: Transition, state: StateNamed<"stopped">): State {
  const { visit } = state;
  const run = turn.stop(state.run);
  if (!isDeserted(state, turn.now)) return { name: "releasing", visit, run };
  turn.tell(run, [...state.run.ended.filter(isLeftUnasked), ...state.run.left.map(toKept)]);
  return { name: "releasing", visit: encryptSession(turn, visit), run: { ...run, ended: [] } };
}

const encryptSession = ({ now }: Transition, { person, coins }: UserSession): UserSession => ({
  ...newUserSession(person, now),
  ...defined({ coins: person.guest && coins }),
  sealed: true,
});

/** Takes a job that has not begun out of its run, so that the terminal no longer counts it or says that it waits. */
export function dropQueuedJob(turn: Transition, job: JobId): State {
  const drop = (run: PrintRun): PrintRun => ({ ...run, left: run.left.filter((order) => order.job !== job) });
  const dropIn = <S extends State>(state: S): S =>
    "run" in state ? { ...state, run: drop(state.run) } : state;
  turn.background = turn.background.map(drop);
  const { state } = turn.session;
  return state.name === "countdown" ? { ...state, under: dropIn(state.under) } : dropIn(state);
}

const withoutCurrent = ({ current: _, ...run }: PrintRun): PrintRun => run;

/**
 * Says whether the user has walked away from a stopped printer. If so, the user is signed out when the
 * printer resumes, so that the next person does not see the user's job list.
 */
const hasWalkedAway = (turn: Transition, state: StateNamed<"releasing"> | StateNamed<"stopped">): boolean =>
  state.name === "stopped" &&
  turn.now >= state.visit.touchedAt + inactivityMsFor(state.visit) + countdownMsFor(state.visit);

const isLeftWaiting = (outcome: RunJobOutcome): boolean =>
  "settled" in outcome ? outcome.settled.heldAgain : outcome.order.impressions > 0;

function continueInBackground(
  turn: Transition,
  { visit }: { readonly visit: UserSession },
  run: PrintRun,
): State {
  const next = run.current ? run : turn.advance(run);
  if (next) return signOutWithChange(turn, { name: "releasing", visit, run: next });
  turn.tell(run, run.ended.filter(isLeftWaiting));
  return signOutWithChange(turn, { name: "list", visit });
}

/**
 * Removes the printed jobs from the list before it is fetched again, so that a digit cannot select one of
 * them.
 */
function withoutPrinted(visit: UserSession, run: PrintRun): UserSession {
  const printed = new Set(
    run.ended.flatMap((ended) => ("settled" in ended && !ended.settled.heldAgain ? [ended.order.job] : [])),
  );
  return { ...visit, rows: visit.rows.filter(({ job }) => !printed.has(job.id)) };
}

export const isRunComplete = ({ ended }: PrintRun): boolean =>
  ended.every((each) => "settled" in each && each.settled.impressions >= each.order.impressions);

/**
 * Returns when the session ends after a print; no input delays that. There is more time if something did not print
 * as expected, or if a visitor has money to take back.
 */
export function resultEndOf({ visit, run, since }: StateNamed<"result">): number {
  const hasCredit = (visit.userCredit?.balance ?? 0) > 0;
  const needsTime = !isRunComplete(run) || (visit.person.guest && (visit.coins || hasCredit));
  return since + (needsTime ? inactivityMsFor(visit) : 0) + countdownMsFor(visit);
}

/** Leads from the result of a print to the list, after any messages that are still unread. */
export function showList(turn: Transition, visit: UserSession): State {
  const opened = toWelcomeState(turn, visit);
  return opened.name === "list" ? turn.fetch(opened) : opened;
}

export const releasingMoves: TransitionTable<
  "releasing" | "stopped" | "price-changed" | "question" | "result"
> = {
  releasing: {
    progress: handleReleaseInput,
    ended: handleReleaseInput,
    failed: handleReleaseInput,
    key: (turn, state, { key }) => (key === "back" ? signOutWithChange(turn, state) : state),
  },
  stopped: {
    priced: (_turn, state, input) => withRestPrices(state, input),
    progress: handleReleaseInput,
    ended: handleReleaseInput,
    failed: handleReleaseInput,
    key: (turn, state, { key }) => {
      if (key === "back") return signOutWithChange(turn, state);
      if (key === "3" && state.run.current?.progress?.resumable) return stopPrinting(turn, state);
      return key === "2" && mayStop(state.run) ? stopPrinting(turn, state) : state;
    },
    tick: (turn, state) => (turn.now >= state.since + stopGiveUpMs ? signOutWithChange(turn, state) : state),
  },
  "price-changed": {
    key: (turn, state, { key }) => {
      const { visit, run, order, since } = state;
      const skipped = withOutcome(run, order, { kept: true });
      // Let a digit key select a job as on the job list, unless the run has more to print or a refusal to show.
      const isOver = run.left.length === 0 && !run.ended.some(isLeftUnasked);
      const again = isOver ? restartSelection(withoutPrinted(visit, run), key) : undefined;
      if (again) return turn.fetch(again);
      if ((key !== "enter" && key !== "back") || turn.now < since + readingMs) return state;
      return advanceAfterAnswer(turn, visit, key, key === "back" ? skipped : withTerms(state, state));
    },
  },
  question: {
    key: (turn, state, { key }) => {
      const { visit, run, order, since } = state;
      const isEarly = turn.now < since + readingMs;
      // The further digits of a code that was typed at the question before must not answer this one.
      if (isEarly && run.choices && isDigit(key)) return { ...state, since: turn.now };
      if (key === "0") return turnChoices(turn, state);
      const answered = key === "back" ? withOutcome(run, order, { kept: true }) : answerByKey(state, key);
      return answered && !isEarly ? advanceAfterAnswer(turn, visit, key, answered) : state;
    },
    search: (turn, state, { text }) => withSearch(turn, state, { search: text, from: 0 }),
    activities: (turn, state, answer) => withChoices(state, turn.now, answer),
  },
  result: {
    changed: (turn, state, { user }) => (user === state.visit.person.id ? turn.fetch(state) : state),
    listed: (turn, state, input) =>
      input.id === state.visit.listing ? { ...state, visit: applyListing(turn, state.visit, input) } : state,
    priced: (turn, state, { id, prices, elsewhere }) => {
      if (id !== state.visit.pricing) return state;
      const visit = withPrices(state.visit, prices, elsewhere);
      const rest = offerRest(visit, state.run);
      if (rest) return rest;
      // If the card tap started printing automatically, also print the jobs that were still being analysed at
      // the time of the tap. Jobs that were already tried are printed again only if the user confirms.
      const tried = new Set(state.run.ended.map(({ order }) => firstPartOf(order.job)));
      const fresh = state.automatic
        ? listAutomaticRows(visit).filter(
            (row) => !tried.has(firstPartOf(row.job.id)) && !isCheaperElsewhere(row),
          )
        : [];
      return fresh.length === 0
        ? { ...state, visit }
        : advanceRun(turn, visit, { ...state.run, left: toUnpricedOrders(fresh) });
    },
    key: (turn, state, { key }) => {
      const { visit, since } = state;
      const isDone = key === "enter" && visit.rows.length === 0;
      if (key === "back" || (isDone && !visit.copier)) return signOutWithChange(turn, state);
      // A # that was pressed once too often for the print must not open the copier.
      if (isDone && turn.now < since + readingMs) return state;
      if (isDone || key === copyKeyOf(visit)) return openCopier(turn, visit) ?? state;
      if (key === "enter") return showList(turn, visit);
      const again = restartSelection(visit, key);
      return again && chosenRows(again.visit).length > 0
        ? turn.fetch(again)
        : (yieldToCode(turn, state, key) ?? state);
    },
  },
};

/** Stops a run whose user is gone if it waits behind a jam, because nobody can tell when it would come out. */
function stopIfBehindJam(turn: Transition, run: PrintRun): PrintRun {
  const { progress, stopping } = run.current ?? {};
  if (stopping || progress?.ahead === undefined || !waitsForTrouble(progress)) return run;
  turn.tell(run, run.left.map(toKept));
  return turn.stop(run);
}

/**
 * Users can leave the terminal while their jobs are still printing. This passes a job's progress or result to
 * those background print runs. Returns true if the input belonged to one of them.
 */
export function applyToBackgroundRuns(turn: Transition, input: Input): boolean {
  if (input.name !== "progress" && input.name !== "ended" && input.name !== "failed") return false;
  const found = turn.background.find((run) => run.current?.id === input.id);
  const after = found && applyReleaseInput(found, input);
  if (!found || !after) return false;
  if (!found.current?.stopping || found.current.isUnasked)
    turn.tell(after, after.ended.slice(found.ended.length).filter(isLeftWaiting));
  const next = after.current ? stopIfBehindJam(turn, after) : turn.advance(after);
  if (next && !after.current) turn.unwatched(next);
  turn.background = turn.background.flatMap((run) => (run !== found ? [run] : next ? [next] : []));
  return true;
}
