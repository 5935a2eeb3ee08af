// Restores from the console: a backup is uploaded and verified, its contents and the losses are shown, and it is put in force.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { moneyOut, text, time } from "../../../http/schemas/shapes.ts";

const restoreView = z
  .object({
    id: z.string(),
    bytes: z.int(),
    /** Absent, as `version`, in a backup of an older Quoin. */
    madeAt: time.exactOptional(),
    version: z.string().exactOptional(),
    /** SHA-256 fingerprint of its signer; absent in a backup of an older Quoin. */
    authority: z.string().exactOptional(),
    /** Names of the other boxes of its cluster: each comes back by a token, or is removed. */
    awaited: z.array(z.string()),
    /** Box of the backup; `same`: this one. */
    box: z.object({ id: z.string(), name: z.string(), same: z.boolean() }),
    /** Currency of its amounts. */
    currency: z.string(),
    users: z.int(),
    /** Jobs that waited. */
    jobs: z.int(),
    /** Number of rows in its ledger. */
    rows: z.int(),
    /** Time of its last row. */
    lastAt: time.exactOptional(),
    /** Sum of all users' credit. */
    credit: moneyOut,
    /**
     * Rows that this box's ledger has and the backup lacks. `goesOn`: the ledger continues the backup's; otherwise all its rows are lost.
     */
    lost: z.object({
      rows: z.int(),
      jobs: z.int(),
      paidIn: moneyOut,
      charged: moneyOut,
      since: time.exactOptional(),
      goesOn: z.boolean(),
    }),
    /** Documents that wait here now, those of them that wait on afterwards, and jobs of the backup whose documents are gone. */
    documents: z.object({ here: z.int(), kept: z.int(), missing: z.int() }),
    /** Jobs that a printer has now. */
    printing: z.int(),
    /** Text that has to be typed. */
    confirm: z.string(),
  })
  .meta({ id: "Restore" });
export type RestoreView = z.output<typeof restoreView>;

export const restoreRoutes = defineRoutes({
  "GET /api/v1/restore": {
    summary: {
      en: "The backup that was brought, and why the last restore failed, where it did",
      fr: "La sauvegarde apportée, et pourquoi la dernière restauration a échoué, si elle a échoué",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ brought: restoreView.exactOptional(), failure: z.string().exactOptional() }),
  },
  "POST /api/v1/restore": {
    summary: {
      en: "Bring a backup: the body is the file itself. It is verified whole beside the data, which is not touched",
      fr: "Apporter une sauvegarde : le corps est le fichier lui-même. Elle est vérifiée entière à côté des données, qui ne sont pas touchées",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: restoreView,
    document: ["application/octet-stream"],
    sealed: true,
  },
  "DELETE /api/v1/restore": {
    summary: { en: "Throw the backup that was brought away", fr: "Jeter la sauvegarde apportée" },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ done: z.literal(true) }),
  },
  "POST /api/v1/restore/start": {
    summary: {
      en: "Put it in the place of everything: `name` is this box's, `password` the person's own. The box starts again with it",
      fr: "La mettre à la place de tout : `name` est le nom de ce boîtier, `password` le mot de passe de la personne. Le boîtier redémarre avec elle",
    },
    subject: "box",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ id: text, name: text, password: z.string().max(1024).exactOptional() }),
    answer: z.object({ startedAt: time }),
  },
});
