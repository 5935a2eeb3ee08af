// Describes, for the OpenAPI document, what a terminal's screens say about photocopies without an account.

import { z } from "zod";
import type { VisitEnding, VisitReceipt } from "#domain/printers/copy-offer.ts";
import type { ShapeOf } from "./shape-of.ts";
import { moneyOut } from "./shapes.ts";

const optionalFlag = z.literal(true).exactOptional();

export const coinValues = z.object({ taken: z.array(moneyOut), given: z.array(moneyOut) });

export const copyOffer = z.object({
  mono: moneyOut,
  color: moneyOut.exactOptional(),
  pagesPerA3: z.int().exactOptional(),
  runsOn: z.int(),
  coins: coinValues.exactOptional(),
  cards: optionalFlag,
  phone: z.string().exactOptional(),
});

export const copyingScreen = z.object({
  state: z.literal("copying"),
  offer: copyOffer.exactOptional(),
  left: moneyOut,
  change: moneyOut,
  cardAmounts: z.array(moneyOut),
  declined: optionalFlag,
});

export const visitReceipt = z.object({
  number: z.int(),
  pages: z.int(),
  total: moneyOut,
  returned: moneyOut.describe("The change that was given in coins."),
  voucher: z.object({ code: z.string(), amount: moneyOut }).exactOptional(),
} satisfies ShapeOf<VisitReceipt>);

const ending = z.object({
  receipt: visitReceipt.extend({ link: z.string() }).exactOptional(),
  kept: moneyOut.exactOptional(),
  unsettled: z.object({ code: z.string().exactOptional() }).exactOptional(),
} satisfies ShapeOf<VisitEnding>);

export const receiptScreen = z.object({
  state: z.literal("receipt"),
  seconds: z.int(),
  ending: ending.exactOptional(),
  usedCopier: optionalFlag,
});
