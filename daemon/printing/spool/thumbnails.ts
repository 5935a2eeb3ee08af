// Thumbnails of first pages. Each is a file beside its document, encrypted with that document's key, so
// destroying the key also makes the thumbnail unreadable.

import type { KeyObject } from "node:crypto";
import { access, readFile, unlink, writeFile } from "node:fs/promises";
import type { JobId } from "../../domain/ids.ts";
import { isMissing } from "../../runtime/files.ts";
import type { Random } from "../../runtime/random.ts";
import { readUpTo, withFile } from "./disk.ts";
import { nonceOfPicture, type SpoolKeys, sealRecord, slotBytes, unseal, unwrapSlotKey } from "./format.ts";

export const pictureSuffix = ".picture";

export interface PicturesParts {
  readonly keys: SpoolKeys;
  readonly random: Random;
  readonly pathOf: (id: JobId, kind: "job" | "picture") => string;
  /** The jobs that had a picture at startup. */
  readonly ids: readonly JobId[];
}

const randomNonceBytes = 11;
const nonceBytes = 1 + randomNonceBytes;

/** Stores, reads and removes the pictures of the spool's jobs. */
export class Pictures {
  readonly #parts: PicturesParts;
  readonly #jobsWithPicture: Set<JobId>;

  constructor(parts: PicturesParts) {
    this.#parts = parts;
    this.#jobsWithPicture = new Set(parts.ids);
  }

  has(id: JobId): boolean {
    return this.#jobsWithPicture.has(id);
  }

  /** Stores a picture without syncing. A power cut may lose it, but the document still prints. */
  async keep(id: JobId, png: Uint8Array): Promise<void> {
    const { random, pathOf } = this.#parts;
    const key = await this.#keyOf(id);
    if (!key) return;
    const nonce = nonceOfPicture(random.bytes(randomNonceBytes));
    await writeFile(pathOf(id, "picture"), Buffer.concat([nonce, sealRecord(key, nonce, png)]), {
      mode: 0o600,
    });
    this.#jobsWithPicture.add(id);
    // The document may have been destroyed while its picture was being written.
    if (!(await fileExists(pathOf(id, "job")))) await this.remove(id);
  }

  /** Returns undefined if there is no picture or it cannot be decrypted. */
  async read(id: JobId): Promise<Uint8Array | undefined> {
    if (!this.has(id)) return undefined;
    const [key, record] = await Promise.all([
      this.#keyOf(id),
      readFile(this.#parts.pathOf(id, "picture")).catch(() => undefined),
    ]);
    return key && record && unseal(key, record.subarray(0, nonceBytes), record.subarray(nonceBytes));
  }

  async remove(id: JobId): Promise<void> {
    if (!this.#jobsWithPicture.delete(id)) return;
    await unlink(this.#parts.pathOf(id, "picture")).catch((error: unknown) => {
      if (!isMissing(error)) throw error;
    });
  }

  async #keyOf(id: JobId): Promise<KeyObject | undefined> {
    const slot = await withFile(this.#parts.pathOf(id, "job"), "r", (file) =>
      readUpTo(file, 0, slotBytes),
    ).catch(() => undefined);
    return slot && unwrapSlotKey(this.#parts.keys, id, slot);
  }
}

const fileExists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );
