// Backups that the box makes by itself every night.
import { z } from "zod";
import { mostKept } from "../../../domain/nightly-backup.ts";
import { defineRoutes } from "../../../http/route.ts";
import { done, longText, passphrase, text, time, version } from "../../../http/schemas/shapes.ts";

const timeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/);

const nightlyBackup = z
  .object({
    /** Absent: none is made. */
    plan: z
      .object({
        at: timeOfDay,
        folder: z.string(),
        /** Account at the file server. */
        user: z.string().exactOptional(),
        keep: z.int(),
        /** The folder is on the same disk as the box's data: what destroys one destroys both. */
        sameDisk: z.boolean(),
        /** The box was restored from a backup: nothing is written until the plan is saved again. */
        paused: z.boolean(),
      })
      .exactOptional(),
    /** 0: there is no plan. */
    version,
    running: z.boolean(),
    /** The last one that is safe in its folder, and how many are there. */
    last: z.object({ at: time, name: z.string(), bytes: z.int(), files: z.int() }).exactOptional(),
    /** Failure of the last try. */
    failure: z
      .object({ at: time, problem: z.string(), sentence: z.string(), remedy: z.string() })
      .exactOptional(),
  })
  .meta({ id: "NightlyBackup" });
export type NightlyBackupView = z.output<typeof nightlyBackup>;

export const nightlyBackupRoutes = defineRoutes({
  "GET /api/v1/nightly-backup": {
    summary: {
      en: "When and where the box backs itself up, and how it went",
      fr: "Quand et où le boîtier se sauvegarde, et comment cela s'est passé",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: nightlyBackup,
  },
  "PUT /api/v1/nightly-backup": {
    summary: {
      en: "Back up every night. `key`: drawn where no passphrase was ever given, and told only here",
      fr: "Sauvegarder chaque nuit. `key` : choisie si aucune phrase secrète n'a jamais été donnée, et montrée ici seulement",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      at: timeOfDay.exactOptional(),
      /** Folder of the machine by its whole path, or `//server/share/folder`. */
      folder: longText.exactOptional(),
      user: text.exactOptional(),
      password: z.string().max(256).exactOptional(),
      /** Seals each backup. Absent: as before. */
      passphrase: passphrase.exactOptional(),
      keep: z.int().min(1).max(mostKept).exactOptional(),
      version: version.exactOptional(),
    }),
    answer: nightlyBackup.extend({ key: z.string().exactOptional() }),
  },
  "DELETE /api/v1/nightly-backup": {
    summary: {
      en: "Back up no more by itself; the backups stay",
      fr: "Ne plus se sauvegarder chaque nuit ; les sauvegardes restent",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: done,
  },
  "POST /api/v1/nightly-backup/run": {
    summary: {
      en: "Make tonight's backup now, and answer when it is safe in its folder",
      fr: "Faire maintenant la sauvegarde de la nuit, et répondre quand elle est en sûreté dans son dossier",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: nightlyBackup,
  },
});
