// Refunds that users ask for, and their decision by an operator.
import { z } from "zod";
import type { ReservationId } from "#domain/ids.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { amount, jobId, moneyOut, optionalFlag, purse, text, time } from "#http/schemas/shapes.ts";

const decision = z.object({
  amount: moneyOut,
  pages: z.int().exactOptional(),
  granted: optionalFlag.describe(
    "True if the refund was granted for free pages. Without this flag, an amount of 0 means that it was refused.",
  ),
  reason: z.string(),
  by: z.string(),
  at: time,
});
const request = {
  reservation: z.string().describe("Id of the charge, which also identifies the refund request."),
  job: z.string(),
  title: z.string(),
  pages: z.int(),
  printed: z.int(),
  amount: moneyOut,
  purse: purse
    .exactOptional()
    .describe(
      "The budget or the establishment that paid, and gets the money back. Absent if the person's credit paid.",
    ),
  offered: optionalFlag.describe("Set if a quota offered pages of the print, and gets them back."),
  reason: z.string(),
  at: time,
  decision: decision.exactOptional(),
};

export const myRefundRequestView = z.object(request).meta({ id: "MyRefundRequest" });
export type MyRefundRequestView = z.output<typeof myRefundRequestView>;
const pageCounts = z.object({ pages: z.int(), colorPages: z.int() });
const openCharge = pageCounts.extend({
  paid: moneyOut,
  offered: pageCounts.exactOptional(),
  lines: z.array(
    z.object({
      impressions: z.int(),
      color: z.boolean(),
      sheets: z.int().exactOptional(),
      finished: z.int().exactOptional(),
      amount: moneyOut,
    }),
  ),
});
const refundRequestView = z
  .object({
    ...request,
    login: z.string(),
    name: z.string(),
    charge: openCharge
      .exactOptional()
      .describe("Set while the request is open: what prices a part of the print."),
    mixed: openCharge
      .exactOptional()
      .describe(
        "Set while the request is open, if the print has colour and black pages. For a part of it, `amount` is then an average.",
      ),
  })
  .meta({ id: "RefundRequest" });
export type RefundRequestView = z.output<typeof refundRequestView>;

const requestParams = z.object({
  reservation: z
    .string()
    .max(256)
    .transform((value) => value as ReservationId),
});
const pages = z.int().min(1).max(1_000_000);

export const refundRequestRoutes = defineRoutes("me", {
  "GET /api/v1/me/refund-requests": {
    summary: {
      en: "Refunds that I asked for, newest first",
      fr: "Les remboursements que j'ai demandés, les plus récents d'abord",
    },
    who: "person",
    answer: z.object({ requests: z.array(myRefundRequestView) }),
  },
  "POST /api/v1/me/refund-requests": {
    summary: {
      en: "Request a refund for one of my prints. `pages`: the number of pages, by default all",
      fr: "Demander le remboursement d'une de mes impressions. `pages` : le nombre de pages, toutes par défaut",
    },
    who: "person",
    ...usualSafeguards,
    body: z.strictObject({
      job: jobId,
      pages: pages.exactOptional(),
      reason: text,
    }),
    answer: myRefundRequestView,
  },
  "GET /api/v1/refund-requests": {
    summary: {
      en: "Refunds that people asked for, newest first",
      fr: "Les remboursements demandés, les plus récents d'abord",
    },
    subject: "books",
    permission: "money.refund",
    answer: z.object({ requests: z.array(refundRequestView) }),
  },
  "PUT /api/v1/refund-requests/{reservation}": {
    summary: {
      en: "Decide a refund request by granting `pages` or an `amount`. 0 rejects it",
      fr: "Traiter une demande de remboursement en accordant des `pages` ou un montant `amount`. 0 la refuse",
    },
    subject: "books",
    permission: "money.refund",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "runs-again",
    params: requestParams,
    body: z.strictObject({
      pages: pages.exactOptional(),
      colorPages: z.int().min(0).max(1_000_000).exactOptional(),
      amount: amount.exactOptional(),
      reason: text,
    }),
    answer: refundRequestView,
  },
});
