// State transitions and views for choosing who pays: for one job, for the selected jobs, or for copies. Pure.
import { defined } from "#domain/defined.ts";
import type { Purse, PurseStanding } from "#domain/limits/purse.ts";
import { placeCharges } from "#words/place-usage.ts";
import { chosenRows, priceOf, type Row, rowOf, type UserSession } from "../job-selection.ts";
import { toReviewState } from "../list-keys.ts";
import { isCopierOpen } from "../open-copier.ts";
import { activityKey, type PayerView, payerKey, payersOnPage } from "../payer-choice.ts";
import type { Header, ScreenOf } from "../screen.ts";
import { isSignedIn, type State, type StateNamed, type TerminalKey } from "../states-and-timeouts.ts";
import { toActivityQuestion } from "./activity-transitions.ts";
import { toListOrCopier } from "./copier-transitions.ts";
import { refreshMoves } from "./refresh-transitions.ts";
import type { Transition, TransitionTable } from "./transition.ts";

type PayerState = StateNamed<"payer">;

const maxPayerKeys = 3;

/** Only its owner chooses who pays for a job. */
const ownRows = (rows: readonly Row[]): readonly Row[] => rows.filter(({ job }) => !job.owner);

/** A job that names a purse which its owner does not have needs the choice even if only one purse is left. */
const hasChoice = ({ payers }: UserSession, rows: readonly Row[]): boolean =>
  (payers?.choices.length ?? 0) > 1 ||
  (payers !== undefined && rows.some((row) => priceOf(row) === undefined));

/** Returns the question of who pays for these jobs, or undefined if there is nothing to choose. */
export function toPayerState(visit: UserSession, rows: readonly Row[]): PayerState | undefined {
  const own = ownRows(rows);
  return own.length > 0 && hasChoice(visit, own)
    ? { name: "payer", visit, jobs: own.map(({ job }) => job.id), page: 0 }
    : undefined;
}

/** Returns the question of who pays for copies, or undefined if there is nothing to choose or no key is free. */
export const toCopyPayerState = (visit: UserSession): PayerState | undefined =>
  visit.rows.length < Number(payerKey) ? askCopyPayer(visit) : undefined;

export const askCopyPayer = (visit: UserSession): PayerState | undefined =>
  isCopierOpen(visit) && visit.payers?.copies !== undefined && hasChoice(visit, [])
    ? { name: "payer", visit, jobs: [], page: 0 }
    : undefined;

/** Lets one of the user's purses pay for further copies. Returns undefined if the copier is shut. */
export function payCopiesBy(turn: Transition, visit: UserSession, wanted: string): State | undefined {
  const purse = visit.payers?.choices.find((each) => each.purse === wanted)?.purse;
  if (purse === undefined || !isCopierOpen(visit)) return undefined;
  turn.emit({ name: "pay-copies-by", purse });
  return turn.fetch(toListOrCopier({ ...visit, copier: "asked" }));
}

const pagesOf = ({ payers }: UserSession): number => Math.ceil((payers?.choices.length ?? 0) / payersOnPage);

const choicesOf = ({ visit, page }: PayerState): readonly PurseStanding[] =>
  visit.payers?.choices.slice(page * payersOnPage, (page + 1) * payersOnPage) ?? [];

function goBack({ visit, jobs: [job, ...others] }: PayerState): State {
  if (job === undefined) return toListOrCopier(visit);
  // A touch opens one job whatever else is selected.
  const isAlone = others.length === 0 && rowOf(visit, job) && !chosenRows(visit).some((row) => row.job.owner);
  return isAlone ? { name: "job", visit, job } : toReviewState(visit);
}

/** Leaves the question, and fetches the jobs and their prices anew. */
function finish(turn: Transition, state: PayerState): State {
  const next = goBack(state);
  return isSignedIn(next) ? turn.fetch(next) : next;
}

/** Has the purse saved as the payer of the question's jobs. */
export const savePayer = (turn: Transition, state: PayerState, purse: Purse): PayerState => ({
  ...state,
  waiting: turn.request({ name: "choose-payer", jobs: state.jobs, purse, person: state.visit.person }),
});

function handleKey(turn: Transition, state: PayerState, key: TerminalKey): State {
  const { visit, jobs, page, waiting } = state;
  if (key === "back") return goBack(state);
  if (waiting !== undefined) return state;
  const [only, another] = jobs;
  if (key === activityKey && only && !another)
    return toActivityQuestion(turn, visit, rowOf(visit, only)) ?? state;
  if (key === "0") return { ...state, page: page + 1 < pagesOf(visit) ? page + 1 : 0 };
  const purse = choicesOf(state)[Number(key) - 1]?.purse;
  if (purse === undefined) return state;
  if (jobs.length > 0) return savePayer(turn, state, purse);
  return payCopiesBy(turn, visit, purse) ?? goBack(state);
}

export const payerMoves: TransitionTable<"payer"> = {
  payer: {
    ...refreshMoves<PayerState>(),
    key: (turn, state, { key }) => handleKey(turn, state, key),
    confirmed: (turn, state, { id }) => (id === state.waiting ? finish(turn, state) : state),
    failed: (turn, state, { id, problem }) =>
      id === state.waiting ? turn.fetch({ name: "notice", visit: state.visit, problem }) : state,
  },
};

/** Returns the purse that pays for all of these jobs; undefined if they differ, or one has no price. */
function commonPurseOf(rows: readonly Row[]): Purse | undefined {
  const [purse, ...others] = new Set(rows.map((row) => priceOf(row) && (priceOf(row)?.purse ?? "credit")));
  return others.length === 0 ? purse : undefined;
}

export const standingOf = ({ payers }: UserSession, purse: Purse | undefined): PurseStanding | undefined =>
  purse && placeCharges()
    ? (payers?.choices.find((choice) => choice.purse === purse) ?? { purse })
    : undefined;

/** Tells a screen who pays for its jobs. Says nothing to a person who only ever pays from their credit. */
export function payerOfRows(
  visit: UserSession,
  rows: readonly Row[],
  keys: string | undefined,
): { readonly payer?: PayerView } {
  const own = ownRows(rows);
  if (!visit.payers || own.length === 0) return {};
  return {
    payer: defined({ pays: standingOf(visit, commonPurseOf(own)), keys: toPayerState(visit, own) && keys }),
  };
}

export const findCopyPayer = (visit: UserSession): PurseStanding | undefined =>
  standingOf(visit, visit.payers?.copies);

/** Lists the payers that have a key on the copier's screen. If there are too many, one key leads to the others. */
export function listCopyPayerKeys(visit: UserSession): Pick<ScreenOf<"list">, "copyPayers"> {
  const { choices = [], copies } = visit.payers ?? {};
  if (!askCopyPayer(visit)) return {};
  if (choices.length <= maxPayerKeys) return { copyPayers: { choices } };
  const [preset, ...others] = choices;
  const second = others.find(({ purse }) => purse === copies) ?? others[0];
  return { copyPayers: { choices: [preset, second].filter((each) => each !== undefined), hasOthers: true } };
}

/** Tells the list who pays for copies at the open copier. */
export function payerOfCopies(visit: UserSession): { readonly payer?: PayerView } {
  const pays = findCopyPayer(visit);
  return pays && isCopierOpen(visit)
    ? { payer: defined({ pays, keys: toCopyPayerState(visit) && payerKey }) }
    : {};
}

/** Returns the budget or the establishment that pays for a listed job. */
export const sharedPayerOf = (visit: UserSession, row: Row): PurseStanding | undefined =>
  standingOf(visit, priceOf(row)?.purse);

export function payerQuestionView(state: PayerState): Omit<ScreenOf<"payer">, keyof Header> {
  const { visit, jobs, page } = state;
  const chosen =
    jobs.length > 0 ? commonPurseOf(jobs.flatMap((job) => rowOf(visit, job) ?? [])) : visit.payers?.copies;
  return {
    state: "payer",
    choices: choicesOf(state),
    page: page + 1,
    pages: pagesOf(visit),
    ...defined({ chosen }),
    ...(jobs.length === 0 ? { copies: true } : {}),
    ...(visit.payers?.hasMore ? { hasMore: true } : {}),
  };
}
