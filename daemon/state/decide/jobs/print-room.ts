// Decides print-room orders. The accepted quote is reserved, and charged once when the order is printed.
import { defined } from "../../../domain/defined.ts";
import type { JobId, OrderId, UserId } from "../../../domain/ids.ts";
import { isHeld, type Job } from "../../../domain/jobs/job.ts";
import { type Money, zero } from "../../../domain/money/money.ts";
import { pricesFor, quoteDocument } from "../../../domain/jobs/price.ts";
import {
  amountDueFor,
  isOpenOrder,
  maxPrintRoomOptions,
  noPrintRoom,
  type OrderRequest,
  type PrintRoom,
  type PrintRoomOrder,
} from "../../../domain/jobs/print-room-order.ts";
import { type Purse, toPurseField } from "../../../domain/limits/purse.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/people/user.ts";
import { checkActivityChosen } from "../../activities.ts";
import { toOfferedField } from "../../../domain/limits/quota-usage.ts";
import { planOrderOffer } from "../../order-offer.ts";
import { type AfterRecall, confirmOrderOffer } from "../limits/offered-pages.ts";
import { keys } from "../../keys.ts";
import { activityOfChoice, choosePurse, chosenPurseOf } from "../../purse-choice.ts";
import { keepsQuotaUsage } from "../../quota-usage.ts";
import type { SeenVersion } from "../../seen-version.ts";
import type { Stamp, View } from "../../transaction-view.ts";
import { appendAuditRow } from "../reports/audit.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { endJob } from "./job-ending.ts";
import { validateTicket } from "./jobs.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { defaultPrice } from "./price-profiles.ts";
import { cancelOrder, captureOrder, putOrder } from "./print-room-holds.ts";
import { holdInPurse } from "./purse-holds.ts";
import { buildAttribution } from "../limits/quota-counts.ts";
import { holdQuotas } from "../limits/quotas.ts";
import { checkOrderApproved } from "../limits/print-approvals.ts";
import { checkOrderNotForbidden } from "../limits/rights.ts";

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
  /** Marks an order as printed, which charges the accepted price, or later as collected. */
  "finish-order": {
    input: { user: UserId; order: OrderId; state: "printed" | "collected" };
    answer: PrintRoomOrder;
  };
}

export const printRoomCommands: CommandTable<PrintRoomCommands> = {
  "set-print-room": {
    decide: setPrintRoom,
    level: 2,
    observer: "administrator",
    permission: "prices.change",
    offline: "never",
    repeat: "by-id",
  },
  "place-order": {
    decide: placeOrder,
    level: 2,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "quote-order": {
    decide: quoteOrder,
    level: 2,
    observer: "administrator",
    permission: "jobs.change",
    offline: "never",
    repeat: "by-id",
  },
  "answer-order": {
    decide: answerOrder,
    level: 2,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "finish-order": {
    decide: finishOrder,
    level: 2,
    observer: "administrator",
    permission: "jobs.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof PrintRoomCommands> = CommandOf<PrintRoomCommands, N>;

/** Opens or closes the print room, and sets the papers and bindings that it offers. */
function setPrintRoom(command: Command<"set-print-room">, view: View): PrintRoom | Refusal {
  const before = view.get(keys.printRoom);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const { room } = command;
  if (Math.max(room.papers.length, room.bindings.length) > maxPrintRoomOptions)
    return badInput("papers", "too-many", { n: maxPrintRoomOptions });
  const after: PrintRoom = { ...before, ...room, version: nextVersion(before) };
  view.put(keys.printRoom, after);
  appendAuditRow(view, command, "print room set", room.open ? "open" : "closed");
  return after;
}

const notPossible = refuse("order-state");
const refuseUnknownOrder = (name: string): Refusal => notFound("order", name);

/** Turns a user's held job into a print-room order. Idempotent for the same order id. */
export function placeOrder(
  command: Command<"place-order">,
  view: View,
  { at }: Stamp,
): PrintRoomOrder | Refusal {
  const { user, order: id, job: jobId, wish } = command;
  const before = view.get(keys.order(id));
  if (before) return before.user === user && before.job === jobId ? before : refuse("command-conflict");
  const { open, papers, bindings } = view.get(keys.printRoom) ?? noPrintRoom;
  if (!open) return refuse("orders-off");
  const job = view.get(keys.job(jobId));
  if (job?.sender.user !== user) return refuse("job-not-found");
  if (!isHeld(job) || job.order !== undefined) return refuse("job-not-possible");
  const ticket = { ...job.ticket, copies: wish.copies };
  const problem = validateTicket(ticket);
  if (problem) return problem;
  if (ticket.resumeAt?.suggested) return refuse("rest-page-needed", { page: ticket.resumeAt.page });
  const isOffered = (name: string | undefined, options: PrintRoom["papers"]): boolean =>
    name === undefined || options.some((option) => option.name === name);
  if (!isOffered(wish.paper, papers)) return refuse("bad-input", { field: "paper" });
  if (!isOffered(wish.binding, bindings)) return refuse("bad-input", { field: "binding" });
  // Require the activity (the organisational unit to charge) now, because the owner cannot change it once the
  // job is an order.
  const person = view.get(keys.user(user));
  const activityRefusal = person && checkActivityChosen(person, activityOfChoice(view, person, job));
  if (activityRefusal) return activityRefusal;
  const forbidden = person && checkOrderNotForbidden(view, person, hasColor(job));
  if (forbidden) return forbidden;
  const unapproved = checkOrderApproved(view, job, ticket);
  if (unapproved) return unapproved;
  view.put(keys.job(job.id), { ...job, ticket, order: id });
  const order: PrintRoomOrder = {
    ...wish,
    id,
    user,
    job: job.id,
    title: job.title,
    state: "asked",
    at,
    changedAt: at,
  };
  view.put(keys.order(id), order);
  return order;
}

/** Quotes an order's price. Without a price, the print room refuses the order. */
function quoteOrder(
  { user, order: id, price, answer, by }: Command<"quote-order">,
  view: View,
): PrintRoomOrder | Refusal {
  const order = view.get(keys.order(id));
  if (order?.user !== user) return refuseUnknownOrder(id);
  if (order.state !== "asked" && order.state !== "quoted") return notPossible;
  const { price: _price, answer: _answer, ...unquoted } = order;
  const answerField = defined({ answer: answer === "" ? undefined : answer });
  if (price !== undefined && price < 0) return badInput("price", "positive");
  appendAuditRow(view, { by }, price === undefined ? "order refused" : "order quoted", loginOf(view, user));
  if (price === undefined) return cancelOrder(view, { ...unquoted, ...answerField }, "refused");
  return putOrder(view, { ...unquoted, ...answerField, price }, "quoted");
}

/** Accepts the quoted price and reserves it in the purse that pays. Without a price, the owner cancels the order. */
export function answerOrder(command: Command<"answer-order">, view: View): PrintRoomOrder | Refusal {
  const { user, order: id, price, purse: chosen } = command;
  const order = view.get(keys.order(id));
  if (order?.user !== user) return refuseUnknownOrder(id);
  if (price === undefined) {
    const job = view.get(keys.job(order.job));
    return isOpenOrder(order) && (!job || isHeld(job)) ? cancelOrder(view, order, "canceled") : notPossible;
  }
  if (order.state === "accepted" && order.price === price) return order;
  if (order.state !== "quoted" || order.price === undefined) return notPossible;
  if (order.price !== price) return refuse("price-changed", { total: order.price });
  const person = view.get(keys.user(user));
  if (!person || person.closed) return refuse("account-closed");
  const job = view.get(keys.job(order.job));
  const forbidden = checkOrderNotForbidden(view, person, hasColor(job));
  if (forbidden) return forbidden;
  const payerChoice = { activity: job?.activity, purse: chosen ?? chosenPurseOf(view, person, job ?? {}) };
  const activity = activityOfChoice(view, person, payerChoice);
  const choice = choosePurse(view, person, { chosen: payerChoice.purse, activity });
  if (isRefusal(choice)) return choice;
  const { purse } = choice;
  const planned = purse === "credit" ? planOrderOffer(view, order, person, activity) : undefined;
  const offered = confirmOrderOffer(view, { ...command, price }, planned);
  if (isRefusal(offered)) return offered;
  const accepted = { ...order, ...toOfferedField(offered) };
  const counted = keepsQuotaUsage(view) ? holdPages(view, accepted, person, { price, activity, purse }) : {};
  if (isRefusal(counted)) return counted;
  const held = holdInPurse(view, person, purse, amountDueFor(accepted));
  if (isRefusal(held)) return held;
  return putOrder(view, { ...accepted, ...counted }, "accepted");
}

/**
 * Reserves the document's pages and the quoted price in the quotas of the user, the department and the
 * activity.
 */
function holdPages(
  view: View,
  order: PrintRoomOrder,
  payer: User,
  {
    price,
    activity,
    purse,
  }: { readonly price: Money; readonly activity: string | undefined; readonly purse: Purse },
): Pick<PrintRoomOrder, "attribution" | "pages" | "quotas"> | Refusal {
  const job = view.get(keys.job(order.job));
  const facts = job?.document?.facts;
  const {
    impressions = 0,
    impressionsColor = 0,
    sheets = 0,
  } = facts ? quoteDocument(facts, job.ticket, noPrices) : {};
  const pages = { impressions, impressionsColor, sheets };
  const quotas = holdQuotas(view, {
    payer,
    activity,
    use: { ...pages, total: price },
    offered: order.offered,
    lenient: false,
  });
  if (isRefusal(quotas)) return quotas;
  return {
    attribution: { ...buildAttribution(view, payer, activity), ...toPurseField(purse) },
    pages,
    ...(quotas.length > 0 ? { quotas } : {}),
  };
}

/** Zero prices, for using a quote only to count pages. */
const noPrices = pricesFor({ name: defaultPrice, mono: zero, color: zero, sizes: {} }, 0);

const hasColor = (job: Job | undefined): boolean =>
  job?.document?.facts !== undefined &&
  quoteDocument(job.document.facts, job.ticket, noPrices).impressionsColor > 0;

/** Marks an accepted order as printed, which charges it and ends its job, or a printed one as collected. */
function finishOrder(
  { user, order: id, state, by }: Command<"finish-order">,
  view: View,
): PrintRoomOrder | Refusal {
  const order = view.get(keys.order(id));
  if (order?.user !== user) return refuseUnknownOrder(id);
  if (order.state === state) return order;
  appendAuditRow(view, { by }, `order ${state}`, loginOf(view, user));
  if (state === "collected")
    return order.state === "printed" ? putOrder(view, order, "collected") : notPossible;
  const job = view.get(keys.job(order.job));
  if (order.state !== "accepted" || (job && !isHeld(job))) return notPossible;
  const { order: printed, charged, counted } = captureOrder(view, order, { by });
  // The order was printed on a machine outside Quoin, so its pages are unknown.
  const pages = { impressions: 0, impressionsColor: 0, sheets: 0, charged, ...defined({ counted }) };
  if (job)
    endJob(view, {
      job,
      ended: "completed",
      by,
      printed: pages,
      ...defined({ attribution: order.attribution }),
    });
  return printed;
}

const loginOf = (view: View, user: UserId): string => view.get(keys.user(user))?.login ?? "";
