// Files of the journal: they grow at their end, or are replaced whole.
import { mkdir, open, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeDirectory, replaceFile, syncDirectory } from "../runtime/files.ts";

export interface JournalFiles {
  names(): Promise<readonly string[]>;
  read(name: string): Promise<Buffer>;
  /** Opens a file to grow after its first `length` bytes; the rest is cut. The name of a new one is durable. */
  grow(name: string, length: number): Promise<GrowingFile>;
  /** Durable when it resolves: the old or the new, never a half. */
  replace(name: string, text: string): Promise<void>;
  /** Not synced: may be lost or older after a power cut. */
  note(name: string, text: string): Promise<void>;
  remove(name: string): Promise<void>;
  /** Moves everything into a folder beside, and makes that durable. */
  setAside(folder: string): Promise<void>;
}

export interface GrowingFile {
  /** May write a part before it throws. */
  write(bytes: Uint8Array): Promise<void>;
  /** Resolves when everything written is on the disk. */
  sync(): Promise<void>;
  cut(length: number): Promise<void>;
  close(): Promise<void>;
}

/** Gives access to the journal's files in a directory, and creates it where it is missing. */
export async function journalDirectory(path: string): Promise<JournalFiles> {
  await makeDirectory(path);
  const at = (name: string): string => join(path, name);
  return {
    names: async () =>
      (await readdir(path, { withFileTypes: true }))
        .filter((entry) => entry.isFile())
        .map(({ name }) => name),
    read: (name) => readFile(at(name)),
    grow: (name, length) => growing(path, at(name), length),
    replace: (name, text) => replaceFile(at(name), text),
    note: (name, text) => writeFile(at(name), text, { mode: 0o600 }),
    remove: (name) => rm(at(name), { force: true }),
    setAside: async (folder) => {
      await mkdir(at(folder), { recursive: true, mode: 0o700 });
      for (const entry of await readdir(path, { withFileTypes: true }))
        if (entry.isFile()) await rename(at(entry.name), join(at(folder), entry.name));
      await syncDirectory(at(folder));
      await syncDirectory(path);
    },
  };
}

async function growing(directory: string, path: string, length: number): Promise<GrowingFile> {
  const file = await open(path, "a", 0o600);
  try {
    await file.truncate(length);
    await file.sync();
    await syncDirectory(directory);
  } catch (error) {
    await file.close();
    throw error;
  }
  return {
    write: async (bytes) => {
      for (let from = 0; from < bytes.length; ) from += (await file.write(bytes, from)).bytesWritten;
    },
    sync: () => file.datasync(),
    cut: async (to) => {
      await file.truncate(to);
      await file.sync();
    },
    close: () => file.close(),
  };
}
