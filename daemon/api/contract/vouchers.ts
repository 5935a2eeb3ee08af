// Vouchers: batches, sheets to cut, and redeeming.
import { z } from "zod";
import { mostInBatch } from "../../domain/voucher.ts";
import { routes } from "./route.ts";
import { amount, moneyOut, text, time, typedLogin } from "./shapes.ts";

const operator = { who: "operator" as const };
const params = z.object({ batch: z.string().max(64) });

const batch = z
  .object({
    id: z.string(),
    title: z.string(),
    amount: moneyOut.exactOptional(),
    count: z.int(),
    used: z.int(),
    /** Value of the cards that are not redeemed. */
    open: moneyOut,
    endsAt: time.exactOptional(),
    madeAt: time,
    by: z.string(),
    imported: z.boolean(),
    ended: z.boolean(),
  })
  .meta({ id: "VoucherBatch" });
export type VoucherBatchView = z.output<typeof batch>;

const code = z.string().trim().min(4).max(64);
const redeemed = z.object({ balance: moneyOut, amount: moneyOut });

export const voucherRoutes = routes({
  "GET /api/v1/vouchers": { ...operator, summary: "Batches of vouchers, the last first", answer: z.object({ batches: z.array(batch) }) },
  "POST /api/v1/vouchers": {
    ...operator,
    summary: "Make a batch of vouchers",
    body: z.strictObject({
      /** Purpose; it is printed on the cards. */
      title: text,
      amount,
      count: z.int().min(1).max(mostInBatch),
      endsAt: time.exactOptional(),
    }),
    answer: z.object({ batch, codes: z.array(z.string()) }),
  },
  "POST /api/v1/vouchers/file": {
    ...operator,
    summary: "Take over cards from a list with their numbers, values and ends, such as PaperCut's",
    query: z.strictObject({ title: text.exactOptional() }),
    document: ["application/octet-stream"],
    answer: z.object({ batch, refused: z.array(z.int()) }),
  },
  "GET /api/v1/vouchers/{batch}/sheets": {
    ...operator,
    summary: "The cards of a batch as PDF, to print and cut",
    params,
    answer: z.any(),
    file: true,
  },
  "DELETE /api/v1/vouchers/{batch}": { ...operator, summary: "End a batch: its cards are worth nothing any more", params, answer: batch },
  "POST /api/v1/users/{login}/vouchers": {
    ...operator,
    summary: "Redeem a voucher for somebody",
    params: z.object({ login: typedLogin }),
    once: true,
    body: z.strictObject({ code }),
    answer: redeemed,
  },
  "POST /api/v1/me/vouchers": {
    who: "person",
    summary: "Redeem a voucher",
    once: true,
    body: z.strictObject({ code }),
    answer: redeemed,
  },
});
