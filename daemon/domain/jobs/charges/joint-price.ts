// Adds up what several jobs of one person cost at one printer, and what that person's credit lacks for them.
import { defined } from "#domain/defined.ts";
import type { Offer } from "#domain/limits/offer.ts";
import { joinOffers } from "#domain/limits/offered-pages.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { Job } from "../job.ts";
import { certainRefusalOf, type Explanation, missingCreditOf } from "../release-step.ts";
import type { Quote } from "./price.ts";

interface PricedJob {
  readonly job: Job;
  readonly quote: Quote;
  readonly refusal: Refusal | undefined;
  readonly obstacles: readonly Refusal[];
  readonly credit: Money | undefined;
}

/** Whether a job prints, at least once its owner has added credit. */
export const isPayable = ({ refusal, credit }: PricedJob): boolean =>
  !refusal || (missingCreditOf(refusal) !== undefined && credit !== undefined);

export const sumPrices = (jobs: readonly PricedJob[]): Money =>
  money(sumBy(jobs, ({ quote }) => quote.total));

/** Sums jobs that were priced with `isPaid`. Otherwise the missing credit of one would count again in the next. */
export function sumPrintable(jobs: readonly PricedJob[]) {
  const missing = sumBy(jobs, ({ refusal }) => missingCreditOf(refusal) ?? 0);
  const offer = jobs.reduce<Offer | undefined>((sum, { quote }) => joinOffers(sum, quote.offered), undefined);
  return { total: sumPrices(jobs), ...defined({ offer, missing: missing || undefined }) };
}

/** Lists the jobs that print without more credit, as far as they then cost what is `shown` for them. */
export function listCovered(unpaid: readonly PricedJob[], shown: readonly PricedJob[]): Job["id"][] {
  const prices = new Map(shown.map(({ job, quote }) => [job.id, quote.total]));
  const allowed = unpaid.filter(({ refusal }) => !refusal);
  const end = allowed.findIndex(({ job, quote }) => prices.get(job.id) !== quote.total);
  return allowed.slice(0, end < 0 ? undefined : end).map(({ job }) => job.id);
}

/** Pairs each job with the first of its explanations. Leaves out the jobs that have no price. */
export const listPricedJobs = (
  jobs: readonly Job[],
  explanations: readonly (readonly Explanation[])[],
): PricedJob[] =>
  explanations.flatMap(([explanation], n) => {
    if (!explanation?.quote) return [];
    const { quote, credit, obstacles = [] } = explanation;
    return [{ job: jobs[n] as Job, quote, credit, obstacles, refusal: certainRefusalOf(explanation) }];
  });
