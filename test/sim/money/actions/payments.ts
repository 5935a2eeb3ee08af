// Simulated online payments: users pay, banks reverse payments and reinstate them, and notifications arrive
// twice, out of order or late.
import type { ProviderPayment } from "#demo/payments/provider-server.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "../audit/calendar.ts";
import { keptOf, type ProviderEvent } from "../provider.ts";
import { contract, euros } from "../school.ts";
import type { Site } from "../site.ts";
import type { Action, Scene } from "./action.ts";

async function deliver(site: Site, event: ProviderEvent): Promise<void> {
  const { provider, events, chance } = site;
  const box = chance.pick(site.boxes);
  const isCutOff = !box.link.up;
  if (
    (await box.request(({ payments }) => payments.receive(contract, provider.notificationOf(event)))) !==
    "heard"
  )
    return;
  const { order } = event.payment;
  site.auditor.observe({ kind: "acknowledgement", payment: order, change: event.change });
  if (isCutOff) events.count("notification at a box that was cut off");
  if (event.wasAcknowledged) events.count("notification repeated");
  if (site.now - event.at > 60 * dayMs) events.count("notification months late");
  if (
    provider.events.some(
      ({ payment, change, wasAcknowledged }) =>
        payment.order === order && change > event.change && wasAcknowledged,
    )
  )
    events.count("notification out of order");
  event.wasAcknowledged = true;
}

/**
 * Records a change to a payment at the simulated provider, and notifies a box of it. One notification in four
 * is held back.
 */
async function announce(site: Site, payment: ProviderPayment, type: string): Promise<void> {
  const event = site.provider.record(payment, type);
  if (site.chance.is(0.75)) await deliver(site, event);
}

/** Begins a payment and leaves its checkout page open. */
export async function beginWebPayment({ site, box, person }: Scene): Promise<ProviderPayment | undefined> {
  if (person.neverPays) return undefined;
  const origin = "https://quoin.invalid";
  const amount = euros(site.chance.pick([2, 3, 5]));
  const start = {
    user: person.id,
    contract,
    amount,
    origin,
    notified: origin,
    purpose: "Credit",
    language: "en",
  } as const;
  const begun = await box.request(({ payments }) => payments.act("begin", start));
  return begun && !isRefusal(begun) ? site.provider.openPage(begun.payment, person.id) : undefined;
}

export async function payOnWeb(scene: Scene): Promise<void> {
  const { site } = scene;
  const payment = await beginWebPayment(scene);
  await site.clock.sleep(site.chance.below(4_000));
  if (!payment || payment.end !== undefined || site.chance.is(0.1)) return;
  payment.end = site.chance.is(0.85) ? "paid" : "pending";
  await announce(site, payment, "checkout.session.completed");
}

export async function actAtBank({ site }: Scene): Promise<void> {
  const { chance, provider, events } = site;
  const isDisputed = ({ disputes }: ProviderPayment): boolean => disputes?.[0]?.status === "needs_response";
  const candidates = provider.payments.filter(
    (each) => each.end === "pending" || keptOf(each) > 0 || isDisputed(each),
  );
  if (candidates.length === 0) return;
  const payment = chance.pick(candidates);
  const [dispute] = payment.disputes ?? [];
  if (payment.end === "pending") {
    payment.end = chance.is(0.7) ? "paid" : "refused";
    return announce(
      site,
      payment,
      `checkout.session.async_payment_${payment.end === "paid" ? "succeeded" : "failed"}`,
    );
  }
  if (dispute && isDisputed(payment)) {
    const verdict = chance.pick(["won", "lost"] as const);
    dispute.status = verdict;
    events.count(`dispute ${verdict}`);
    return announce(site, payment, "charge.dispute.closed");
  }
  if (!dispute && chance.is(0.5)) {
    payment.disputes = [{ cents: keptOf(payment), status: "needs_response" }];
    return announce(site, payment, "charge.dispute.created");
  }
  payment.refunds = [
    ...(payment.refunds ?? []),
    { cents: Math.min(keptOf(payment), chance.pick([100, 500])), status: "succeeded" },
  ];
  events.count("refund by the provider");
  return announce(site, payment, "charge.refunded");
}

async function deliverOldNotification({ site }: Scene): Promise<void> {
  if (site.provider.events.length > 0) await deliver(site, site.chance.pick(site.provider.events));
}

export const paymentActions: readonly Action[] = [
  { weight: 6, run: payOnWeb },
  { weight: 6, run: actAtBank },
  { weight: 4, run: deliverOldNotification },
];
