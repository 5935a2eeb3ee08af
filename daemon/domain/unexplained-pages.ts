// Compares a printer's life counter with the ledger. Where several readings are possible, the one with the fewest unexplained pages holds.
import type { BoxId } from "./ids.ts";
import type { JobRow } from "./ledger.ts";
import { type CountingWay, countingWays, countOf, type JobPaper, maxCounterLagMs } from "./life-count.ts";
import { largeSizes } from "./paper.ts";

/** Pages by which the counter moved between two looks. ms since 1970. */
export interface CountedInterval {
  readonly since: number;
  readonly until: number;
  readonly pages: number;
  readonly color: number;
}

export interface CountedPages {
  /** By the hour, oldest first. One leaves off where the next begins, but for times without a page. */
  readonly stretches: readonly CountedInterval[];
  /** The last moves, each from one look to the next: few of them mix a job with other pages. */
  readonly moves?: readonly CountedInterval[];
  /** First look at this counter; absent: long ago. */
  readonly watchedSince?: number;
}

/** Paper that a row of the ledger accounts for. */
export interface ExplainedPaper extends JobPaper {
  readonly at: number;
  /** Sides in colour, and those of them on large paper. */
  readonly color: number;
  readonly largeColor: number;
  /** Copies and received faxes are booked after the counter showed them, days later from a file of user codes; locked prints before. */
  readonly booked: "on-time" | "late" | "early";
  /** Number by which the life counter was seen to move for this job. */
  readonly measured: number;
  /** The number of its pages is unknown. */
  readonly isUncounted: boolean;
  readonly coverSheetAt?: BoxId;
}

/** After these, more may have come out than was charged. */
const openEnded: ReadonlySet<string | undefined> = new Set([
  "stopped-without-count",
  "printer-lost",
  "never-confirmed",
  "may-come-out",
]);

/** Reads the paper of a row; undefined: it took none, as scans and sent faxes do. */
export function explainedBy(row: JobRow): ExplainedPaper | undefined {
  const { service = "print", evidence, review, report, coverSheetAt } = row;
  const isReceivedFax = service === "fax" && row.user === undefined && review === undefined;
  if (service === "scan" || (service === "fax" && !isReceivedFax)) return undefined;
  const reported = evidence?.impressions ?? evidence?.sheets ?? 0;
  const possible = review === "more-than-sent" ? reported : openEnded.has(review) ? (row.expected ?? 0) : 0;
  const uncharged = Math.max(0, possible - row.impressions);
  const largeSides = (place: 0 | 1): number =>
    largeSizes.reduce((sum, size) => sum + (report?.sides[size]?.[place] ?? 0), 0);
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
    booked: service !== "print" ? "late" : row.lockedPrint ? "early" : "on-time",
    measured: evidence?.source === "snmp" ? reported : 0,
    isUncounted: row.uncounted === true,
    ...(coverSheetAt === undefined ? {} : { coverSheetAt }),
  };
}

export interface UnexplainedPages {
  readonly pages: number;
  readonly color: number;
}

/** Sums the count of the papers with a time after `from`, up to and with `to`. */
type Sum = (from: number, to: number) => number;

/** Counts by the time of their booking. */
type Sums = Readonly<Record<ExplainedPaper["booked"], Sum>>;

/** The ledger as a counter that runs in one way would show it. */
interface Explanation {
  readonly pages: Sums;
  readonly color: Sums;
}

/**
 * Finds the unexplained pages of each day. `days`: their beginnings, oldest first; a stretch belongs to the day in which it began.
 * `papers`: oldest first. `box`: the one that read the counter, and has taken its own cover sheets off it.
 */
export function unexplainedByDay(
  counted: CountedPages,
  papers: readonly ExplainedPaper[],
  { days, box }: { readonly days: readonly number[]; readonly box: BoxId },
): UnexplainedPages[] {
  const measured = withUncountedPages(papers, counted);
  const explanations = countingWays.map((way) => explain(way, measured, box));
  const results = mostLikely(explanations, counted).map((explanation) => compare(counted, explanation, days));
  return days.map((_, day) => {
    const pages = Math.min(...results.map((result) => result[day]?.pages ?? 0));
    return { pages, color: Math.min(pages, ...results.map((result) => result[day]?.color ?? 0)) };
  });
}

/** Gives an uncounted job all that the counter showed at its end. Of several in one interval, the first takes it. */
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

function explain(way: CountingWay, papers: readonly ExplainedPaper[], box: BoxId): Explanation {
  const count = (paper: ExplainedPaper): number =>
    Math.max(countOf(way, paper), paper.measured) +
    (paper.coverSheetAt === undefined || paper.coverSheetAt === box ? 0 : 1);
  const color = (paper: ExplainedPaper): number => paper.color + (way.large - 1) * paper.largeColor;
  const sumsOf = (of: (paper: ExplainedPaper) => number): Sums => {
    const sum = (time: ExplainedPaper["booked"]): Sum =>
      sumOf(
        papers.filter(({ booked }) => booked === time),
        of,
      );
    return { "on-time": sum("on-time"), late: sum("late"), early: sum("early") };
  };
  return { pages: sumsOf(count), color: sumsOf(color) };
}

function sumOf(papers: readonly ExplainedPaper[], count: (paper: ExplainedPaper) => number): Sum {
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

/** The ways of counting that explain the most intervals to the page; all of them where nothing tells them apart. */
function mostLikely(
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
  const periods = periodsOf(counted, days);
  const pages = leftOver(periods, "pages", explanation.pages);
  const color = leftOver(periods, "color", explanation.color);
  return days.map((_, day) => ({ pages: pages.get(day) ?? 0, color: color.get(day) ?? 0 }));
}

/** The stretches of one day as one interval. Without a day, those before the first: their jobs explain nothing later. */
interface Period extends CountedInterval {
  readonly day: number;
}

/** A period begins a little before its first move, for a counter that lags; never before the period before it ended. */
function periodsOf({ stretches, watchedSince = 0 }: CountedPages, days: readonly number[]): Period[] {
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

/** Copies that a day has no pages for were made before it; locked prints that it has no pages for come out after it. */
function leftOver(
  periods: readonly Period[],
  of: "pages" | "color",
  sums: Sums,
): ReadonlyMap<number, number> {
  const left = new Map<number, number>();
  let spareCopies = 0;
  let nextSince = Number.POSITIVE_INFINITY;
  for (const period of periods.toReversed()) {
    const beyondPrints = Math.max(0, period[of] - sums["on-time"](period.since, period.until));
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
