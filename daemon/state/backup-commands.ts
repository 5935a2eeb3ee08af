// Commands about nightly backups.
import type {
  BackupFailure,
  BackupFile,
  BackupPlan,
  BackupSecrets,
  NightlyBackup,
} from "../domain/nightly-backup.ts";
import type { BoxId } from "../domain/ids.ts";
import type { SeenVersion } from "./seen-version.ts";

export interface BackupCommandTypes {
  /** Sets the plan as a whole. Secrets that are absent stay. Backups in another folder than before are not looked after any more. */
  "set-nightly-backup": [{ plan: BackupPlan; secrets: Partial<BackupSecrets> } & SeenVersion, NightlyBackup];
  "remove-nightly-backup": [object, { done: true }];
  /** A box is about to make the backup that is due, or `asked`: one that a person wants now. */
  "begin-nightly-backup": [{ box: BoxId; asked?: true }, { mine: boolean }];
  /** The box has made one, or could not; `gone`: names of backups that were deleted. */
  "end-nightly-backup": [
    {
      box: BoxId;
      folder: string;
      file?: Omit<BackupFile, "box">;
      failure?: Pick<BackupFailure, "problem" | "told">;
      gone?: readonly string[];
    },
    { done: true },
  ];
}
