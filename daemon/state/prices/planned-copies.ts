// Adds the pages that the plan for a cut covers to the terms on which a cut-off box unlocks a copier.
import { defined } from "#domain/defined.ts";
import type { QuotaUnit } from "#domain/limits/quota.ts";
import type { Measure } from "#domain/limits/quota-usage.ts";
import type { User } from "#domain/people/user.ts";
import type { CopierTerms } from "#domain/printers/copier.ts";
import { computeOfferRoom, extendCounters, listOfferCounters } from "../limits/offering-quotas.ts";
import { quotaLimitsFor } from "../limits/remaining-quota.ts";
import { computeQuotaLeft, countCovered, planRoomOf, readPlannedQuota } from "../storage/plan-room.ts";
import type { StateReader } from "../storage/reader.ts";

const leastOf = (all: readonly number[]): number | undefined =>
  all.length > 0 ? Math.min(...all) : undefined;

export function extendCopierTerms(
  state: StateReader,
  terms: CopierTerms,
  user: User,
  activity: string | undefined,
): CopierTerms {
  const room = planRoomOf(state, user.id);
  if (!room) return terms;
  const { copy: black, "copy-color": color } = terms.prices;
  const extraOf = (measure: Measure): number =>
    countCovered(room, 1, { pages: black, sheets: black, color, amount: 1 }[measure]);
  const limits = quotaLimitsFor(state, user, activity).filter(({ quota }) => terms.offer || !quota.offered);
  const capsIn = (unit: QuotaUnit): readonly number[] =>
    limits
      .filter((limit) => limit.unit === unit && !limit.quota.offered)
      .map((limit) => computeQuotaLeft(state, limit, room, extraOf(unit)));
  const dearest = Math.max(black, color);
  // Quotas and credit draw on the same amount, and pages differ in price, so the whole value is bounded too.
  const values = limits
    .filter((limit) => limit.unit !== "color" && readPlannedQuota(state, limit, room).unlent > 0)
    .map(
      (limit) =>
        room.left + computeQuotaLeft(state, limit, room, 0) * (limit.unit === "amount" ? 1 : dearest),
    );
  const counters = extendCounters(state, listOfferCounters(state, user, activity), room, extraOf);
  // Nobody pays while a quota has pages for them.
  const binding = counters.filter(
    ({ limit, atHand, lent, unlent }) => limit.quota.offered?.beyond === "refuse" || atHand < lent + unlent,
  );
  return {
    ...terms,
    ...defined({
      offer: terms.offer && {
        left: computeOfferRoom(counters, "atHand"),
        binding: computeOfferRoom(binding, "atHand"),
      },
      pages: leastOf(capsIn("pages")),
      colorPages: leastOf(capsIn("color")),
      amount: leastOf([...capsIn("amount"), ...values]),
    }),
  };
}
