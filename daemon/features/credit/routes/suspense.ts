// API routes that list the rows of the suspense account, and clear one.
import { z } from "zod";
import type { RowId } from "#domain/ids.ts";
import { clearingWays, suspenseReasons } from "#domain/money/suspense.ts";
import { defineRoutes } from "#http/route.ts";
import { done, moneyOut, nonNegativeInt, text, time } from "#http/schemas/shapes.ts";

const suspendedRow = z
  .object({
    row: z.string(),
    at: time,
    reason: z.enum([...suspenseReasons, "dismissed"]),
    box: z.string().describe("The name of the box that printed, or took the money."),
    amount: moneyOut.describe(
      "Negative for a print that nobody paid, positive for a payment that nobody got.",
    ),
    person: z
      .object({ login: z.string(), name: z.string(), userId: z.string().exactOptional() })
      .exactOptional()
      .describe("Absent if the person's account has been deleted."),
    payer: z
      .string()
      .exactOptional()
      .describe(
        "The name of the person or budget that the row can be booked to. Absent if it can only be written off.",
      ),
    receipt: z.string().exactOptional(),
  })
  .meta({ id: "SuspendedRow" });
export type SuspendedRowView = z.output<typeof suspendedRow>;

export const suspenseRoutes = defineRoutes("books", {
  "GET /api/v1/ledger/suspense": {
    summary: {
      en: "The uncleared rows of the suspense account, oldest first. `total`: the account's balance",
      fr: "Les écritures non soldées du compte d'attente, par ancienneté. `total` : le solde du compte",
    },
    permission: "ledger.verify",
    query: z.object({
      skip: nonNegativeInt.default(0).describe("How many rows to leave out at the start."),
    }),
    answer: z.object({ rows: z.array(suspendedRow), count: z.int(), total: moneyOut }),
  },
  "POST /api/v1/ledger/suspense/clearings": {
    summary: {
      en: "Clear a row of the suspense account: charge or credit its payer, or write it off",
      fr: "Solder une écriture du compte d'attente : débiter ou créditer son payeur, ou la passer en pertes et profits",
    },
    permission: "cluster.change",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({
      row: z
        .string()
        .min(1)
        .max(400)
        .transform((id) => id as RowId),
      how: z.enum(clearingWays),
      reason: text,
    }),
    answer: done,
  },
});
