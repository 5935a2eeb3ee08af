// Remembers the backups that this box wrote: the list of erased people is kept beside them, and old ones are deleted.
import { readFile, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { keyBeside } from "../../domain/backup.ts";
import { replaceFile } from "../../runtime/files.ts";
import { type ErasedList, keepErased } from "./erasing.ts";

interface WrittenBackup {
  readonly file: string;
  /** ms since 1970. */
  readonly madeAt: number;
}

const listIn = (data: string): string => join(data, "backups.json");

async function written(data: string): Promise<readonly WrittenBackup[]> {
  try {
    return JSON.parse(await readFile(listIn(data), "utf8")) as readonly WrittenBackup[];
  } catch {
    return [];
  }
}

/** Replaces the entry of an earlier backup in the same file. */
export async function rememberBackup(data: string, backup: WrittenBackup, erased: ErasedList): Promise<void> {
  const file = resolve(backup.file);
  const others = (await written(data)).filter((each) => each.file !== file);
  await replaceFile(listIn(data), JSON.stringify([...others, { ...backup, file }]));
  await keepErased(dirname(file), erased);
}

/** Forgets a backup that was deleted. */
export async function forgetBackup(data: string, file: string): Promise<void> {
  const backups = await written(data);
  const others = backups.filter((each) => each.file !== resolve(file));
  if (others.length < backups.length) await replaceFile(listIn(data), JSON.stringify(others));
}

/** Deletes backups made before `until`, but never the newest. Those on a disk that is away are deleted when it is back. Answers their names. */
export async function expireBackups(data: string, until: number): Promise<readonly string[]> {
  const backups = (await written(data)).toSorted((a, b) => a.madeAt - b.madeAt);
  const over = backups.slice(0, -1).filter(({ madeAt }) => madeAt < until);
  const deleted: string[] = [];
  for (const { file } of over) {
    const isGone = await rm(file).then(
      () => true,
      () => false,
    );
    if (!isGone) continue;
    await rm(keyBeside(file), { force: true });
    deleted.push(file);
  }
  if (deleted.length > 0)
    await replaceFile(listIn(data), JSON.stringify(backups.filter(({ file }) => !deleted.includes(file))));
  return deleted;
}

/** Beside every backup: a restore on another machine finds it there. A disk that is away gets it when it is back. */
export async function keepErasedBeside(data: string, erased: ErasedList): Promise<void> {
  const places = new Set((await written(data)).map(({ file }) => dirname(file)));
  for (const place of places) await keepErased(place, erased).catch(() => undefined);
}
