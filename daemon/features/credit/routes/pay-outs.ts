// Pay-outs: the credit that people who left get back.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { amount, moneyOut, text, userId } from "#http/schemas/shapes.ts";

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

/** Maximum number of pay-outs in one request, enough for one page of the list. */
const maxPayOuts = 200;

export const payOutRoutes = defineRoutes("books", {
  "GET /api/v1/pay-outs": {
    summary: {
      en: "Former users and the credit to pay out to them",
      fr: "Les personnes parties, et le crédit à leur rendre",
    },
    permission: "money.correct",
    answer: z.object({ people: z.array(leaverView), total: moneyOut }),
  },
  "POST /api/v1/pay-outs": {
    summary: {
      en: "Record pay-outs of credit to former users, with a payment reference",
      fr: "Enregistrer le reversement de leur crédit à des personnes parties, avec la référence du paiement",
    },
    permission: "money.correct",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({
      people: z
        .array(z.strictObject({ id: userId, amount }))
        .min(1)
        .max(maxPayOuts),
      reference: text,
    }),
    answer: z.object({
      paid: z.int(),
      amount: moneyOut,
      failed: z.array(z.object({ name: z.string(), sentence: z.string() })),
    }),
  },
});
