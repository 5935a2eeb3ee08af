// Models how a printer's lifetime page counter counts. Its stated unit is unreliable: Ricoh's says "sheets"
// but adds two per duplex sheet, and many count A3 twice.
import type { ExpectedPages } from "../jobs/charges/page-count-evidence.ts";
import { hourMs } from "../time-units.ts";

export interface CountingWay {
  /**
   * What the printer's counter counts: `sheets` of paper, or printed `sides`. `backs` counts printed sides,
   * plus the blank back of the last sheet when a duplex job has an odd number of pages. `all-backs` also
   * counts the blank back of a one-page document sent as duplex, which `backs` does not.
   */
  readonly counts: "sheets" | "sides" | "backs" | "all-backs";
  /** How much an A3 or larger page adds to a printer's lifetime page counter. */
  readonly large: 1 | 2;
}

export const countingWays: readonly CountingWay[] = (
  ["sheets", "sides", "backs", "all-backs"] as const
).flatMap((counts) => ([1, 2] as const).map((large) => ({ counts, large })));

/** Paper that came out for one job. */
export interface JobPaper {
  readonly sides: number;
  readonly sheets: number;
  /** Sides of A3 and larger. */
  readonly large: number;
  /** The printer was told to use both sides. */
  readonly duplex: boolean;
}

/** Paper that a box used without a job: a test page, a calibration print, or the copies of a trial. */
export interface OwnPrint extends JobPaper {
  /** When it had come out, in ms since 1970. */
  readonly at: number;
}

/** How long counter readings and own prints are kept: a little more than the week that the console shows. */
export const counterRetentionMs = 8 * 24 * hourMs;

export const paperOf = ({ impressions, copies, duplex, large = 0 }: ExpectedPages): JobPaper => ({
  sides: impressions,
  sheets: duplex ? copies * Math.ceil(impressions / copies / 2) : impressions,
  large,
  duplex,
});

/**
 * Returns how far a job advances a counter that counts this way. For mixed paper sizes it is the highest
 * possible value.
 */
export function computeCounterIncrement(
  { counts, large: timesLarge }: CountingWay,
  { sides, sheets, large, duplex }: JobPaper,
): number {
  const countsBacks = duplex && (counts === "all-backs" || (counts === "backs" && sheets < sides));
  const units = counts === "sheets" ? sheets : Math.max(sides, countsBacks ? 2 * sheets : 0);
  const largeUnits = large === 0 ? 0 : Math.min(units, large + Math.max(0, units - sides));
  return units + (timesLarge - 1) * largeUnits;
}

export interface CountRange {
  readonly min: number;
  readonly max: number;
}

/** Returns the least and the most that a job advances a counter that counts in one of these ways. */
export function countRange(paper: JobPaper, ways: readonly CountingWay[] = countingWays): CountRange {
  const counts = ways.map((way) => computeCounterIncrement(way, paper));
  return { min: Math.min(...counts), max: Math.max(...counts) };
}

/** Time by which a counter may lag behind the end of a job. */
export const maxCounterLagMs = 5 * 60_000;
