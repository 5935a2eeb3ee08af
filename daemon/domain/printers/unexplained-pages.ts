// Compares a printer's lifetime page counter with the ledger, to find pages that no recorded job accounts
// for. Printers count in different ways (sheets or sides, for example). If several ways fit, the one that
// leaves the fewest unexplained pages is used.
import { defined } from "../defined.ts";
import type { BoxId } from "../ids.ts";
import { isLostWithBox } from "../jobs/charges/page-count-evidence.ts";
import { largeSizes } from "../jobs/paper/paper-size.ts";
import type { JobRow } from "../money/ledger.ts";
import { sumBy } from "../sum.ts";
import {
  type CountingWay,
  computeCounterIncrement,
  countingWays,
  type JobPaper,
  maxCounterLagMs,
  type OwnPrint,
} from "./lifetime-counter.ts";
import type { LifeCount } from "./printing.ts";

/** How far a printer's lifetime page counter advanced between two readings. Times are in ms since 1970. */
export interface CountedInterval {
  readonly since: number;
  readonly until: number;
  readonly pages: number;
  readonly color: number;
}

export interface CountedPages {
  /**
   * The page counter's advance by hour, oldest first. The intervals are contiguous, except that times without
   * pages are omitted.
   */
  readonly stretches: readonly CountedInterval[];
  /**
   * The latest increases of the printer's page counter, each between two consecutive readings. These
   * intervals are short, so an interval rarely mixes a job's pages with other pages.
   */
  readonly moves?: readonly CountedInterval[];
  /** The latest reading of the counter. */
  readonly last?: LifeCount;
  /** When the counter was first read; absent if that was long ago. */
  readonly watchedSince?: number;
}

/**
 * The paper that one job used according to the ledger, which explains part of the advance of a printer's page
 * counter.
 */
export interface ExplainedPaper extends JobPaper {
  readonly at: number;
  /** Sides in colour; `largeColor` counts those on large paper. */
  readonly color: number;
  readonly largeColor: number;
  /**
   * Whether the job was written to the ledger at the time the printer's counter advanced, or later or
   * earlier. Photocopies and received faxes are recorded `late`, even days late if they are imported from a
   * file. Jobs that the printer holds until a PIN is entered are recorded `early`.
   */
  readonly booked: "on-time" | "late" | "early";
  /** How far the lifetime counter was seen to advance for this job. */
  readonly measured: number;
  /** True if the job's page count is unknown. */
  readonly isUncounted: boolean;
  readonly coverSheetAt?: BoxId;
}

/** Review reasons for which more pages may have been printed than were charged. */
const openEndedReviews: ReadonlySet<string | undefined> = new Set([
  "stopped-without-count",
  "printer-lost",
  "never-confirmed",
  "may-come-out",
]);

/**
 * Returns the paper that a job row accounts for, or undefined if it used none, as with scans and sent faxes.
 */
export function toExplainedPaper(row: JobRow): ExplainedPaper | undefined {
  const { service = "print", evidence, review, report, coverSheetAt } = row;
  const isReceivedFax = service === "fax" && row.user === undefined && review === undefined;
  if (service === "scan" || (service === "fax" && !isReceivedFax)) return undefined;
  const reported = sumBy([evidence?.firstBatch, evidence], (each) => each?.impressions ?? each?.sheets ?? 0);
  // The front of a jammed sheet is counted by its printer, and paid with the rest.
  const spoiled = row.restJob !== undefined && reported > row.impressions ? 1 : 0;
  const possible =
    review === "more-than-sent" ? reported : openEndedReviews.has(review) ? (row.expected ?? 0) : 0;
  const uncharged = Math.max(spoiled, possible - row.impressions);
  const largeSides = (place: 0 | 1): number => sumBy(largeSizes, (size) => report?.sides[size]?.[place] ?? 0);
  const large = largeSides(0) + largeSides(1);
  const drawnBacks = row.blankBacks === "drawn" ? Math.max(0, 2 * row.sheets - row.impressions) : 0;
  return {
    at: row.at,
    sides: row.impressions + uncharged + drawnBacks,
    sheets: row.sheets + uncharged,
    large: large === 0 ? 0 : large + drawnBacks,
    duplex: row.sheets < row.impressions || row.blankBacks !== undefined,
    color: row.impressionsColor,
    largeColor: largeSides(1),
    booked: service !== "print" || isLostWithBox(evidence) ? "late" : row.lockedPrint ? "early" : "on-time",
    measured: evidence?.source === "snmp" ? reported : 0,
    isUncounted: row.uncounted === true,
    ...defined({ coverSheetAt }),
  };
}

/** An own print is reported after it came out. Its colour is not recorded, so any side may have had some. */
export const explainOwnPrint = (print: OwnPrint): ExplainedPaper => ({
  ...print,
  color: print.sides,
  largeColor: print.large,
  booked: "late",
  measured: 0,
  isUncounted: false,
});

export interface UnexplainedPages {
  readonly pages: number;
  readonly color: number;
}

/**
 * Sums how much the jobs after time `from`, up to and including `to`, should have advanced the printer's page
 * counter.
 */
type Sum = (from: number, to: number) => number;

/**
 * The expected counter increases, summed separately for jobs recorded in the ledger on time, late and early.
 */
type Sums = Readonly<Record<ExplainedPaper["booked"], Sum>>;

/**
 * How much the ledger's jobs should have advanced a printer's page counter, assuming one way of counting
 * (such as sheets or sides).
 */
interface Explanation {
  readonly pages: Sums;
  readonly color: Sums;
}

/**
 * Finds, for each day, the pages on a printer's counter that the ledger does not account for. `days` holds
 * the start time of each day. Both `days` and `papers` must be sorted oldest first. An interval between two
 * counter readings belongs to the day on which the interval began. `box` is the box that read the counter.
 * That box has already subtracted its own cover sheets from the counts.
 */
export function findUnexplainedPagesByDay(
  counted: CountedPages,
  papers: readonly ExplainedPaper[],
  { days, box }: { readonly days: readonly number[]; readonly box: BoxId },
): UnexplainedPages[] {
  const measured = withUncountedPages(papers, counted);
  const explanations = countingWays.map((way) => predictCounter(way, measured, box));
  const results = pickBestExplanations(explanations, counted).map((explanation) =>
    compare(counted, explanation, days),
  );
  return days.map((_, day) => {
    const pages = Math.min(...results.map((result) => result[day]?.pages ?? 0));
    return { pages, color: Math.min(pages, ...results.map((result) => result[day]?.color ?? 0)) };
  });
}

/**
 * For a job whose page count is unknown, assumes that it printed all pages that the counter gained in the
 * interval around its end. If several such jobs end in one interval, the first gets all the pages.
 */
function withUncountedPages(
  papers: readonly ExplainedPaper[],
  { stretches, moves = [] }: CountedPages,
): readonly ExplainedPaper[] {
  const intervals = [...moves, ...stretches];
  let takenUntil = 0;
  return papers.map((paper) => {
    if (!paper.isUncounted) return paper;
    const around = intervals.find(({ since, until }) => since < paper.at && paper.at <= until);
    if (around === undefined) return paper;
    const measured = paper.at > takenUntil ? around.pages : 0;
    takenUntil = Math.max(takenUntil, around.until);
    return { ...paper, sides: 0, sheets: 0, measured };
  });
}

function predictCounter(way: CountingWay, papers: readonly ExplainedPaper[], box: BoxId): Explanation {
  const count = (paper: ExplainedPaper): number =>
    Math.max(computeCounterIncrement(way, paper), paper.measured) +
    (paper.coverSheetAt === undefined || paper.coverSheetAt === box ? 0 : 1);
  const color = (paper: ExplainedPaper): number => paper.color + (way.large - 1) * paper.largeColor;
  const sumsOf = (pagesOf: (paper: ExplainedPaper) => number): Sums => {
    const sum = (time: ExplainedPaper["booked"]): Sum =>
      buildRangeSum(
        papers.filter(({ booked }) => booked === time),
        pagesOf,
      );
    return { "on-time": sum("on-time"), late: sum("late"), early: sum("early") };
  };
  return { pages: sumsOf(count), color: sumsOf(color) };
}

function buildRangeSum(papers: readonly ExplainedPaper[], count: (paper: ExplainedPaper) => number): Sum {
  const totals = [0];
  for (const paper of papers) totals.push((totals.at(-1) ?? 0) + count(paper));
  const upTo = (time: number): number => {
    let low = 0;
    let high = papers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((papers[middle]?.at ?? 0) <= time) low = middle + 1;
      else high = middle;
    }
    return totals[low] ?? 0;
  };
  return (from, to) => upTo(to) - upTo(from);
}

/**
 * Picks the ways of counting (sheets or sides, for example) that exactly predict the counter in the most
 * intervals. If several tie, all of them are kept.
 */
function pickBestExplanations(
  explanations: readonly Explanation[],
  { stretches, moves = [] }: CountedPages,
): readonly Explanation[] {
  const intervals = [
    ...stretches,
    ...moves.filter(
      (move) => !stretches.some(({ since, until }) => since === move.since && until === move.until),
    ),
  ];
  const matches = explanations.map(
    ({ pages: sums }) =>
      intervals.filter(
        ({ since, until, pages }) => sums["on-time"](since, until) + sums.late(since, until) === pages,
      ).length,
  );
  const best = Math.max(...matches);
  return explanations.filter((_, i) => matches[i] === best);
}

function compare(
  counted: CountedPages,
  explanation: Explanation,
  days: readonly number[],
): UnexplainedPages[] {
  const periods = mergeIntervalsByDay(counted, days);
  const pages = countUnexplained(periods, "pages", explanation.pages);
  const color = countUnexplained(periods, "color", explanation.color);
  return days.map((_, day) => ({ pages: pages.get(day) ?? 0, color: color.get(day) ?? 0 }));
}

/**
 * The counter intervals of one day, merged into one. Day -1 collects the intervals before the first day, so
 * that jobs from that time are not used to explain later pages.
 */
interface Period extends CountedInterval {
  readonly day: number;
}

/**
 * Merges the counter intervals of each day into one period. A period starts slightly early, because the
 * counter may lag behind the jobs, but never before the previous period ended.
 */
function mergeIntervalsByDay(
  { stretches, watchedSince = 0 }: CountedPages,
  days: readonly number[],
): Period[] {
  const periods: Period[] = [];
  for (const stretch of stretches) {
    const day = days.findLastIndex((from) => from <= stretch.since);
    const last = periods.at(-1);
    if (last?.day === day)
      periods.splice(-1, 1, {
        ...last,
        until: stretch.until,
        pages: last.pages + stretch.pages,
        color: last.color + stretch.color,
      });
    else
      periods.push({
        ...stretch,
        day,
        since: Math.min(
          stretch.since,
          Math.max(stretch.since - maxCounterLagMs, last?.until ?? watchedSince),
        ),
      });
  }
  return periods;
}

/**
 * Returns, for each day, the pages on the printer's counter that no recorded job explains. Photocopies are
 * recorded after they are made. So if a day has more recorded photocopies than the counter gained, the
 * surplus explains pages of earlier days. Jobs held for a PIN come out after they are recorded, so they
 * explain pages of later days.
 */
function countUnexplained(
  periods: readonly Period[],
  field: "pages" | "color",
  sums: Sums,
): ReadonlyMap<number, number> {
  const left = new Map<number, number>();
  let spareCopies = 0;
  let nextSince = Number.POSITIVE_INFINITY;
  for (const period of periods.toReversed()) {
    const beyondPrints = Math.max(0, period[field] - sums["on-time"](period.since, period.until));
    const booked = spareCopies + sums.late(period.since, nextSince);
    left.set(period.day, Math.max(0, beyondPrints - booked));
    spareCopies = Math.max(0, booked - beyondPrints);
    nextSince = period.since;
  }
  let lockedOut = 0;
  for (const { day, until } of periods) {
    const collected = Math.min(left.get(day) ?? 0, sums.early(0, until) - lockedOut);
    left.set(day, (left.get(day) ?? 0) - collected);
    lockedOut += collected;
  }
  return left;
}
