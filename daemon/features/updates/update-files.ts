// Writes update files to disk and checks them, without holding one in memory.

import { createHash, createPublicKey, type KeyObject } from "node:crypto";
import { createReadStream } from "node:fs";
import { open, readdir, readFile, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { type Refusal, refuse } from "#domain/refusal.ts";
import {
  type BundleHeader,
  type BundleProblem,
  maxUpdateHeaderBytes,
  openBundle,
  openUnverifiedBundle,
} from "#update-format/bundle.ts";

export type FileProblem = BundleProblem | "cut" | "no-room";

export const refuseFile = (problem: FileProblem): Refusal =>
  refuse("update-unusable", { detail: `update-${problem}` });

/** The size of the largest update file: a full system partition plus the file's header. */
const maxUpdateBytes = 2 ** 31 + maxUpdateHeaderBytes;
const reservedFreeBytes = 256 * 1024 ** 2;

export async function saveUpdateFile(
  file: string,
  document: AsyncIterable<Uint8Array>,
): Promise<FileProblem | undefined> {
  await rm(file, { force: true });
  await using out = await open(file, "wx", 0o600);
  const { bavail, bsize } = await statfs(file);
  const room = Math.min(maxUpdateBytes, bavail * bsize - reservedFreeBytes);
  let bytes = 0;
  try {
    for await (const chunk of document) {
      bytes += chunk.length;
      // Keep reading after running out of room, because the client would not receive an earlier response.
      if (bytes <= room) await out.write(chunk);
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === "write") throw error;
    return "cut";
  }
  await out.sync();
  return bytes > room ? "no-room" : undefined;
}

/** Checks a file's signature and hash. A box without an image has no `keys`, and checks only the hash. */
export async function checkUpdateFile(
  file: string,
  keys: readonly KeyObject[] | undefined,
): Promise<BundleHeader | FileProblem> {
  const beginning = await buffer(createReadStream(file, { end: maxUpdateHeaderBytes }));
  const opened = keys ? openBundle(beginning, keys) : openUnverifiedBundle(beginning);
  if (typeof opened === "string") return opened;
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { start: opened.start })) hash.update(chunk);
  return hash.digest("hex") === opened.header.sha256 ? opened.header : "cut";
}

/** Loads the public keys that are trusted to sign updates. */
export async function loadUpdateKeys(system: string): Promise<readonly KeyObject[]> {
  const folder = join(system, "update-keys");
  const names = await readdir(folder);
  return Promise.all(names.map(async (name) => createPublicKey(await readFile(join(folder, name)))));
}
