// Stores a converted document until it is sent, in an unlinked file encrypted with a key that only this
// process has. Nothing remains when the process ends, even by a crash.
import { createSecretKey, type KeyObject } from "node:crypto";
import { readdir, statfs, unlink } from "node:fs/promises";
import { join } from "node:path";
import { close, type Descriptor, diskFault, open, readUpTo, writeAll } from "#printing/spool/disk.ts";
import { chunkBytes, EncryptedBytes, encryptedChunkBytes, openChunk } from "#printing/spool/format.ts";
import { Fault } from "#runtime/faults.ts";
import type { Random } from "#runtime/random.ts";

/** Writes are batched, because a system call per chunk would cost more than encrypting it. */
const batchBytes = 1024 * 1024;
/** Free disk space is checked each time this much has been written. */
const spaceCheckBytes = 32 * batchBytes;

export interface ScratchLimits {
  readonly maxBytes: number;
  /** Disk space to leave free, as the spool does. */
  readonly keepFreeBytes: number;
}

/** Removes empty scratch files left by a crash between creating and unlinking them. */
export async function sweepScratch(directory: string): Promise<void> {
  const leftovers = (await readdir(directory)).filter((name) => /^made-[0-9a-f]{16}$/.test(name));
  await Promise.all(leftovers.map((name) => unlink(join(directory, name))));
}

/** An encrypted, unlinked temporary file that is written once and then read for the printer. */
export class Scratch {
  readonly #file: Descriptor;
  readonly #directory: string;
  readonly #limits: ScratchLimits;
  readonly #key: KeyObject;
  readonly #out: EncryptedBytes;
  #written = 0;
  #nextSpaceCheckAt = 0;
  bytes = 0;

  private constructor(file: Descriptor, directory: string, key: KeyObject, limits: ScratchLimits) {
    this.#file = file;
    this.#directory = directory;
    this.#key = key;
    this.#out = new EncryptedBytes(key);
    this.#limits = limits;
  }

  static async open(directory: string, random: Random, limits: ScratchLimits): Promise<Scratch> {
    try {
      const path = join(directory, `made-${Buffer.from(random.bytes(8)).toString("hex")}`);
      const file = await open(path, "wx+");
      await unlink(path);
      return new Scratch(file, directory, createSecretKey(random.bytes(32)), limits);
    } catch (error) {
      throw diskFault(error, "making a document for a printer");
    }
  }

  /** Appends bytes. Throws Fault disk-full, or engine-failed if the size limit is exceeded. */
  async write(plain: Uint8Array): Promise<void> {
    this.bytes += plain.length;
    if (this.bytes > this.#limits.maxBytes)
      throw new Fault("engine-failed", "what is made of the document has no end", { retry: "never" });
    this.#out.add(plain);
    if (this.#out.waiting >= batchBytes) await this.#flush();
  }

  async end(): Promise<void> {
    this.#out.end();
    await this.#flush();
  }

  /** Reads the bytes from `start` up to, but not including, `end`. */
  async *read(start = 0, end = this.bytes): AsyncGenerator<Uint8Array> {
    for (let index = Math.floor(start / chunkBytes); index * chunkBytes < end; index++) {
      const offset = index * chunkBytes;
      const length = Math.min(this.bytes - offset, chunkBytes) + encryptedChunkBytes - chunkBytes;
      const sealed = await readUpTo(this.#file, index * encryptedChunkBytes, length);
      const plain = openChunk(this.#key, index, sealed);
      if (!plain)
        throw new Fault("data-damaged", "what was made for a printer does not read back", { retry: "later" });
      yield plain.subarray(Math.max(0, start - offset), end - offset);
    }
  }

  close(): Promise<void> {
    return close(this.#file);
  }

  async #flush(): Promise<void> {
    try {
      if (this.#written >= this.#nextSpaceCheckAt) await this.#checkFreeSpace();
      this.#written += await writeAll(this.#file, this.#out.take(), this.#written);
    } catch (error) {
      throw diskFault(error, "making a document for a printer");
    }
  }

  async #checkFreeSpace(): Promise<void> {
    const { bavail, bsize } = await statfs(this.#directory);
    if (bavail * bsize - spaceCheckBytes < this.#limits.keepFreeBytes)
      throw new Fault("disk-full", "no room to make a document for a printer", { retry: "later" });
    this.#nextSpaceCheckAt = this.#written + spaceCheckBytes;
  }
}
