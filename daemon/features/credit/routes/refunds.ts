// What a job cost, what was refunded of it, and what still can be.
import { z } from "zod";
import { priceLine } from "#http/schemas/price-line.ts";
import { moneyOut, purse } from "#http/schemas/shapes.ts";

export const jobMoney = z.object({
  lines: z.array(priceLine).exactOptional().describe("The itemised prices that make up the charge."),
  givenBack: moneyOut.exactOptional().describe("Refunded part of the charge."),
  refundable: moneyOut.exactOptional().describe("Amount that the job's owner paid and can still get back."),
  lapsed: moneyOut
    .exactOptional()
    .describe(
      "The part that was paid with free credit that has ended. Its refund adds nothing to the balance.",
    ),
  takenOff: moneyOut.exactOptional().describe("Where the establishment paid: what the refunded pages cost."),
  pagesGivenBack: z.int().exactOptional().describe("Pages that were refunded."),
  refundablePages: z
    .object({
      charge: z.string(),
      pages: z.int(),
      colorPages: z.int(),
      colorPrice: moneyOut,
      offered: z.object({ pages: z.int(), colorPages: z.int() }).exactOptional(),
    })
    .exactOptional()
    .describe(
      "Pages of the charge that can still be refunded, even if they were free. `colorPrice` is the part of the amount paid for colour pages.",
    ),
  movable: z
    .object({ charge: z.string(), purse, amount: moneyOut })
    .exactOptional()
    .describe(
      "The charge that can be moved to another payer, with its present payer and its amount at list price.",
    ),
  moved: z
    .object({ from: purse, reason: z.string() })
    .exactOptional()
    .describe("Set if the charge was moved: the payer before the last move."),
});
export type JobMoney = z.output<typeof jobMoney>;

export const plannedMove = z.object({
  amount: moneyOut.describe(
    "What leaves one activity and joins the other: the job's cost, less its refunds.",
  ),
  month: z.string().describe("The month in which the move counts, as YYYY-MM."),
  late: z.literal(true).exactOptional().describe("The job's own month is closed, so the move counts today."),
  purse: purse.exactOptional().describe("The new payer, if the payer changes."),
  keptPurse: purse.exactOptional().describe("The present payer, if the payer stays."),
});
export type PlannedMove = z.output<typeof plannedMove>;

export const movedCharge = z.object({
  charge: z.string().describe("The id of the new charge."),
  from: purse,
  purse,
  givenBack: moneyOut.describe(
    "What the former payer got back. It differs from `charged` by the value of offered pages.",
  ),
  charged: moneyOut,
});
export type MovedChargeView = z.output<typeof movedCharge>;
