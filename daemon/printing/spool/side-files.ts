// Files beside a document: the thumbnail of its first page, and the PDF that it was converted to. They are
// encrypted with the document's key, so destroying that key makes them unreadable too.

import type { KeyObject } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import type { JobId } from "#domain/ids.ts";
import type { FileDigest } from "#domain/jobs/job.ts";
import type { Random } from "#runtime/random.ts";
import { readUpTo, withFile } from "./disk.ts";
import {
  decrypt,
  encryptRecord,
  nonceOfPicture,
  type SpoolKeys,
  slotBytes,
  unwrapSlotKey,
} from "./format.ts";
import { damagedFileFault, readDocument } from "./reader.ts";
import { SpoolFileEncryptor } from "./spool-encryption.ts";

interface SideFileParts {
  readonly keys: SpoolKeys;
  readonly random: Random;
  readonly documentPath: (id: JobId) => string;
  readonly path: (id: JobId) => string;
}

class SideFiles {
  protected readonly parts: SideFileParts;
  readonly #ids: Set<JobId>;

  /** `ids` are the jobs that had such a file at startup. */
  constructor(parts: SideFileParts, ids: readonly JobId[]) {
    this.parts = parts;
    this.#ids = new Set(ids);
  }

  has(id: JobId): boolean {
    return this.#ids.has(id);
  }

  async remove(id: JobId): Promise<void> {
    if (this.#ids.delete(id)) await rm(this.parts.path(id), { force: true });
  }

  protected async write(id: JobId, sealed: Buffer | AsyncIterable<Buffer>, flush: boolean): Promise<void> {
    const path = this.parts.path(id);
    await writeFile(path, sealed, { mode: 0o600, flush }).catch(async (error: unknown) => {
      await rm(path, { force: true });
      throw error;
    });
    this.#ids.add(id);
    // The document may have been destroyed in the meantime.
    if (!(await this.keyOf(id))) await this.remove(id);
  }

  protected async keyOf(id: JobId): Promise<KeyObject | undefined> {
    const { documentPath, keys } = this.parts;
    const slot = await withFile(documentPath(id), "r", (file) => readUpTo(file, 0, slotBytes)).catch(
      () => undefined,
    );
    return slot && unwrapSlotKey(keys, id, slot);
  }
}

const randomNonceBytes = 11;
const nonceBytes = 1 + randomNonceBytes;

export class Pictures extends SideFiles {
  /** Stores a picture without syncing. A power cut may lose it, but the document still prints. */
  async keep(id: JobId, png: Uint8Array): Promise<void> {
    const key = await this.keyOf(id);
    const nonce = nonceOfPicture(this.parts.random.bytes(randomNonceBytes));
    if (key) await this.write(id, Buffer.concat([nonce, encryptRecord(key, nonce, png)]), false);
  }

  /** Returns undefined if there is no picture or it cannot be decrypted. */
  async read(id: JobId): Promise<Uint8Array | undefined> {
    if (!this.has(id)) return undefined;
    const [key, record] = await Promise.all([
      this.keyOf(id),
      readFile(this.parts.path(id)).catch(() => undefined),
    ]);
    return key && record && decrypt(key, record.subarray(0, nonceBytes), record.subarray(nonceBytes));
  }
}

/** A PDF is a spool file whose own key is wrapped with its document's key, instead of the box's. */
export class ConvertedPdfs extends SideFiles {
  /** Stores a PDF and syncs it. Returns its size and hash, or undefined if its document is gone. */
  async keep(id: JobId, pdf: AsyncIterable<Uint8Array>): Promise<FileDigest | undefined> {
    const wrap = await this.keyOf(id);
    if (!wrap) return undefined;
    const encryptor = new SpoolFileEncryptor({ wrap }, this.parts.random).begin({
      id,
      person: "",
      job: "{}",
    });
    let digest: FileDigest | undefined;
    async function* encrypt(): AsyncGenerator<Buffer> {
      for await (const chunk of pdf) {
        encryptor.add(chunk);
        yield* encryptor.take();
      }
      digest = encryptor.end("application/pdf");
      yield* encryptor.take();
    }
    await this.write(id, encrypt(), true);
    return digest;
  }

  /** Throws Fault data-damaged. */
  async *read(id: JobId, hash: string): AsyncGenerator<Uint8Array> {
    const wrap = await this.keyOf(id);
    if (!wrap) throw damagedFileFault(id, "no key");
    yield* readDocument(this.parts.path(id), id, { ...this.parts.keys, wrap }, hash);
  }
}
