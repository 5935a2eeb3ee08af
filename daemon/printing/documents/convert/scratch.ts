// Keeps a converted document until it is sent: in a file without a name, sealed with a key of this process alone. Nothing is left of it
// when the process ends, however it ends.
import { createSecretKey, type KeyObject } from "node:crypto";
import { readdir, statfs, unlink } from "node:fs/promises";
import { join } from "node:path";
import type { Random } from "../../../runtime/random.ts";
import { Fault } from "../../../runtime/faults.ts";
import { close, type Descriptor, diskFault, open, readUpTo, writeAll } from "../../spool/disk.ts";
import { chunkBytes, openChunk, SealedBytes, sealedChunkBytes } from "../../spool/format.ts";

/** Written at once: a call for each chunk would cost more than sealing it. */
const batchBytes = 1024 * 1024;
/** The disk is asked this often. */
const askEveryBytes = 32 * batchBytes;

export interface ScratchLimits {
  readonly mostBytes: number;
  /** Left free on the disk, as by the spool. */
  readonly keepFreeBytes: number;
}

/** Removes empty files that a crash left in the moment before they lost their name. */
export async function sweepScratch(directory: string): Promise<void> {
  const left = (await readdir(directory)).filter((name) => /^made-[0-9a-f]{16}$/.test(name));
  await Promise.all(left.map((name) => unlink(join(directory, name))));
}

/** A sealed file without a name: written once, then read for the printer. */
export class Scratch {
  readonly #file: Descriptor;
  readonly #directory: string;
  readonly #limits: ScratchLimits;
  readonly #key: KeyObject;
  readonly #out: SealedBytes;
  #written = 0;
  #askAt = 0;
  bytes = 0;

  private constructor(file: Descriptor, directory: string, key: KeyObject, limits: ScratchLimits) {
    this.#file = file;
    this.#directory = directory;
    this.#key = key;
    this.#out = new SealedBytes(key);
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

  /** Throws Fault disk-full, or engine-failed for what grows without end. */
  async write(plain: Uint8Array): Promise<void> {
    this.bytes += plain.length;
    if (this.bytes > this.#limits.mostBytes)
      throw new Fault("engine-failed", "what is made of the document has no end", { retry: "never" });
    this.#out.add(plain);
    if (this.#out.waiting >= batchBytes) await this.#flush();
  }

  async end(): Promise<void> {
    this.#out.end();
    await this.#flush();
  }

  /** Reads the bytes from `start` to before `end`. */
  async *read(start = 0, end = this.bytes): AsyncGenerator<Uint8Array> {
    for (let index = Math.floor(start / chunkBytes); index * chunkBytes < end; index++) {
      const offset = index * chunkBytes;
      const length = Math.min(this.bytes - offset, chunkBytes) + sealedChunkBytes - chunkBytes;
      const sealed = await readUpTo(this.#file, index * sealedChunkBytes, length);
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
      if (this.#written >= this.#askAt) await this.#askRoom();
      this.#written += await writeAll(this.#file, this.#out.take(), this.#written);
    } catch (error) {
      throw diskFault(error, "making a document for a printer");
    }
  }

  async #askRoom(): Promise<void> {
    const { bavail, bsize } = await statfs(this.#directory);
    if (bavail * bsize - askEveryBytes < this.#limits.keepFreeBytes)
      throw new Fault("disk-full", "no room to make a document for a printer", { retry: "later" });
    this.#askAt = this.#written + askEveryBytes;
  }
}
