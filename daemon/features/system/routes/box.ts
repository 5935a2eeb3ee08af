// The box itself: its ledger, its health, its backup.
import { z } from "zod";
import { paymentMeans } from "../../../domain/movement.ts";
import { clockView } from "../../network/routes/network.ts";
import { defineRoutes } from "../../../http/route.ts";
import { count, longText, moneyOut, passphrase, time, typedLogin } from "../../../http/schemas/shapes.ts";

const lineOfBooks = z.looseObject({ id: z.string(), at: time, kind: z.string() }).meta({ id: "Row" });

export const statementRow = z
  .object({
    id: z.string(),
    at: time,
    kind: z.string(),
    amount: moneyOut,
    balance: moneyOut,
    n: z.int(),
    by: z.string(),
    reason: z.string().exactOptional(),
    /** Way of the money, where it is not the kind's usual one. */
    means: z.enum(paymentMeans).exactOptional(),
    job: z.string().exactOptional(),
    /** Title of the printed job, where the row pays for one. */
    title: z.string().exactOptional(),
    printer: z.string().exactOptional(),
    refunded: moneyOut.exactOptional(),
  })
  .meta({ id: "StatementRow" });
export type StatementRow = z.output<typeof statementRow>;

const verification = z.object({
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
    answer: lineOfBooks,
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
});

export const statusView = z
  .object({
    box: z.string(),
    name: z.string(),
    version: z.string(),
    startedAt: time,
    now: time,
    currency: z.string(),
    http: z.string(),
    https: z.string().exactOptional(),
    ipp: z.string(),
    ipps: z.string().exactOptional(),
    store: z.object({
      engine: z.string(),
      revision: z.int(),
      keys: z.int(),
      bytes: z.int(),
      breaches: z.array(z.string()),
    }),
    books: z.object({
      rows: z.int(),
      behind: z.int(),
      problem: z.string().exactOptional(),
      verified: verification.extend({ at: time }).exactOptional(),
    }),
    spool: z.object({ jobs: z.int(), bytes: z.int(), most: z.int(), free: z.int() }),
    /** `orders`: of the print room, that wait for a price or for paper. */
    jobs: z.object({ held: z.int(), unclaimed: z.int(), printing: z.int(), orders: z.int() }),
    users: z.int(),
    printers: z.array(z.object({ name: z.string(), state: z.string(), reasons: z.array(z.string()) })),
    devices: z.array(z.object({ name: z.string(), kind: z.string(), state: z.string() })),
    engines: z.array(z.string()),
    /** While an update is on trial: whether a test page was inspected and converted. */
    selfTest: z.enum(["running", "passed", "failed"]).exactOptional(),
    memoryBytes: z.int(),
    loop: z.object({ longestMs: z.int(), long: z.int() }),
    zone: z.string(),
    clock: clockView,
  })
  .meta({ id: "Status" });
export type StatusView = z.output<typeof statusView>;

/** needs: someone must act. advice: works, could be better. */
export const finding = z
  .object({
    level: z.enum(["needs", "advice"]),
    code: z.string(),
    subject: z.string().exactOptional(),
    sentence: z.string(),
    remedy: z.string(),
    /** Command that repairs it, typed on the machine. */
    command: z.string().exactOptional(),
  })
  .meta({ id: "Finding" });
export type FindingView = z.output<typeof finding>;

export const boxRoutes = defineRoutes({
  "GET /api/v1/status": {
    summary: { en: "How the box is", fr: "Comment va le boîtier" },
    subject: "box",
    who: "operator",
    permission: "console.open",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: statusView,
  },
  "GET /api/v1/findings": {
    summary: { en: "What is wrong, and what to do", fr: "Ce qui ne va pas, et que faire" },
    subject: "box",
    who: "operator",
    permission: "box.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ findings: z.array(finding) }),
  },
  "POST /api/v1/backups": {
    summary: {
      en: "Write a backup to a file of this machine; without a passphrase its key is drawn, and stands in a file beside it",
      fr: "Écrire une sauvegarde dans un fichier de cette machine ; sans phrase secrète, sa clé est tirée au sort et mise dans un fichier à côté",
    },
    subject: "box",
    who: "owner",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ file: longText, passphrase: passphrase.exactOptional() }),
    answer: z.object({
      file: z.string(),
      bytes: z.int(),
      authority: z.string(),
      key: z.string().exactOptional(),
    }),
  },
});
