// Encrypts a backup under a passphrase. The file is a plaintext header line, the encrypted chunks and an end
// marker. Each chunk is authenticated with its position and a last-chunk flag, so any tampering is detected.
import { createCipheriv, createDecipheriv, scrypt, timingSafeEqual } from "node:crypto";
import { type FileHandle, open } from "node:fs/promises";
import { UnusableBackup } from "./flaw.ts";

interface EncryptionHeader {
  readonly quoin: "sealed";
  /** The format version. Increase it when older versions could not decrypt the file. */
  readonly format: number;
  /** True if the passphrase was randomly generated, so it needs no slow hash. */
  readonly drawn: boolean;
  /** `salt` and `check` are Base64. `check` distinguishes a wrong passphrase from a damaged file. */
  readonly salt: string;
  readonly check: string;
}

const format = 1;
/**
 * The scrypt cost. For a passphrase that a user chose, each guess takes 64 MiB and about 250 ms. The cost is
 * not read from the backup file, because a malicious file could demand far more.
 */
const scryptCost = { chosen: 2 ** 16, drawn: 2 ** 10 } as const;
export const saltBytes = 16;
const keyBytes = 32;
const checkBytes = 16;
const tagBytes = 16;
const chunkBytes = 64 * 1024;
/** An upper bound on the length of the header line. */
const maxHeaderBytes = 512;
/** Follows the last chunk. A file without it is truncated. */
const endMarker = Buffer.from("\nend of quoin backup\n");

export interface Passphrase {
  readonly text: string;
  readonly drawn: boolean;
}

/**
 * Encrypts a text under a passphrase, chunk by chunk. `salt` must be fresh for each text so that no key is
 * reused.
 */
export async function* encryptBackup(
  text: AsyncIterable<string>,
  passphrase: Passphrase,
  salt: Uint8Array,
): AsyncGenerator<Buffer> {
  const { key, check } = await deriveKey(passphrase, salt);
  const written: EncryptionHeader = {
    quoin: "sealed",
    format,
    drawn: passphrase.drawn,
    salt: Buffer.from(salt).toString("base64"),
    check: check.toString("base64"),
  };
  const head = Buffer.from(`${JSON.stringify(written)}\n`);
  yield head;
  let place = 0;
  let waiting: Buffer[] = [];
  let length = 0;
  for await (const part of text) {
    waiting.push(Buffer.from(part));
    length += waiting.at(-1)?.length ?? 0;
    if (length <= chunkBytes) continue;
    let rest = Buffer.concat(waiting);
    // Hold back at least one byte, so that the final chunk is never empty and can be flagged as last.
    for (; rest.length > chunkBytes; rest = rest.subarray(chunkBytes))
      yield encryptChunk(rest.subarray(0, chunkBytes), { key, head, place: place++, last: false });
    waiting = [rest];
    length = rest.length;
  }
  yield encryptChunk(Buffer.concat(waiting), { key, head, place, last: true });
  yield endMarker;
}

/**
 * Opens a backup and streams its text, calling `passphrase` only if the file is encrypted. Throws
 * {@link UnusableBackup} if the passphrase is missing or wrong or the file is damaged; text streamed before
 * the error is authentic but incomplete.
 */
export async function decryptBackup(
  path: string,
  passphrase: () => Promise<string | undefined>,
): Promise<{ sealed: boolean; text: AsyncIterable<string> }> {
  const file = await open(path);
  try {
    const head = await readHeader(file);
    if (!head) return { sealed: false, text: file.createReadStream({ encoding: "utf8", start: 0 }) };
    const { size } = await file.stat();
    const toError = (...[flaw, reason]: [UnusableBackup["flaw"], string]): UnusableBackup =>
      new UnusableBackup(flaw, path, reason);
    if (head.format > format) throw toError("backup-newer", "a newer version of Quoin sealed it");
    const passphraseText = await passphrase();
    if (passphraseText === undefined)
      throw toError("backup-sealed", "it is sealed, and its passphrase is needed");
    const { key, check } = await deriveKey(
      { text: passphraseText, drawn: head.drawn },
      Buffer.from(head.salt, "base64"),
    );
    const isRight = head.check === check.toString("base64");
    if (!isRight) throw toError("backup-passphrase", "its passphrase is another one");
    const last = Buffer.alloc(endMarker.length);
    await file.read(last, 0, endMarker.length, Math.max(0, size - endMarker.length));
    if (!timingSafeEqual(last, endMarker)) throw toError("backup-cut", "it is cut off: its end is not there");
    const altered = (): UnusableBackup => toError("backup-damaged", "it is not as it was written");
    return {
      sealed: true,
      text: decodeUtf8(
        decryptChunks(file, { key, head: head.bytes, until: size - endMarker.length, altered }),
      ),
    };
  } catch (error) {
    await file.close();
    throw error;
  }
}

interface DecryptOptions {
  readonly key: Buffer;
  readonly head: Buffer;
  /** File offset at which the last chunk ends. */
  readonly until: number;
  readonly altered: () => UnusableBackup;
}

async function* decryptChunks(
  file: FileHandle,
  { key, head, until, altered }: DecryptOptions,
): AsyncGenerator<Buffer> {
  try {
    for (let place = 0, offset = head.length; ; place++) {
      const chunk = Buffer.alloc(Math.min(chunkBytes + tagBytes, until - offset));
      const { bytesRead } = await file.read(chunk, 0, chunk.length, offset);
      if (bytesRead < chunk.length || chunk.length < tagBytes) throw altered();
      offset += chunk.length;
      const last = offset === until;
      const plain = decryptChunk(chunk, { key, head, place, last });
      if (!plain) throw altered();
      yield plain;
      if (last) return;
    }
  } finally {
    await file.close();
  }
}

async function* decodeUtf8(bytes: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for await (const part of bytes) yield decoder.decode(part, { stream: true });
}

async function readHeader(
  file: FileHandle,
): Promise<(EncryptionHeader & { readonly bytes: Buffer }) | undefined> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(maxHeaderBytes), 0, maxHeaderBytes, 0);
  const length = buffer.subarray(0, bytesRead).indexOf("\n") + 1;
  try {
    const head = JSON.parse(buffer.toString("utf8", 0, length)) as EncryptionHeader;
    return head.quoin === "sealed" ? { ...head, bytes: buffer.subarray(0, length) } : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Derives the key and the check value. The passphrase is normalised because systems differ in how they encode
 * accented letters.
 */
const deriveKey = (
  { text, drawn }: Passphrase,
  salt: Uint8Array,
): Promise<{ readonly key: Buffer; readonly check: Buffer }> =>
  new Promise((resolve, reject) =>
    scrypt(
      text.normalize("NFC").trim(),
      salt,
      keyBytes + checkBytes,
      { N: drawn ? scryptCost.drawn : scryptCost.chosen, r: 8, p: 1, maxmem: 2 ** 27 },
      (error, derived) =>
        error
          ? reject(error)
          : resolve({ key: derived.subarray(0, keyBytes), check: derived.subarray(keyBytes) }),
    ),
  );

interface ChunkContext {
  readonly key: Buffer;
  readonly head: Buffer;
  readonly place: number;
  readonly last: boolean;
}

function nonceOf({ place, last }: ChunkContext): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeBigUInt64BE(BigInt(place));
  nonce[11] = last ? 1 : 0;
  return nonce;
}

function encryptChunk(plain: Buffer, context: ChunkContext): Buffer {
  const cipher = createCipheriv("aes-256-gcm", context.key, nonceOf(context)).setAAD(context.head);
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

function decryptChunk(chunk: Buffer, context: ChunkContext): Buffer | undefined {
  const decipher = createDecipheriv("aes-256-gcm", context.key, nonceOf(context), {
    authTagLength: tagBytes,
  }).setAAD(context.head);
  decipher.setAuthTag(chunk.subarray(-tagBytes));
  try {
    return Buffer.concat([decipher.update(chunk.subarray(0, -tagBytes)), decipher.final()]);
  } catch {
    return undefined;
  }
}
