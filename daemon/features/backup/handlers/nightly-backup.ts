// Backups that the box makes by itself: when, where, and how the last one went.
import { isRefusal } from "../../../domain/refusal.ts";
import type { nightlyBackupRoutes } from "../routes/nightly-backup.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { BackupContext } from "../service.ts";
import { saveBackupPlan } from "../nightly-plan.ts";
import { viewOf } from "../nightly-backup-view.ts";

export const nightlyBackupHandlers: Handlers<typeof nightlyBackupRoutes, BackupContext> = {
  "GET /api/v1/nightly-backup": (deps, { language }) => viewOf(deps, language),

  "PUT /api/v1/nightly-backup": async (deps, { by, body, language }) => {
    const saved = await saveBackupPlan(deps, body, by);
    return isRefusal(saved) ? saved : { ...viewOf(deps, language), ...saved };
  },

  "DELETE /api/v1/nightly-backup": ({ accounting }, { by }) =>
    accounting.execute({ name: "remove-nightly-backup", by }),

  "POST /api/v1/nightly-backup/run": async (deps, { language }) =>
    (await deps.nightlyBackups.run()) ?? viewOf(deps, language),
};
