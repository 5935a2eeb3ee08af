// Backups on request: as a download, or into a file of this machine.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { longText, passphrase } from "#http/schemas/shapes.ts";

export const backupRoutes = defineRoutes("box", {
  "POST /api/v1/backup": {
    summary: {
      en: "Download a backup encrypted with a passphrase. It cannot be restored without the passphrase",
      fr: "Télécharger une sauvegarde chiffrée par une phrase secrète, indispensable pour la restaurer",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "never",
    repeat: "runs-again",
    audit: { act: "backup asked", when: "before" },
    body: z.strictObject({ passphrase }),
    answer: z.object({}),
    file: true,
  },
  "POST /api/v1/backups": {
    summary: {
      en: "Write a backup to a file on the box. Only on the data's own disk can a key beside it replace the passphrase",
      fr: "Écrire une sauvegarde dans un fichier du boîtier. Une clé enregistrée à côté ne remplace la phrase secrète que sur le disque des données",
    },
    who: "owner",
    ...usualSafeguards,
    audit: { act: "backup asked", when: "before" },
    body: z.strictObject({ file: longText, passphrase: passphrase.exactOptional() }),
    answer: z.object({
      file: z.string(),
      bytes: z.int(),
      authority: z
        .string()
        .describe("SHA-256 fingerprint of the backup's signer; absent in backups of older Quoin releases."),
      key: z.string().exactOptional().describe("The generated key, if no passphrase was given."),
    }),
  },
});
