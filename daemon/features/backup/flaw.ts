// Flaws of a backup that a person brings.
import { Fault } from "../../runtime/faults.ts";

/** Flaws, each with its sentence under `detail.<flaw>` in `daemon/words/`. */
export type BackupFlaw =
  | "no-backup"
  | "backup-newer"
  | "backup-cut"
  | "backup-damaged"
  /** Its passphrase is needed, or is another one. */
  | "backup-sealed"
  | "backup-passphrase"
  /** Another authority than the one known here vouches for it. */
  | "backup-foreign";

/** A backup that cannot be used, with its flaw and its file; trying again does not help. */
export class UnusableBackup extends Fault {
  readonly flaw: BackupFlaw;
  readonly file: string;

  constructor(flaw: BackupFlaw, file: string, what: string, cause?: unknown) {
    super("data-damaged", `The backup ${file} cannot be used: ${what}.`, { retry: "never", cause });
    this.flaw = flaw;
    this.file = file;
  }
}
