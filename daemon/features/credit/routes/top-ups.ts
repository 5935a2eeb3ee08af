// Top-ups and adjustments: credit that an operator books on a user's account by hand.
import { z } from "zod";
import { pockets } from "#domain/money/correction.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { actResult, actUsers, maxActBodyBytes } from "#http/schemas/bulk-actions.ts";
import { amount, moneyOut, text, typedLogin } from "#http/schemas/shapes.ts";

const params = z.object({ login: typedLogin });

const reversal = z.strictObject({
  key: z
    .string()
    .min(8)
    .max(128)
    .exactOptional()
    .describe("The Idempotency-Key of the payment, gift or correction to undo."),
  row: z
    .string()
    .min(1)
    .max(400)
    .exactOptional()
    .describe("Instead of `key`: the id of a statement's row that has `undoFor`."),
  users: actUsers,
  reason: text,
});
export type TopUpReversal = z.output<typeof reversal>;

export const topUpRoutes = defineRoutes("people", {
  "POST /api/v1/users/{login}/top-ups": {
    summary: {
      en: "Top up a user's account with a payment, which is their own money and counts as revenue",
      fr: "Encaisser : l'argent appartient à la personne et compte dans les recettes",
    },
    permission: "money.add",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    params,
    body: z.strictObject({
      amount,
      reason: text,
      onlyHere: z
        .boolean()
        .optional()
        .describe(
          "Promises that this Idempotency-Key is sent to no other box, so that a cut-off box lets the money be spent at once.",
        ),
    }),
    answer: z.object({
      balance: moneyOut,
      alone: z
        .literal(true)
        .optional()
        .describe(
          "The box is cut off: the balance is its local view, and the payment is booked on reconnection.",
        ),
      deferred: z
        .literal(true)
        .optional()
        .describe("The money can be spent only once the box is connected again."),
    }),
  },
  "POST /api/v1/top-ups/reversals": {
    summary: {
      en: "Take back a payment, gift, correction, pay-out or write-off, with its VAT",
      fr: "Annuler un encaissement, un crédit offert, une correction, un reversement ou une perte, avec sa TVA",
    },
    permission: "money.correct",
    ...usualSafeguards,
    maxBodyBytes: maxActBodyBytes,
    body: reversal,
    answer: actResult.extend({
      spent: moneyOut
        .exactOptional()
        .describe("How much of it was spent. Own money becomes a debt, and free credit is not taken back."),
    }),
  },
  "POST /api/v1/users/{login}/adjustments": {
    summary: {
      en: "Adjust a user's credit up or down, or set their balance",
      fr: "Corriger le crédit d'une personne, en plus ou en moins, ou fixer son solde",
    },
    permission: "money.correct",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    params,
    body: z.strictObject({
      amount: amount.exactOptional(),
      balance: amount
        .exactOptional()
        .describe("Instead of `amount`: the balance to reach. The difference is booked, if there is one."),
      reason: text,
      pocket: z
        .enum(pockets)
        .exactOptional()
        .describe("The money that a negative amount takes. Absent: own money first, then free credit."),
    }),
    answer: z.object({ balance: moneyOut }),
  },
});
