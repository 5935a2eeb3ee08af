// Vouchers: batches, sheets to cut, and redeeming.
import { z } from "zod";
import { mostInBatch } from "../../domain/voucher.ts";
import { dateOrders } from "../../people/import/cells.ts";
import { voucherFields } from "../../people/import/voucher-list.ts";
import { ignored, refusedRow } from "./imports.ts";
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

const field = z.enum(voucherFields);
export type VoucherFieldName = z.output<typeof field>;

const listChoices = {
  /** Contents of the columns, from the first, with commas between: `,code,amount,ends`. Absent: by the heads. */
  columns: z
    .string()
    .max(1000)
    .regex(new RegExp(`^(${voucherFields.join("|")})?(,(${voucherFields.join("|")})?)*$`))
    .transform((names) => names.split(",").map((name) => field.safeParse(name).data))
    .exactOptional(),
  /** Order of day and month, for a list whose dates could be read in both ways. */
  dates: z.enum(dateOrders).exactOptional(),
};

/** `problems`: the first thousand refused rows, each with its reason. */
const leftOut = { problems: z.array(refusedRow), refusedInAll: z.int(), ignored };

const listPreview = z
  .object({
    columns: z.array(z.object({ head: z.string(), field: field.exactOptional(), example: z.string() })),
    count: z.int(),
    total: moneyOut,
    /** Cards by value and last day; the first fifty kinds. */
    kinds: z.array(z.object({ amount: moneyOut, ends: z.string().exactOptional(), count: z.int() })),
    ...leftOut,
  })
  .meta({ id: "VoucherListPreview" });
export type VoucherListPreview = z.output<typeof listPreview>;

export const voucherRoutes = routes({
  "GET /api/v1/vouchers": {
    ...operator,
    summary: "Batches of vouchers, the last first",
    answer: z.object({ batches: z.array(batch) }),
  },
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
  "POST /api/v1/vouchers/preview": {
    ...operator,
    summary: "Read a list of cards and say what it would bring, with its sums. Changes nothing",
    query: z.strictObject(listChoices),
    document: ["application/octet-stream"],
    answer: listPreview,
  },
  "POST /api/v1/vouchers/file": {
    ...operator,
    summary: "Take over cards from a list with their numbers, values and ends, such as PaperCut's",
    query: z.strictObject({ title: text.exactOptional(), ...listChoices }),
    document: ["application/octet-stream"],
    answer: z.object({ batch, refused: z.array(z.int()), ...leftOut }),
  },
  "GET /api/v1/vouchers/{batch}/sheets": {
    ...operator,
    summary: "The cards of a batch as PDF, to print and cut",
    params,
    answer: z.any(),
    file: true,
  },
  "DELETE /api/v1/vouchers/{batch}": {
    ...operator,
    summary: "End a batch: its cards are worth nothing any more",
    params,
    answer: batch,
  },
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
