// Orders of the print room: placed and accepted by people, quoted and printed by operators.
import { z } from "zod";
import type { OrderId } from "#domain/ids.ts";
import { orderStates } from "#domain/jobs/print-room-order.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { colorEstimated } from "#http/schemas/color-estimated.ts";
import { offeredUse, offerView } from "#http/schemas/offered-pages.ts";
import { amount, jobRef, moneyOut, purse, text, time, version } from "#http/schemas/shapes.ts";

const option = z.strictObject({ name: text, price: amount.refine((value) => value >= 0) });
const optionView = z.object({ name: z.string(), price: moneyOut });
const room = { open: z.boolean(), papers: z.array(option).max(40), bindings: z.array(option).max(40) };
const roomView = z
  .object({
    open: z.boolean(),
    papers: z.array(optionView),
    bindings: z.array(optionView),
    version,
  })
  .meta({ id: "PrintRoom" });
export type PrintRoomView = z.output<typeof roomView>;

const orderFields = {
  copies: z.int().min(1).max(9_999),
  paper: text
    .exactOptional()
    .describe("One of the print room's papers. If omitted, the document's own paper is used."),
  binding: text.exactOptional(),
  due: z.iso.date().exactOptional().describe("The day on which the order is needed."),
  note: z.string().trim().max(1_000).exactOptional(),
};

const myOrderView = z
  .object({
    id: z.string(),
    job: z.string(),
    title: z.string(),
    ...orderFields,
    state: z.enum(orderStates),
    price: moneyOut
      .exactOptional()
      .describe("The quoted price. It is the final charge, less the value of what is `offered`."),
    offer: offerView
      .exactOptional()
      .describe("In the owner's list, for a quoted order: what quotas would offer of it."),
    offerOnCredit: offerView
      .exactOptional()
      .describe("Like `offer`, if the owner's credit pays instead of the preset payer."),
    refusals: z
      .array(
        z.object({ purse, code: z.string(), sentence: z.string(), whereToPay: z.string().exactOptional() }),
      )
      .exactOptional()
      .describe(
        "In the owner's list, for a quoted order: the purses with which accepting it would be refused.",
      ),
    offered: offeredUse.exactOptional().describe("For an accepted order: what is offered of it."),
    purse: purse
      .exactOptional()
      .describe(
        "The budget that pays an accepted order, or the establishment. Absent if it is the user's credit.",
      ),
    part: z
      .object({ impressions: z.number().int(), charged: moneyOut })
      .exactOptional()
      .describe("What a stopped print made of the order, and what was charged for that."),
    answer: z.string().exactOptional().describe("The print room's reply to the user."),
    at: time,
    changedAt: time,
  })
  .meta({ id: "MyOrder" });
export type MyOrderView = z.output<typeof myOrderView>;

const orderView = myOrderView
  .extend({
    stopped: z
      .boolean()
      .exactOptional()
      .describe("Set if its print stopped half-way. Refusing the order then cancels the rest."),
    printing: z.boolean().exactOptional().describe("Set while a printer has the order, even a jammed one."),
    login: z.string(),
    name: z.string(),
    estimate: moneyOut
      .exactOptional()
      .describe("The list price at the first of `printers`; absent if the document cannot be priced."),
    colorEstimated: colorEstimated.describe(
      "True if the box cannot draw the pages, so that their colour is estimated.",
    ),
    impressions: z.int().exactOptional().describe("Printed sides over all copies."),
    printers: z
      .array(z.string())
      .describe("Printers that can print the order now. The first is the cheapest that prints it unchanged."),
    notes: z
      .array(z.string())
      .describe("What each of them would change in the print, or why no printer can make it."),
    resizedAt: z
      .array(z.object({ printer: z.string(), effect: z.string() }))
      .exactOptional()
      .describe(
        "Printers at which the document would change size, each with the `effect` that agrees to it.",
      ),
  })
  .meta({ id: "Order" });
export type OrderView = z.output<typeof orderView>;

const params = z.object({ order: z.uuid().transform((value) => value as OrderId) });

export const routes = defineRoutes("jobs", {
  "GET /api/v1/print-room": {
    summary: {
      en: "What the print room offers, and whether it takes orders",
      fr: "Ce que propose la reprographie, et si elle prend des commandes",
    },
    permission: "jobs.see",
    answer: roomView,
  },
  "PUT /api/v1/print-room": {
    summary: {
      en: "Set the print room's options: papers priced per sheet, and bindings per copy",
      fr: "Fixer ce que propose la reprographie : papiers à la feuille, reliures à l'exemplaire",
    },
    permission: "prices.change",
    ...usualSafeguards,
    body: z.strictObject({ ...room, version: version.exactOptional() }),
    answer: roomView,
  },
  "GET /api/v1/orders": {
    summary: {
      en: "Orders of the print room: open ones first, then those that ended lately",
      fr: "Commandes de la reprographie : d'abord celles en cours, puis les récentes",
    },
    permission: "jobs.see",
    answer: z.object({ orders: z.array(orderView) }),
  },
  "PUT /api/v1/orders/{order}/quote": {
    summary: {
      en: "Quote a price for an order, or reject it by giving none. `answer`: a message for the customer",
      fr: "Chiffrer une commande, ou la refuser en omettant le prix. `answer` : un message pour le demandeur",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      price: amount.exactOptional(),
      answer: z.string().trim().max(500).exactOptional(),
    }),
    answer: myOrderView,
  },
  "PUT /api/v1/orders/{order}/state": {
    summary: {
      en: "Mark an accepted order as printed, which charges its quote, or a printed one as collected",
      fr: "Marquer une commande acceptée comme imprimée, ce qui débite son prix, ou une imprimée comme retirée",
    },
    permission: "jobs.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({ state: z.enum(["printed", "collected"]) }),
    answer: myOrderView,
  },
  "GET /api/v1/me/orders": {
    summary: {
      en: "My orders, newest first, and what the print room offers",
      fr: "Mes commandes, les plus récentes d'abord, et ce que propose la reprographie",
    },
    subject: "me",
    who: "person",
    answer: z.object({
      orders: z.array(myOrderView),
      room: z.object({ open: z.boolean(), papers: z.array(text), bindings: z.array(text) }),
    }),
  },
  "GET /api/v1/me/order-trial": {
    summary: {
      en: "Whether the print room would accept an order for one of my held jobs",
      fr: "Vérifier si la reprographie accepterait une commande pour un de mes documents en attente",
    },
    subject: "me",
    who: "person",
    query: z.strictObject({ job: jobRef, copies: z.coerce.number().pipe(orderFields.copies) }),
    answer: z.object({ refusal: z.object({ code: z.string(), sentence: z.string() }).exactOptional() }),
  },
  "POST /api/v1/me/orders": {
    summary: {
      en: "Order one of my held jobs from the print room, which replies with a quote",
      fr: "Faire imprimer un de mes documents en attente par la reprographie, qui répond par un prix",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    body: z.strictObject({ job: jobRef, ...orderFields }),
    answer: myOrderView,
  },
  "PUT /api/v1/me/orders/{order}": {
    summary: {
      en: "Accept an order's quote, which reserves its price, or cancel the order by giving no price",
      fr: "Accepter le devis d'une commande, ce qui réserve son prix, ou l'annuler en omettant le prix",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      price: amount.exactOptional(),
      shown: amount
        .exactOptional()
        .describe(
          "What the user was told to pay of `price`, after offered pages. Refused if that has changed.",
        ),
      purse: purse
        .exactOptional()
        .describe("Who pays. Defaults to the purse chosen for the document, or else the preset one."),
    }),
    answer: myOrderView,
  },
});
