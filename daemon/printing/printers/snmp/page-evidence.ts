// Counts a job's pages by the printer's life count, where its driver has no number: the count before, and the count once it stops moving.
import type { Evidence, ExpectedPages } from "../../../domain/evidence.ts";
import { type CountingWay, countingWays, countOf, countRange, paperOf } from "../../../domain/life-count.ts";
import type { LifeCount } from "../../../domain/printing.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { JobWatcher } from "../drivers/contract.ts";
import type { Agent } from "./agent.ts";

const lookEveryMs = 1_000;
/** Some count a sheet once it lies in the tray, and rest between two copies. */
const stillMs = 10_000;
/** Time limit for bytes that were taken long ago and bring no page: cleaning, warming up, or a fault. */
const patienceMs = 3 * 60_000;

/** Says whether the driver knows how many pages came out. A 0 counts only for a job that was stopped. */
export const isCounted = ({ impressions, sheets = 0, final }: Evidence): boolean =>
  (impressions ?? 0) > 0 ||
  sheets > 0 ||
  (impressions === 0 && (final === "aborted" || final === "canceled"));

export interface CountedJob extends Pick<JobWatcher, "progress" | "signal"> {
  readonly before: LifeCount;
  readonly expected: ExpectedPages;
}

interface Movement {
  readonly pages: number;
  /** The count no longer moves and the printer rests, or all pages are out. */
  readonly over: boolean;
  /** The printer was stopped at the last look. */
  readonly isStopped?: boolean;
}

const countsSheets = ({ counts }: CountingWay): boolean => counts === "sheets";

/** Reads one printer's life count as evidence, and learns from complete jobs how it runs. */
export class LifeCountEvidence {
  readonly #agent: Pick<Agent, "moment">;
  readonly #clock: Clock;
  /** Ways that explain all complete jobs so far. */
  #learnt: readonly CountingWay[] | undefined;

  constructor(agent: Pick<Agent, "moment">, clock: Clock) {
    this.#agent = agent;
    this.#clock = clock;
  }

  /** The driver's evidence with the number that it lacks; as it was where the count says nothing. */
  async addPages(evidence: Evidence, job: CountedJob): Promise<Evidence> {
    const paper = paperOf(job.expected);
    // Only a calibration shows that a counter of impressions counts sheets: half a count is otherwise half a job.
    const possible = countingWays.filter((way) => job.before.unit === "sheets" || !countsSheets(way));
    const ways = this.#learnt ?? possible;
    const highest = countRange(paper, ways).max;
    const moved = await this.#watch(job, highest);
    // The driver knows only that it sent the job, and the printer stopped before its first sheet.
    if (
      moved?.pages === 0 &&
      moved.isStopped &&
      evidence.source === "quote" &&
      evidence.final === "completed"
    )
      return { ...evidence, final: "unknown", keeps: true };
    // One that never moved counts nothing, or much later.
    if (moved === undefined || moved.pages === 0) return evidence;
    const isAllOut = moved.pages >= highest;
    const final = !moved.over
      ? "unknown"
      : isAllOut && evidence.final === "unknown"
        ? "completed"
        : evidence.final;
    const fitting = (moved.pages > highest ? possible : ways).filter(
      (way) => countOf(way, paper) === moved.pages,
    );
    const isWhole = final === "completed" && fitting.length > 0;
    // A complete job that fits none of them may show that they were learnt from a job with a stranger's page in it.
    if (final === "completed") this.#learnt = isWhole ? fitting : undefined;
    const likely = isWhole ? fitting : ways;
    const hasTwoSides = paper.sheets < paper.sides;
    const unit = !paper.duplex
      ? job.before.unit
      : hasTwoSides && likely.every(countsSheets)
        ? "sheets"
        : "impressions";
    // Sheets or sides: the count proves as many sides, and twice as many may have come out.
    const isOpen =
      final !== "completed" && hasTwoSides && unit === "impressions" && likely.some(countsSheets);
    return { ...evidence, source: "snmp", final: isOpen ? "unknown" : final, [unit]: moved.pages };
  }

  /**
   * Follows the count until it shows `highest`, the whole job, or rests below that. A lower count that would fit another way of counting is
   * no end: the printer may be half-way. undefined: the count jumped back, or shows more than the job has. Neither says anything.
   */
  async #watch(
    { before, expected, progress, signal }: CountedJob,
    highest: number,
  ): Promise<Movement | undefined> {
    const clock = this.#clock;
    const limit = countRange(paperOf(expected)).max;
    let pages = 0;
    for (let movedAt = clock.monotonic(); ; await clock.sleep(lookEveryMs)) {
      const now = await this.#agent.moment();
      const out = now?.count?.unit === before.unit ? now.count.count - before.count : pages;
      if (out < pages || out > limit) return undefined;
      if (out > pages) movedAt = clock.monotonic();
      pages = out;
      const stoodMs = clock.monotonic() - movedAt;
      const isIdle = now?.state === "idle";
      const isStill = stoodMs >= stillMs;
      if (pages === limit || (pages >= highest ? isIdle || isStill : isIdle && isStill))
        return { pages, over: true };
      if (now === undefined || stoodMs >= patienceMs || (signal.aborted && isStill))
        return { pages, over: false, isStopped: now?.state === "stopped" };
      const impressions = Math.min(pages, expected.impressions);
      progress(
        now.state === "stopped"
          ? { state: "stopped", impressions, reasons: now.reasons }
          : { state: "printing", impressions },
      );
    }
  }
}
