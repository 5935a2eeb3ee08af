// Converts the print room's settings and orders to the form that the API returns.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { isHeld } from "#domain/jobs/job.ts";
import { countUnfinishedCopies } from "#domain/jobs/job-rest.ts";
import {
  dueFor,
  estimateOrderPrice,
  isOpenOrder,
  isStoppedOrder,
  noPrintRoom,
  type PrintRoomOrder,
} from "#domain/jobs/print-room-order.ts";
import { toPurseField } from "#domain/limits/purse.ts";
import { sizeChangesOfEffect } from "#domain/limits/rule-effect.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type JobsService, printersForJob } from "#features/jobs/index.ts";
import { completeView } from "#http/complete-view.ts";
import { type Language, say } from "#words/index.ts";
import { whereToPaySentence } from "#words/printing/release-steps.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { MyOrderView, OrderView, PrintRoomView } from "./routes.ts";

export const toRoomView = (room = noPrintRoom): PrintRoomView => completeView({ version: 0, ...room });

export const toMyOrderView = ({
  user: _user,
  attribution,
  pages: _pages,
  quotas: _quotas,
  lost: _lost,
  charged,
  ...order
}: PrintRoomOrder): MyOrderView => ({
  ...order,
  ...toPurseField(attribution?.purse),
  ...(charged ? { part: { impressions: charged.use.pages, charged: dueFor(charged) } } : {}),
});

/** Lists a user's orders, each quoted one with what quotas would offer of it, and the purses that cannot pay it. */
export const listMyOrders = (core: Core, user: UserId, language: Language): MyOrderView[] =>
  core.accounting.query({ name: "orders", user }).map((order) => {
    const refusals = core.accounting
      .query({ name: "order-refusals", order: order.id })
      .map(({ purse, refusal, placesToPay }) => ({
        purse,
        ...toRefusalView(core, refusal, language),
        ...defined({ whereToPay: placesToPay && whereToPaySentence(language, placesToPay) }),
      }));
    return {
      ...toMyOrderView(order),
      ...defined({
        offer: core.accounting.query({ name: "order-offer", order: order.id }),
        offerOnCredit: core.accounting.query({ name: "order-offer", order: order.id, purse: "credit" }),
      }),
      ...(refusals.length > 0 ? { refusals } : {}),
    };
  });

export const toRefusalView = ({ currency, zone }: Core, refusal: Refusal, language: Language) => ({
  code: refusal.refused,
  sentence: refusalSentence(language, refusal, currency, zone),
});

export function buildOrderView(
  core: Core & Pick<JobsService, "isDocumentLost">,
  order: PrintRoomOrder,
  language: Language,
): OrderView | undefined {
  const { accounting } = core;
  const user = accounting.query({ name: "user", id: order.user });
  if (!user) return undefined;
  const job = isOpenOrder(order) ? accounting.query({ name: "job", id: order.job }) : undefined;
  const held = job && isHeld(job);
  const all = held ? printersForJob(core, job, language, []) : [];
  // The queue's printers come first, and give the estimate. The print room's own may be in no queue.
  const listed = new Set(all.map(({ printer }) => printer));
  const others = accounting.query({ name: "printers" }).flatMap(({ name }) => (listed.has(name) ? [] : name));
  const further = held ? printersForJob(core, job, language, [], others) : [];
  const places = [...all, ...further].filter(({ price, approval }) => price !== undefined && !approval);
  const printer = places[0]?.printer as PrinterName | undefined;
  const quote = job && accounting.query({ name: "quote", job: job.id, ...defined({ printer }) });
  const room = accounting.query({ name: "print-room" }) ?? noPrintRoom;
  const request = job?.rest ? { ...order, copies: countUnfinishedCopies(job) } : order;
  const resizedAt = places.flatMap(({ printer, effect = "" }) =>
    sizeChangesOfEffect(effect).length > 0 ? { printer, effect } : [],
  );
  const notes = (places.length > 0 ? places : all).flatMap((place) => {
    const { sentence = place.approval?.sentence ?? [], ruled = [], otherwise = [] } = place;
    const text = [sentence, ruled.map((change) => say(language, `rule.becomes.${change}`)), otherwise].flat();
    return text.length > 0 ? `${place.title ?? place.printer} · ${text.join(" ")}` : [];
  });
  const lost = job && core.isDocumentLost?.(job) ? "document" : order.lost;
  if (lost === "document" || (lost && job)) notes.push(say(language, `orders.lost.${lost}`));
  return {
    ...toMyOrderView(order),
    ...(isStoppedOrder(order, job) ? { stopped: true } : {}),
    ...(job && !held ? { printing: true } : {}),
    login: user.login,
    name: user.name,
    ...defined({ colorEstimated: job?.document?.facts?.estimated }),
    ...(quote && !isRefusal(quote)
      ? { estimate: estimateOrderPrice(quote, request, room), impressions: quote.impressions }
      : {}),
    printers: places.map(({ printer }) => printer),
    ...(resizedAt.length > 0 ? { resizedAt } : {}),
    notes,
  };
}
