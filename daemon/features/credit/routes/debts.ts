// API routes that list the debts of guests and of people who left, and mark them paid or written off.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { amount, moneyOut, queryBoolean, text, userId } from "#http/schemas/shapes.ts";
import { debtorStandings } from "#state/money/debtors.ts";

const debtorView = z
  .object({
    id: z.string(),
    login: z.string(),
    name: z.string(),
    department: z.string().exactOptional(),
    standing: z.enum(debtorStandings),
    limited: z
      .boolean()
      .describe("False if the account had no credit limit; `amount` is then the price of its prints."),
    amount: moneyOut,
  })
  .meta({ id: "Debtor" });
export type DebtorView = z.output<typeof debtorView>;

/** Maximum number of debts settled in one request. */
const maxSettled = 200;

export const debtRoutes = defineRoutes("books", {
  "GET /api/v1/debts": {
    summary: {
      en: "Debts of guests and former users, largest first. `all`: include current users with a credit limit",
      fr: "Les dettes des invités et des personnes parties, par montant. `all` : aussi celles des utilisateurs actuels",
    },
    permission: "money.correct",
    query: z.object({ all: queryBoolean.default(false) }),
    answer: z.object({ people: z.array(debtorView), count: z.int(), total: moneyOut }),
  },
  "POST /api/v1/debts/settlements": {
    summary: {
      en: "Record debts as paid, or write them off, with a reference or a reason",
      fr: "Noter des dettes comme réglées, ou les passer en perte, avec une référence ou un motif",
    },
    permission: "money.correct",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    body: z.strictObject({
      people: z
        .array(z.strictObject({ id: userId, amount }))
        .min(1)
        .max(maxSettled),
      how: z.enum(["paid", "written-off"]),
      reason: text,
    }),
    answer: z.object({
      settled: z.int(),
      amount: moneyOut,
      failed: z.array(z.object({ name: z.string(), sentence: z.string() })),
    }),
  },
});
