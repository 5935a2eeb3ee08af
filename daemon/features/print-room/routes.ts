// Orders of the print room: placed and accepted by people, quoted and printed by operators.
import { z } from "zod";
import type { OrderId } from "#domain/ids.ts";
import { layouts, sidesModes } from "#domain/jobs/document.ts";
import { optionNames } from "#domain/jobs/options/option-choices.ts";
import { orderMarks, orderStates } from "#domain/jobs/print-room-order.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { colorEstimated } from "#http/schemas/color-estimated.ts";
import { offeredUse, offerView } from "#http/schemas/offered-pages.ts";
import { priceLine } from "#http/schemas/price-line.ts";
import { amount, jobRef, moneyOut, optionalFlag, purse, text, time, version } from "#http/schemas/shapes.ts";

const option = z.strictObject({ name: text, price: amount.refine((value) => value >= 0) });
const optionView = z.object({ name: z.string(), price: moneyOut });
const counter = {
  place: z.string().trim().max(120).exactOptional().describe("Where orders are collected."),
  hours: z.string().trim().max(120).exactOptional().describe("When orders are collected."),
};
const room = {
  open: z.boolean(),
  papers: z.array(option).max(40),
  bindings: z.array(option).max(40),
  ...counter,
};
const roomView = z
  .object({
    open: z.boolean(),
    papers: z.array(optionView),
    bindings: z.array(optionView),
    ...counter,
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

const ticketView = z
  .object({
    pages: z.int().describe("The printed sides of one copy."),
    colorPages: z.int(),
    sheets: z.int().describe("The sheets of all copies."),
    sides: z.enum(sidesModes),
    layout: z.enum(layouts),
    sizes: z.array(z.string()).readonly(),
    ranges: z.string(),
    options: z.array(z.object({ name: z.enum(optionNames), value: z.string() })).readonly(),
  })
  .meta({ id: "OrderTicket" });

const myOrderView = z
  .object({
    id: z.string(),
    number: z.int().exactOptional(),
    ticket: ticketView.exactOptional(),
    job: z.string(),
    title: z.string(),
    ...orderFields,
    state: z.enum(orderStates),
    unfinished: optionalFlag.describe(
      "Set for a printed order that awaits work by hand, until it is marked as ready.",
    ),
    price: moneyOut
      .exactOptional()
      .describe("The quoted price. It is the final charge, less the value of what is `offered`."),
    breakdown: z
      .object({
        lines: z.array(priceLine).readonly(),
        surcharges: z.array(
          z.object({ name: z.string(), count: z.int(), unitPrice: moneyOut, amount: moneyOut }),
        ),
      })
      .exactOptional()
      .describe("In the owner's list, for a quote that follows the price lists: what it is made of."),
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
    purseTitle: z.string().exactOptional(),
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
    printer: z.string().exactOptional().describe("The printer that has the order, or at which it stopped."),
    copiesDone: z.int().exactOptional().describe("The copies that have come out, if this box knows."),
    mailed: optionalFlag.describe("Set for a printed order whose owner gets mails."),
    file: z
      .object({
        name: z.string(),
        bytes: z.int(),
        pages: z.int(),
        picture: optionalFlag,
        pagePictures: optionalFlag,
        confidential: optionalFlag,
      })
      .exactOptional()
      .describe("Only for the role `print-room` and for the owner, while the order is open."),
    away: z
      .object({ box: z.string(), seenAt: time.exactOptional() })
      .exactOptional()
      .describe("The box that stores the document, if it does not answer."),
    sentFrom: z
      .string()
      .exactOptional()
      .describe("With several boxes: the site, place or name of the one that took the document."),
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
    hasOnePrinter: optionalFlag.describe("Set if there is only one printer, so that none has to be chosen."),
    notes: z
      .array(z.string())
      .describe("What each of them would change in the print, or why no printer can make it."),
    warnings: z
      .array(z.object({ printer: z.string().exactOptional(), sentence: z.string() }))
      .describe("The same notes, each with the printer of `printers` that it concerns, if any."),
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
    permission: "orders.see",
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
    permission: "orders.see",
    answer: z.object({ orders: z.array(orderView) }),
  },
  "GET /api/v1/orders/{order}/picture": {
    summary: {
      en: "A PNG picture of a page of an open order. Only for a person with the role `print-room`",
      fr: "L'image PNG d'une page d'une commande en cours. Réservé aux personnes ayant le rôle `print-room`",
    },
    permission: "orders.see",
    params,
    query: z.strictObject({
      page: z.coerce.number().int().min(1).max(100_000).default(1),
      size: z.enum(["small", "large"]).default("small"),
    }),
    answer: z.any(),
    file: true,
  },
  "GET /api/v1/orders/{order}/file": {
    summary: {
      en: "Download the file of an open order, which is audited. Only for a person with the role `print-room`",
      fr: "Télécharger le fichier d'une commande en cours, avec une trace. Réservé aux personnes ayant le rôle `print-room`",
    },
    permission: "orders.see",
    params,
    answer: z.any(),
    file: true,
  },
  "PUT /api/v1/orders/{order}/quote": {
    summary: {
      en: "Quote a price for an order, or reject it by giving none. `answer`: a message for the customer",
      fr: "Chiffrer une commande, ou la refuser en omettant le prix. `answer` : un message pour le demandeur",
    },
    permission: "orders.handle",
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
      en: "Mark an accepted order as printed, which charges its quote, or a printed one as ready or collected",
      fr: "Marquer une commande acceptée comme imprimée, ce qui débite son prix, ou une imprimée comme prête ou retirée",
    },
    permission: "orders.handle",
    ...usualSafeguards,
    params,
    body: z.strictObject({ state: z.enum(orderMarks) }),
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
      room: z.object({ open: z.boolean(), papers: z.array(text), bindings: z.array(text), ...counter }),
    }),
  },
  "GET /api/v1/me/orders/{order}/file": {
    summary: {
      en: "Download the file of one of my open orders, which is audited",
      fr: "Télécharger le fichier d'une de mes commandes en cours, avec une trace",
    },
    subject: "me",
    who: "person",
    params,
    answer: z.any(),
    file: true,
  },
  "GET /api/v1/me/order-trial": {
    summary: {
      en: "Whether the print room would accept an order for one of my held jobs",
      fr: "Vérifier si la reprographie accepterait une commande pour un de mes documents en attente",
    },
    subject: "me",
    who: "person",
    query: z.strictObject({
      job: jobRef,
      copies: z.coerce.number().pipe(orderFields.copies),
      paper: orderFields.paper,
      binding: orderFields.binding,
    }),
    answer: z.object({
      refusal: z.object({ code: z.string(), sentence: z.string() }).exactOptional(),
      estimate: moneyOut.exactOptional().describe("The price by the price lists. The quote may differ."),
    }),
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
