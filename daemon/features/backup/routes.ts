// All routes of backup.
import { nightlyBackupRoutes } from "./routes/nightly-backup.ts";
import { restoreRoutes } from "./routes/restore.ts";

export const routes = {
  ...nightlyBackupRoutes,
  ...restoreRoutes,
};
