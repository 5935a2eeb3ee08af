// Encrypts one spool file while its document arrives, from generating the file's encryption key to the record
// that marks the file as complete. It does no disk I/O: the code that writes the file collects the encrypted
// bytes from here.
import { type CipherGCM, createHash, createSecretKey } from "node:crypto";
import type { JobId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { Random } from "#runtime/random.ts";
import {
  buildSlot,
  cipherOf,
  drawFileKey,
  EncryptedBytes,
  encryptEnd,
  encryptHeader,
  type NewFileKey,
  type SpoolKeys,
} from "./format.ts";

/** What a spool file holds besides its document. */
export interface SpoolFileHeader {
  readonly id: JobId;
  /** The pseudonymous tag that identifies the job's sender. */
  readonly person: string;
  /** The job as accepted, in JSON. */
  readonly job: string;
}

/**
 * The state of one file while it is being encrypted: its key, its hash so far, and the bytes that wait for
 * the writer.
 */
export class SpoolFileEncryptor {
  readonly #fileKey: NewFileKey;
  readonly #headerCipher: CipherGCM;
  readonly #endCipher: CipherGCM;
  readonly #hash = createHash("sha256");
  readonly #out: EncryptedBytes;
  #bytes = 0;

  /** Draws the file's key and sets up its ciphers. This can be done before the job is known. */
  constructor(keys: Pick<SpoolKeys, "wrap">, random: Random) {
    this.#fileKey = drawFileKey(keys, random);
    const key = createSecretKey(this.#fileKey.key);
    this.#headerCipher = cipherOf(key, "header", 0);
    this.#endCipher = cipherOf(key, "end", 0);
    this.#out = new EncryptedBytes(key);
  }

  /** Writes the slot and the header. Call it once, before the document is added. */
  begin({ id, person, job }: SpoolFileHeader): this {
    this.#out.push(buildSlot(this.#fileKey, id, person));
    this.#fileKey.key.fill(0);
    this.#out.push(encryptHeader(this.#headerCipher, job));
    return this;
  }

  /** Number of encrypted bytes that have not been taken yet. */
  get waitingBytes(): number {
    return this.#out.waiting;
  }

  add(plain: Uint8Array): void {
    this.#bytes += plain.length;
    this.#hash.update(plain);
    this.#out.add(plain);
  }

  /** Writes the end record, and returns the document's size and its SHA-256 in hex. */
  end(format: DocumentFormat): { bytes: number; hash: string } {
    this.#out.end();
    const document = { bytes: this.#bytes, hash: this.#hash.digest("hex") };
    this.#out.push(encryptEnd(this.#endCipher, { format, ...document }));
    return document;
  }

  /** Returns the bytes encrypted since the last call, in order. */
  take(): Buffer[] {
    return this.#out.take();
  }
}
