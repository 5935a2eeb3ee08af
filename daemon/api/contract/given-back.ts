// Money that is given back: refunds that people ask for, credit of people who left, and credit that people give to each other.
import { z } from "zod";
import type { JobId, ReservationId, UserId } from "../../domain/ids.ts";
import { routes } from "./route.ts";
import { amount, done, moneyOut, text, time, typedLogin } from "./shapes.ts";

const operator = { who: "operator" as const };
const person = { who: "person" as const };

const decision = z.object({
  amount: moneyOut,
  pages: z.int().exactOptional(),
  /** Granted for pages that cost nothing. Otherwise an amount of 0 is a refusal. */
  granted: z.literal(true).exactOptional(),
  reason: z.string(),
  by: z.string(),
  at: time,
});
const request = {
  /** Id of the charge, by which it is decided. */
  reservation: z.string(),
  job: z.string(),
  title: z.string(),
  pages: z.int(),
  printed: z.int(),
  amount: moneyOut,
  reason: z.string(),
  at: time,
  decision: decision.exactOptional(),
};

export const myRefundRequestView = z.object(request).meta({ id: "MyRefundRequest" });
export type MyRefundRequestView = z.output<typeof myRefundRequestView>;
const refundRequestView = z
  .object({ ...request, login: z.string(), name: z.string() })
  .meta({ id: "RefundRequest" });
export type RefundRequestView = z.output<typeof refundRequestView>;

const leaverView = z
  .object({
    id: z.string(),
    login: z.string(),
    name: z.string(),
    department: z.string().exactOptional(),
    amount: moneyOut,
  })
  .meta({ id: "Leaver" });
export type LeaverView = z.output<typeof leaverView>;

const ofRequest = z.object({
  reservation: z
    .string()
    .max(256)
    .transform((value) => value as ReservationId),
});
const pages = z.int().min(1).max(1_000_000);
/** Enough for a page of the list. */
const mostPaid = 200;

export const givenBackRoutes = routes({
  "GET /api/v1/me/refund-requests": {
    ...person,
    summary: "Refunds that I asked for, newest first",
    answer: z.object({ requests: z.array(myRefundRequestView) }),
  },
  "POST /api/v1/me/refund-requests": {
    ...person,
    summary: "Ask for a refund of a print of mine. `pages`: of so many; absent: of all",
    body: z.strictObject({
      job: z.uuid().transform((id) => id as JobId),
      pages: pages.exactOptional(),
      reason: text,
    }),
    answer: myRefundRequestView,
  },
  "POST /api/v1/me/transfers": {
    ...person,
    summary: "Give credit of mine to somebody else",
    once: true,
    body: z.strictObject({ to: typedLogin, amount }),
    answer: z.object({ balance: moneyOut }),
  },
  "GET /api/v1/refund-requests": {
    ...operator,
    summary: "Refunds that people asked for, newest first",
    answer: z.object({ requests: z.array(refundRequestView) }),
  },
  "PUT /api/v1/refund-requests/{reservation}": {
    ...operator,
    summary: "Decide a refund: of `pages`, or of an `amount`; 0 refuses it",
    params: ofRequest,
    body: z.strictObject({ pages: pages.exactOptional(), amount: amount.exactOptional(), reason: text }),
    answer: refundRequestView,
  },
  "GET /api/v1/pay-outs": {
    ...operator,
    summary: "People who left, and the credit that they get back",
    answer: z.object({ people: z.array(leaverView), total: moneyOut }),
  },
  "POST /api/v1/pay-outs": {
    ...operator,
    summary: "Record that people who left got their credit back, with the reference of the payment",
    once: true,
    body: z.strictObject({
      people: z
        .array(z.strictObject({ id: z.uuid().transform((id) => id as UserId), amount }))
        .min(1)
        .max(mostPaid),
      reference: text,
    }),
    answer: z.object({
      paid: z.int(),
      amount: moneyOut,
      failed: z.array(z.object({ name: z.string(), sentence: z.string() })),
    }),
  },
  "GET /api/v1/transfers": {
    ...operator,
    summary: "Whether people may give credit to each other",
    answer: z.object({ open: z.boolean() }),
  },
  "PUT /api/v1/transfers": {
    ...operator,
    summary: "Let people give credit to each other, or not",
    body: z.strictObject({ open: z.boolean() }),
    answer: done,
  },
});
