// Folder of small private files that survive a loss of power. It is made when the first file is written.
import { mkdir, open, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile, syncDirectory } from "../../runtime/files.ts";

/** `replace` and `append` resolve once the text is durable. */
export interface Folder {
  /** Sorted. */
  names(): Promise<readonly string[]>;
  read(name: string): Promise<string>;
  replace(name: string, text: string): Promise<void>;
  append(name: string, text: string): Promise<void>;
  remove(name: string): Promise<void>;
}

export interface FolderParts {
  readonly directory: string;
  /** Absent: the folder is on this machine's disk. */
  readonly openFolder?: (directory: string) => Folder;
}

export const folderOf = ({ directory, openFolder = openOnDisk }: FolderParts): Folder =>
  openFolder(directory);

function openOnDisk(directory: string): Folder {
  const make = (): Promise<unknown> => mkdir(directory, { recursive: true, mode: 0o700 });
  /** The last file that was appended to: its name is durable. */
  let syncedName: string | undefined;
  return {
    names: async () => (await readdir(directory).catch(() => [])).toSorted(),
    read: (name) => readFile(join(directory, name), "utf8"),
    replace: async (name, text) => {
      await make();
      await replaceFile(join(directory, name), text);
    },
    append: async (name, text) => {
      await make();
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
