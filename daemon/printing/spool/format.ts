// The layout of a spool file, which has four parts. First is the slot (128 bytes): magic, version, a
// pseudonymous tag for the sender, and the file's own encryption key. That key is encrypted with the box's
// key and bound to the job's id. Second is the header: a u32 length, then the job as encrypted JSON. Third
// are the chunks, each with 64 KiB of the document (the last has less). Fourth is the end record (272 bytes):
// encrypted {format, bytes, hash}. Without the end record the file is incomplete. The header, each chunk and
// the end record are encrypted separately with AES-256-GCM under the file's key. The nonce is made of the
// part's kind and position, so truncated, swapped, repeated or flipped bytes fail to decrypt. No nonce is
// reused, because a file is written once and never appended to after a restart.
import {
  type CipherGCM,
  createCipheriv,
  createDecipheriv,
  createHmac,
  createSecretKey,
  hkdfSync,
  type KeyObject,
} from "node:crypto";
import { assert } from "#domain/bug.ts";
import type { JobId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Random } from "#runtime/random.ts";

export const slotBytes = 128;
/**
 * A Raspberry Pi 4 without AES instructions encrypts a chunk in under 1 ms, so other requests are hardly
 * delayed.
 */
export const chunkBytes = 64 * 1024;
/** Size limit of a spool file's header. A title of 255 octets and a full job ticket take about 2 KB. */
export const maxHeaderBytes = 60 * 1024;
const tagBytes = 16;
const endText = 256;
export const endBytes = endText + tagBytes;
export const encryptedChunkBytes = chunkBytes + tagBytes;

const magic = Buffer.from("QUOINJOB");
const version = 1;
/** Position of the file's own encryption key, which is stored encrypted. Overwriting it destroys the file. */
export const keyPlace = { offset: 12, length: 12 + 32 + tagBytes };
const personPlace = { offset: keyPlace.offset + keyPlace.length, length: 8 };

/** Takes a few bytes from Node's pool, which is quicker than the allocation that `Buffer.alloc` makes. */
const takeZeros = (length: number): Buffer => Buffer.allocUnsafe(length).fill(0);

/**
 * Encryption keys derived from the box's key, one for each use. They are held as KeyObjects for speed: in
 * Node 24 one encryption takes 8 µs with a KeyObject and 37 µs with raw bytes.
 */
export interface SpoolKeys {
  readonly wrap: KeyObject;
  readonly person: KeyObject;
}

export interface EndRecord {
  readonly format: DocumentFormat;
  readonly bytes: number;
  readonly hash: string;
}

/**
 * Derives the spool's keys from the box key: one wraps the files' keys, the other makes the senders' tags.
 */
export function deriveSpoolKeys(boxKey: Uint8Array): SpoolKeys {
  assert(boxKey.length === 32, "the box key has 32 bytes");
  const derive = (use: string): KeyObject =>
    createSecretKey(Buffer.from(hkdfSync("sha256", boxKey, "", `quoin spool ${use}`, 32)));
  return { wrap: derive("wrap"), person: derive("person") };
}

/**
 * A pseudonymous tag for a sender. It is stored in the clear, so that quotas can be counted at startup
 * without decrypting anything.
 */
export const personTag = (keys: SpoolKeys, person: string): string =>
  createHmac("sha256", keys.person).update(person).digest().subarray(0, personPlace.length).toString("hex");

/** A new file's key, with the nonce and the cipher that will encrypt it in the slot. */
export interface NewFileKey {
  readonly key: Uint8Array;
  readonly nonce: Uint8Array;
  readonly cipher: CipherGCM;
}

export function drawFileKey(keys: Pick<SpoolKeys, "wrap">, random: Random): NewFileKey {
  const drawn = random.bytes(32 + 12);
  const nonce = drawn.subarray(32);
  return { key: drawn.subarray(0, 32), nonce, cipher: createCipheriv("aes-256-gcm", keys.wrap, nonce) };
}

/**
 * Builds the slot, the first 128 bytes of a spool file. It holds the sender's pseudonymous tag unencrypted,
 * and the file's key, which is encrypted and bound to the job's id.
 */
export function buildSlot({ key, nonce, cipher }: NewFileKey, id: JobId, person: string): Buffer {
  const slot = takeZeros(slotBytes);
  magic.copy(slot);
  slot.writeUInt16BE(version, magic.length);
  slot.write(person, personPlace.offset, personPlace.length, "hex");
  cipher.setAAD(associatedData(slot, id));
  slot.set(nonce, keyPlace.offset);
  slot.set(cipher.update(key), keyPlace.offset + nonce.length);
  cipher.final();
  slot.set(cipher.getAuthTag(), keyPlace.offset + nonce.length + key.length);
  return slot;
}

/**
 * Returns the sender's pseudonymous tag from a slot (the first 128 bytes of a spool file), or undefined if
 * the bytes are not a valid slot.
 */
export function readSlotSenderTag(slot: Buffer): string | undefined {
  if (
    slot.length < slotBytes ||
    !slot.subarray(0, magic.length).equals(magic) ||
    slot.readUInt16BE(magic.length) !== version
  )
    return undefined;
  return slot.toString("hex", personPlace.offset, personPlace.offset + personPlace.length);
}

/**
 * Decrypts a spool file's own encryption key from its slot (the first 128 bytes of the file). Returns
 * undefined if the slot was overwritten or damaged, or belongs to another file or another box.
 */
export function unwrapSlotKey(keys: SpoolKeys, id: JobId, slot: Buffer): KeyObject | undefined {
  if (readSlotSenderTag(slot) === undefined) return undefined;
  const place = slot.subarray(keyPlace.offset, keyPlace.offset + keyPlace.length);
  const key = decrypt(keys.wrap, place.subarray(0, 12), place.subarray(12), associatedData(slot, id));
  return key && createSecretKey(key);
}

/** Encrypts the header of a file and prefixes its length; `job` is JSON. */
export function encryptHeader(cipher: CipherGCM, job: string): Buffer {
  const text = Buffer.from(job);
  assert(text.length <= maxHeaderBytes, `a job's header of ${text.length} bytes`);
  const length = takeZeros(4);
  length.writeUInt32BE(text.length + tagBytes);
  return Buffer.concat([length, encryptWith(cipher, text)]);
}

/**
 * Returns the header's size with its length prefix, or undefined if `start`, the beginning of the file,
 * cannot hold a header.
 */
export function headerBytes(start: Buffer): number | undefined {
  if (start.length < slotBytes + 4) return undefined;
  const length = start.readUInt32BE(slotBytes);
  return length <= maxHeaderBytes + tagBytes ? 4 + length : undefined;
}

/**
 * Decrypts the header of a file; `record` begins with its length. Returns undefined if it is damaged or not
 * encrypted with this key.
 */
export function openHeader(key: KeyObject, record: Buffer): Job | undefined {
  const text = decrypt(key, nonceOf("header", 0), record.subarray(4));
  return text && (JSON.parse(text.toString()) as Job);
}

/**
 * Encrypts a document chunk by chunk as it arrives. The encrypted chunks and the spool file's other parts are
 * buffered until the writer takes them.
 */
export class EncryptedBytes {
  readonly #key: KeyObject;
  /** Cipher of the current chunk, and the number of bytes that it still takes. */
  #cipher: CipherGCM | undefined;
  #left = 0;
  #chunks = 0;
  readonly #firstCipher: CipherGCM;
  #sealed: Buffer[] = [];
  /** Number of buffered bytes that have not been taken yet. */
  waiting = 0;

  constructor(key: KeyObject) {
    this.#key = key;
    this.#firstCipher = cipherOf(key, "chunk", 0);
  }

  add(plain: Uint8Array): void {
    for (let rest = plain; rest.length > 0;) {
      const cipher = this.#cipher ?? this.#begin();
      const fits = rest.subarray(0, this.#left);
      this.push(cipher.update(fits));
      rest = rest.subarray(fits.length);
      this.#left -= fits.length;
      if (this.#left === 0) this.end();
    }
  }

  #begin(): CipherGCM {
    this.#left = chunkBytes;
    this.#cipher = this.#chunks === 0 ? this.#firstCipher : cipherOf(this.#key, "chunk", this.#chunks);
    this.#chunks++;
    return this.#cipher;
  }

  /** Ends the last chunk, which may be shorter. */
  end(): void {
    if (this.#cipher === undefined) return;
    this.#cipher.final();
    this.push(this.#cipher.getAuthTag());
    this.#cipher = undefined;
  }

  /** Appends bytes that are already encrypted. */
  push(piece: Buffer): void {
    this.#sealed.push(piece);
    this.waiting += piece.length;
  }

  /** Returns the buffered bytes in order, and empties the buffer. */
  take(): Buffer[] {
    const sealed = this.#sealed;
    this.#sealed = [];
    this.waiting = 0;
    return sealed;
  }
}

/**
 * Decrypts the chunk with this index. Returns undefined if it is damaged, out of place, or not encrypted with
 * this key.
 */
export const openChunk = (key: KeyObject, index: number, record: Buffer): Buffer | undefined =>
  decrypt(key, nonceOf("chunk", index), record);

/** Encrypts the end record of a file, padded to a fixed length. */
export const encryptEnd = (cipher: CipherGCM, end: EndRecord): Buffer =>
  encryptWith(cipher, Buffer.from(JSON.stringify(end).padEnd(endText)));

/** Decrypts the end record of a file. Returns undefined if it is damaged or not encrypted with this key. */
export function openEnd(key: KeyObject, record: Buffer): EndRecord | undefined {
  const text = decrypt(key, nonceOf("end", 0), record);
  return text && (JSON.parse(text.toString()) as EndRecord);
}

/** Size of a document of `bytes` once encrypted. */
export const encryptedSizeOf = (bytes: number): number => bytes + Math.ceil(bytes / chunkBytes) * tagBytes;

const kinds = { header: 1, chunk: 2, end: 3, batch: 4, picture: 5 } as const;

/** The nonce for one record of a file; each record is encrypted only once under the file's key. */
export function nonceOf(kind: keyof typeof kinds, index: number): Buffer {
  const nonce = takeZeros(12);
  nonce.writeUInt8(kinds[kind], 0);
  nonce.writeUInt32BE(index, 8);
  return nonce;
}

/** The cipher for one record of a file. */
export const cipherOf = (key: KeyObject, kind: keyof typeof kinds, index: number): CipherGCM =>
  createCipheriv("aes-256-gcm", key, nonceOf(kind, index));

/**
 * The nonce for a page's picture. It has 11 random bytes, because the picture may be rendered and encrypted more
 * than once.
 */
export const nonceOfPicture = (randomBytes: Uint8Array): Buffer =>
  Buffer.concat([Buffer.of(kinds.picture), randomBytes]);

/**
 * The data that is authenticated along with a file's key: magic, version and sender's tag, which are in the
 * clear, and the job's id.
 */
const associatedData = (slot: Buffer, id: JobId): Buffer =>
  Buffer.concat([
    slot.subarray(0, keyPlace.offset),
    slot.subarray(personPlace.offset, personPlace.offset + personPlace.length),
    Buffer.from(id),
  ]);

/** Encrypts with AES-256-GCM; the tag follows the cipher text. */
export const encryptRecord = (key: KeyObject, nonce: Uint8Array, plain: Uint8Array): Buffer =>
  encryptWith(createCipheriv("aes-256-gcm", key, nonce), plain);

const encryptWith = (cipher: CipherGCM, plain: Uint8Array): Buffer =>
  Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);

/** Decrypts the output of {@link encryptRecord}. Returns undefined if it was not encrypted with this key. */
export function decrypt(key: KeyObject, nonce: Uint8Array, record: Buffer, aad?: Buffer): Buffer | undefined {
  if (record.length < tagBytes) return undefined;
  const decipher = createDecipheriv("aes-256-gcm", key, nonce, { authTagLength: tagBytes });
  if (aad) decipher.setAAD(aad);
  decipher.setAuthTag(record.subarray(record.length - tagBytes));
  try {
    const plain = decipher.update(record.subarray(0, record.length - tagBytes));
    decipher.final();
    return plain;
  } catch {
    return undefined;
  }
}
