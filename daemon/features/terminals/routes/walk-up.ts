// Routes for the phone of a visitor who photocopies: the prices, opening the copier, and the receipt.

import { z } from "zod";
import type { Vat } from "#domain/money/vat.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { done, moneyOut, time } from "#http/schemas/shapes.ts";
import { visitReceipt } from "#http/schemas/walk-up-screens.ts";

const ticket = z.strictObject({
  ticket: z.string().max(200).describe("From the QR code on the terminal."),
});

const visitCode = z.string().max(32).describe("The code of the visit.");

export const walkUpRoutes = defineRoutes("me", {
  "GET /api/v1/me/visit/copier": {
    summary: {
      en: "The prices of the copier whose QR code I scanned",
      fr: "Les prix du copieur dont j'ai scanné le code QR",
    },
    who: "person",
    permission: "account-or-visit",
    query: ticket,
    answer: z.object({
      mono: moneyOut,
      color: moneyOut.exactOptional(),
      pagesPerA3: z.int().exactOptional(),
      runsOn: z.int(),
      least: moneyOut.describe("The credit that opens the copier."),
    }),
  },
  "POST /api/v1/me/visit/copier": {
    summary: {
      en: "Open that copier with my visitor credit; refused while somebody else uses its terminal",
      fr: "Ouvrir ce copieur avec le crédit de ma visite ; refusé si quelqu'un utilise son terminal",
    },
    who: "person",
    permission: "account-or-visit",
    ...usualSafeguards,
    body: ticket,
    answer: done,
  },
  "POST /api/v1/visits/receipt": {
    summary: {
      en: "Read a visitor's receipt by its key, from a terminal's QR code or their own page",
      fr: "Lire le reçu d'un visiteur par sa clé, tirée du code QR d'un terminal ou de sa page",
    },
    subject: "session",
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({ key: z.string().max(200), code: visitCode.exactOptional() }),
    answer: visitReceipt.extend({
      at: time,
      issuer: z.string().exactOptional().describe("Who issues the receipt."),
      currency: z.string(),
      zone: z.string(),
      vat: z.array(z.object({ permille: z.int(), net: moneyOut, amount: moneyOut } satisfies ShapeOf<Vat>)),
      visit: z
        .object({
          paid: moneyOut,
          refunded: moneyOut,
          left: moneyOut,
          ended: z.boolean(),
          vouchers: z
            .array(z.object({ code: z.string().exactOptional(), amount: moneyOut }))
            .describe("Their codes need the visit's code."),
          deskReceipts: z.array(z.string()),
          givesVoucher: z.boolean().describe("Always true."),
        })
        .exactOptional()
        .describe("On the receipt of a whole visit."),
    }),
  },
  "GET /api/v1/me/visit/receipt": {
    summary: {
      en: "The key of my visit's receipt, which exists once money has moved",
      fr: "La clé du reçu de ma visite, qui existe dès le premier paiement",
    },
    who: "person",
    permission: "account-or-visit",
    answer: z.object({ key: z.string(), exists: z.boolean() }),
  },
  "POST /api/v1/visits/receipt/voucher": {
    summary: {
      en: "Convert a visit's unused money into a voucher, also after its end. The receipt repeats the code",
      fr: "Convertir en bon le reste d'une visite, même finie. Le reçu en rappelle le code",
    },
    subject: "session",
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({ key: z.string().max(200), code: visitCode }),
    answer: z.object({ code: z.string(), amount: moneyOut }),
  },
});
