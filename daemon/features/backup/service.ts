// What the handlers of backups and restores need besides the shared services in `Core`.

import type { Readable } from "node:stream";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { SignInService } from "#features/sign-in/index.ts";
import type { BackupResult } from "./backup-file.ts";
import type { NightlyBackups } from "./nightly-backups.ts";
import type { Restores } from "./uploaded-restore.ts";

export interface BackupService extends Pick<SignInService, "signIn"> {
  /** Writes a backup into a new file. Without a passphrase, its key is written beside it. */
  readonly backup: (file: string, passphrase?: string) => Promise<BackupResult | Refusal>;
  /** Makes a backup to download. The signal aborts when the client has gone. */
  readonly takeBackup: (passphrase: string, signal: AbortSignal) => Promise<Readable | Refusal>;
  readonly nightlyBackups: Pick<NightlyBackups, "runDue" | "run" | "verifyLatest">;
  readonly restores: Restores;
  /** `proof` is the recovery code, which is spent, or the passphrase of one of the last backups. */
  readonly takeOver: (proof: string | undefined, by: Actor) => Promise<Refusal | undefined>;
}

export type BackupContext = Core & BackupService;
