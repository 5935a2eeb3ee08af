// Backups, by hand and every night, and restores.
import type { BackupService } from "./service.ts";
import type { OpenLedger } from "../../books/ledger-reader.ts";
import type { StartupCore } from "../../core.ts";
import { backupsOf, backupsTo, nightlyBackupsOf } from "./backups.ts";
import { type RestoreParts, restoresOf } from "./restores.ts";

export { handlers } from "./handlers.ts";
export type { BackupService } from "./service.ts";
export {
  giveUp,
  prepareIn,
  recordRestore,
  restoreBox,
  type RestoreState,
  restoreStateOf,
  settle,
} from "./restore/restore.ts";
import type { Engine } from "../../boxes/engine.ts";

export interface BackupNeeds
  extends Pick<BackupService, "signIn">,
    Pick<RestoreParts, "restored" | "prepareRestore" | "restore"> {
  readonly ledger: OpenLedger;
  readonly engine: Engine;
}

export function start(
  core: StartupCore,
  { ledger, engine, signIn, ...restoring }: BackupNeeds,
): BackupService {
  const { books, keeper } = ledger;
  const parts = { ...core, backup: backupsTo({ ...core, engine, books }) };
  const { backup, takeBackup } = backupsOf(parts);
  const nightlyBackups = nightlyBackupsOf(parts);
  if (core.role !== "observer") core.shutdown.add("nightly backup", nightlyBackups.start().stop);
  return {
    signIn,
    backup,
    takeBackup,
    nightlyBackups,
    ...restoresOf({ ...core, ...restoring, books, keeper }),
  };
}
