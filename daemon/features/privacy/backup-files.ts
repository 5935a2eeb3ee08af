// Tracks the backup files that this box wrote, in order to keep the list of erased users next to them and to
// delete old ones.
import { rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { z } from "zod";
import { recoveryKeyPath } from "#domain/boxes/backup.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type ErasedList, saveErasedList } from "./erasing.ts";

const writtenBackup = z.object({
  file: z.string(),
  /** When the backup was made, in ms since 1970. */
  madeAt: z.number(),
});
type WrittenBackup = Stored<typeof writtenBackup>;

const listFileIn = (data: string): string => join(data, "backups.json");

const readBackupList = async (data: string, log?: Pick<Log, "warn">): Promise<readonly WrittenBackup[]> =>
  (await readDispensableFile(listFileIn(data), z.array(writtenBackup), log)) ?? [];

/**
 * Adds a backup file to this box's list of backups, replacing any earlier entry for the same file. Also
 * writes the list of erased users next to the backup file.
 */
export async function rememberBackup(data: string, backup: WrittenBackup, erased: ErasedList): Promise<void> {
  const file = resolve(backup.file);
  const others = (await readBackupList(data)).filter((each) => each.file !== file);
  await replaceFile(listFileIn(data), JSON.stringify([...others, { ...backup, file }]));
  await saveErasedList(dirname(file), erased);
}

/** Forgets a backup that was deleted. */
export async function forgetBackup(data: string, file: string): Promise<void> {
  const backups = await readBackupList(data);
  const others = backups.filter((each) => each.file !== resolve(file));
  if (others.length < backups.length) await replaceFile(listFileIn(data), JSON.stringify(others));
}

/**
 * Deletes backups made before `until`, except the newest, and returns their paths. Files on an unavailable
 * disk are deleted on a later call.
 */
export async function expireBackups(
  data: string,
  until: number,
  log?: Pick<Log, "warn">,
): Promise<readonly string[]> {
  const backups = (await readBackupList(data, log)).toSorted((a, b) => a.madeAt - b.madeAt);
  const expired = backups.slice(0, -1).filter(({ madeAt }) => madeAt < until);
  const deleted: string[] = [];
  for (const { file } of expired) {
    const isGone = await rm(file).then(
      () => true,
      () => false,
    );
    if (!isGone) continue;
    await rm(recoveryKeyPath(file), { force: true });
    deleted.push(file);
  }
  if (deleted.length > 0)
    await replaceFile(
      listFileIn(data),
      JSON.stringify(backups.filter(({ file }) => !deleted.includes(file))),
    );
  return deleted;
}

/**
 * Writes the list of erased users next to every backup file, so that the list is found even when a backup is
 * restored on another machine. If a backup's disk is unavailable, a later call writes the list there.
 */
export async function saveErasedListBesideBackups(data: string, erased: ErasedList): Promise<void> {
  for (const folder of await listBackupFolders(data))
    await saveErasedList(folder, erased).catch(() => undefined);
}

/** Lists the local folders that hold backups of this box. */
export const listBackupFolders = async (data: string): Promise<ReadonlySet<string>> =>
  new Set((await readBackupList(data)).map(({ file }) => dirname(file)));
