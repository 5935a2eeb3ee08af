// What the print key of a touch screen would print, and what that costs at each printer. Pure.

import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import {
  findAlternativePrinter,
  needsChoosing,
  offerOf,
  priceOf,
  type Row,
  refusalOf,
  rowOf,
  selectRows,
  stopReasonsOf,
  totalPriceOf,
  type UserSession,
} from "./job-selection.ts";
import type { PrinterChoice } from "./screen.ts";
import type { InputNamed, PrintRun, SignedInState, StateNamed } from "./states-and-timeouts.ts";
import type { Transition } from "./transitions/transition.ts";

type OrderingState = StateNamed<"list" | "basket" | "job" | "choices">;

export const isOrdering = (state: SignedInState): state is OrderingState =>
  ["list", "basket", "job", "choices"].includes(state.name);

/** Returns the job that is open, or else the selected jobs. A user's only job needs no selecting. */
export function rowsToPrint(state: OrderingState): readonly Row[] {
  const { rows } = state.visit;
  if ("job" in state) return rows.filter(({ job }) => job.id === state.job);
  return rows.filter(({ chosen, job }) => chosen || (rows.length === 1 && !needsChoosing(job)));
}

/** Lists the printers that these jobs would go to. Without any, it is that of the first job in the list. */
export function listDestinations(visit: UserSession, rows: readonly Row[]): readonly PrinterName[] {
  const going = rows.some(priceOf) ? rows.filter(priceOf) : [...rows, ...visit.rows].slice(0, 1);
  if (going.length === 0) return visit.printer ? [visit.printer] : [];
  return [...new Set(going.flatMap((row) => offerOf(row)?.printer ?? []))];
}

/** Moves every job to the printer that the user chose, also those that arrive later. */
export function atPrinter(visit: UserSession, printer: PrinterName): UserSession {
  const rows = visit.rows.map(({ instead: _, ...row }): Row => {
    const isSaving = priceOf(row) && !stopReasonsOf(row) && findAlternativePrinter(row)?.printer === printer;
    return { ...row, at: printer, ...defined({ instead: isSaving ? offerOf(row)?.printer : undefined }) };
  });
  return { ...visit, rows, printer };
}

/** Prices jobs at one printer. There is no price if it refuses a job that prints where it is now, or all of them. */
export function priceAtPrinter(rows: readonly Row[], printer: PrinterName): PrinterChoice {
  const printable = rows.some(priceOf) ? rows.filter(priceOf) : rows;
  const moved = printable.map((row) => ({ ...row, at: printer }));
  const price = moved.length > 0 && moved.every(priceOf) ? totalPriceOf(moved) : undefined;
  return { printer, ...defined({ price, refusal: moved.map(refusalOf).find((refusal) => refusal) }) };
}

/** Lists the terminal's other printers on which a stopped print could be finished. */
export function listPrintersForRest({ visit, run: { current } }: StoppedState): readonly PrinterName[] {
  if (!current?.progress?.resumable) return [];
  return (rowOf(visit, current.order.job)?.offers ?? [])
    .filter(({ printer, answer }) => printer !== current.order.printer && !isRefusal(answer))
    .map(({ printer }) => printer);
}

type StoppedState = StateNamed<"stopped">;

/** Has the rest of a jammed print priced at the other printers, if its printer says how far it came. */
export function requestRestPrices(turn: Transition, state: StoppedState): StoppedState {
  const { current } = state.run;
  const stoppedAfter = current?.progress?.impressions;
  if (!current || stoppedAfter === undefined) return state;
  const { job, ticket } = current.order;
  const asks = listPrintersForRest(state).map((printer) => ({ job, printer, ticket, stoppedAfter }));
  if (asks.length === 0) return state;
  const rest = { id: turn.request({ name: "price", asks }), offers: [] };
  return { ...state, run: { ...state.run, current: { ...current, rest } } };
}

export function withRestPrices(state: StoppedState, { id, prices }: InputNamed<"priced">): StoppedState {
  const { current } = state.run;
  return current?.rest?.id === id
    ? { ...state, run: { ...state.run, current: { ...current, rest: { id, offers: prices } } } }
    : state;
}

/** Lists the prices that are known for finishing elsewhere. They include the jobs that were still to follow. */
export function listRestPrices({ visit, run: { current, left } }: StoppedState): readonly PrinterChoice[] {
  const following = left.flatMap(({ job }) => rowOf(visit, job) ?? []);
  return (current?.rest?.offers ?? []).flatMap(({ printer, answer }) => {
    const further = following.length > 0 ? priceAtPrinter(following, printer).price : 0;
    return isRefusal(answer) || further === undefined
      ? []
      : { printer, price: money(answer.total + further) };
  });
}

/** Selects what a stopped run has left, at the printer chosen for it. Undefined until its rest is listed. */
export function offerRest(
  visit: UserSession,
  { finishAt, ended }: PrintRun,
): StateNamed<"basket"> | undefined {
  const last = ended.at(-1);
  if (finishAt === undefined || !last || !("settled" in last)) return undefined;
  const { order, settled } = last;
  const rest = settled.rest ? restIdOf(order.job) : order.job;
  if (!rowOf(visit, rest)) return undefined;
  const left = new Set([rest, ...ended.flatMap((each) => ("kept" in each ? each.order.job : []))]);
  const { impressions } = settled;
  const charged = settled.price ?? settled.charged;
  return {
    name: "basket",
    visit: atPrinter(
      selectRows(visit, ({ job }) => left.has(job.id)),
      finishAt,
    ),
    stop: { printer: order.printer, expected: order.impressions, impressions, charged },
  };
}
