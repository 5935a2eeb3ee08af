// Describes, for the OpenAPI document, what a terminal's screens say about photocopies without an account.

import { z } from "zod";
import type { VisitEnding, VisitReceipt } from "#domain/printers/copy-offer.ts";
import type { ShapeOf } from "./shape-of.ts";
import { moneyOut, optionalFlag } from "./shapes.ts";

export const coinValues = z.object({
  taken: z.array(moneyOut).describe("The coins and notes that it takes now."),
  given: z.array(moneyOut).describe("The coins that it can give back now."),
});

export const copyOffer = z.object({
  mono: moneyOut,
  color: moneyOut.exactOptional(),
  pagesPerA3: z.int().exactOptional(),
  runsOn: z.int(),
  coins: coinValues.exactOptional(),
  cards: optionalFlag.describe("A bank card can pay."),
  phone: z.string().exactOptional().describe("The address of the page on which a phone pays."),
});

export const copyingScreen = z.object({
  state: z.literal("copying"),
  offer: copyOffer.exactOptional(),
  left: moneyOut,
  change: moneyOut.describe("What leaving would return."),
  cardAmounts: z.array(moneyOut).describe("The amounts that the digit keys pay by bank card."),
  declined: optionalFlag,
  unsure: optionalFlag,
});

export const visitReceipt = z.object({
  number: z.int().describe("The ledger's number of the visit's last row."),
  pages: z.int(),
  total: moneyOut,
  returned: moneyOut.describe("The change that was given in coins."),
  owed: moneyOut.exactOptional().describe("The part of the total that was not paid."),
  voucher: z.object({ code: z.string(), amount: moneyOut }).exactOptional(),
} satisfies ShapeOf<VisitReceipt>);

const ending = z.object({
  receipt: visitReceipt.extend({ link: z.string() }).exactOptional(),
  kept: moneyOut
    .exactOptional()
    .describe("The credit that stays with a visitor who has a page on their phone."),
  unsettled: z
    .object({ code: z.string().exactOptional() })
    .exactOptional()
    .describe("Set if a fault prevented the change. The desk finds the visit by `code`."),
} satisfies ShapeOf<VisitEnding>);

export const receiptScreen = z.object({
  state: z.literal("receipt"),
  seconds: z.int(),
  ending: ending.exactOptional(),
  usedCopier: optionalFlag,
});
