// Backups on request: as a download, or into a file of this machine.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { backupRoutes } from "../routes/backups.ts";
import type { BackupContext } from "../service.ts";

export const backupHandlers: Handlers<typeof backupRoutes, BackupContext> = {
  "POST /api/v1/backup": async (context, { body: { passphrase }, by, signal }) => {
    const body = await context.takeBackup(passphrase, signal);
    if (isRefusal(body)) return body;
    context.log.info("a backup was taken away", { by: by.name });
    return { name: "quoin.backup", type: "application/octet-stream", body };
  },

  "POST /api/v1/backups": async (context, { body }) => {
    const written = await context.backup(body.file, body.passphrase);
    return isRefusal(written) ? written : { file: body.file, ...written };
  },
};
