// Money that is given back: refunds that people ask for, credit of people who left, and credit that people give to each other.
import { z } from "zod";
import type { JobId, ReservationId, UserId } from "../../../domain/ids.ts";
import { defineRoutes } from "../../../http/route.ts";
import { amount, done, moneyOut, text, time, typedLogin } from "../../../http/schemas/shapes.ts";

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

export const givenBackRoutes = defineRoutes({
  "GET /api/v1/me/refund-requests": {
    summary: {
      en: "Refunds that I asked for, newest first",
      fr: "Les remboursements que j'ai demandés, les plus récents d'abord",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ requests: z.array(myRefundRequestView) }),
  },
  "POST /api/v1/me/refund-requests": {
    summary: {
      en: "Ask for a refund of a print of mine. `pages`: of so many; absent: of all",
      fr: "Demander le remboursement d'une de mes impressions. `pages` : de tant de pages ; absent : de toutes",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      job: z.uuid().transform((id) => id as JobId),
      pages: pages.exactOptional(),
      reason: text,
    }),
    answer: myRefundRequestView,
  },
  "POST /api/v1/me/transfers": {
    summary: { en: "Give credit of mine to somebody else", fr: "Donner de mon crédit à quelqu'un" },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({ to: typedLogin, amount }),
    answer: z.object({ balance: moneyOut }),
  },
  "GET /api/v1/refund-requests": {
    summary: {
      en: "Refunds that people asked for, newest first",
      fr: "Les remboursements demandés, les plus récents d'abord",
    },
    subject: "books",
    who: "operator",
    permission: "money.refund",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ requests: z.array(refundRequestView) }),
  },
  "PUT /api/v1/refund-requests/{reservation}": {
    summary: {
      en: "Decide a refund: of `pages`, or of an `amount`; 0 refuses it",
      fr: "Décider un remboursement : de `pages`, ou d'un montant `amount` ; 0 le refuse",
    },
    subject: "books",
    who: "operator",
    permission: "money.refund",
    freshProof: "large-amounts",
    approval: "never",
    repeat: "runs-again",
    params: ofRequest,
    body: z.strictObject({ pages: pages.exactOptional(), amount: amount.exactOptional(), reason: text }),
    answer: refundRequestView,
  },
  "GET /api/v1/pay-outs": {
    summary: {
      en: "People who left, and the credit that they get back",
      fr: "Les personnes parties, et le crédit à leur rendre",
    },
    subject: "books",
    who: "operator",
    permission: "money.correct",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ people: z.array(leaverView), total: moneyOut }),
  },
  "POST /api/v1/pay-outs": {
    summary: {
      en: "Record that people who left got their credit back, with the reference of the payment",
      fr: "Noter que des personnes parties ont été remboursées, avec la référence du paiement",
    },
    subject: "books",
    who: "operator",
    permission: "money.correct",
    freshProof: "large-amounts",
    approval: "never",
    repeat: "by-key",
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
    summary: {
      en: "Whether people may give credit to each other",
      fr: "Si chacun peut donner du crédit à d'autres",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ open: z.boolean() }),
  },
  "PUT /api/v1/transfers": {
    summary: {
      en: "Let people give credit to each other, or not",
      fr: "Permettre ou non de donner du crédit à d'autres",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ open: z.boolean() }),
    answer: done,
  },
});
