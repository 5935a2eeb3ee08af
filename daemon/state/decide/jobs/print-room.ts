// Decides print-room orders. The accepted quote is reserved, and charged as the order is printed.

import { defined } from "#domain/defined.ts";
import { type JobId, type OrderId, type UserId, unreservedChargeId } from "#domain/ids.ts";
import { quoteDocument } from "#domain/jobs/charges/price.ts";
import { withoutConfidentialTitle } from "#domain/jobs/hidden-title.ts";
import { isHeld, type Job, toHeldJob } from "#domain/jobs/job.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { rulesOf } from "#domain/jobs/job-phase.ts";
import { describeOrderTicket } from "#domain/jobs/order-ticket.ts";
import {
  isOpenOrder,
  isStoppedOrder,
  maxPrintRoomOptions,
  mayReadOrder,
  noPrintRoom,
  type OrderMark,
  type OrderRequest,
  type PrintRoom,
  type PrintRoomOrder,
  restOfOrder,
} from "#domain/jobs/print-room-order.ts";
import type { PassedRefusals } from "#domain/jobs/release-refusals.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { toOfferedField } from "#domain/limits/quota-usage.ts";
import type { Money } from "#domain/money/money.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import type { User } from "#domain/people/user.ts";
import {
  addFacts,
  badInput,
  isRefusal,
  notFound,
  type Refusal,
  type RefusalCode,
  refuse,
} from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { printRoomFields } from "#state/fields/establishment.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { waitsForActivity } from "#state/money/offered-activities.ts";
import { checkActivityChosen } from "#state/money/purse-choice.ts";
import { findActingUser } from "#state/people/people-behind.ts";
import { evenPrices, priceOrder } from "#state/prices/order-pricing.ts";
import { findPricesOfQueue } from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import type { AfterRecall } from "../limits/offered-pages.ts";
import { checkApproved } from "../limits/print-approvals.ts";
import { checkOrderNotForbidden } from "../limits/rights.ts";
import { holdPages } from "../money/holds.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { loginOf } from "../users.ts";
import { appendJobRow, endJob, findJobEndRow, toJobOfRow } from "./job-ending.ts";
import { validateTicket } from "./jobs.ts";
import { priceRelease } from "./payer-and-print-checks.ts";
import { cancelOrder, chargeRestOfOrder, putOrder } from "./print-room-holds.ts";

export interface PrintRoomCommands {
  "set-print-room": { input: { room: Omit<PrintRoom, "version"> } & SeenVersion; answer: PrintRoom };
  /** Orders a held document to be printed by the print room. */
  "place-order": {
    input: { user: UserId; order: OrderId; job: JobId; wish: OrderRequest };
    answer: PrintRoomOrder;
  };
  /** The print room quotes a price, or declines the order if `price` is absent. */
  "quote-order": {
    input: { user: UserId; order: OrderId; price?: Money; answer?: string };
    answer: PrintRoomOrder;
  };
  /**
   * The user accepts the quoted `price`, which is then reserved, or cancels the order if `price` is absent.
   */
  "answer-order": {
    input: {
      user: UserId;
      order: OrderId;
      price?: Money;
      purse?: Purse;
      /** What the user was told to pay of `price`, after offered pages. */
      shown?: Money;
    } & AfterRecall;
    answer: PrintRoomOrder;
  };
  /** Marks an order as printed, which charges the accepted price, or later as ready or collected. */
  "finish-order": {
    input: { user: UserId; order: OrderId; state: OrderMark };
    answer: PrintRoomOrder;
  };
  /** Records that the print room or the owner fetches an order's file. Nobody gets the file without this. */
  "log-order-download": { input: { user: UserId; order: OrderId }; answer: Done };
}

export const printRoomCommands: CommandTable<PrintRoomCommands> = {
  "set-print-room": { decide: setPrintRoom, ...usualRules.operator("prices.change") },
  "place-order": { decide: placeOrder, ...usualRules.person("administrator") },
  "quote-order": { decide: quoteOrder, ...usualRules.operator("orders.handle") },
  "answer-order": { decide: answerOrder, ...usualRules.person("administrator") },
  "finish-order": { decide: finishOrder, ...usualRules.operator("orders.handle") },
  "log-order-download": { decide: logOrderDownload, ...usualRules.person("orders.see") },
};

type Command<N extends keyof PrintRoomCommands> = CommandOf<PrintRoomCommands, N>;

function setPrintRoom(command: Command<"set-print-room">, view: View): PrintRoom | Refusal {
  const before = view.get(keys.printRoom);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const { room } = command;
  if (namesNewField(printRoomFields, room) && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  if (Math.max(room.papers.length, room.bindings.length) > maxPrintRoomOptions)
    return badInput("papers", "too-many", { n: maxPrintRoomOptions });
  const after: PrintRoom = { ...before, ...room, version: nextVersion(before) };
  view.put(keys.printRoom, after);
  appendAuditRow(view, command, "print room set", room.open ? "open" : "closed");
  return after;
}

const notPossible = refuse("order-state");

/** Turns a user's held job into a print-room order. Idempotent for the same order id. */
function placeOrder(command: Command<"place-order">, view: View): PrintRoomOrder | Refusal {
  const { user, order: id, job: jobId, wish } = command;
  const before = view.get(keys.order(id));
  if (before) return before.user === user && before.job === jobId ? before : refuse("command-conflict");
  const { open, papers, bindings } = view.get(keys.printRoom) ?? noPrintRoom;
  if (!open) return refuse("orders-off");
  const job = view.get(keys.job(jobId));
  if (job?.sender.user !== user) return refuse("job-not-found");
  if (!rulesOf(job).mayChange) return refuse("job-not-possible");
  const ticket = { ...job.ticket, copies: wish.copies };
  const problem = validateTicket(ticket);
  if (problem) return problem;
  if (ticket.resumeAt?.suggested) return refuse("rest-page-needed", { page: ticket.resumeAt.page });
  const isOffered = (name: string | undefined, options: PrintRoom["papers"]): boolean =>
    name === undefined || options.some((option) => option.name === name);
  if (!isOffered(wish.paper, papers)) return refuse("bad-input", { field: "paper" });
  if (!isOffered(wish.binding, bindings)) return refuse("bad-input", { field: "binding" });
  const person = view.get(keys.user(user));
  // Its owner hands the document over, so their computer no longer holds it back.
  const ordered = toHeldJob({ ...job, heldByClient: false, ticket, order: id });
  const refused = person && checkOrder(view, person, ordered);
  if (refused) return refused;
  // The owner cannot change the activity once the job is an order.
  const activityRefusal = person && waitsForActivity(view, person) && checkActivityChosen(view, person, job);
  if (activityRefusal) return activityRefusal;
  view.put(keys.job(job.id), ordered);
  const order: PrintRoomOrder = {
    ...wish,
    number: takeOrderNumber(view),
    ...defined({ ticket: describeOrderTicket(ordered) }),
    id,
    user,
    job: job.id,
    title: withoutConfidentialTitle(job).title,
    state: "asked",
    at: view.at,
    changedAt: view.at,
  };
  view.put(keys.order(id), order);
  return order;
}

function takeOrderNumber(view: View): number {
  const number = (view.get(keys.orderCount) ?? 0) + 1;
  view.put(keys.orderCount, number);
  return number;
}

function logOrderDownload(
  { user, order: id, by }: Command<"log-order-download">,
  view: View,
): Done | Refusal {
  const order = view.get(keys.order(id));
  const owner = view.get(keys.user(user));
  if (order?.user !== user || !owner) return notFound("order", id);
  const job = view.get(keys.job(order.job));
  if (!isOpenOrder(order) || !job) return notPossible;
  const reader = findActingUser(view, by);
  if (!reader || !mayReadOrder(reader, order, owner, job)) return refuse("account-authorization-failed");
  appendAuditRow(view, { by }, "order downloaded", owner.login, String(order.number ?? id));
  return done;
}

/** The refusals that are not about a machine. For the others, the print room may have one outside Quoin. */
const refusedAnywhere: readonly RefusalCode[] = [
  "right-missing",
  "patron-blocked",
  "account-closed",
  "document-empty",
];

/** Judges an order as its release will be. It does not name its printer, so it needs the approvals of each. */
function checkOrder(view: View, owner: User, job: Job): Refusal | undefined {
  const { facts, problem, exceeds } = job.document ?? {};
  const hasColor = facts !== undefined && quoteDocument(facts, job.ticket, evenPrices).impressionsColor > 0;
  const forbidden = problem
    ? refuse(problem, exceeds)
    : (refuseIfSuspended(owner, view.at) ?? checkOrderNotForbidden(view, owner, hasColor));
  if (forbidden) return forbidden;
  const mayNeedYes = readRuleBook(view)?.rules.some(({ action }) => action.do === "approve");
  const printers = view.get(keys.queue(job.queue))?.printers ?? [];
  const refusals: Refusal[] = [];
  for (const printer of printers) {
    const priced = priceRelease(view, job, printer, job.ticket, ["rasters", "ghostscript", "watermarks"]);
    if (isRefusal(priced)) refusals.push(priced);
    else if (!mayNeedYes) break;
    const unapproved = !isRefusal(priced) && checkApproved(view, job, job.ticket, priced);
    if (unapproved) return addFacts(unapproved, { printer });
  }
  return refusals.length < printers.length
    ? undefined
    : refusals.find(({ refused }) => refusedAnywhere.includes(refused));
}

/** Quotes an order's price. Without a price, the print room refuses the order, or the rest of a stopped one. */
function quoteOrder(
  { user, order: id, price, answer, by }: Command<"quote-order">,
  view: View,
): PrintRoomOrder | Refusal {
  const order = view.get(keys.order(id));
  if (order?.user !== user) return notFound("order", id);
  const endsRest = isStoppedOrder(order, view.get(keys.job(order.job))) && price === undefined;
  if (order.state !== "asked" && order.state !== "quoted" && !endsRest) return notPossible;
  const { price: _price, answer: _answer, ...unquoted } = order;
  const answerField = defined({ answer: answer === "" ? undefined : answer });
  if (price !== undefined && price < 0) return badInput("price", "positive");
  appendAuditRow(view, { by }, price === undefined ? "order refused" : "order quoted", loginOf(view, user));
  if (price === undefined)
    return cancelOrder(view, { ...(endsRest ? order : unquoted), ...answerField }, "refused");
  return putOrder(view, { ...unquoted, ...answerField, price }, "quoted");
}

/** Only a rehearsal gives `passed`, to meet every quota and purse that has too little. */
export function answerOrder(
  command: Command<"answer-order">,
  view: View,
  passed?: PassedRefusals,
): PrintRoomOrder | Refusal {
  const { user, order: id, price, purse: chosen } = command;
  const order = view.get(keys.order(id));
  if (order?.user !== user) return notFound("order", id);
  if (price === undefined) {
    const job = view.get(keys.job(order.job));
    // Without a job or a charged part, a print stopped below feature level 4, and its pages are not paid yet.
    const isCancelable = job ? isHeld(job) : order.charged !== undefined || order.state !== "accepted";
    return isOpenOrder(order) && isCancelable ? cancelOrder(view, order, "canceled") : notPossible;
  }
  if (order.state === "accepted" && order.price === price) return order;
  if (order.state !== "quoted" || order.price === undefined) return notPossible;
  if (order.price !== price) return refuse("price-changed", { total: order.price });
  const person = view.get(keys.user(user));
  if (!person || person.closed) return refuse("account-closed");
  const job = view.get(keys.job(order.job));
  const refused = job && checkOrder(view, person, job);
  if (refused) return refused;
  const quoted = priceOrder(view, order, person, chosen);
  if (isRefusal(quoted)) return quoted;
  const decided = holdPages(
    view,
    quoted,
    command,
    ({ quote: { total } }) =>
      (command.shown ?? total) === total ? undefined : refuse("price-changed", { total }),
    passed,
  );
  if (isRefusal(decided)) return decided;
  const { impressions, impressionsColor, sheets, offered } = decided.priced.quote;
  const { attribution, quotas } = decided.held;
  const counted = defined({ attribution, quotas, pages: { impressions, impressionsColor, sheets } });
  return putOrder(view, { ...order, ...toOfferedField(offered?.use), ...counted }, "accepted");
}

function finishOrder(
  { user, order: id, state, by }: Command<"finish-order">,
  view: View,
): PrintRoomOrder | Refusal {
  const order = view.get(keys.order(id));
  if (order?.user !== user) return notFound("order", id);
  const { unfinished, ...finished } = order;
  if (order.state === state || (state === "ready" && order.state === "printed" && !unfinished)) return order;
  appendAuditRow(view, { by }, `order ${state}`, loginOf(view, user));
  if (state !== "printed")
    return order.state === "printed"
      ? putOrder(view, finished, state === "ready" ? "printed" : state)
      : notPossible;
  const waiting = view.get(keys.job(order.job));
  const stopped = waiting ? undefined : findJobEndRow(view, order.job);
  const job = stopped ? toJobOfRow(restIdOf(order.job), { ...stopped, title: order.title }) : waiting;
  if (order.state !== "accepted" || !job || (waiting && !isHeld(waiting))) return notPossible;
  const paid = chargeRestOfOrder(view, order, {
    id: unreservedChargeId(job.id),
    job: job.id,
    settler: view.box,
    profile: findPricesOfQueue(view, job.queue) ?? {},
    by,
    at: view.at,
  });
  // A refund or a move needs the ordered pages, even if no quota counts them.
  const counted = order.pages && { use: restOfOrder(order).use, quotas: [] };
  (waiting ? endJob : appendJobRow)(view, {
    job: { ...job, order: id },
    ended: "completed",
    by,
    // The order was printed on a machine outside Quoin, so its pages are unknown.
    printed: { impressions: 0, impressionsColor: 0, sheets: 0, ...defined({ counted }), ...paid },
    ...defined({ attribution: order.attribution }),
  });
  return view.get(keys.order(id)) ?? order;
}
