// Swaps a stopped box's data for an unpacked backup, and swaps back if the box cannot start with it. A
// progress file records the current step, and every step is safe to repeat. After a crash, the next start
// therefore ends with either the old or the new data intact.
import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";
import { restoreProgressFile } from "#domain/boxes/backup.ts";
import { errorMessage } from "#domain/error-message.ts";
import { Fault } from "#runtime/faults.ts";
import { replaceFile, syncDirectory } from "#runtime/files.ts";
import { readJsonFile, type Stored, storedObject } from "#runtime/formats/json-file.ts";
import type { RestoreDecision, RestoreRequest } from "#start-up/restart-state.ts";

/** Folder for the uploaded backup and for the data prepared from it. */
export const restoreFolderOf = (data: string): string => join(data, "restoring");
/** Folder in which the data of a backup is prepared. */
export const preparedDataFolderOf = (data: string): string => join(restoreFolderOf(data), "new");

/**
 * The steps of a restore: "away" moves the current data to `replaced-<n>`, "place" moves the new data in, and
 * "prove" starts the box with it. If that fails, "clear" deletes the new data and "back" restores the old.
 */
const phase = z.enum(["away", "place", "prove", "clear", "back"]);
type Phase = Stored<typeof phase>;

const restoreProgress = z
  .object({
    phase,
    n: z.number(),
    /** How many times the box has tried to start with the new data. */
    starts: z.number(),
    /** Why the restore failed. */
    why: z.string().exactOptional(),
  })
  .and(storedObject<RestoreDecision>({ places: z.array(z.string()), ofAnother: z.boolean() }));
type RestoreProgress = Stored<typeof restoreProgress>;

/**
 * "none" means no restore is in progress, "proving" that the box is starting with the new data, and "undone"
 * that the old data is back.
 */
export type RestoreState =
  | { readonly is: "none" }
  | { readonly is: "proving"; readonly asked: RestoreRequest }
  | { readonly is: "undone"; readonly why: string };

/**
 * Number of attempts to start with the restored data before the restore is undone. One interrupted start
 * could be a power cut, but three mean that the data is at fault.
 */
const maxStarts = 3;

/**
 * Commits to a restore by writing its progress file; the new data must be prepared already. Returns where the
 * current data will be kept.
 */
export async function beginRestore(data: string, decision: RestoreDecision): Promise<string> {
  const names = await readdir(data);
  let n = 1;
  while (names.includes(`replaced-${n}`)) n += 1;
  await writeProgress(data, { ...decision, n, phase: "away", starts: 0 });
  return replacedFolderOf(data, { n });
}

/**
 * Resumes a restore from its recorded step until the box can start. If that fails, the old data is put back.
 */
export async function resumeRestore(data: string): Promise<RestoreState> {
  let progress = await readProgress(data);
  if (progress === undefined) {
    await rm(restoreFolderOf(data), { recursive: true, force: true });
    return { is: "none" };
  }
  try {
    progress = await applyRestore(data, progress);
  } catch (error) {
    return abortRestore(data, errorMessage(error));
  }
  if (progress.phase === "prove" && progress.starts >= maxStarts)
    return abortRestore(data, `${maxStarts} starts with it came to no end`);
  if (progress.phase === "prove" && progress.asked !== undefined) {
    await writeProgress(data, { ...progress, starts: progress.starts + 1 });
    return { is: "proving", asked: progress.asked };
  }
  if (progress.phase === "prove") {
    await completeRestore(data);
    return { is: "none" };
  }
  return rollBack(data, progress);
}

/** Discards any restore in progress, because a new one is about to replace everything. */
export const discardRestore = (data: string): Promise<void> =>
  rm(join(data, restoreProgressFile), { force: true });

/**
 * Completes a restore once the box is running. The data from before the restore is kept, except for its
 * spooled documents. Those are deleted, since their encryption keys belong to the box that the restore
 * replaced.
 */
export async function completeRestore(data: string): Promise<void> {
  const progress = await readProgress(data);
  if (progress === undefined) return;
  await rm(join(replacedFolderOf(data, progress), "spool"), { recursive: true, force: true });
  await cleanUp(data);
}

/** Aborts a restore and puts the old data back. Call it only while the box is stopped. */
export async function abortRestore(data: string, reason: string): Promise<RestoreState> {
  const progress = await readProgress(data);
  if (progress === undefined) return { is: "none" };
  // While the old data is being moved away or back, no restored data is in place, so there is nothing to
  // clear.
  const phase = progress.phase === "away" || progress.phase === "back" ? "back" : "clear";
  const undoing: RestoreProgress = { ...progress, why: progress.why ?? reason, phase };
  await writeProgress(data, undoing);
  return rollBack(data, undoing);
}

async function applyRestore(data: string, start: RestoreProgress): Promise<RestoreProgress> {
  let progress = start;
  if (progress.phase === "away") {
    for (const name of await listReplacedFiles(data, progress))
      await move(data, replacedFolderOf(data, progress), name);
    progress = await advanceTo(data, progress, "place");
  }
  if (progress.phase === "place") {
    for (const name of progress.places) {
      if (existsSync(join(preparedDataFolderOf(data), name)))
        await move(preparedDataFolderOf(data), data, name);
      else if (!existsSync(join(data, name)))
        throw new Fault("data-damaged", `${name} of the backup is gone from ${data}`, { retry: "never" });
    }
    progress = await advanceTo(data, progress, "prove");
  }
  return progress;
}

async function rollBack(data: string, start: RestoreProgress): Promise<RestoreState> {
  let progress = start;
  if (progress.phase === "clear") {
    for (const name of await listReplacedFiles(data, progress))
      await rm(join(data, name), { recursive: true, force: true });
    progress = await advanceTo(data, progress, "back");
  }
  for (const name of await listSetAsideFiles(replacedFolderOf(data, progress)))
    await move(replacedFolderOf(data, progress), data, name);
  await rm(replacedFolderOf(data, progress), { recursive: true, force: true });
  await cleanUp(data);
  return { is: "undone", why: progress.why ?? "" };
}

/** The state and cluster files that every restore replaces. */
const stateFilePattern = /^(store|books\.sqlite|first-run\.json$|(cluster|etcd|projection)$)/;
const boxFilePattern = /^(spool|journal)$/;

/** Lists the existing files that the backup replaces or makes meaningless. */
async function listReplacedFiles(data: string, { places, ofAnother }: RestoreProgress): Promise<string[]> {
  const others = (await readdir(data)).filter(
    (name) => stateFilePattern.test(name) || (ofAnother && boxFilePattern.test(name)),
  );
  const within = places.filter((place) => !others.some((name) => place.startsWith(`${name}/`)));
  return [...new Set([...within, ...others])].filter((name) => existsSync(join(data, name)));
}

/**
 * Lists the files that a restore moved out of the data directory, with names in the same form as
 * {@link listReplacedFiles} uses. Some of the names are whole directories.
 */
async function listSetAsideFiles(directory: string): Promise<string[]> {
  const names = await readdir(directory).catch(() => []);
  const found: string[] = [];
  for (const name of names) {
    const shared = name === "secrets" && (await stat(join(directory, name))).isDirectory();
    if (shared) found.push(...(await filesBelow(directory, name)));
    else found.push(name);
  }
  return found;
}

async function filesBelow(directory: string, name: string): Promise<string[]> {
  const entries = await readdir(join(directory, name), { withFileTypes: true });
  const found = await Promise.all(
    entries.map((entry) =>
      entry.isDirectory() ? filesBelow(directory, join(name, entry.name)) : [join(name, entry.name)],
    ),
  );
  return found.flat();
}

async function move(from: string, to: string, name: string): Promise<void> {
  await mkdir(dirname(join(to, name)), { recursive: true, mode: 0o700 });
  await rename(join(from, name), join(to, name));
  // Sync the new location first, so that a crash cannot lose the file from both.
  await syncDirectory(dirname(join(to, name)));
  await syncDirectory(dirname(join(from, name)));
}

const replacedFolderOf = (data: string, { n }: Pick<RestoreProgress, "n">): string =>
  join(data, `replaced-${n}`);

/** Lists the folders in which restores have kept the data that they replaced. */
export const listReplacedFolders = async (data: string): Promise<string[]> =>
  (await readdir(data)).filter((name) => /^replaced-\d+$/.test(name)).map((name) => join(data, name));

async function advanceTo(data: string, progress: RestoreProgress, phase: Phase): Promise<RestoreProgress> {
  const next = { ...progress, phase };
  await writeProgress(data, next);
  return next;
}

async function cleanUp(data: string): Promise<void> {
  await rm(join(data, restoreProgressFile), { force: true });
  await syncDirectory(data);
  await rm(restoreFolderOf(data), { recursive: true, force: true });
}

const writeProgress = (data: string, progress: RestoreProgress): Promise<void> =>
  replaceFile(join(data, restoreProgressFile), JSON.stringify(progress));

function readProgress(data: string): Promise<RestoreProgress | undefined> {
  const remedy = `It does not say how far a restore came. What stood there before is in the replaced- directories of ${data}. Restore a backup with: quoin restore FILE`;
  return readJsonFile(join(data, restoreProgressFile), restoreProgress, remedy).catch(
    (error: NodeJS.ErrnoException) => (error.code === "ENOTDIR" ? undefined : Promise.reject(error)),
  );
}
