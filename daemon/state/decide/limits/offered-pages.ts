// Decides which pages of a job are free under the person's quotas. Some free pages may be set aside for (lent
// to) another box, so that it can print while cut off. That box is asked to give them back before the person is
// charged or refused. If it cannot be reached, the person is charged only after agreeing to pay.
import type { PackedFacts, Ticket } from "../../../domain/jobs/document.ts";
import type { Job } from "../../../domain/jobs/job.ts";
import { toPrintSequence } from "../../../domain/limits/offered-pages.ts";
import { type Money, money } from "../../../domain/money/money.ts";
import type { Quote, UserPrices } from "../../../domain/jobs/price.ts";
import type { Queue } from "../../../domain/printers/printing.ts";
import type { QuotaUse } from "../../../domain/limits/quota-usage.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/people/user.ts";
import {
  applyOffer,
  listOfferCounters,
  type OfferPlan,
  type OfferReads,
  type PlannedSides,
  planOffer,
} from "../../offering-quotas.ts";
import { refuseQuota } from "./quotas.ts";

/** Part of a command: whether other boxes were already asked to return the free pages set aside for them. */
export interface AfterRecall {
  /** Set by the box once it has asked the other boxes to give back the offered pages lent to them. */
  recalled?: true;
}

/** The planned offer of a job, with the job's quote at list price. */
export interface PlannedOffer extends PlannedSides {
  readonly listed: Quote;
}

/** The fields of a priced job (`PricedJob`) that its offer depends on, or changes. */
interface OfferableJob {
  readonly payer?: User;
  readonly activity?: string;
  readonly queue: Queue;
  readonly facts: PackedFacts;
  readonly ticket: Ticket;
  readonly profile: UserPrices;
  readonly quote: Quote;
  readonly planned?: PlannedOffer;
}

/**
 * Lowers the price of a job by the pages that its payer is offered. An order got its own when accepted. A job
 * that a budget or the establishment pays uses none.
 */
export function offerPages<P extends OfferableJob>(view: OfferReads, { order }: Job, priced: P): P {
  const { payer, activity, facts, ticket, profile, quote: listed } = priced;
  const paysThemselves = payer && order === undefined && listed.purse === undefined;
  const counters = paysThemselves ? listOfferCounters(view, payer, activity) : [];
  if (counters.length === 0) return priced;
  const sequence = toPrintSequence(facts, ticket, profile);
  const plan = planOffer(counters, sequence, view.isAlone === true);
  return { ...priced, quote: applyOffer(listed, plan), planned: { listed, counters, sequence, plan } };
}

/**
 * Returns a plan whose pages are all at hand. If some are lent, it first refuses with the accounts to recall
 * (`daemon/offline/recalls.ts`). After the recall it plans without the pages that did not come back.
 */
export function secureOffer(
  { counters, sequence, plan }: PlannedSides,
  { recalled }: AfterRecall,
): OfferPlan | Refusal {
  if (counters.every(({ measure, atHand }) => plan.offer.use[measure] <= atHand)) return plan;
  if (recalled) return planOffer(counters, sequence, true);
  const lent = counters.filter(({ unused, atHand }) => atHand < unused);
  return refuse("quota-reached", { recall: lent.map(({ account }) => account.id).join(" ") });
}

/** Refuses a job that goes beyond a quota which allows no paying. */
function checkWithinOffer(
  view: Pick<OfferReads, "get">,
  { refusing, offer, sides }: OfferPlan,
): Refusal | undefined {
  if (!refusing) return undefined;
  const left = offer.cutOff ? refusing.atHand : refusing.unused;
  const missing = (sides.needed?.[refusing.measure] ?? 0) - left;
  const refusal = refuseQuota(view, refusing.limit, { missing, left });
  return offer.cutOff ? { ...refusal, with: { ...refusal.with, cutOff: 1 } } : refusal;
}

/**
 * Makes the offer of a release final. If a cut keeps offered pages away, only a release that names the
 * higher price as shown is charged. A tracked queue refuses nothing, so it records such a job without a charge.
 */
export function confirmOffer<P extends OfferableJob>(
  view: OfferReads,
  command: AfterRecall & { readonly shown?: Money },
  priced: P,
): (P & { readonly isUncharged?: true }) | Refusal {
  const { planned, queue } = priced;
  if (!planned) return priced;
  const check = (plan: OfferPlan): Refusal | undefined =>
    queue.mode === "tracked" ? undefined : checkWithinOffer(view, plan);
  const plan = check(planned.plan) ?? secureOffer(planned, command);
  if (isRefusal(plan)) return plan;
  const quote = applyOffer(planned.listed, plan);
  const refused = check(plan);
  if (refused) return refused;
  if (!plan.offer.cutOff || quote.total === 0 || command.shown === quote.total) return { ...priced, quote };
  return queue.mode === "tracked"
    ? { ...priced, quote, isUncharged: true }
    : refuse("price-changed", { total: quote.total, cutOff: 1 });
}

/**
 * Makes the offer of an order final, and returns its offered part. `shown` is what the person was told to pay
 * of the quoted `price`. It is required only if a cut has raised that.
 */
export function confirmOrderOffer(
  view: OfferReads,
  { price, shown, ...recall }: AfterRecall & { readonly price: Money; readonly shown?: Money },
  planned: PlannedSides | undefined,
): QuotaUse | Refusal | undefined {
  const plan = planned && (checkWithinOffer(view, planned.plan) ?? secureOffer(planned, recall));
  if (isRefusal(plan)) return plan;
  const refused = plan && checkWithinOffer(view, plan);
  if (refused) return refused;
  const total = money(price - (plan?.offer.use.amount ?? 0));
  if (plan?.offer.cutOff && total > 0 && shown !== total)
    return refuse("price-changed", { total, cutOff: 1 });
  return shown === undefined || shown === total ? plan?.offer.use : refuse("price-changed", { total });
}
