// Seals one spool file, from a new key to its end, while the document arrives. The writer takes the bytes from here.
import { createHash, createSecretKey, type KeyObject } from "node:crypto";
import type { DocumentFormat } from "../../domain/document.ts";
import type { JobId } from "../../domain/ids.ts";
import type { Random } from "../../runtime/random.ts";
import { SealedBytes, sealEnd, sealHeader, type SpoolKeys, writeSlot } from "./format.ts";

/** Fields of the file beside its document. */
export interface SpoolFileHeader {
  readonly id: JobId;
  /** Tag of who fills it. */
  readonly person: string;
  /** The job as accepted, in JSON. */
  readonly job: string;
}

/** The state of one file while it is sealed: its key, its hash so far, and the bytes that wait for the writer. */
export class Sealing {
  readonly #key: KeyObject;
  readonly #hash = createHash("sha256");
  readonly #out: SealedBytes;
  #bytes = 0;

  constructor(keys: Pick<SpoolKeys, "wrap">, random: Random, { id, person, job }: SpoolFileHeader) {
    const chance = random.bytes(32 + 12);
    const key = chance.subarray(0, 32);
    this.#key = createSecretKey(key);
    this.#out = new SealedBytes(this.#key);
    this.#out.push(writeSlot(keys, id, person, key, chance.subarray(32)));
    this.#out.push(sealHeader(this.#key, job));
    chance.fill(0);
  }

  /** Sealed and not yet taken. */
  get waitingBytes(): number {
    return this.#out.waiting;
  }

  add(plain: Uint8Array): void {
    this.#bytes += plain.length;
    this.#hash.update(plain);
    this.#out.add(plain);
  }

  /** Answers what the document was: its bytes and its SHA-256 in hex. */
  end(format: DocumentFormat): { bytes: number; hash: string } {
    this.#out.end();
    const document = { bytes: this.#bytes, hash: this.#hash.digest("hex") };
    this.#out.push(sealEnd(this.#key, { format, ...document }));
    return document;
  }

  /** Sealed bytes so far, in order, each once. */
  take(): Buffer[] {
    return this.#out.take();
  }
}
