// Backup files and their restore, as the command line and other features see them.

/** Path of the key of a backup that was made without a passphrase. */
export const keyBeside = (file: string): string => `${file}.key`;

/** Options of the restore. */
export interface RestoreInput {
  /** Asks for the passphrase, where the backup is sealed and its key does not lie beside it. */
  readonly passphrase: () => Promise<string | undefined>;
  /** Fingerprint of the authority that is to have signed it, whatever is known here. */
  readonly authority?: string;
}

export interface RestoredBackup {
  /** Number of keys in the state. */
  readonly keys: number;
  /** Number of rows in the ledger. */
  readonly rows: number;
  /** Fingerprint of the signer. Absent in an older backup. */
  readonly authority?: string;
  /** Names of the other boxes of its cluster. */
  readonly awaited: readonly string[];
  /** Time of the last row, ms since 1970. */
  readonly lastAt?: number;
  readonly madeAt?: number;
  /** Rows that this box's ledger has and the backup lacks, and the folder in which that ledger is kept. */
  readonly lost?: { readonly rows: number; readonly in: string };
}
