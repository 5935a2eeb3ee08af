// The cash desk: tills, their payments, receipts and closings.
import { z } from "zod";
import type { RowId, TillName } from "../../domain/ids.ts";
import { namePattern } from "../../domain/ids.ts";
import { closingSpans, payForms, tillActs } from "../../domain/till.ts";
import { routes } from "./route.ts";
import { amount, count, done, moneyOut, text, time, typedLogin, version } from "./shapes.ts";

const operator = { who: "operator" as const };

export const tillName = z
  .string()
  .regex(namePattern)
  .max(32)
  .transform((name) => name as TillName);
const params = z.object({ till: tillName });
const payment = z
  .string()
  .max(256)
  .transform((id) => id as RowId);

const form = z.enum(payForms);
const forms = z.object({ cash: moneyOut, cheque: moneyOut, card: moneyOut });
/** Absent: nothing. */
const amounts = {
  cash: amount.exactOptional(),
  cheque: amount.exactOptional(),
  card: amount.exactOptional(),
};
const totals = { receipts: z.int(), taken: moneyOut, back: moneyOut };

const receiptLine = z.object({
  /** Id of its row in the ledger. */
  id: z.string(),
  receipt: z.string(),
  login: z.string(),
  name: z.string(),
  email: z.boolean(),
  /** Below 0: money went back. */
  amount: moneyOut,
  form,
  at: time,
  by: z.string(),
  balance: moneyOut,
  /** Was taken back. */
  back: z.boolean(),
  /** Was handed out: the next one is a duplicate. */
  handed: z.boolean(),
  /** The cashier may take it back: the till was not counted since. */
  undo: z.boolean(),
});
export type TillReceiptView = z.output<typeof receiptLine>;

const tillView = z
  .object({
    name: z.string(),
    title: z.string(),
    /** Name of its box. */
    box: z.string(),
    /** This box is its box: only there it takes money. */
    here: z.boolean(),
    open: z
      .object({ by: z.string(), name: z.string(), at: time, float: moneyOut, ...totals })
      .exactOptional(),
    held: forms,
    /** Cash beyond what it may hold. */
    beyond: moneyOut,
    mostHeld: moneyOut,
    mostADay: moneyOut,
    paysOut: z.boolean(),
    /** Filled by coin acceptors of a terminal: no cashier opens it. */
    automatic: z.boolean(),
    /** Money in it without an owner, since it was counted. */
    unclaimed: z.array(
      z.object({ at: time, amount: moneyOut.exactOptional(), coins: z.int().exactOptional() }),
    ),
    /** Since it was set up. */
    ever: z.object(totals),
    /** The last first. */
    receipts: z.array(receiptLine),
    version,
  })
  .meta({ id: "Till" });
export type TillView = z.output<typeof tillView>;

const person = z.object({
  login: z.string(),
  name: z.string(),
  department: z.string().exactOptional(),
  spendable: moneyOut,
  /** Part of the credit that can be paid out. */
  own: moneyOut,
  /** Absent: the person owes nothing. */
  debt: moneyOut.exactOptional(),
});
export type TillPersonView = z.output<typeof person>;

const paid = z.object({
  receipt: z.string(),
  balance: moneyOut,
  /** The box is cut off: it tells the balance as far as it knows. */
  alone: z.literal(true).exactOptional(),
});

const vat = z.object({ permille: z.int(), net: moneyOut, amount: moneyOut });

const receipt = z
  .object({
    receipt: z.string(),
    duplicate: z.boolean(),
    till: z.string(),
    issuer: z.string().exactOptional(),
    name: z.string(),
    login: z.string(),
    amount: moneyOut,
    form,
    at: time,
    by: z.string(),
    balance: moneyOut,
    vat: vat.exactOptional(),
    /** VAT at further rates, in a pay-out. */
    moreVat: z.array(vat).exactOptional(),
  })
  .meta({ id: "TillReceipt" });
export type HandedReceiptView = z.output<typeof receipt>;

const line = z
  .object({
    id: z.string(),
    at: time,
    by: z.string(),
    line: z.int(),
    act: z.enum(tillActs),
    receipt: z.string().exactOptional(),
    /** Numbers just before this receipt that have no line. */
    skipped: z.int().exactOptional(),
    login: z.string().exactOptional(),
    reason: z.string().exactOptional(),
    forms: forms.partial().exactOptional(),
    late: z.literal(true).exactOptional(),
    closing: z
      .object({
        span: z.enum(closingSpans),
        start: z.iso.date(),
        first: z.int(),
        last: z.int(),
        ...totals,
        forms,
        ever: z.object(totals),
      })
      .exactOptional(),
    counted: z.object({ at: time, first: z.int(), float: moneyOut, ...totals }).exactOptional(),
  })
  .meta({ id: "TillLine" });
export type TillLineView = z.output<typeof line>;

const vatRule = z.object({
  due: z.enum(["print", "payment"]),
  permille: z.int().min(0).max(1_000),
  version: version.exactOptional(),
});

export const cashDeskRoutes = routes({
  "GET /api/v1/tills": {
    ...operator,
    summary: "Tills, with their last receipts",
    answer: z.object({ tills: z.array(tillView) }),
  },
  "PUT /api/v1/tills/{till}": {
    ...operator,
    summary: "Add or change a till. A new one stands at this box",
    params,
    body: z.strictObject({
      title: z.string().trim().max(100).exactOptional(),
      /** Cash that it may hold; 0: any amount. */
      mostHeld: amount.exactOptional(),
      /** Payments that it takes in a day at an observer. */
      mostADay: amount.exactOptional(),
      paysOut: z.boolean().exactOptional(),
      /** Till of a coin acceptor at an observer, named `coins-` and its terminal. */
      automatic: z.literal(true).exactOptional(),
      /** Moves it to this box. */
      here: z.literal(true).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: tillView,
  },
  "DELETE /api/v1/tills/{till}": {
    ...operator,
    summary: "Remove a till. Its numbers go on if it comes back",
    params,
    answer: done,
  },
  "GET /api/v1/tills/{till}/people": {
    ...operator,
    summary: "People to pay for, by card or by part of their name",
    params,
    query: z.strictObject({ search: z.string().trim().min(1).max(100) }),
    answer: z.object({ people: z.array(person) }),
  },
  "POST /api/v1/tills/{till}/opening": {
    ...operator,
    summary: "Open a till with its float",
    params,
    once: true,
    body: z.strictObject({
      float: amount,
      /** Part of the float that the accountant added since the count. Absent: all of it in an empty till, else nothing. */
      topped: amount.exactOptional(),
    }),
    answer: tillView,
  },
  "POST /api/v1/tills/{till}/payments": {
    ...operator,
    summary: "Take a payment and add it to somebody's credit",
    params,
    once: true,
    body: z.strictObject({ login: typedLogin, amount, form: form.default("cash") }),
    answer: paid,
  },
  "POST /api/v1/tills/{till}/reversals": {
    ...operator,
    summary:
      "Take a payment back: the cashier until the till is counted, later an administrator with a reason",
    params,
    body: z.strictObject({ payment, reason: text.exactOptional() }),
    answer: paid,
  },
  "POST /api/v1/tills/{till}/payouts": {
    ...operator,
    summary: "Pay credit out in cash, where the till may",
    params,
    once: true,
    body: z.strictObject({ login: typedLogin, amount, reason: text }),
    answer: paid,
  },
  "POST /api/v1/tills/{till}/deposits": {
    ...operator,
    summary: "Pay in to the accountant",
    params,
    once: true,
    body: z.strictObject(amounts),
    answer: tillView,
  },
  "POST /api/v1/tills/{till}/count": {
    ...operator,
    summary: "Count and close a till. `left`: cash that stays in it; the rest goes to the accountant",
    params,
    once: true,
    body: z.strictObject({ ...amounts, left: amount.exactOptional() }),
    answer: tillView,
  },
  "POST /api/v1/tills/{till}/receipts": {
    ...operator,
    summary: "Hand out a receipt, or mail it. Every other one is a duplicate",
    params,
    body: z.strictObject({ payment, mail: z.boolean().exactOptional() }),
    answer: receipt,
  },
  "GET /api/v1/tills/{till}/receipts": {
    ...operator,
    summary: "Find a receipt of any age by its number",
    params,
    query: z.strictObject({ receipt: z.string().trim().min(1).max(100) }),
    answer: z.object({ receipts: z.array(receiptLine) }),
  },
  "GET /api/v1/tills/{till}/lines": {
    ...operator,
    summary:
      "Lines of a till, the last first; `closings`: only counts, and days, months and years that were closed",
    params,
    query: z.strictObject({
      closings: z.stringbool().default(false),
      before: payment.exactOptional(),
      limit: count(1_000).default(100),
    }),
    answer: z.object({ lines: z.array(line), next: z.string().exactOptional() }),
  },
  "GET /api/v1/ledger/vat-rule": {
    ...operator,
    summary: "When VAT is due, and the rate of payments",
    answer: vatRule,
  },
  "PUT /api/v1/ledger/vat-rule": {
    ...operator,
    summary: "Make VAT due with prints or with payments, from now on",
    body: z.strictObject(vatRule.shape),
    answer: vatRule,
  },
  "GET /api/v1/ledger/archive": {
    ...operator,
    summary: "The ledger of a year with a program that verifies it without Quoin",
    query: z.strictObject({ year: z.coerce.number().int().min(2000).max(9998) }),
    answer: z.any(),
    file: true,
  },
});
