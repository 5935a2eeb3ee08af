// All routes of backup.
import { backupRoutes } from "./routes/backups.ts";
import { nightlyBackupRoutes } from "./routes/nightly-backup.ts";
import { restoreRoutes } from "./routes/restore.ts";

export const routes = {
  ...backupRoutes,
  ...nightlyBackupRoutes,
  ...restoreRoutes,
};
