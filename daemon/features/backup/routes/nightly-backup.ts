// API routes for the backup that the box makes every night.
import { z } from "zod";
import { maxBackupsKept } from "#domain/boxes/nightly-backup.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, longText, maxTextLength, passphrase, time, version } from "#http/schemas/shapes.ts";

const timeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/);

const nightlyBackup = z
  .object({
    plan: z
      .object({
        at: timeOfDay.describe("The time of day, as HH:MM."),
        folder: z.string(),
        user: z.string().exactOptional().describe("User name on the file server."),
        keep: z.int().describe("How many backups are kept."),
        sameDisk: z
          .boolean()
          .describe(
            "True if the folder is on the same disk as the box's data, so that one disk failure would destroy both.",
          ),
        paused: z
          .boolean()
          .describe("True after a restore: no backup is written until the plan is saved again."),
        lacksSecrets: z
          .boolean()
          .describe("True after a takeover: the passphrase and the password must be given again."),
      })
      .exactOptional()
      .describe("The schedule and destination; absent if nightly backups are off."),
    defaults: z
      .object({
        at: timeOfDay.describe("The time of day, as HH:MM."),
        keep: z.int().describe("How many backups are kept."),
      })
      .describe("What a new plan gets unless it names other values."),
    version: version.describe("Version of the plan; 0 if there is none."),
    running: z.boolean(),
    disks: z
      .array(z.object({ folder: z.string(), name: z.string(), freeBytes: z.int() }))
      .describe("The sticks and disks at this box to which it could write backups."),
    last: z
      .object({ at: time, name: z.string(), bytes: z.int(), files: z.int() })
      .exactOptional()
      .describe(
        "The last successful backup. `files` counts the backups that the boxes saved there and have not deleted.",
      ),
    failure: z
      .object({
        at: time,
        problem: z.string().describe("The code of the failure."),
        sentence: z.string(),
        remedy: z.string(),
      })
      .exactOptional()
      .describe("Why the last attempt failed."),
  })
  .meta({ id: "NightlyBackup" });
export type NightlyBackupView = z.output<typeof nightlyBackup>;

export const nightlyBackupRoutes = defineRoutes("box", {
  "GET /api/v1/nightly-backup": {
    summary: {
      en: "The nightly backup's schedule, destination and last result",
      fr: "L'horaire, la destination et le dernier résultat de la sauvegarde nocturne",
    },
    permission: "settings.change",
    answer: nightlyBackup,
  },
  "PUT /api/v1/nightly-backup": {
    summary: {
      en: "Schedule nightly backups. If no passphrase was ever set, a `key` is generated and returned only here",
      fr: "Planifier la sauvegarde nocturne. Si aucune phrase secrète n'a été définie, une clé `key` est générée et renvoyée ici seulement",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      at: timeOfDay.exactOptional().describe("The time of day, as HH:MM."),
      folder: longText.exactOptional().describe("An absolute local path, or `//server/share/folder`."),
      user: z
        .string()
        .trim()
        .max(maxTextLength)
        .exactOptional()
        .describe("An empty name removes the account and its password."),
      password: z.string().max(256).exactOptional(),
      passphrase: passphrase
        .exactOptional()
        .describe("Encrypts each backup. If omitted, the current passphrase is kept."),
      keep: z.int().min(1).max(maxBackupsKept).exactOptional().describe("How many backups are kept."),
      version: version.exactOptional(),
    }),
    answer: nightlyBackup.extend({ key: z.string().exactOptional() }),
  },
  "DELETE /api/v1/nightly-backup": {
    summary: {
      en: "Turn off nightly backups. Existing backups are kept",
      fr: "Désactiver la sauvegarde nocturne. Les sauvegardes existantes sont conservées",
    },
    permission: "settings.change",
    ...usualSafeguards,
    answer: done,
  },
  "POST /api/v1/nightly-backup/run": {
    summary: {
      en: "Run the nightly backup now. Responds once the file is stored",
      fr: "Lancer la sauvegarde nocturne maintenant. Répond une fois le fichier enregistré",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "never",
    repeat: "runs-again",
    answer: nightlyBackup,
  },
});
