// The key that encrypts the passwords in a box's own files, such as its settings. It is this box's alone:
// the keys that the boxes of a site share are replaced when a box joins a cluster.
import { createSecretKey } from "node:crypto";
import { mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { replaceFile } from "../files.ts";
import { systemRandom } from "../random.ts";
import { createTextCipher, type TextCipher } from "./text-encryption.ts";

/** The key's path in the data directory. */
export const fileKeyName = "secrets/files.key";

const keyBytes = 32;

/** Loads the key. Returns undefined if the box has none yet, or if its file is damaged. */
export async function loadFileKey(data: string): Promise<TextCipher | undefined> {
  const key = await readFile(join(data, fileKeyName)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return undefined;
    throw error;
  });
  return key?.length === keyBytes ? createTextCipher(createSecretKey(key), systemRandom) : undefined;
}

/** Gives a copy of a data directory the box's key, unless it has a key of its own. */
export async function copyFileKey(data: string, copy: string): Promise<void> {
  if (await loadFileKey(copy)) return;
  await writeFileKey(copy, await readFile(join(data, fileKeyName)));
}

/** Generates the key unless there is one. From then on, passwords are encrypted when a file is written. */
export async function ensureFileKey(data: string): Promise<void> {
  if (await loadFileKey(data)) return;
  await writeFileKey(data, systemRandom.bytes(keyBytes));
}

async function writeFileKey(data: string, key: Uint8Array): Promise<void> {
  const file = join(data, fileKeyName);
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await replaceFile(file, key);
}
