// The reasons why a backup file supplied by a user cannot be used.
import { Fault } from "#runtime/faults.ts";

/**
 * The reasons why a backup file cannot be used. Each has a user-facing message under `detail.<flaw>` in
 * `daemon/words/`.
 */
export type BackupFlaw =
  | "no-backup"
  | "backup-newer"
  | "backup-cut"
  | "backup-damaged"
  /** The passphrase is missing or wrong. */
  | "backup-sealed"
  | "backup-passphrase"
  /** The backup was signed by a certificate authority other than this box's. */
  | "backup-foreign";

/** Thrown when a backup file cannot be used. Retrying does not help. */
export class UnusableBackup extends Fault {
  readonly flaw: BackupFlaw;
  readonly file: string;

  constructor(flaw: BackupFlaw, file: string, reason: string, cause?: unknown) {
    super("data-damaged", `The backup ${file} cannot be used: ${reason}.`, { retry: "never", cause });
    this.flaw = flaw;
    this.file = file;
  }
}
