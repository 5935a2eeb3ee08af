// Debts of guests and of people who left: listed, then paid or written off.
import { z } from "zod";
import type { UserId } from "../../domain/ids.ts";
import { debtorStandings } from "../../state/debtors.ts";
import { routes } from "./route.ts";
import { amount, moneyOut, text, yes } from "./shapes.ts";

const operator = { who: "operator" as const };

const debtorView = z
  .object({
    id: z.string(),
    login: z.string(),
    name: z.string(),
    department: z.string().exactOptional(),
    standing: z.enum(debtorStandings),
    /** False: the account had no limit, and the amount is the price of its prints. */
    limited: z.boolean(),
    amount: moneyOut,
  })
  .meta({ id: "Debtor" });
export type DebtorView = z.output<typeof debtorView>;

/** People in one request. */
const maxSettled = 200;

export const debtRoutes = routes({
  "GET /api/v1/debts": {
    ...operator,
    summary:
      "Debts of guests and of people who left, the largest first. `all`: also of limited users who are still here",
    query: z.object({ all: yes.default(false) }),
    answer: z.object({ people: z.array(debtorView), count: z.int(), total: moneyOut }),
  },
  "POST /api/v1/debts/settlements": {
    ...operator,
    summary: "Record debts as paid, or write them off, with a reference or a reason",
    once: true,
    body: z.strictObject({
      people: z
        .array(z.strictObject({ id: z.uuid().transform((id) => id as UserId), amount }))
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
