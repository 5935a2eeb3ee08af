// Presents the plan of the nightly backup, and how the last one went.

import type { Core } from "#core.ts";
import {
  type BackupFailure,
  backupDefaults,
  isBackupRunning,
  isOnOwnDisk,
} from "#domain/boxes/nightly-backup.ts";
import { completeView } from "#http/complete-view.ts";
import { type Language, say } from "#words/index.ts";
import { backupFailureFacts } from "#words/problems/backup-failure.ts";
import { listPluggedDisks } from "./plugged-disks.ts";
import type { NightlyBackupView } from "./routes/nightly-backup.ts";

export async function buildNightlyBackupView(core: Core, language: Language): Promise<NightlyBackupView> {
  const { accounting, clock } = core;
  const isObserver = accounting.query({ name: "box", id: core.box })?.role === "observer";
  const disks = isObserver ? [] : await listPluggedDisks(core.data, core.box);
  const backup = accounting.query({ name: "nightly-backup" });
  if (!backup) return { defaults: backupDefaults, version: 0, running: false, disks };
  // The record also holds the sealed passphrase, so it is not passed on whole.
  const {
    at,
    folder,
    user,
    keep,
    paused = false,
    lacksSecrets = false,
    version = 1,
    files,
    failure,
  } = backup;
  const [last] = files;
  const plan: NightlyBackupView["plan"] & object = completeView({
    at,
    folder,
    user,
    keep,
    paused,
    lacksSecrets,
    sameDisk: isOnOwnDisk(backup),
  });
  return completeView({
    plan,
    defaults: backupDefaults,
    version,
    disks,
    running: isBackupRunning(backup, clock.now()),
    last: last && { at: last.at, name: last.name, bytes: last.bytes, files: files.length },
    failure: failure && toFailureView(failure, language),
  });
}

function toFailureView(
  failure: BackupFailure,
  language: Language,
): NonNullable<NightlyBackupView["failure"]> {
  const { at, problem } = failure;
  const facts = backupFailureFacts(language, failure);
  return { at, problem, sentence: say(language, "doctor.backup-failed", facts), remedy: facts.remedy };
}
