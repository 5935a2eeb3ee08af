// Visits of people without an account: they send documents, pay, and print with a code.

import { z } from "zod";
import { ownDeviceAnswer, sessionView } from "#features/sign-in/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { listQuery, pageView } from "#http/schemas/lists.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { moneyOut, printerName, time } from "#http/schemas/shapes.ts";
import type { VisitorPrice } from "#state/prices/visitor-prices.ts";

const priceRange = z
  .object({ least: moneyOut, most: moneyOut })
  .describe("The lowest and highest price among the printers.");

const visitorPrice = z.object({
  size: z.enum(["a4", "a3"]).describe("The usual paper, or the large one."),
  paper: z.enum(["a4", "a3", "letter", "ledger"]).describe("That paper in this establishment."),
  mono: priceRange.exactOptional(),
  color: priceRange.exactOptional(),
} satisfies ShapeOf<VisitorPrice>);
export type VisitorPriceView = z.output<typeof visitorPrice>;

export const visitBill = z
  .object({
    documents: z.int().describe("How many documents are billed."),
    pages: z.int(),
    total: moneyOut,
    due: moneyOut.describe("What remains to be paid."),
    leftOut: z.int().describe("How many documents are refused or not yet counted."),
    printer: z.string().exactOptional().describe("The printer whose prices apply."),
    printers: z.array(z.string()).describe("The printers with the same total."),
    choices: z.array(z.string()).describe("The printers at which the visitor can print."),
  })
  .describe("What a visitor has to pay.");
export type VisitBill = z.output<typeof visitBill>;

const visitDocument = z.object({
  id: z.string(),
  price: moneyOut,
  colorPages: z.int(),
  refused: z.string().exactOptional().describe("Why it would not print even if paid."),
  inBlack: moneyOut.exactOptional().describe("Its price in black."),
  inColor: moneyOut.exactOptional().describe("Its price with its colours."),
  sheetsOneSided: z.int().exactOptional().describe("Its sheets if one-sided."),
  sheetsTwoSided: z.int().exactOptional().describe("Its sheets if two-sided."),
});
export type VisitDocumentView = z.output<typeof visitDocument>;

const visitView = z.object({
  endsAt: time,
  code: z.string(),
  bill: visitBill,
  documents: z.array(visitDocument),
  printed: z.int().describe("The pages that have come out."),
  vouchers: z.array(z.object({ code: z.string(), amount: moneyOut })),
  payAt: z.enum(["desk", "machine", "either"]).describe("Where to pay on the spot."),
});
export type VisitView = z.output<typeof visitView>;

const visitorView = z.object({
  id: z.string(),
  login: z.string(),
  endsAt: time,
  ended: z.boolean(),
  paidAt: time.exactOptional().describe("The time of the last payment."),
  waiting: z.int().describe("Documents not printed yet."),
  pages: z.int(),
  spent: moneyOut,
  left: moneyOut.describe("Paid and not used."),
  voucher: z
    .object({ amount: moneyOut, reference: z.int() })
    .exactOptional()
    .describe("The sum of the unused vouchers, and the reference that finds them at the cash desk."),
});
export type VisitorView = z.output<typeof visitorView>;

export const visitRoutes = defineRoutes("session", {
  "GET /api/v1/visitors": {
    summary: {
      en: "Recent visits without an account, and those with money left. `search`: the code of an ended visit",
      fr: "Les visites sans compte récentes, et celles où il reste de l'argent. `search` : le code d'une visite finie",
    },
    subject: "people",
    permission: "visits.see",
    query: z.strictObject(listQuery(["endsAt", "left"], "-left")),
    answer: z.object({
      visitors: z.array(visitorView),
      owed: moneyOut.describe("What is left of the ended visits. A limited role counts those of its sites."),
      ...pageView,
    }),
  },
  "GET /api/v1/visits": {
    summary: {
      en: "Whether printing without an account is enabled, its prices, and the accepted media types",
      fr: "L'état d'activation de l'impression sans compte, ses prix et les formats acceptés",
    },
    who: "anyone",
    answer: z.object({
      open: z.boolean(),
      mailAddress: z.string().exactOptional().describe("Where visitors may mail documents."),
      zone: z.string().describe("The time zone of the opening hours."),
      currency: z.string(),
      documentFormats: z.array(z.string()),
      keepHours: z.int().describe("The hours for which documents are kept."),
      prices: z.array(visitorPrice).describe("What a one-sided page costs a visitor."),
    }),
  },
  "POST /api/v1/visits": {
    summary: {
      en: "Start a visitor session without an account. Sets an HttpOnly cookie",
      fr: "Commencer une visite sans compte. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({ ownDevice: ownDeviceAnswer }),
    answer: sessionView,
  },
  "POST /api/v1/visits/link": {
    summary: {
      en: "Open the visit that began with a mail, by the link in the answer. Sets an HttpOnly cookie",
      fr: "Ouvrir la visite commencée par e-mail, avec le lien de la réponse. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({
      link: z.string().max(200).describe("What follows `#visit=` in the link."),
    }),
    answer: sessionView,
  },
  "GET /api/v1/me/visit": {
    summary: {
      en: "My visitor session's expiry, its bill, and its code for printing at any terminal",
      fr: "L'expiration de ma visite, son montant et son code pour imprimer à tout terminal",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    answer: visitView,
  },
  "PATCH /api/v1/me/visit": {
    summary: {
      en: "Choose the printer whose prices my visit's bill uses, also at the cash desk",
      fr: "Choisir l'imprimante dont les prix font le montant de ma visite, aussi à la caisse",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    body: z.strictObject({ printer: printerName }),
    answer: visitBill,
  },
  "POST /api/v1/me/visit/voucher": {
    summary: {
      en: "Convert my remaining visitor credit into a voucher",
      fr: "Convertir en bon le crédit restant de ma visite",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    answer: z.object({ code: z.string(), amount: moneyOut }),
  },
});
