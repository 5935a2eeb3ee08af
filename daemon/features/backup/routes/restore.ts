// API routes for restoring a backup from the console. The backup is uploaded and verified, the administrator
// sees what it contains and what would be lost, and then it is applied.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, moneyOut, startedAt, text, time } from "#http/schemas/shapes.ts";

const restoreView = z
  .object({
    id: z.string(),
    bytes: z.int(),
    madeAt: time
      .exactOptional()
      .describe("When the backup was made. Backups of older Quoin releases lack both this and `version`."),
    version: z.string().exactOptional(),
    authority: z
      .string()
      .exactOptional()
      .describe("SHA-256 fingerprint of the backup's signer; absent in backups of older Quoin releases."),
    awaited: z
      .array(z.string())
      .describe(
        "Names of the other boxes in the backup's cluster. Each must rejoin with a token, or be removed.",
      ),
    replaces: z.string().exactOptional().describe("Name of the box of that cluster that this one replaces."),
    box: z
      .object({ id: z.string(), name: z.string(), same: z.boolean() })
      .describe("The box that made the backup; `same` is true if it is this box."),
    currency: z.string().describe("Currency of the backup's amounts."),
    users: z.int(),
    jobs: z.int().describe("Number of held jobs in the backup."),
    rows: z.int().describe("Number of rows in the backup's ledger."),
    lastAt: time.exactOptional().describe("Time of the backup's last ledger row."),
    credit: moneyOut.describe("Sum of all users' credit."),
    lost: z
      .object({
        rows: z.int(),
        jobs: z.int(),
        paidIn: moneyOut,
        charged: moneyOut,
        since: time.exactOptional(),
        goesOn: z.boolean(),
      })
      .describe(
        "The ledger rows that the restore would lose. `goesOn` is true if this box's ledger is a continuation of the backup's ledger. Otherwise all rows of this box's ledger would be lost.",
      ),
    documents: z
      .object({ here: z.int(), kept: z.int(), missing: z.int() })
      .describe(
        "Counts of held documents: on this box now (`here`), surviving the restore (`kept`), and listed in the backup but no longer stored (`missing`).",
      ),
    printing: z.int().describe("Number of jobs being printed now."),
    confirm: z.string().describe("The text that the administrator must type to confirm."),
  })
  .meta({ id: "Restore" });
export type RestoreView = z.output<typeof restoreView>;

export const restoreRoutes = defineRoutes("box", {
  "GET /api/v1/restore": {
    summary: {
      en: "The uploaded backup, and the error of the last restore if it failed",
      fr: "La sauvegarde importée, et l'erreur de la dernière restauration en cas d'échec",
    },
    permission: "settings.change",
    answer: z.object({
      brought: restoreView.exactOptional().describe("The uploaded backup."),
      failure: z.string().exactOptional(),
    }),
  },
  "POST /api/v1/restore": {
    summary: {
      en: "Upload a backup as the request body and verify it. The current data is not changed",
      fr: "Importer une sauvegarde dans le corps de la requête et la vérifier. Les données actuelles ne changent pas",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "never",
    repeat: "runs-again",
    answer: restoreView,
    hasOwnLimit: true,
    document: ["application/octet-stream"],
    sealed: true,
  },
  "DELETE /api/v1/restore": {
    summary: { en: "Discard the uploaded backup", fr: "Supprimer la sauvegarde importée" },
    permission: "settings.change",
    ...usualSafeguards,
    answer: done,
  },
  "POST /api/v1/restore/start": {
    summary: {
      en: "Replace all data with the uploaded backup and restart. Confirm with the box's `name` and the caller's `password`",
      fr: "Remplacer toutes les données par la sauvegarde importée et redémarrer. Confirmer par le nom du boîtier (`name`) et le mot de passe de l'appelant (`password`)",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "when-large",
    repeat: "runs-again",
    body: z.strictObject({ id: text, name: text, password: z.string().max(1024).exactOptional() }),
    answer: z.object({
      startedAt,
    }),
  },
});
