// Plans what quotas offer of a print-room order. The quoted price is spread over the order's sides by their list
// prices, so an order whose pages are all offered costs nothing.
import type { PriceName } from "../domain/ids.ts";
import { money } from "../domain/money/money.ts";
import { toPrintSequence } from "../domain/limits/offered-pages.ts";
import { pricesFor, quoteDocument, type UserPrices } from "../domain/jobs/price.ts";
import type { PrintRoomOrder } from "../domain/jobs/print-room-order.ts";
import type { User } from "../domain/people/user.ts";
import { keys } from "./keys.ts";
import { listOfferCounters, type OfferReads, type PlannedSides, planOffer } from "./offering-quotas.ts";

/** Gives every side the same weight, where the list has no price for an order. */
const evenPrices: UserPrices = { name: "even" as PriceName, mono: money(1), color: money(1), sizes: {} };

/** Returns undefined if the person has no offering quota, or if the order has no price or no known pages. */
export function planOrderOffer(
  view: OfferReads,
  { job: id, price }: PrintRoomOrder,
  user: User,
  activity: string | undefined,
): PlannedSides | undefined {
  const counters = listOfferCounters(view, user, activity);
  const job = counters.length > 0 ? view.get(keys.job(id)) : undefined;
  const facts = job?.document?.facts;
  if (!facts || price === undefined) return undefined;
  const name = view.get(keys.queue(job.queue))?.printers[0];
  const printer = name && view.get(keys.printer(name));
  const profile = printer && view.get(keys.price(printer.price));
  const listed = profile && pricesFor(profile, view.at);
  const prices = listed && quoteDocument(facts, job.ticket, listed).total > 0 ? listed : evenPrices;
  const whole = BigInt(Math.max(1, quoteDocument(facts, job.ticket, prices).total));
  const print = toPrintSequence(facts, job.ticket, prices);
  const priceOf: typeof print.priceOf = (part) =>
    money(Number((BigInt(price) * BigInt(print.priceOf(part))) / whole));
  const sequence = { ...print, priceOf };
  return { counters, sequence, plan: planOffer(counters, sequence, false) };
}
