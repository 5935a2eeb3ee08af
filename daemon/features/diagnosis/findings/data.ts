// Findings about the data of the box: its store, its keys, its disk, backups and restores.
import type { Core } from "#core.ts";
import { isBackupOverdue, isOnOwnDisk } from "#domain/boxes/nightly-backup.ts";
import { dayMs } from "#domain/time-units.ts";
import { formatDate } from "#words/format.ts";
import { backupFailureFacts } from "#words/problems/backup-failure.ts";
import { type Language, say } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import type { BoxStatus } from "../status.ts";
import type { FindingFacts } from "./finding.ts";

/**
 * How full the replicated store must be, in percent, before the box warns. The store is normally far emptier,
 * so the first warning leaves an administrator weeks to act.
 */
const storeLargePercent = 40;
const storeFullPercent = 80;

/** A site without a nightly backup may make one by hand each week, and be a day late. */
const backupOldMs = 8 * dayMs;

export function* checkBackups(context: DiagnosisContext, language: Language): Iterable<FindingFacts> {
  const { accounting, books, clock, zone } = context;
  // A box that is cut off does not learn of the backups that the others make.
  const now = context.cluster.contact().cutOffSince ?? clock.now();
  const [nightly] = checkNightlyBackup(context, now, language);
  if (nightly) return yield nightly;
  const at = accounting.query({ name: "last-backup", offOwnDisk: true });
  if (at !== undefined && Math.abs(now - at) <= backupOldMs) return;
  // Money needs a backup at once. A site that charges nothing has its first week to set one up.
  if (!books.hasMoney() && now - (accounting.query({ name: "claimed" }) ?? now) <= backupOldMs) return;
  const plan = accounting.query({ name: "nightly-backup" });
  if (at === undefined && accounting.query({ name: "declined-steps" }).includes("backup")) return;
  if (plan && isOnOwnDisk(plan)) yield { level: "needs", code: "backup-own-disk" };
  else if (at === undefined) yield { level: "needs", code: "backup-none" };
  else yield { level: "needs", code: "backup-old", facts: { at: formatDate(language, at, zone) } };
}

function* checkNightlyBackup(
  { accounting, zone }: Core,
  now: number,
  language: Language,
): Iterable<FindingFacts> {
  const backup = accounting.query({ name: "nightly-backup" });
  if (!backup) return;
  const { failure, paused, since, files } = backup;
  const last = formatDate(language, files[0]?.at ?? since, zone);
  if (paused) yield { level: "needs", code: "backup-paused" };
  else if (failure)
    yield { level: "needs", code: "backup-failed", facts: backupFailureFacts(language, failure) };
  else if (isBackupOverdue(backup, now))
    yield { level: "needs", code: "backup-overdue", facts: { at: last } };
}

/**
 * Reports on disk encryption. Unless the key is in the TPM chip or on a USB stick, any computer can read the
 * appliance's disk.
 */
export async function checkDiskEncryption({ diskKey }: DiagnosisContext): Promise<readonly FindingFacts[]> {
  const [place, recoveryKey] = await Promise.all([diskKey.place(), diskKey.recoveryKey()]);
  if (place === "disk") return [{ level: "advice", code: "disk-readable" }];
  return recoveryKey === undefined ? [] : [{ level: "advice", code: "recovery-key" }];
}

export async function checkUsbStart({ updates }: DiagnosisContext): Promise<readonly FindingFacts[]> {
  const canMove = (await updates.innerDisks()).some(({ neededBytes }) => !neededBytes);
  return canMove ? [{ level: "advice", code: "on-stick" }] : [];
}

export function* checkRestore({ restores: { failure } }: DiagnosisContext): Iterable<FindingFacts> {
  if (failure !== undefined) yield { level: "needs", code: "restore-failed", facts: { problem: failure } };
}

export function* checkHaltedBoxes(
  { accounting, box, cluster, cutOff }: DiagnosisContext,
  status: BoxStatus,
): Iterable<FindingFacts> {
  const halt = cutOff.halt();
  const own =
    halt === undefined
      ? []
      : [{ name: accounting.query({ name: "box", id: box })?.name ?? status.name, halt }];
  for (const { name, halt } of [...own, ...cluster.halted()])
    yield { level: "needs", code: `box-${halt}`, subject: name, facts: { name } };
}

export function* checkDamagedFiles({
  damagedKeys,
  unreadable,
  lostDocuments,
}: BoxStatus): Iterable<FindingFacts> {
  if (damagedKeys.length > 0)
    yield { level: "needs", code: "keys-damaged", facts: { files: damagedKeys.join(", ") } };
  if (unreadable > 0) yield { level: "needs", code: "documents-unreadable", facts: { n: unreadable } };
  if (lostDocuments > 0) yield { level: "advice", code: "documents-lost", facts: { n: lostDocuments } };
}

export function* checkAssertions({
  brokenAssertions,
}: Pick<DiagnosisContext, "brokenAssertions">): Iterable<FindingFacts> {
  if (brokenAssertions.size > 0)
    yield { level: "needs", code: "assertion-broken", facts: { rules: [...brokenAssertions].join("; ") } };
}

/** Reports inconsistencies in the box's state or ledger. */
export function* checkConsistency({ store, books }: BoxStatus, language: Language): Iterable<FindingFacts> {
  const [breach] = store.breaches;
  if (breach !== undefined)
    yield { level: "needs", code: "state-contradicts", facts: { n: store.breaches.length, breach } };
  const { verified, repair } = books;
  if (verified?.ok !== false && repair !== "done") return;
  const sentence = verified?.ok === false ? verified.sentence : say(language, "doctor.books-unsound.mended");
  const remedy = repair && { remedy: say(language, `doctor.books-unsound.remedy.${repair}`) };
  yield { level: "needs", code: "books-unsound", facts: { sentence }, ...remedy };
}

/**
 * Reports the voting box whose store is fullest. Every voting box holds the whole ledger, so one full store
 * blocks writes for the whole cluster.
 */
export function* checkStoreSize({ cluster }: DiagnosisContext): Iterable<FindingFacts> {
  const percentOf = ({ file, limit }: { readonly file: number; readonly limit: number }): number =>
    Math.round((file * 100) / limit);
  const fullest = cluster.storage().toSorted((a, b) => percentOf(b) - percentOf(a))[0];
  const percent = fullest ? percentOf(fullest) : 0;
  if (!fullest || percent < storeLargePercent) return;
  const isUrgent = percent >= storeFullPercent;
  yield {
    level: isUrgent ? "needs" : "advice",
    code: isUrgent ? "store-full" : "store-large",
    subject: fullest.name,
    facts: { name: fullest.name, percent },
  };
}
