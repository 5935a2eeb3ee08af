// Counts a moved charge in quotas as if its new payer had paid from the start. Quotas that cap keep counting the
// job; offered pages, the quota of an activity and the share of a budget follow the payer.
import { dateAt } from "#domain/calendar.ts";
import type { OfferedSides } from "#domain/limits/offered-pages.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { quotaDayAt, spanAt } from "#domain/limits/quota.ts";
import {
  type CountedQuota,
  type CountedUse,
  countedDay,
  mapUse,
  noUse,
  type QuotaUse,
} from "#domain/limits/quota-usage.ts";
import { type ChargedSides, toChargedSequence } from "#domain/money/moved-charge.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { listOfferCounters, planOffer } from "#state/limits/offering-quotas.ts";
import { shareLimitOf, zoneOfOwner } from "#state/limits/remaining-quota.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type AfterRecall, secureOffer } from "./offered-pages.ts";
import { buildAttribution, countUnreservedQuotaUse, isSameOwner } from "./quota-counts.ts";

/** Replaces the quota of the job's activity by that of another one, or of none (""). `at` is the time of the job. */
export function withQuotaOfActivity(
  view: View,
  quotas: readonly CountedQuota[],
  { user, activity, at }: { readonly user: User; readonly activity: string; readonly at: number },
): readonly CountedQuota[] {
  const ofActivity = (buildAttribution(view, user, activity || undefined).quotas ?? [])
    .filter(({ owner }) => owner.kind === "activity")
    .map((quota) => ({ ...quota, day: dateAt(at, zoneOfOwner(view, quota.owner)) }));
  return [...quotas.filter(({ owner }) => owner.kind !== "activity"), ...ofActivity];
}

/** Replaces the share of the former payer. The new one counts the job today, when its budget pays. */
export function withShareOf(
  view: View,
  quotas: readonly CountedQuota[],
  user: User,
  purse: Purse,
): readonly CountedQuota[] {
  const share = shareLimitOf(view, user.id, purse);
  const others = quotas.filter(({ owner }) => !owner.member);
  return share ? [...others, { owner: share.owner, day: quotaDayAt(share.quota, view.today) }] : others;
}

interface OfferRequest extends AfterRecall {
  readonly user: User;
  readonly activity: string | undefined;
  readonly quotas: readonly CountedQuota[];
  readonly sides: ChargedSides;
  /** What was offered when the person last paid for the job. More would hand their money back. */
  readonly atMost?: QuotaUse;
}

/**
 * Chooses the sides that are offered to a person who takes a charge over. Only quotas that knew the job offer
 * any, while its period runs. The pages are printed already, so what goes beyond a quota is paid.
 */
export function offerMovedPages(view: View, request: OfferRequest): OfferedSides | Refusal {
  const { user, activity, quotas, sides, atMost } = request;
  const offering = listOfferCounters(view, user, activity).filter(({ limit: { owner, unit, quota } }) =>
    quotas.some(
      (counted) =>
        isSameOwner(counted.owner, owner) &&
        counted.offers?.includes(unit) &&
        countedDay(counted, unit) >= spanAt(quota, view.today).first,
    ),
  );
  if (offering.length === 0) return { use: noUse, tally: [] };
  const counters = offering.map((counter) => {
    const unused = Math.min(counter.unused, atMost?.[counter.measure] ?? counter.unused);
    return { ...counter, unused, atHand: Math.min(counter.atHand, unused) };
  });
  const sequence = toChargedSequence(sides);
  const plan = secureOffer({ counters, sequence, plan: planOffer(counters, sequence, false) }, request);
  if (isRefusal(plan)) return plan;
  const { use } = plan.sides;
  return { ...plan.sides, use: { ...use, amount: Math.min(use.amount, atMost?.amount ?? use.amount) } };
}

/** Changes the quotas by the difference between two ways of counting one job. */
export function recountQuotas(view: View, before: CountedUse, after: CountedUse): void {
  const count = (job: CountedUse, other: CountedUse, sign: 1 | -1): void => {
    const offered = mapUse((measure) => sign * (job.offered?.[measure] ?? 0));
    for (const quota of job.quotas) {
      const use = other.quotas.includes(quota) ? noUse : mapUse((measure) => sign * job.use[measure]);
      countUnreservedQuotaUse(view, { use, offered, quotas: [quota] });
    }
  };
  count(before, after, -1);
  count(after, before, 1);
}
