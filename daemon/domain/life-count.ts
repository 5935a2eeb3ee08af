// Ways in which a printer's life counter runs. The unit that it names does not tell: Ricoh's says "sheets" and goes up by two for a
// two-sided sheet, and many count A3 twice.
import type { ExpectedPages } from "./evidence.ts";

export interface CountingWay {
  /** `backs`: sides, and the blank back of an odd last page. `all-backs`: also that of a one-page document that was sent two-sided. */
  readonly counts: "sheets" | "sides" | "backs" | "all-backs";
  /** Count for A3 and larger paper. */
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

export const paperOf = ({ impressions, copies, duplex, large = 0 }: ExpectedPages): JobPaper => ({
  sides: impressions,
  sheets: duplex ? copies * Math.ceil(impressions / copies / 2) : impressions,
  large,
  duplex,
});

/** Number by which a job moves a counter that runs this way. For a job of mixed sizes it is the highest possible. */
export function countOf(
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

/** Lowest and highest number by which a job moves a counter that runs in one of these ways. */
export function countRange(paper: JobPaper, ways: readonly CountingWay[] = countingWays): CountRange {
  const counts = ways.map((way) => countOf(way, paper));
  return { min: Math.min(...counts), max: Math.max(...counts) };
}

/** Time by which a counter may lag behind the end of a job. */
export const maxCounterLagMs = 5 * 60_000;
