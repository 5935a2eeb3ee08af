// Replaces small files as a whole: a reader after a crash finds the old one or the new, never a half.
import { mkdir, open, rename, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { Fault } from "./faults.ts";
import { errorMessage } from "../domain/error-message.ts";

/** Replaces a file as a whole, readable by its owner only. Durable when it resolves. */
export async function replaceFile(path: string, text: string | Uint8Array): Promise<void> {
  const file = await open(`${path}.new`, "w", 0o600);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(`${path}.new`, path);
  await syncDirectory(dirname(path));
}

export interface BackgroundFile {
  /** Writes in the background. A change during a write is written after it, once. */
  write(text: () => string): void;
  written(): Promise<void>;
}

/** A small file that follows what it tells of. `failed` hears why it was not written. */
export function writeBehind(path: string, failed: (error: unknown) => void): BackgroundFile {
  let writing: Promise<void> = Promise.resolve();
  let waits = false;
  return {
    write(text) {
      if (waits) return;
      waits = true;
      writing = writing.then(async () => {
        waits = false;
        await replaceFile(path, text()).catch(failed);
      });
    },
    written: () => writing,
  };
}

/** Syncs a directory: names made, changed or removed there are durable when it resolves. */
export async function syncDirectory(path: string): Promise<void> {
  const folder = await open(path);
  await folder.sync().finally(() => folder.close());
}

/**
 * Makes a directory of the box's data and those above it. Not Node's own recursion: where a system that makes no directories answers
 * "no such file", as /proc does, that asks for ever. Throws Fault config-invalid with a sentence.
 */
export async function makeDirectory(path: string): Promise<void> {
  try {
    await make(resolve(path));
  } catch (cause) {
    const why = errorMessage(cause);
    throw new Fault(
      "config-invalid",
      `The directory ${path} cannot be made (${why}). Name another with --data`,
      { retry: "later", cause },
    );
  }
}

async function make(path: string): Promise<void> {
  if (await isDirectory(path)) return;
  const above = dirname(path);
  if (above !== path) await make(above);
  await mkdir(path, { mode: 0o700 }).catch(async (error: NodeJS.ErrnoException) => {
    if (error.code !== "EEXIST" || !(await isDirectory(path))) throw error; // another start just made it
  });
}

const isDirectory = (path: string): Promise<boolean> =>
  stat(path).then(
    (about) => about.isDirectory(),
    () => false,
  );
