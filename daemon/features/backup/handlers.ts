// The API handlers of the backup feature.
import { dirname } from "node:path";
import { defined } from "#domain/defined.ts";
import { badInput, isRefusal } from "#domain/refusal.ts";
import type { Handlers } from "#http/handler.ts";
import { isOnOtherDisk } from "./backup-destinations.ts";
import { saveBackupPlan } from "./nightly-backup-setup.ts";
import { buildNightlyBackupView } from "./nightly-backup-view.ts";
import { findPrivateTmp, readMounts } from "./private-tmp.ts";
import { confirmAdministrator, measureRestore } from "./restore-confirmation.ts";
import type { routes } from "./routes.ts";
import type { BackupContext } from "./service.ts";

export const handlers: Handlers<typeof routes, BackupContext> = {
  // Backups on request: as a download, or into a file of this machine.

  "POST /api/v1/backup": async (context, { body: { passphrase }, by, signal }) => {
    const body = await context.takeBackup(passphrase, signal);
    if (isRefusal(body)) return body;
    context.log.info("a backup was taken away", { by: by.name });
    return { name: "quoin.backup", type: "application/octet-stream", body };
  },

  "POST /api/v1/backups": async (context, { body }) => {
    const directory = findPrivateTmp(body.file, await readMounts());
    if (directory !== undefined) return badInput("file", "private-tmp", { directory });
    // A key beside the file gives nothing away only on the disk that has the data itself.
    const leaves = await isOnOtherDisk(dirname(body.file), context.data).catch(() => false);
    if (leaves && body.passphrase === undefined) return badInput("passphrase", "other-disk");
    const written = await context.backup(body.file, body.passphrase);
    return isRefusal(written) ? written : { file: body.file, ...written };
  },

  // The nightly backup: its schedule, its destination and its last result.

  "GET /api/v1/nightly-backup": (context, { language }) => buildNightlyBackupView(context, language),

  "PUT /api/v1/nightly-backup": async (context, { by, body, language }) => {
    const saved = await saveBackupPlan(context, body, by);
    return isRefusal(saved) ? saved : { ...(await buildNightlyBackupView(context, language)), ...saved };
  },

  "DELETE /api/v1/nightly-backup": ({ accounting }, { by }) =>
    accounting.execute({ name: "remove-nightly-backup", by }),

  "POST /api/v1/nightly-backup/run": async (context, { language }) =>
    (await context.nightlyBackups.run()) ?? buildNightlyBackupView(context, language),

  // Restoring a backup from the console. The administrator confirms with the box's name and their own
  // password.

  "GET /api/v1/restore": async ({ restores }) => {
    const uploaded = await restores.findUploaded();
    return {
      ...defined({ brought: uploaded, failure: restores.failure }),
    };
  },

  "POST /api/v1/restore": async ({ restores, log }, { document, passphrase, by }) => {
    const upload = await restores.upload(document, passphrase);
    if (isRefusal(upload))
      log.warn("a backup that was brought cannot be restored", {
        by: by.name,
        why: upload.with?.detail ?? upload.refused,
      });
    else log.info("a backup was brought", { by: by.name, madeAt: upload.madeAt, bytes: upload.bytes });
    return upload;
  },

  "DELETE /api/v1/restore": async ({ restores }) => {
    const refused = await restores.discard();
    return isRefusal(refused) ? refused : { done: true };
  },

  "POST /api/v1/restore/start": {
    measure: (context, { by }) => measureRestore(context, by),
    handle: async (context, { body, by, me, browser }) => {
      const denied = await confirmAdministrator(context, me, body.password, browser.address);
      if (denied) return denied;
      const { startedAt } = context;
      const refused = await context.restores.begin({ id: body.id, name: body.name, by });
      if (isRefusal(refused)) return refused;
      context.log.warn("a restore was asked for", { by: by.name });
      return { startedAt };
    },
  },
};
