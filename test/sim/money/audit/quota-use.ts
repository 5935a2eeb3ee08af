// Computes a quota's usage from the auditor's own records of paper and refunds. The result is a range if the
// rules allow several answers.

import type { Quota, QuotaUnit } from "#domain/limits/quota.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { periodAt } from "./calendar.ts";
import { type Paper, sum } from "./observations.ts";
import { type Terms, termsDuring } from "./quota-terms.ts";
import type { CheckWindow, Records, Refund } from "./records.ts";

export interface Range {
  readonly min: number;
  readonly max: number;
}

export interface QuotaUse extends Range {
  /** The quota's terms have changed since the first job that counts towards this usage. */
  readonly hasChanged: boolean;
  readonly hasRefundOrOrder: boolean;
}

type Measure = QuotaUnit | "sheets";

interface PrintedJob {
  readonly paper: Paper;
  readonly window: CheckWindow;
  /** The job's ledger row; undefined if the job ended in another way while a cut-off box printed it. */
  readonly row: JobRow | undefined;
  /** The part of its price that went to suspense. */
  readonly unpaid: number;
  readonly refund: Refund | undefined;
}

export const measureOf = (unit: QuotaUnit, { sheets }: Pick<Quota, "sheets">): Measure =>
  unit === "pages" && sheets ? "sheets" : unit;

/** Returns how much of a quota a job uses, as a range in the given unit. */
function sizeOf({ paper, row, unpaid }: PrintedJob, measure: Measure): Range {
  const listed = (row?.charged ?? 0) + unpaid + (row?.offered?.amount ?? 0);
  if (measure === "amount")
    return {
      min: listed,
      max: row ? Math.max(listed, (row.price ?? 0) + (row.offered?.amount ?? 0)) : Number.POSITIVE_INFINITY,
    };
  const size = { pages: paper.sides, sheets: paper.sheets, color: paper.colorSides }[measure];
  return { min: size, max: size };
}

/** Returns the refunded part of a job. A refund by amount does not determine how many pages it covers. */
function refundedOf(job: PrintedJob, measure: Measure): Range {
  const { refund, paper } = job;
  if (!refund) return { min: 0, max: 0 };
  const size = sizeOf(job, measure);
  const value = refund.amount + (refund.offered?.amount ?? 0);
  if (measure === "amount") return { min: value, max: value + size.max - size.min };
  const pages = refund.pages ?? (refund.amount === job.row?.charged ? paper.sides : undefined);
  if (pages === undefined) return { min: 0, max: size.max };
  const share = (size.max * pages) / paper.sides;
  return { min: Math.floor(share), max: Math.ceil(share) };
}

/**
 * Returns what a job uses of a quota, and what its refund returned. A cap counts every side. An offer counts only
 * the offered sides of a job that was printed under an offer. `terms` are those of the job's time: if only some
 * of them offer, either way of counting is accepted.
 */
function countJob(
  job: PrintedJob,
  measure: Measure,
  isOffer: boolean,
  terms: readonly Terms[],
): { size: Range; refunded: Range } {
  const whole = { size: sizeOf(job, measure), refunded: refundedOf(job, measure) };
  if (!isOffer || !terms.some((quota) => quota?.offered)) return whole;
  const offered = job.row?.offered?.[measure] ?? 0;
  const returned = job.refund?.offered?.[measure] ?? 0;
  if (job.row && terms.every((quota) => quota?.offered))
    return { size: { min: offered, max: offered }, refunded: { min: returned, max: returned } };
  return { size: { min: offered, max: whole.size.max }, refunded: { min: 0, max: whole.refunded.max } };
}

function* jobsOf(records: Records, owner: string): Generator<PrintedJob> {
  for (const paper of records.paper.values()) {
    const ending = records.billOf(paper.job);
    const row = ending?.ended === "canceled" || ending?.reason === "box-lost" ? undefined : ending;
    const { start, end, isCutOff } = records.windows.get(paper.job) ?? {
      start: 0,
      end: records.now(),
      isCutOff: false,
    };
    // The row of copies bears the time of their last side, but they are judged when their run has ended.
    const judgedBy = ending && !records.copies.has(paper.job) ? ending.at : records.now();
    const window = { start, end: Math.min(end, judgedBy), isCutOff };
    const profiles = row
      ? [{ department: row.report?.department, activities: [row.activity] }]
      : records.profiles.of(paper.user).during(start, end);
    const owners = profiles.flatMap(({ department, activities }) => [
      `department:${department}`,
      ...activities.map((name) => `activity:${name}`),
    ]);
    if (owner === `user:${paper.user}` || owners.includes(owner))
      yield {
        paper,
        window,
        row,
        unpaid: records.unpaid.get(paper.job) ?? 0,
        refund: records.refunds.get(paper.job),
      };
  }
}

/** A job that was moved into an activity counts there by the terms at the time of that move, which this returns. */
function findMoveInto({ endings, moves }: Records, job: string, owner: string): number | undefined {
  if (!owner.startsWith("activity:")) return undefined;
  return moves
    .get(job)
    ?.findLast((move, i, all) => move.activity !== (all[i - 1] ?? endings.get(job))?.activity)?.at;
}

/** Returns how much of `quota` is used in its current period, in one unit: pages, colour pages or money. */
export function quotaUseOf(records: Records, owner: string, quota: Quota, unit: QuotaUnit): QuotaUse {
  const now = records.now();
  const { start } = periodAt(quota.span, now);
  const measure = measureOf(unit, quota);
  const earlier = termsDuring(records, owner, start, now);
  // If the quota's period length was changed, usage may count from the start of the period under the earlier
  // setting.
  const earliest = Math.min(
    start,
    ...earlier.flatMap((terms) => (terms ? [periodAt(terms.span, start).start] : [])),
  );
  const resetAt = records.resets.get(owner) ?? Number.NEGATIVE_INFINITY;
  const jobs = [...jobsOf(records, owner)].filter(
    ({ window, row }) => Math.max(window.end, row?.at ?? now) >= earliest,
  );
  const parts = jobs.map((job): Range => {
    const { window, row, refund } = job;
    const takenFrom = window.isCutOff ? records.lastRestBefore(window.start) : window.start;
    const movedAt = findMoveInto(records, job.paper.job, owner);
    const terms = termsDuring(records, owner, movedAt ?? takenFrom, movedAt ?? window.end);
    const { size, refunded } = countJob(job, measure, quota.offered !== undefined, terms);
    const wasLimited = terms.every((each) => each?.limits[unit] !== undefined);
    const isCounted = row !== undefined && wasLimited && takenFrom >= start;
    const max = size.max - (isCounted ? refunded.min : 0);
    if (isCounted && takenFrom > resetAt) return { min: size.min - Math.min(size.min, refunded.max), max };
    // If a job from before the quota's reset is refunded after it, the product may deduct its pages from the
    // usage since the reset.
    return { min: refund && takenFrom <= resetAt && refund.at >= resetAt ? -refunded.max : 0, max };
  });
  return {
    min: Math.max(0, sum(parts.map(({ min }) => min))),
    max: sum(parts.map(({ max }) => max)),
    hasChanged:
      termsDuring(records, owner, Math.min(now, ...jobs.map(({ window }) => window.start)), now).length > 1,
    hasRefundOrOrder: jobs.some(({ refund, paper }) => refund !== undefined || records.orders.has(paper.job)),
  };
}
