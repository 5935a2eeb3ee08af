// Writes small files atomically, so that after a crash a reader finds either the old or the new content.
import { mkdir, open, rename, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { errorMessage } from "#domain/error-message.ts";
import { Fault } from "./faults.ts";

/** Replaces a file as a whole, readable by its owner only. Durable when it resolves. */
export async function replaceFile(path: string, text: string | Uint8Array): Promise<void> {
  const file = await open(`${path}.new`, "w", 0o600);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  await renameAndSync(`${path}.new`, path);
  await syncDirectory(dirname(path));
}

/** On FAT, as on a USB stick, a renamed file is empty on the disk until the file itself is synced again. */
export async function renameAndSync(from: string, to: string): Promise<void> {
  await rename(from, to);
  const file = await open(to, "r+");
  await file.sync().finally(() => file.close());
}

export interface BackgroundFile {
  /** Writes in the background. Changes during a write are combined into one further write. */
  write(text: () => string): void;
  written(): Promise<void>;
}

/** Creates a write-behind file that mirrors some in-memory state. `failed` receives any write error. */
export function writeBehind(path: string, failed: (error: unknown) => void): BackgroundFile {
  let writing: Promise<void> = Promise.resolve();
  let isQueued = false;
  return {
    write(text) {
      if (isQueued) return;
      isQueued = true;
      writing = writing.then(async () => {
        isQueued = false;
        await replaceFile(path, text()).catch(failed);
      });
    },
    written: () => writing,
  };
}

/** Syncs a directory, making its created, renamed and removed entries durable. */
export async function syncDirectory(path: string): Promise<void> {
  const folder = await open(path);
  await folder.sync().finally(() => folder.close());
}

/**
 * Creates a directory and its parents; throws the Fault config-invalid on failure. Node's recursive mkdir is
 * avoided because it loops forever where mkdir returns ENOENT, as in /proc.
 */
export async function makeDirectory(path: string): Promise<void> {
  try {
    await makeRecursively(resolve(path));
  } catch (cause) {
    const reason = errorMessage(cause);
    throw new Fault(
      "config-invalid",
      `The directory ${path} cannot be made (${reason}). Name another with --data`,
      { retry: "later", cause },
    );
  }
}

async function makeRecursively(path: string): Promise<void> {
  if (await isDirectory(path)) return;
  const parent = dirname(path);
  if (parent !== path) await makeRecursively(parent);
  await mkdir(path, { mode: 0o700 }).catch(async (error: NodeJS.ErrnoException) => {
    // another process has just created it
    if (error.code !== "EEXIST" || !(await isDirectory(path))) throw error;
  });
}

const isDirectory = (path: string): Promise<boolean> =>
  stat(path).then(
    (stats) => stats.isDirectory(),
    () => false,
  );

/** Says whether an error means that there is no such file. */
export const isMissing = (error: unknown): boolean =>
  (error as NodeJS.ErrnoException | undefined)?.code === "ENOENT";

/** For a `catch`: a missing file gives undefined, and every other error is thrown again. */
export function ignoreMissing(error: unknown): undefined {
  if (!isMissing(error)) throw error;
}
