// Queries about nightly backups.
import type { BackupSecrets, NightlyBackup } from "../../../domain/boxes/nightly-backup.ts";
import { keys } from "../../keys.ts";
import type { QueryTable } from "../query-table.ts";

export interface BackupQueries {
  "nightly-backup": { input: object; answer: NightlyBackup | undefined };
  /** The nightly backup's secrets, encrypted. Undefined on boxes that do not vote. */
  "backup-secrets": { input: object; answer: BackupSecrets | undefined };
}

export const backupQueries: QueryTable<BackupQueries> = {
  "nightly-backup": { answer: (state) => state.get(keys.nightlyBackup), scope: "unscoped" },
  "backup-secrets": { answer: (state) => state.get(keys.backupSecrets), scope: "unscoped" },
};
