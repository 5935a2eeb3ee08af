// Moves while jobs print, one after the other: progress, a stopped printer, a changed price, the result; and prints of users who left.
// PURE.
import { unreachable } from "../domain/bug.ts";
import { defined } from "../domain/defined.ts";
import type { QueueName } from "../domain/ids.ts";
import { atLeast } from "../domain/job.ts";
import { type Money, money } from "../domain/money.ts";
import { effectOf } from "../domain/rule-effect.ts";
import { isSentTwice } from "../domain/twice.ts";
import {
  type ActivitySearch,
  choicesOnPage,
  countdownFor,
  type OrderEnd,
  type Input,
  type JobAnswer,
  type Order,
  type Problem,
  quietFor,
  readingMs,
  type PrintRun,
  type State,
  type StateNamed,
  stopGiveUpMs,
  type TerminalKey,
} from "./states.ts";
import { leaving } from "./change-moves.ts";
import { withFound } from "./found-activities.ts";
import { begunAgain } from "./list-keys.ts";
import { welcome } from "./message-moves.ts";
import type { TransitionTable, Transition } from "./transition.ts";
import {
  atCheapest,
  bySending,
  isDearer,
  newVisit,
  offerOf,
  priceOf,
  type Row,
  type Visit,
  withJobs,
  withPrices,
} from "./visit.ts";

/** Begins to release the orders of a visit, one after the other. */
export const beginRun = (
  turn: Transition,
  visit: Visit,
  orders: readonly Order[],
  how: Pick<PrintRun, "byCard"> = {},
): State => onward(turn, visit, { person: visit.person, left: orders, ended: [], ...how });

/** Order that a user places by confirming a row at the price they see. */
export function orderOf(row: Row): Order[] {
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
    effect: effectOf(quote),
  };
  return [instead === undefined ? order : { ...order, instead }];
}

/** Says whether the card alone prints the documents of a queue: its user decides, and the queue where they leave it to that. */
const isAutomatic = ({ person, automatic = [] }: Visit, queue: QueueName): boolean =>
  person.release === "automatic" || (person.release === "default" && automatic.includes(queue));

/** Rows that the card alone prints: priced, and surely sent by this user, once; a merely named job never prints by itself. */
export const automaticRows = (visit: Visit): Row[] =>
  bySending(
    visit.rows.filter(
      ({ job }) =>
        !job.owner &&
        isAutomatic(visit, job.queue) &&
        atLeast(job.sender.strength, "bound") &&
        !isSentTwice(job),
    ),
  )
    .map(atCheapest)
    .filter(priceOf);

/** Orders without a price that was shown. */
export const unseen = (rows: readonly Row[]): Order[] =>
  rows.flatMap(orderOf).map(({ shown: _shown, effect: _effect, ...order }) => order);

/** The next order, or the result. */
function onward(turn: Transition, visit: Visit, run: PrintRun): State {
  const next = turn.advance(run);
  if (next) return { name: "releasing", visit, run: next };
  return turn.fetch({ name: "result", visit, run, since: turn.now, automatic: run.byCard ?? false });
}

type Outcome =
  | { readonly settled: Extract<OrderEnd, { settled: unknown }>["settled"] }
  | { readonly problem: Problem }
  | { readonly kept: true };

const closed = ({ current: _, ...run }: PrintRun, order: Order, outcome: Outcome): PrintRun => ({
  ...run,
  ended: [...run.ended, { order, ...outcome }],
});

/** The price and the effect of the rules now, where a release was refused because one of them has changed. */
function newTerms(problem: Problem): { readonly total: Money; readonly effect?: string } | undefined {
  const { total, effect } =
    ("refused" in problem && problem.refused === "price-changed" && problem.with) || {};
  if (typeof total !== "number" || !Number.isSafeInteger(total)) return undefined;
  return { total: money(total), ...(typeof effect === "string" ? { effect } : {}) };
}

/** Question to the owner of a document, which the release waits for. */
function questionIn(
  turn: Transition,
  problem: Problem,
  { job }: Order,
): Pick<StateNamed<"question">, "text" | "activities" | "field"> | undefined {
  if (!("refused" in problem)) return undefined;
  if (problem.refused === "rule-asks") return { text: String(problem.with?.["message"] ?? "") };
  if (problem.refused === "job-field-needed") {
    const field = String(problem.with?.["field"] ?? "");
    return {
      text: String(problem.with?.["name"] ?? ""),
      field,
      activities: searched(turn, job, { search: "", from: 0, field }),
    };
  }
  return problem.refused === "activity-needed"
    ? { text: "", activities: searched(turn, job, { search: "", from: 0 }) }
    : undefined;
}

const searched = (
  turn: Transition,
  job: Order["job"],
  { search, from, field }: Pick<ActivitySearch, "search" | "from"> & { readonly field?: string | undefined },
): ActivitySearch => ({
  found: [],
  total: 0,
  search,
  from,
  id: turn.request({ name: "activities", of: { job }, search, from, ...defined({ field }) }),
});

function answerIn(
  { activities, field, order }: StateNamed<"question">,
  key: TerminalKey,
): JobAnswer | undefined {
  if (!activities) return key === "enter" ? { agreed: true } : undefined;
  const activity = activities.found[Number(key) - 1]?.name;
  if (activity === undefined) return undefined;
  return field === undefined ? { activity } : { fields: { ...order.said?.fields, [field]: activity } };
}

/** The next page of activities, or the first again. */
function nextActivities(
  turn: Transition,
  state: StateNamed<"question">,
  { search, from, total }: ActivitySearch,
): State {
  const next = from + choicesOnPage < total ? from + choicesOnPage : 0;
  return {
    ...state,
    activities: searched(turn, state.order.job, { search, from: next, field: state.field }),
  };
}

type Answer = Extract<Input, { readonly name: "progress" | "ended" | "failed" }>;

/** The run after its printer spoke; undefined when it did not. */
function answer(run: PrintRun, input: Answer): PrintRun | undefined {
  const { current } = run;
  if (!current || current.id !== input.id) return undefined;
  switch (input.name) {
    case "ended":
      return closed(run, current.order, { settled: input.settled });
    case "failed":
      return closed(run, current.order, { problem: input.problem });
    case "progress":
      return { ...run, current: { ...current, progress: input.progress } };
    default:
      return unreachable(input);
  }
}

/** Says whether a user is there to be told. */
function attended(
  turn: Transition,
  state: StateNamed<"releasing"> | StateNamed<"stopped">,
  input: Answer,
): State {
  const { visit } = state;
  const run = answer(state.run, input);
  if (!run) return state;
  // A question would be answered by the next user: the document goes on waiting.
  const isAway = away(turn, state);
  if (input.name === "failed" && !isAway) {
    const terms = newTerms(input.problem);
    const order = state.run.current?.order;
    if (terms && order?.shown !== undefined)
      return { name: "price-changed", visit, run: without(state.run), order, ...terms, since: turn.now };
  }
  const asked = state.run.current?.order;
  const question =
    input.name === "failed" && asked && !isAway ? questionIn(turn, input.problem, asked) : undefined;
  if (question && asked)
    return { name: "question", visit, run: without(state.run), order: asked, ...question, since: turn.now };
  if (!run.current) return isAway ? onwardAlone(turn, state, run) : onward(turn, visit, run);
  if (run.current.progress?.state === "stopped" && !run.current.stopping) {
    return state.name === "stopped" ? { ...state, run } : { name: "stopped", visit, run, since: turn.now };
  }
  return isAway ? onwardAlone(turn, state, run) : { name: "releasing", visit, run };
}

/** Says whether the user may stop a print. Delivery decides when a printer has been stopped long enough to ask. */
export const mayStop = (run: PrintRun): boolean => run.current?.progress?.mayStop ?? false;

/** Says whether a stopped printer's terminal was left alone for so long that the next key may be anybody's. */
export const deserted = (state: State, now: number): state is StateNamed<"stopped"> =>
  state.name === "stopped" && now >= state.visit.touchedAt + quietFor(state.visit);

/** Stops the printer. Who asks for it long after the last key sees how this one job ends, and nothing else of its owner's. */
function stopAsked(turn: Transition, state: StateNamed<"stopped">): State {
  const { visit } = state;
  const run = turn.stop(state.run);
  if (!deserted(state, turn.now)) return { name: "releasing", visit, run };
  return {
    name: "releasing",
    visit: { ...newVisit(visit.person, turn.now), sealed: true },
    run: { ...run, ended: [] },
  };
}

const without = ({ current: _, ...run }: PrintRun): PrintRun => run;

/** Signs out a user who left a stopped printer alone, once it goes on: the next person at the pad must not find their list. */
const away = (turn: Transition, state: StateNamed<"releasing"> | StateNamed<"stopped">): boolean =>
  state.name === "stopped" &&
  turn.now >= state.visit.touchedAt + quietFor(state.visit) + countdownFor(state.visit);

function onwardAlone(turn: Transition, { visit }: { readonly visit: Visit }, run: PrintRun): State {
  const next = run.current ? run : turn.advance(run);
  return turn.leave(next ? { name: "releasing", visit, run: next } : { name: "list", visit });
}

/** The list as it will be once it is fetched: a digit must not mean a document that has come out. */
function withoutPrinted(visit: Visit, run: PrintRun): Visit {
  const printed = new Set(
    run.ended.flatMap((ended) => ("settled" in ended && !ended.settled.heldAgain ? [ended.order.job] : [])),
  );
  return { ...visit, rows: visit.rows.filter(({ job }) => !printed.has(job.id)) };
}

export const releasingMoves: TransitionTable<
  "releasing" | "stopped" | "price-changed" | "question" | "result"
> = {
  releasing: {
    progress: attended,
    ended: attended,
    failed: attended,
    key: (turn, state, { key }) => (key === "back" ? turn.leave(state) : state),
  },
  stopped: {
    progress: attended,
    ended: attended,
    failed: attended,
    key: (turn, state, { key }) => {
      if (key === "back") return turn.leave(state);
      return key === "2" && mayStop(state.run) ? stopAsked(turn, state) : state;
    },
    tick: (turn, state) => (turn.now >= state.since + stopGiveUpMs ? turn.leave(state) : state),
  },
  "price-changed": {
    key: (turn, state, { key }) => {
      const { visit, run, order, total, effect, since } = state;
      const kept = closed(run, order, { kept: true });
      // The key was meant for the list. Others of the run go on first.
      const again = run.left.length === 0 ? begunAgain(withoutPrinted(visit, run), key) : undefined;
      if (again) return turn.fetch(again);
      if (key === "back") return onward(turn, visit, kept);
      if (key !== "enter" || turn.now < since + readingMs) return state;
      return onward(turn, visit, {
        ...run,
        left: [{ ...order, shown: total, ...defined({ effect }) }, ...run.left],
      });
    },
  },
  question: {
    key: (turn, state, { key }) => {
      const { visit, run, order, since } = state;
      if (key === "back") return onward(turn, visit, closed(run, order, { kept: true }));
      if (key === "0" && state.activities && state.activities.total > choicesOnPage)
        return nextActivities(turn, state, state.activities);
      const said = turn.now < since + readingMs ? undefined : answerIn(state, key);
      return said
        ? onward(turn, visit, { ...run, left: [{ ...order, said: { ...order.said, ...said } }, ...run.left] })
        : state;
    },
    search: (turn, state, { text }) =>
      state.activities
        ? {
            ...state,
            activities: searched(turn, state.order.job, { search: text, from: 0, field: state.field }),
          }
        : state,
    activities: (turn, state, answer) => withFound(state, turn.now, answer),
  },
  result: {
    changed: (turn, state, { user }) => (user === state.visit.person.id ? turn.fetch(state) : state),
    listed: (turn, state, { id, jobs, userCredit }) => {
      if (id !== state.visit.listing) return state;
      return {
        ...state,
        visit: turn.price({
          ...withJobs(state.visit, jobs, turn.busy()),
          ...(userCredit ? { userCredit } : {}),
        }),
      };
    },
    priced: (turn, state, { id, prices, elsewhere }) => {
      if (id !== state.visit.pricing) return state;
      const visit = withPrices(state.visit, prices, elsewhere);
      // Jobs that were still being inspected when the card was read are added; those that were tried need a new order.
      const tried = new Set(state.run.ended.map(({ order }) => order.job));
      const fresh = state.automatic
        ? automaticRows(visit).filter((row) => !tried.has(row.job.id) && !isDearer(row))
        : [];
      return fresh.length === 0
        ? { ...state, visit }
        : onward(turn, visit, { ...state.run, left: unseen(fresh) });
    },
    key: (turn, state, { key }) => {
      if (key === "back" || (key === "enter" && state.visit.rows.length === 0 && !state.visit.asksCopies))
        return leaving(turn, state);
      const again = begunAgain(state.visit, key);
      if (again) return turn.fetch(again);
      if (key !== "enter") return state;
      const opened = welcome(turn, state.visit);
      return opened.name === "list" ? turn.fetch(opened) : opened;
    },
  },
};

/** Runs of people who left hear their printers. True: the input was one run's alone. */
export function backgroundHears(turn: Transition, input: Input): boolean {
  if (input.name !== "progress" && input.name !== "ended" && input.name !== "failed") return false;
  const found = turn.background.find((run) => run.current?.id === input.id);
  const after = found && answer(found, input);
  if (!found || !after) return false;
  const next = after.current ? after : turn.advance(after);
  if (next && !after.current) turn.unwatched(next);
  turn.background = turn.background.flatMap((run) => (run !== found ? [run] : next ? [next] : []));
  return true;
}
