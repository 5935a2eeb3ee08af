// The parts of an import's answer that say what became of the money in the list.

import { z } from "zod";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { moneyOut, time } from "#http/schemas/shapes.ts";
import type { CreditSums, ListedParts } from "../credit/credit-sums.ts";

export const creditSums = z
  .object({
    listed: moneyOut,
    parts: z
      .object({
        credits: moneyOut,
        debts: moneyOut,
        runningTotals: moneyOut.describe(
          "The negative balances of accounts without a limit. They are not booked.",
        ),
      } satisfies ShapeOf<ListedParts>)
      .exactOptional()
      .describe("The parts of `listed`, if an amount is negative."),
    booked: moneyOut,
    already: moneyOut.describe("Booked by an earlier import."),
    refused: moneyOut,
    unreadable: z.int().describe("Rows whose amount cannot be read, and is in no sum."),
    before: moneyOut,
    after: moneyOut,
  } satisfies ShapeOf<CreditSums>)
  .describe(
    "The money in the list and on its accounts: listed = booked + already + refused + runningTotals, and before + booked = after.",
  );

export const creditAnswer = {
  credit: creditSums.exactOptional(),
  credited: z.int().exactOptional().describe("The number of amounts that are booked."),
  corrected: z
    .array(z.object({ login: z.string(), before: moneyOut, after: moneyOut }))
    .exactOptional()
    .describe("The first thousand people for whom a named list had booked another sum."),
  bookedAlready: z
    .array(z.object({ row: z.int(), login: z.string(), amount: moneyOut, at: time }))
    .exactOptional()
    .describe("The first thousand rows that an earlier import has booked."),
  overlap: z
    .int()
    .exactOptional()
    .describe(
      "How many amounts of a new list an earlier list had too, if that is most of them or the whole earlier list.",
    ),
  creditedNewcomers: z
    .array(z.string())
    .exactOptional()
    .describe(
      "The first twenty new logins that get money, if others in the list have accounts; they may be mistyped.",
    ),
};
export type CreditView = z.output<z.ZodObject<typeof creditAnswer>>;
