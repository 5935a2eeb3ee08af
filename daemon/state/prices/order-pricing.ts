// Prices a quoted print-room order. The quoted price is spread over the order's sides by their list prices, so an
// order whose pages are all offered costs nothing.
import type { PriceName } from "#domain/ids.ts";
import { quoteDocument, type UserPrices } from "#domain/jobs/charges/price.ts";
import type { PackedFacts } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { type SideSequence, toPrintSequence } from "#domain/limits/offered-pages.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import { keys } from "../storage/keys.ts";
import type { TimedReader } from "../storage/transaction-view.ts";
import { findPricesOfQueue, type PricedPages, pricePages } from "./pricing.ts";

/** Gives every side the same weight, where the list has no price for an order. */
export const evenPrices: UserPrices = {
  name: "even" as PriceName,
  mono: money(1),
  color: money(1),
  sizes: {},
};

export function priceOrder(
  view: TimedReader,
  { job: id, price = zero }: PrintRoomOrder,
  payer: User,
  purse?: Purse,
): PricedPages | Refusal {
  const job = view.get(keys.job(id));
  const facts = job?.document?.facts;
  const pages = facts && quoteDocument(facts, job.ticket, evenPrices);
  return pricePages(view, {
    payer,
    named: { activity: job?.activity, purse: purse ?? job?.purse },
    listed: { impressions: 0, impressionsColor: 0, sheets: 0, ...pages, lines: [], total: price },
    listSides: () => facts && spreadOverSides(view, job, facts, price),
    shortfall: "refuse",
  });
}

function spreadOverSides(
  view: TimedReader,
  { queue, ticket }: Job,
  facts: PackedFacts,
  price: Money,
): SideSequence {
  const listed = findPricesOfQueue(view, queue);
  const prices = listed && quoteDocument(facts, ticket, listed).total > 0 ? listed : evenPrices;
  const whole = BigInt(Math.max(1, quoteDocument(facts, ticket, prices).total));
  const print = toPrintSequence(facts, ticket, prices);
  return {
    ...print,
    priceOf: (part) => money(Number((BigInt(price) * BigInt(print.priceOf(part))) / whole)),
  };
}
