// A folder of small private files that survive a power cut. It is created on the first write.
import { mkdir, open, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile, syncDirectory } from "#runtime/files.ts";

/** `replace` and `append` resolve once the text is durable. */
export interface DurableFolder {
  /** Lists the file names, sorted. */
  names(): Promise<readonly string[]>;
  read(name: string): Promise<string>;
  replace(name: string, text: string): Promise<void>;
  append(name: string, text: string): Promise<void>;
  remove(name: string): Promise<void>;
}

export interface FolderParts {
  readonly directory: string;
  /** Replaces the folder implementation. Defaults to a folder on this machine's disk. */
  readonly openFolder?: (directory: string) => DurableFolder;
}

export const openDurableFolder = ({ directory, openFolder = openOnDisk }: FolderParts): DurableFolder =>
  openFolder(directory);

function openOnDisk(directory: string): DurableFolder {
  const ensureDirectory = (): Promise<unknown> => mkdir(directory, { recursive: true, mode: 0o700 });
  /** The last file appended to, whose directory entry is already synced. */
  let syncedName: string | undefined;
  return {
    names: async () => (await readdir(directory).catch(() => [])).toSorted(),
    read: (name) => readFile(join(directory, name), "utf8"),
    replace: async (name, text) => {
      await ensureDirectory();
      await replaceFile(join(directory, name), text);
    },
    append: async (name, text) => {
      await ensureDirectory();
      const file = await open(join(directory, name), "a", 0o600);
      try {
        await file.write(text);
        await file.sync();
      } finally {
        await file.close();
      }
      if (syncedName !== name) await syncDirectory(directory);
      syncedName = name;
    },
    remove: (name) => rm(join(directory, name), { force: true }),
  };
}
