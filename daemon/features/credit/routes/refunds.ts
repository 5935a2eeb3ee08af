// What a job cost, what was refunded of it, and what still can be.
import { z } from "zod";
import { priceLine } from "#http/schemas/price-line.ts";
import { moneyOut, purse } from "#http/schemas/shapes.ts";

export const jobMoney = z.object({
  /** The itemised prices that make up the charge. */
  lines: z.array(priceLine).exactOptional(),
  /** Refunded part of the charge. */
  givenBack: moneyOut.exactOptional(),
  /** Amount that the job's owner paid and can still get back. */
  refundable: moneyOut.exactOptional(),
  /** Pages that were refunded. */
  pagesGivenBack: z.int().exactOptional(),
  /**
   * Pages of the charge that can still be refunded, even if they were free. `colorPrice` is the part of the
   * amount paid for colour pages.
   */
  refundablePages: z
    .object({
      charge: z.string(),
      pages: z.int(),
      colorPages: z.int(),
      colorPrice: moneyOut,
      offered: z.object({ pages: z.int(), colorPages: z.int() }).exactOptional(),
    })
    .exactOptional(),
  /** The charge that can be moved to another payer, with its present payer and its amount at list price. */
  movable: z.object({ charge: z.string(), purse, amount: moneyOut }).exactOptional(),
  /** Set if the charge was moved: the payer before the last move. */
  moved: z.object({ from: purse, reason: z.string() }).exactOptional(),
});
export type JobMoney = z.output<typeof jobMoney>;

export const movedCharge = z.object({
  /** The id of the new charge. */
  charge: z.string(),
  from: purse,
  purse,
  /** What the former payer got back. It differs from `charged` by the value of offered pages. */
  givenBack: moneyOut,
  charged: moneyOut,
});
export type MovedChargeView = z.output<typeof movedCharge>;
