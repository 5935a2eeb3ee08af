// Converts the print room's settings and orders to the form that the API returns.

import type { Core } from "#core.ts";
import { siteTitleOf } from "#domain/boxes/precautions.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { hiddenTitle } from "#domain/jobs/hidden-title.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { countCopiesLeft, describeOrderTicket } from "#domain/jobs/order-ticket.ts";
import {
  dueFor,
  estimateOrderPrice,
  isOpenOrder,
  isStoppedOrder,
  noPrintRoom,
  type PrintRoomOrder,
} from "#domain/jobs/print-room-order.ts";
import { budgetOwnerOf, toPurseField } from "#domain/limits/purse.ts";
import { sizeChangesOfEffect } from "#domain/limits/rule-effect.ts";
import { currentAddressOf, type User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { type JobsService, printersForJob } from "#features/jobs/index.ts";
import { completeView } from "#http/complete-view.ts";
import { type Language, say } from "#words/index.ts";
import { whereToPaySentence } from "#words/printing/release-steps.ts";
import { obstacleSentences } from "#words/problems/obstacle-sentences.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { describeOrderFile } from "./order-files.ts";
import type { PrintRoomContext } from "./orders.ts";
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

/** Returns an order as its owner reads it. The print room reads the stored one, so a confidential title is only in its job. */
export function withOwnersTitle(core: Core, order: PrintRoomOrder): PrintRoomOrder {
  if (order.title !== hiddenTitle) return order;
  const { accounting, books } = core;
  const job =
    accounting.query({ name: "job", id: order.job }) ??
    books.endedJob(order.job) ??
    accounting.query({ name: "ended-job", id: order.job })?.job;
  return { ...order, title: job?.title ?? order.title };
}

const findJobOf = ({ accounting }: Core, order: PrintRoomOrder): Job | undefined =>
  isOpenOrder(order) ? accounting.query({ name: "job", id: order.job }) : undefined;

/** Adds the title of the budget that pays, and the ticket of an order that was stored without one. */
function toListedView(core: Core, order: PrintRoomOrder): MyOrderView {
  const job = order.ticket ? undefined : findJobOf(core, order);
  const budget = budgetOwnerOf(order.attribution?.purse);
  const unit = budget && core.accounting.query({ name: "unit", kind: budget.kind, unit: budget.name })?.unit;
  return {
    ...toMyOrderView(order),
    ...defined({ ticket: job && describeOrderTicket(job), purseTitle: unit?.title }),
  };
}

/** Lists a user's orders, each quoted one with what quotas would offer of it, and the purses that cannot pay it. */
export const listMyOrders = (core: Core, user: UserId, language: Language): MyOrderView[] =>
  core.accounting.query({ name: "orders", user }).map((order) => {
    const refusals = core.accounting
      .query({ name: "order-refusals", order: order.id })
      .map(({ purse, refusal, obstacles, placesToPay }) => ({
        purse,
        code: refusal.refused,
        sentence: obstacleSentences(language, obstacles, core.currency, core.zone).join(" "),
        ...defined({ whereToPay: placesToPay && whereToPaySentence(language, placesToPay) }),
      }));
    const estimate = order.state === "quoted" ? estimateOrder(core, order, language) : undefined;
    const isByList = estimate !== undefined && estimate.total === order.price;
    return {
      ...toListedView(core, withOwnersTitle(core, order)),
      ...(isByList && { breakdown: { lines: estimate.lines, surcharges: estimate.surcharges } }),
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

/** Lists the printers of a job's queue, and of all printers those that can make it. */
function listPlaces(core: Core, job: Job | undefined, language: Language) {
  if (!job || !isHeld(job)) return { usual: [], able: [] };
  const usual = printersForJob(core, job, language, []);
  // The queue's printers come first, and give the estimate. The print room's own may be in no queue.
  const listed = new Set(usual.map(({ printer }) => printer));
  const others = core.accounting
    .query({ name: "printers" })
    .flatMap(({ name }) => (listed.has(name) ? [] : name));
  const all = [...usual, ...printersForJob(core, job, language, [], others)];
  return { usual, able: all.filter(({ price, approval }) => price !== undefined && !approval) };
}

/** Prices what is left of an open order by the price lists, at the first printer that can make it. */
export function estimateOrder(
  core: Core,
  order: PrintRoomOrder,
  language: Language,
  { able } = listPlaces(core, findJobOf(core, order), language),
) {
  const job = findJobOf(core, order);
  const printer = able[0]?.printer as PrinterName | undefined;
  if (!job) return undefined;
  // The job of an order that is only rehearsed is still an ordinary one, with its own number of copies.
  const tried = job.order === undefined && {
    order: order.id,
    ticket: { ...job.ticket, copies: order.copies },
  };
  const quote = core.accounting.query({ name: "quote", job: job.id, ...defined({ printer }), ...tried });
  if (isRefusal(quote)) return undefined;
  const room = core.accounting.query({ name: "print-room" }) ?? noPrintRoom;
  const request = job.rest ? { ...order, copies: countCopiesLeft(job) } : order;
  return { ...estimateOrderPrice(quote, request, room), lines: quote.lines, impressions: quote.impressions };
}

export function buildOrderView(
  core: Core & Pick<JobsService, "isDocumentLost">,
  order: PrintRoomOrder,
  language: Language,
): OrderView | undefined {
  const user = core.accounting.query({ name: "user", id: order.user });
  if (!user) return undefined;
  const job = findJobOf(core, order);
  const { usual, able } = listPlaces(core, job, language);
  const estimate = estimateOrder(core, order, language, { usual, able });
  const resizedAt = able.flatMap(({ printer, effect = "" }) =>
    sizeChangesOfEffect(effect).length > 0 ? { printer, effect } : [],
  );
  const warnings: OrderView["warnings"] = (able.length > 0 ? able : usual).flatMap((place) => {
    const { printer, sentence = place.approval?.sentence ?? [], ruled = [], otherwise = [] } = place;
    const text = [sentence, ruled.map((change) => say(language, `rule.becomes.${change}`)), otherwise].flat();
    if (text.length === 0) return [];
    return { ...(able.length > 0 && { printer }), sentence: `${place.title ?? printer} · ${text.join(" ")}` };
  });
  const lost = job && core.isDocumentLost?.(job) ? "document" : order.lost;
  if (lost === "document" || (lost && job)) warnings.push({ sentence: say(language, `orders.lost.${lost}`) });
  return {
    ...toListedView(core, order),
    ...(isStoppedOrder(order, job) ? { stopped: true } : {}),
    ...(job && !isHeld(job) ? { printing: true } : {}),
    login: user.login,
    name: user.name,
    ...defined({
      colorEstimated: job?.document?.facts?.estimated,
      estimate: estimate?.total,
      impressions: estimate?.impressions,
    }),
    printers: able.map(({ printer }) => printer),
    ...(able.length === 1 &&
      core.accounting.query({ name: "printers" }).length === 1 && { hasOnePrinter: true as const }),
    ...(resizedAt.length > 0 ? { resizedAt } : {}),
    notes: warnings.map(({ sentence }) => sentence),
    warnings,
  };
}

/** Adds what depends on the caller or on this box: the document, the print's progress and the owner's mail. */
export function buildLiveOrderView(
  context: PrintRoomContext,
  order: PrintRoomOrder,
  language: Language,
  me: User | undefined,
): OrderView | undefined {
  const stored = buildOrderView(context, order, language);
  const job = findJobOf(context, order);
  if (!stored) return undefined;
  const view = { ...stored, ...defined({ sentFrom: nameBuilding(context, order, job) }) };
  if (!job)
    return order.state === "printed" && getsMails(context, order.user) ? { ...view, mailed: true } : view;
  const printed = view.printing ? context.progressOf?.(job.id)?.impressions : job.rest && 0;
  const copiesDone =
    printed === undefined ? undefined : Math.max(0, order.copies - countCopiesLeft(job, printed));
  const printer = view.printing ? job.printer : job.rest?.printer;
  return { ...view, ...describeOrderFile(context, job, me), ...defined({ copiesDone, printer }) };
}

/** Says where the box stands that took the document of an order on the board, if there are several boxes. */
function nameBuilding(
  { accounting, books }: Core,
  order: PrintRoomOrder,
  job: Job | undefined,
): string | undefined {
  const boxes = accounting.query({ name: "boxes" });
  if (boxes.filter(({ removed }) => !removed).length < 2) return undefined;
  const sent = order.state === "printed" ? books.endedJob(order.job) : job;
  const box = boxes.find(({ id }) => id === sent?.spoolBox);
  return (
    box && (siteTitleOf(accounting.query({ name: "sites-with-boxes" }), box.id) || box.place || box.name)
  );
}

const getsMails = ({ accounting, mailer, clock }: Core, id: UserId): boolean =>
  mailer.isSetUp &&
  Boolean(
    currentAddressOf(
      accounting.query({ name: "user", id }),
      clock.now(),
      accounting.query({ name: "sources" }),
    ),
  );
