// Routes of the ledger: its dump, its verification, its yearly archive, and the statement of one user.
import { z } from "zod";
import { unpaidOrigins } from "../../../domain/money/credit-origin.ts";
import { paymentMeans } from "../../../domain/money/movement.ts";
import { defineRoutes } from "../../../http/route.ts";
import { count, moneyOut, time, typedLogin, byName } from "../../../http/schemas/shapes.ts";

const ledgerRow = z.looseObject({ id: z.string(), at: time, kind: z.string() }).meta({ id: "Row" });

export const statementRow = z
  .object({
    id: z.string(),
    at: time,
    kind: z.string(),
    amount: moneyOut,
    balance: moneyOut,
    n: z.int(),
    by: z.string(),
    byName,
    reason: z.string().exactOptional(),
    /** For a transfer, `reason` with names in place of the two logins. */
    transferNames: z.string().exactOptional(),
    /** The means of payment, if it is not the usual one for this kind of ledger row. */
    means: z.enum(paymentMeans).exactOptional(),
    /** Set if the row moves free credit, or a balance from another product. */
    origin: z.enum(unpaidOrigins).exactOptional(),
    job: z.string().exactOptional(),
    /** Title of the print job, if this ledger row is the charge for one. */
    title: z.string().exactOptional(),
    printer: z.string().exactOptional(),
    refunded: moneyOut.exactOptional(),
  })
  .meta({ id: "StatementRow" });
export type StatementRow = z.output<typeof statementRow>;

export const verification = z.object({
  ok: z.boolean(),
  rows: z.int().exactOptional(),
  sentence: z.string().exactOptional(),
});

const verificationView = z
  .object({
    running: z.object({ rows: z.int(), of: z.int() }).exactOptional(),
    last: verification.extend({ at: time }).exactOptional(),
  })
  .meta({ id: "Verification" });

export const ledgerRoutes = defineRoutes({
  "GET /api/v1/ledger/rows": {
    summary: {
      en: "Every row of the books, oldest first",
      fr: "Toutes les lignes des livres, la plus ancienne d'abord",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: ledgerRow,
    lines: true,
  },
  "GET /api/v1/ledger/verification": {
    summary: {
      en: "Whether the books add up, and the first break where they do not",
      fr: "Si les livres tombent juste, et la première rupture sinon",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: verification,
  },
  "POST /api/v1/ledger/verification": {
    summary: {
      en: "Begin to verify the books, or join the one under way; it goes on by itself",
      fr: "Commencer la vérification des livres, ou rejoindre celle qui court ; elle continue d'elle-même",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: verificationView,
  },
  "GET /api/v1/ledger/verification/progress": {
    summary: {
      en: "How far the verification under way is, and what came out of the last one",
      fr: "Où en est la vérification en cours, et ce qu'a donné la dernière",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: verificationView,
  },
  "GET /api/v1/ledger/statements/{login}": {
    summary: {
      en: "One person's rows, newest first, a page at a time",
      fr: "Les lignes d'une personne, les plus récentes d'abord, page par page",
    },
    subject: "books",
    who: "operator",
    permission: "money.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ login: typedLogin }),
    query: z.strictObject({ after: z.string().max(256).exactOptional(), limit: count(1000).default(100) }),
    answer: z.object({ login: z.string(), rows: z.array(statementRow), next: z.string().exactOptional() }),
  },
  "GET /api/v1/ledger/archive": {
    summary: {
      en: "The ledger of a year with a program that verifies it without Quoin",
      fr: "Les comptes d'une année, avec un programme qui les vérifie sans Quoin",
    },
    subject: "books",
    who: "operator",
    permission: "ledger.verify",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ year: z.coerce.number().int().min(2000).max(9998) }),
    answer: z.any(),
    file: true,
  },
});
