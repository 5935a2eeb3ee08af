// Moves of a user who chooses among their jobs: which, where; deleting; and the step to printing. PURE.
import { defined } from "../domain/defined.ts";
import type { JobId } from "../domain/ids.ts";
import { type Refusal, refuse } from "../domain/refusal.ts";
import { follow, relisted } from "./refresh-moves.ts";
import { begunAgain, listed, looked, noneChosen, pressedOnList } from "./list-keys.ts";
import { automaticRows, beginRun, orderOf, unseen } from "./release-moves.ts";
import {
  answerMs,
  isSignedIn,
  messageMs,
  mostBackground,
  type Problem,
  readingMs,
  type PrintRun,
  type Session,
  type SignedInState,
  type State,
  type StateNamed,
} from "./states.ts";
import { welcome } from "./message-moves.ts";
import { payingByCard } from "./paying-moves.ts";
import type { TransitionTable, Transition } from "./transition.ts";
import {
  atNextPrinter,
  chosenRows,
  covered,
  isDearer,
  missingFor,
  offerOf,
  priceOf,
  refusalOf,
  rowOf,
  type Row,
  type Visit,
  withPrices,
} from "./visit.ts";

const notice = (visit: Visit, problem: Problem): State => ({ name: "notice", visit, problem });

export const choosingMoves: TransitionTable<"opening" | "list" | "basket" | "deleting" | "notice"> = {
  opening: {
    listed: (turn, state, input) => {
      if (input.id !== state.visit.listing) return state;
      const { messages = [], asksCopies } = input;
      const visit = {
        ...state.visit,
        ...defined({ asksCopies }),
        ...(messages.length === 0 ? {} : { messages }),
      };
      return { ...state, visit: relisted(turn, visit, input) };
    },
    priced: (turn, state, { id, prices, elsewhere }) => {
      if (id !== state.visit.pricing) return state;
      const visit = withPrices(state.visit, prices, elsewhere);
      const rows = state.automatic ? automaticRows(visit) : [];
      if (rows.length === 0 || turn.background.length >= mostBackground) return welcome(turn, visit);
      return rows.some(isDearer)
        ? askedFirst(turn, visit)
        : beginRun(turn, visit, unseen(rows), { byCard: true });
    },
    failed: (turn, state, { id, problem }) =>
      id === state.visit.listing || id === state.visit.pricing ? shutOut(turn, state, problem) : state,
    tick: (turn, state) =>
      turn.now >= state.since + answerMs ? shutOut(turn, state, { fault: "timeout" }) : state,
  },
  list: {
    ...follow<StateNamed<"list">>(),
    key: (turn, { visit }, { key }) => pressedOnList(turn, visit, key),
  },
  basket: {
    ...follow<StateNamed<"basket">>(),
    key: (turn, state, { key }) => {
      const { visit } = state;
      const again = takesCard(visit) ? begunAgain(visit, key) : undefined;
      if (again) return again;
      const ids = chosenRows(visit).map((row) => row.job.id);
      if (key === "back") return listed(visit);
      if (key === "4") return asking(turn, visit, ownOf(visit, ids)) ?? state;
      if (key === "5") return { name: "basket", visit: atNextPrinter(visit, ids, turn.session.printers) };
      return key === "enter" ? accept(turn, state, chosenRows(visit)) : state;
    },
  },
  deleting: {
    ...follow<StateNamed<"deleting">>(),
    key: (turn, state, { key }) => {
      if (state.waiting.length > 0) return state;
      if (key === "back") return listed(state.visit);
      if (key !== "enter") return state;
      const waiting = state.jobs.map((job) => turn.request({ name: "delete", job, person: state.visit.person }));
      return { ...state, waiting, since: turn.now };
    },
    deleted: (turn, state, { id }) => answered(turn, state, id),
    failed: (turn, state, { id, problem }) => answered(turn, state, id, problem),
    tick: (turn, state) =>
      state.waiting.length > 0 && turn.now >= state.since + answerMs
        ? turn.fetch({ name: "notice", visit: state.visit, problem: { fault: "timeout" } })
        : state,
  },
  notice: {
    ...follow<StateNamed<"notice">>(),
    key: (turn, { visit }, { key }) => {
      // # tries again what was chosen; a digit begins anew.
      const next =
        key === "back" || visit.rows.length === 0
          ? listed(visit)
          : (begunAgain(visit, key) ?? pressedOnList(turn, visit, key));
      return isSignedIn(next) ? turn.fetch(next) : next;
    },
  },
};

/** State that asks for the secret of a locked job. */
export const askedFor = (visit: Visit, job: JobId, now: number): StateNamed<"secret"> => ({
  name: "secret",
  visit,
  job,
  digits: "",
  since: now,
});

/** Somewhere else it costs less: the card alone prints nothing before its owner has seen the price here, and said yes with # or the card again. */
function askedFirst(turn: Transition, visit: Visit): State {
  const shown: Visit = { ...asByCard(visit), asked: turn.now };
  const { yes } = turn.session;
  const isYes = yes?.person === visit.person.id && yes.to === told(shown);
  if (isYes) return accept(turn, { name: "basket", visit: shown }, chosenRows(shown), { byCard: true });
  // Digits change a document on its own page. Beside others they still choose one: the basket lets them.
  return shown.rows.length === 1 ? looked(shown) : { name: "basket", visit: shown };
}

/** Chooses the jobs that the card alone would print, at the printers where they would go. */
function asByCard(visit: Visit): Visit {
  const theirs = new Map(automaticRows(visit).map((row) => [row.job.id, { ...row, chosen: true }]));
  return { ...visit, rows: visit.rows.map((row) => theirs.get(row.job.id) ?? { ...row, chosen: false }) };
}

/** Says whether the card, shown again, prints what is on the screen: its owner was asked, and has changed nothing since. */
export function takesCard(visit: Visit): boolean {
  const unchanged = visit.rows.map(({ at: _, ...row }) => ({ ...row, ticket: row.job.ticket }));
  return visit.asked !== undefined && told(visit) === told(asByCard({ ...visit, rows: unchanged }));
}

/** Meaning of a card that is shown again where its owner was asked. */
export function yesOf(state: State, now: number): Session["yes"] {
  const seen = state.name === "countdown" ? state.under : state;
  if (seen.name !== "job" && seen.name !== "basket") return undefined;
  const { person, asked } = seen.visit;
  return asked === undefined || now < asked + readingMs
    ? undefined
    : { person: person.id, to: told(seen.visit) };
}

/** Summary of a choice: jobs, printers, options and prices. */
const told = (visit: Visit): string => JSON.stringify(chosenRows(visit).flatMap(orderOf));

/** Signs out with a reason, since nothing can be shown. */
function shutOut(turn: Transition, state: SignedInState, problem: Problem): State {
  turn.leave(state);
  return { name: "message", problem, until: turn.now + messageMs };
}

/** Returns the state that asks before jobs are deleted; undefined: there is none to delete. */
export const asking = (turn: Transition, visit: Visit, jobs: readonly JobId[]): State | undefined =>
  jobs.length === 0 ? undefined : { name: "deleting", visit, jobs, waiting: [], since: turn.now };

/** Keeps the user's own jobs: only owners delete their documents. */
export const ownOf = (visit: Visit, jobs: readonly JobId[]): readonly JobId[] =>
  jobs.filter((job) => !rowOf(visit, job)?.job.owner);

function answered(
  turn: Transition,
  state: StateNamed<"deleting">,
  id: number,
  problem = state.problem,
): State {
  if (!state.waiting.includes(id)) return state;
  const waiting = state.waiting.filter((waited) => waited !== id);
  if (waiting.length > 0) return { ...state, waiting, ...(problem ? { problem } : {}) };
  return turn.fetch(
    problem ? { name: "notice", visit: noneChosen(state.visit), problem } : listed(noneChosen(state.visit)),
  );
}

/** The person said yes to what they see. What cannot be printed is said, never tried; what the credit does not cover stays. */
export function accept(
  turn: Transition,
  state: SignedInState,
  rows: readonly Row[],
  how?: Pick<PrintRun, "byCard">,
): State {
  const { visit } = state;
  if (visit.repricedAt !== undefined && turn.now < visit.repricedAt + readingMs) return state;
  if (turn.session.printers.length === 0)
    return notice(visit, refuse("no-such-thing", { kind: "printer", name: "" }));
  if (turn.background.length >= mostBackground) return notice(visit, refuse("printer-busy"));
  if (rows.some((row) => !offerOf(row))) return state;
  const printable = rows.filter(priceOf);
  const refusal = rows.map(refusalOf).find((refused) => refused);
  if (printable.length === 0) {
    for (const row of rows) tellRefused(turn, visit, row, refusalOf(row));
    return refusal ? notice(visit, refusal) : state;
  }
  const payable = covered(visit, printable);
  const byCard = payable.length === 0 ? payingByCard(turn, visit, printable) : undefined;
  if (byCard) return byCard;
  if (payable.length === 0) {
    const lack = (of: readonly Row[]): Refusal =>
      refuse("account-limit-reached", { missing: missingFor(visit, of) });
    for (const row of printable) tellRefused(turn, visit, row, lack([row]));
    return notice(visit, lack(printable));
  }
  return beginRun(turn, noneChosen(visit), payable.flatMap(orderOf), how);
}

/** Has a refusal recorded that needed no attempt at a release. */
function tellRefused(turn: Transition, { person }: Visit, row: Row, refusal: Refusal | undefined): void {
  const printer = offerOf(row)?.printer;
  if (refusal && printer !== undefined)
    turn.tell({ name: "refused", job: row.job.id, printer, refusal, person });
}
