// Handlers for the nightly backup: its schedule, its destination and its last result.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { saveBackupPlan } from "../nightly-backup-setup.ts";
import { buildNightlyBackupView } from "../nightly-backup-view.ts";
import type { nightlyBackupRoutes } from "../routes/nightly-backup.ts";
import type { BackupContext } from "../service.ts";

export const nightlyBackupHandlers: Handlers<typeof nightlyBackupRoutes, BackupContext> = {
  "GET /api/v1/nightly-backup": (context, { language }) => buildNightlyBackupView(context, language),

  "PUT /api/v1/nightly-backup": async (context, { by, body, language }) => {
    const saved = await saveBackupPlan(context, body, by);
    return isRefusal(saved) ? saved : { ...buildNightlyBackupView(context, language), ...saved };
  },

  "DELETE /api/v1/nightly-backup": ({ accounting }, { by }) =>
    accounting.execute({ name: "remove-nightly-backup", by }),

  "POST /api/v1/nightly-backup/run": async (context, { language }) =>
    (await context.nightlyBackups.run()) ?? buildNightlyBackupView(context, language),
};
