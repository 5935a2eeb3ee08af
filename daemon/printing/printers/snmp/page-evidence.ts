// Counts a job's pages from the printer's lifetime counter when its driver has no count: the difference
// between the value before the job and the value once it stops moving.

import {
  type CountingWay,
  computeCounterIncrement,
  countingWays,
  countRange,
  paperOf,
} from "../../../domain/lifetime-counter.ts";
import type { Evidence, ExpectedPages } from "../../../domain/page-count-evidence.ts";
import type { LifeCount } from "../../../domain/printing.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { JobWatcher } from "../drivers/driver-interface.ts";
import type { SnmpAgent } from "./agent.ts";

const pollIntervalMs = 1_000;
/**
 * How long the counter must stand still. Some printers count a sheet only once it is in the tray, and pause
 * between copies.
 */
const stillMs = 10_000;
/**
 * How long to wait when the printer has the job but no page appears, because of cleaning, warming up or a
 * fault.
 */
const noProgressTimeoutMs = 3 * 60_000;

/**
 * Says whether the driver knows how many pages were printed. A count of 0 is trusted only for a job that was
 * stopped.
 */
export const isCounted = ({ impressions, sheets = 0, final }: Evidence): boolean =>
  (impressions ?? 0) > 0 ||
  sheets > 0 ||
  (impressions === 0 && (final === "aborted" || final === "canceled"));

export interface CountedJob extends Pick<JobWatcher, "progress" | "signal"> {
  readonly before: LifeCount;
  readonly expected: ExpectedPages;
}

interface CounterMovement {
  readonly pages: number;
  /** True if all pages are printed, or the printer is idle and its counter has stopped moving. */
  readonly over: boolean;
  /** True if the printer was stopped at the last poll. */
  readonly isStopped?: boolean;
}

const countsSheets = ({ counts }: CountingWay): boolean => counts === "sheets";

/** Uses one printer's lifetime counter as evidence, and learns from completed jobs how it counts. */
export class LifeCountEvidence {
  readonly #agent: Pick<SnmpAgent, "moment">;
  readonly #clock: Clock;
  /** The ways of counting that explain all completed jobs so far. */
  #learntWays: readonly CountingWay[] | undefined;

  constructor(agent: Pick<SnmpAgent, "moment">, clock: Clock) {
    this.#agent = agent;
    this.#clock = clock;
  }

  /**
   * Adds the page count to the driver's evidence, or returns the evidence unchanged if the counter proves
   * nothing.
   */
  async addPages(evidence: Evidence, job: CountedJob): Promise<Evidence> {
    const paper = paperOf(job.expected);
    // A counter that claims to count impressions may really count sheets, but only a calibration print can
    // show that. Without a calibration, half the expected count means that half the job was printed.
    const possible = countingWays.filter((way) => job.before.unit === "sheets" || !countsSheets(way));
    const ways = this.#learntWays ?? possible;
    const highest = countRange(paper, ways).max;
    const moved = await this.#watch(job, highest);
    // The driver only knows that it sent the job, but the printer stopped before the first sheet, so the
    // outcome is unknown.
    if (
      moved?.pages === 0 &&
      moved.isStopped &&
      evidence.source === "quote" &&
      evidence.final === "completed"
    )
      return { ...evidence, final: "unknown", keeps: true };
    // A counter that never moved either does not count or updates much later.
    if (moved === undefined || moved.pages === 0) return evidence;
    const isAllOut = moved.pages >= highest;
    const final = !moved.over
      ? "unknown"
      : isAllOut && evidence.final === "unknown"
        ? "completed"
        : evidence.final;
    const fitting = (moved.pages > highest ? possible : ways).filter(
      (way) => computeCounterIncrement(way, paper) === moved.pages,
    );
    const isWhole = final === "completed" && fitting.length > 0;
    // If a completed job matches none of the learnt ways of counting, forget what was learnt. It may have
    // been learnt from a job during which someone else printed a page.
    if (final === "completed") this.#learntWays = isWhole ? fitting : undefined;
    const likely = isWhole ? fitting : ways;
    const hasTwoSides = paper.sheets < paper.sides;
    const unit = !paper.duplex
      ? job.before.unit
      : hasTwoSides && likely.every(countsSheets)
        ? "sheets"
        : "impressions";
    // If the counter may be counting sheets, an increase of n proves n printed sides, but up to 2n sides may
    // have been printed.
    const isAmbiguous =
      final !== "completed" && hasTwoSides && unit === "impressions" && likely.some(countsSheets);
    return { ...evidence, source: "snmp", final: isAmbiguous ? "unknown" : final, [unit]: moved.pages };
  }

  /**
   * Polls the page counter until it has risen by the most that the job can add (`highest`), or has stopped
   * below that. Polling does not end at a lower value that would fit another way of counting, because the
   * printer may be only halfway through. Returns undefined if the counter goes back or rises by more than the
   * job can explain.
   */
  async #watch(
    { before, expected, progress, signal }: CountedJob,
    highest: number,
  ): Promise<CounterMovement | undefined> {
    const clock = this.#clock;
    const limit = countRange(paperOf(expected)).max;
    let pages = 0;
    for (let movedAt = clock.monotonic(); ; await clock.sleep(pollIntervalMs)) {
      const snapshot = await this.#agent.moment();
      const printed = snapshot?.count?.unit === before.unit ? snapshot.count.count - before.count : pages;
      if (printed < pages || printed > limit) return undefined;
      if (printed > pages) movedAt = clock.monotonic();
      pages = printed;
      const unchangedMs = clock.monotonic() - movedAt;
      const isIdle = snapshot?.state === "idle";
      const isStill = unchangedMs >= stillMs;
      if (pages === limit || (pages >= highest ? isIdle || isStill : isIdle && isStill))
        return { pages, over: true };
      if (snapshot === undefined || unchangedMs >= noProgressTimeoutMs || (signal.aborted && isStill))
        return { pages, over: false, isStopped: snapshot?.state === "stopped" };
      const impressions = Math.min(pages, expected.impressions);
      progress(
        snapshot.state === "stopped"
          ? { state: "stopped", impressions, reasons: snapshot.reasons }
          : { state: "printing", impressions },
      );
    }
  }
}
