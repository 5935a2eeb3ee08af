// All handlers of backup.

import type { Handlers } from "../../http/handler.ts";
import { backupHandlers } from "./handlers/backups.ts";
import { nightlyBackupHandlers } from "./handlers/nightly-backup.ts";
import { restoreHandlers } from "./handlers/restore.ts";
import type { routes } from "./routes.ts";
import type { BackupContext } from "./service.ts";

export const handlers: Handlers<typeof routes, BackupContext> = {
  ...backupHandlers,
  ...nightlyBackupHandlers,
  ...restoreHandlers,
};
