// Decides what quotas offer of the pages that a copier has counted. They are made already, so nothing is refused
// and nobody can be asked: pages that would be offered but for a cut are not charged.
import type { CopierService } from "../../../domain/printers/copier.ts";
import { addToTally, type Tally } from "../../../domain/jobs/document.ts";
import { deductOffered, type OfferedSides, toCopySequence } from "../../../domain/limits/offered-pages.ts";
import { type Quote, quoteCopies, type UserPrices } from "../../../domain/jobs/price.ts";
import { noUse, type QuotaUse } from "../../../domain/limits/quota-usage.ts";
import { isRefusal, type Refusal } from "../../../domain/refusal.ts";
import { sumBy } from "../../../domain/sum.ts";
import { type OfferCounter, planOffer } from "../../offering-quotas.ts";
import { type AfterRecall, secureOffer } from "./offered-pages.ts";

export interface OfferedCopies {
  readonly offered: QuotaUse;
  /** The sides that are left to be paid for. */
  readonly payable: Tally;
  /** Prices the offered sides together with some of the payable ones. */
  readonly priceWith: (paid: Tally) => Quote;
}

const countIn = (tally: Tally, { color, size }: Tally[number]): number =>
  sumBy(tally, (each) => (each.color === color && each.size === size ? each.count : 0));

const joinTallies = (a: Tally, b: Tally): Tally =>
  b.reduce((all, each) => addToTally(all, [each], each.count), a);

/** Splits counted sides into offered and payable ones. Refuses only to have lent pages recalled first. */
export function offerCopies(
  counters: readonly OfferCounter[],
  { service, sides, ...recall }: { readonly service: CopierService; readonly sides: Tally } & AfterRecall,
  prices: UserPrices,
): OfferedCopies | Refusal {
  const priceOf = (some: Tally): Quote => quoteCopies(service, some, prices);
  if (counters.length === 0) return { offered: noUse, payable: sides, priceWith: priceOf };
  const sequence = toCopySequence(service, sides, (some) => priceOf(some).total);
  const plan = planOffer(counters, sequence, false);
  const secured = secureOffer({ counters, sequence, plan }, recall);
  if (isRefusal(secured)) return secured;
  const offered: OfferedSides = secured.sides;
  const payable = joinTallies([], sides).map((each) => ({
    ...each,
    count: each.count - Math.max(countIn(plan.sides.tally, each), countIn(offered.tally, each)),
  }));
  return {
    offered: offered.use,
    payable,
    priceWith: (paid) => deductOffered(priceOf(joinTallies(offered.tally, paid)), offered),
  };
}
