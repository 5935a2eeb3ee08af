// API routes that list wrongly written ledger rows and add correcting entries.
import { z } from "zod";
import { mistakeKinds } from "#domain/money/book-mistakes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { count, moneyOut, time } from "#http/schemas/shapes.ts";

const mistake = z
  .object({
    kind: z.enum(mistakeKinds),
    /** Id of the wrongly written ledger row. */
    row: z.string(),
    /** The row's sequence number in the ledger. */
    number: z.int(),
    at: time,
    login: z.string().exactOptional(),
    userName: z.string().exactOptional(),
    amount: moneyOut.exactOptional(),
    /** VAT that the correcting entry adds, by rate; negative if it removes VAT. */
    vat: z.array(z.object({ permille: z.int(), net: moneyOut, amount: moneyOut })).exactOptional(),
    /** What the correcting entry takes from the person's own money, or from the budget that paid. */
    debit: moneyOut.exactOptional(),
    till: z.string().exactOptional(),
    receipt: z.string().exactOptional(),
    correctable: z.boolean(),
  })
  .meta({ id: "LedgerMistake" });
export type MistakeView = z.output<typeof mistake>;

export const bookMistakeRoutes = defineRoutes("books", {
  "GET /api/v1/ledger/mistakes": {
    summary: {
      en: "Ledger rows with wrong VAT, an unpaid amount or a duplicate receipt number, oldest first, with the proposed correction",
      fr: "Les écritures à la TVA fausse, au montant impayé ou au reçu en double, avec la correction proposée",
    },
    who: "operator",
    permission: "ledger.verify",
    query: z.strictObject({
      skip: z.coerce.number().int().min(0).default(0),
      limit: count(1_000).default(100),
    }),
    answer: z.object({
      mistakes: z.array(mistake),
      total: z.int(),
      correctable: z.int(),
      /** VAT that all correcting entries add. */
      vat: moneyOut,
      /** What all correcting entries take from people and budgets. */
      debit: moneyOut,
    }),
  },
  "POST /api/v1/ledger/corrections": {
    summary: {
      en: "Book the correcting entry for one faulty ledger row, or for all. Each row is corrected once",
      fr: "Passer la correction d'une écriture erronée, ou de toutes. Chacune n'est corrigée qu'une fois",
    },
    who: "operator",
    permission: "settings.change",
    ...usualSafeguards,
    reauthentication: "large-amounts",
    body: z.strictObject({ row: z.string().max(256).exactOptional() }),
    answer: z.object({ corrected: z.int() }),
  },
});
