// Implements PDF's standard security handler (ISO 32000-2 §7.6) for the empty password: finds out whether a
// document opens without a password, and decrypts its object streams.
import { createCipheriv, createDecipheriv, createHash } from "node:crypto";
import { isDict, isName, type PdfDict, type PdfValue } from "./pdf-syntax.ts";

/** Decrypts the stream of the object with this number and generation. */
export type StreamDecryptor = (ref: number, gen: number, bytes: Uint8Array) => Uint8Array;

/**
 * The result of opening an encrypted PDF. `password`: the user must supply a password. `unknown`: this code
 * does not support the encryption, though a rendering engine might.
 */
export type DecryptionResult = StreamDecryptor | "password" | "unknown";

const padding = Buffer.from("28bf4e5e4e758a4164004e56fffa01082e2e00b6d0683e802f0ca9fe6453697a", "hex");

const md5 = (...parts: Uint8Array[]): Buffer =>
  parts.reduce((hash, part) => hash.update(part), createHash("md5")).digest();
const sha = (bits: 256 | 384 | 512, ...parts: Uint8Array[]): Buffer =>
  parts.reduce((hash, part) => hash.update(part), createHash(`sha${bits}`)).digest();

/**
 * Tries the empty password on an encrypted PDF. `resolve` follows references; `id` is the first part of the
 * trailer's ID.
 */
export function openWithoutPassword(
  encrypt: PdfDict,
  id: Uint8Array,
  resolve: (value: PdfValue | undefined) => PdfValue,
): DecryptionResult {
  const get = (key: string): PdfValue => resolve(encrypt.get(key));
  const readNumber = (key: string, fallback: number): number => {
    const value = get(key);
    return typeof value === "number" ? value : fallback;
  };
  const readBytes = (key: string): Uint8Array => {
    const value = get(key);
    return value instanceof Uint8Array ? value : new Uint8Array(0);
  };
  const version = readNumber("V", 0);
  const revision = readNumber("R", 0);
  if (version < 1 || version > 5 || version === 3 || revision < 2 || revision > 6) return "unknown";
  const method = version < 4 ? "V2" : streamMethod(encrypt, resolve);
  if (method === undefined) return "unknown";
  const key =
    revision >= 5
      ? (deriveKeyRevision5(revision, readBytes("U"), readBytes("UE")) ??
        deriveKeyRevision5(revision, readBytes("O"), readBytes("OE"), readBytes("U").subarray(0, 48)))
      : deriveKeyRevision2(
          {
            revision,
            length:
              version === 1
                ? 5
                : version === 4
                  ? 16
                  : Math.min(16, Math.max(5, readNumber("Length", 40) >> 3)),
          },
          {
            owner: readBytes("O"),
            user: readBytes("U"),
            id,
            permissions: readNumber("P", 0),
            metadata: get("EncryptMetadata") !== false,
          },
        );
  return key === undefined ? "password" : createDecryptor(key, method);
}

type Method = "Identity" | "V2" | "AESV2" | "AESV3";

function streamMethod(
  encrypt: PdfDict,
  resolve: (value: PdfValue | undefined) => PdfValue,
): Method | undefined {
  const filter = resolve(encrypt.get("StmF"));
  if (!isName(filter) || filter.name === "Identity") return "Identity";
  const filters = resolve(encrypt.get("CF"));
  const chosen = isDict(filters) ? resolve(filters.get(filter.name)) : null;
  const method = isDict(chosen) ? resolve(chosen.get("CFM")) : null;
  if (!isName(method)) return undefined;
  if (method.name === "None") return "Identity";
  return method.name === "V2" || method.name === "AESV2" || method.name === "AESV3" ? method.name : undefined;
}

/**
 * Derives the PDF's encryption key from the empty password and verifies it (algorithms 2 and 6 of ISO 32000-2
 * §7.6).
 */
function deriveKeyRevision2(
  { revision, length }: { revision: number; length: number },
  entries: { owner: Uint8Array; user: Uint8Array; id: Uint8Array; permissions: number; metadata: boolean },
): Uint8Array | undefined {
  const permissions = Buffer.alloc(4);
  permissions.writeInt32LE(entries.permissions | 0);
  const metadataMarker = revision >= 4 && !entries.metadata ? [Buffer.from("ffffffff", "hex")] : [];
  let key: Uint8Array = md5(
    padding,
    entries.owner.subarray(0, 32),
    permissions,
    entries.id,
    ...metadataMarker,
  ).subarray(0, length);
  if (revision >= 3) for (let i = 0; i < 50; i++) key = md5(key).subarray(0, length);
  if (revision === 2) return bytesEqual(rc4(key, padding), entries.user.subarray(0, 32)) ? key : undefined;
  let check: Uint8Array = rc4(key, md5(padding, entries.id));
  for (let i = 1; i < 20; i++)
    check = rc4(
      key.map((byte) => byte ^ i),
      check,
    );
  return bytesEqual(check, entries.user.subarray(0, 16)) ? key : undefined;
}

/**
 * Derives the file key from the empty password (algorithms 2.A, 11 and 12; revision 5 is Adobe's extension
 * level 3). Either the user or the owner password may be empty. To check the owner password, pass the `U`
 * entry as `user`.
 */
function deriveKeyRevision5(
  revision: number,
  check: Uint8Array,
  wrapped: Uint8Array,
  user: Uint8Array = new Uint8Array(0),
): Uint8Array | undefined {
  if (check.length < 48 || wrapped.length < 32) return undefined;
  const digest = (salt: Uint8Array): Buffer =>
    revision === 5 ? sha(256, Buffer.concat([salt, user])) : hashRevision6(salt, user);
  if (!bytesEqual(digest(check.subarray(32, 40)), check.subarray(0, 32))) return undefined;
  const cipher = createDecipheriv(
    "aes-256-cbc",
    digest(check.subarray(40, 48)),
    Buffer.alloc(16),
  ).setAutoPadding(false);
  return Buffer.concat([cipher.update(wrapped.subarray(0, 32)), cipher.final()]);
}

/**
 * Computes the password hash of PDF encryption revision 6, for the empty password (algorithm 2.B of ISO
 * 32000-2 §7.6).
 */
function hashRevision6(salt: Uint8Array, user: Uint8Array): Buffer {
  let key: Buffer = sha(256, Buffer.concat([salt, user]));
  for (let round = 0, last = 0; round < 64 || last > round - 32; round++) {
    const block = Buffer.concat(Array<Buffer>(64).fill(Buffer.concat([key, user])));
    const cipher = createCipheriv("aes-128-cbc", key.subarray(0, 16), key.subarray(16, 32)).setAutoPadding(
      false,
    );
    const mixed = cipher.update(block);
    const rest = mixed.subarray(0, 16).reduce((sum, byte) => sum + byte, 0) % 3;
    key = sha(rest === 0 ? 256 : rest === 1 ? 384 : 512, mixed);
    last = mixed.at(-1) ?? 0;
  }
  return key.subarray(0, 32);
}

function createDecryptor(key: Uint8Array, method: Method): StreamDecryptor {
  if (method === "Identity") return (_ref, _gen, bytes) => bytes;
  return (ref, gen, bytes) => {
    if (method === "AESV3") return decryptAesCbc("aes-256-cbc", key, bytes);
    // Derive this PDF object's own key from the file's key (algorithm 1 of ISO 32000-2 §7.6).
    const tail = Buffer.from([ref & 255, (ref >> 8) & 255, (ref >> 16) & 255, gen & 255, (gen >> 8) & 255]);
    const objectKey = md5(key, tail, ...(method === "AESV2" ? [Buffer.from("sAlT")] : [])).subarray(
      0,
      Math.min(16, key.length + 5),
    );
    return method === "AESV2" ? decryptAesCbc("aes-128-cbc", objectKey, bytes) : rc4(objectKey, bytes);
  };
}

function decryptAesCbc(cipherName: string, key: Uint8Array, bytes: Uint8Array): Uint8Array {
  const alignedLength = bytes.length - (bytes.length % 16);
  if (alignedLength < 32) return new Uint8Array(0);
  const cipher = createDecipheriv(cipherName, key, bytes.subarray(0, 16)).setAutoPadding(false);
  const plain = Buffer.concat([cipher.update(bytes.subarray(16, alignedLength)), cipher.final()]);
  const pad = plain.at(-1) ?? 0;
  return pad >= 1 && pad <= 16 ? plain.subarray(0, plain.length - pad) : plain;
}

/**
 * Implemented here because Node's OpenSSL has RC4 only in its legacy provider, and 40-bit documents still
 * exist.
 */
function rc4(key: Uint8Array, bytes: Uint8Array): Uint8Array {
  const state = Uint8Array.from({ length: 256 }, (_, i) => i);
  for (let i = 0, j = 0; i < 256; i++) {
    j = (j + (state[i] ?? 0) + (key[i % key.length] ?? 0)) & 255;
    const swapped = state[i] ?? 0;
    state[i] = state[j] ?? 0;
    state[j] = swapped;
  }
  const out = new Uint8Array(bytes.length);
  for (let n = 0, i = 0, j = 0; n < bytes.length; n++) {
    i = (i + 1) & 255;
    const a = state[i] ?? 0;
    j = (j + a) & 255;
    const b = state[j] ?? 0;
    state[i] = b;
    state[j] = a;
    out[n] = (bytes[n] ?? 0) ^ (state[(a + b) & 255] ?? 0);
  }
  return out;
}

const bytesEqual = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;
