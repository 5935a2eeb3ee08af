// Seals a text under a passphrase: one line in clear, then pieces, each encrypted and bound to its place and to whether it is the last,
// then an end. Without the passphrase nothing can be read, and no change goes unnoticed.
import { createCipheriv, createDecipheriv, scrypt, timingSafeEqual } from "node:crypto";
import { type FileHandle, open } from "node:fs/promises";
import { UnusableBackup } from "./flaw.ts";

interface Head {
  readonly quoin: "sealed";
  /** Raised when older versions could not open it. */
  readonly format: number;
  /** The passphrase was drawn and not chosen: it needs no slow hash. */
  readonly drawn: boolean;
  /** Base64; `check` tells a wrong passphrase from a damaged file. */
  readonly salt: string;
  readonly check: string;
}

const format = 1;
/** 64 MiB and a quarter of a second for each guess. The file does not say how much: one that asks for more would be an attack. */
const cost = { chosen: 2 ** 16, drawn: 2 ** 10 } as const;
export const saltBytes = 16;
const keyBytes = 32;
const checkBytes = 16;
const tagBytes = 16;
const pieceBytes = 64 * 1024;
/** Longer than any head. */
const headBytes = 512;
/** Behind the last piece: where it is missing, more is. */
const end = Buffer.from("\nend of quoin backup\n");

export interface Passphrase {
  readonly text: string;
  readonly drawn: boolean;
}

/** Encrypts a text under a passphrase, piece by piece. `salt` is drawn anew for each text, so that no key is used twice. */
export async function* seal(
  text: AsyncIterable<string>,
  passphrase: Passphrase,
  salt: Uint8Array,
): AsyncGenerator<Buffer> {
  const { key, check } = await derive(passphrase, salt);
  const written: Head = {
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
    if (length <= pieceBytes) continue;
    let rest = Buffer.concat(waiting);
    // The last is never empty, so that it is known when it is written.
    for (; rest.length > pieceBytes; rest = rest.subarray(pieceBytes))
      yield encrypted(rest.subarray(0, pieceBytes), { key, head, place: place++, last: false });
    waiting = [rest];
    length = rest.length;
  }
  yield encrypted(Buffer.concat(waiting), { key, head, place, last: true });
  yield end;
}

/**
 * The text of a file, in UTF-8. `passphrase` is asked for only where it is sealed; without one, and whatever else is wrong with the seal, this
 * throws {@link UnusableBackup}: what came before was as it was written, and not all of it.
 */
export async function unseal(
  path: string,
  passphrase: () => Promise<string | undefined>,
): Promise<{ sealed: boolean; text: AsyncIterable<string> }> {
  const file = await open(path);
  try {
    const head = await headIn(file);
    if (!head) return { sealed: false, text: file.createReadStream({ encoding: "utf8", start: 0 }) };
    const { size } = await file.stat();
    const flawed = (...[flaw, what]: [UnusableBackup["flaw"], string]): UnusableBackup =>
      new UnusableBackup(flaw, path, what);
    if (head.format > format) throw flawed("backup-newer", "a newer version of Quoin sealed it");
    const said = await passphrase();
    if (said === undefined) throw flawed("backup-sealed", "it is sealed, and its passphrase is needed");
    const { key, check } = await derive({ text: said, drawn: head.drawn }, Buffer.from(head.salt, "base64"));
    const isRight = head.check === check.toString("base64");
    if (!isRight) throw flawed("backup-passphrase", "its passphrase is another one");
    const last = Buffer.alloc(end.length);
    await file.read(last, 0, end.length, Math.max(0, size - end.length));
    if (!timingSafeEqual(last, end)) throw flawed("backup-cut", "it is cut off: its end is not there");
    const altered = (): UnusableBackup => flawed("backup-damaged", "it is not as it was written");
    return {
      sealed: true,
      text: decoded(pieces(file, { key, head: head.bytes, until: size - end.length, altered })),
    };
  } catch (error) {
    await file.close();
    throw error;
  }
}

interface Opening {
  readonly key: Buffer;
  readonly head: Buffer;
  /** Offset at which the last piece ends. */
  readonly until: number;
  readonly altered: () => UnusableBackup;
}

async function* pieces(file: FileHandle, { key, head, until, altered }: Opening): AsyncGenerator<Buffer> {
  try {
    for (let place = 0, at = head.length; ; place++) {
      const piece = Buffer.alloc(Math.min(pieceBytes + tagBytes, until - at));
      const { bytesRead } = await file.read(piece, 0, piece.length, at);
      if (bytesRead < piece.length || piece.length < tagBytes) throw altered();
      at += piece.length;
      const last = at === until;
      const plain = decrypted(piece, { key, head, place, last });
      if (!plain) throw altered();
      yield plain;
      if (last) return;
    }
  } finally {
    await file.close();
  }
}

async function* decoded(bytes: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for await (const part of bytes) yield decoder.decode(part, { stream: true });
}

async function headIn(file: FileHandle): Promise<(Head & { readonly bytes: Buffer }) | undefined> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(headBytes), 0, headBytes, 0);
  const length = buffer.subarray(0, bytesRead).indexOf("\n") + 1;
  try {
    const head = JSON.parse(buffer.toString("utf8", 0, length)) as Head;
    return head.quoin === "sealed" ? { ...head, bytes: buffer.subarray(0, length) } : undefined;
  } catch {
    return undefined;
  }
}

/** The same word typed on two systems may arrive composed or not. */
const derive = (
  { text, drawn }: Passphrase,
  salt: Uint8Array,
): Promise<{ readonly key: Buffer; readonly check: Buffer }> =>
  new Promise((resolve, reject) =>
    scrypt(
      text.normalize("NFC").trim(),
      salt,
      keyBytes + checkBytes,
      { N: drawn ? cost.drawn : cost.chosen, r: 8, p: 1, maxmem: 2 ** 27 },
      (error, made) =>
        error ? reject(error) : resolve({ key: made.subarray(0, keyBytes), check: made.subarray(keyBytes) }),
    ),
  );

interface SealedPosition {
  readonly key: Buffer;
  readonly head: Buffer;
  readonly place: number;
  readonly last: boolean;
}

function nonceOf({ place, last }: SealedPosition): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeBigUInt64BE(BigInt(place));
  nonce[11] = last ? 1 : 0;
  return nonce;
}

function encrypted(plain: Buffer, at: SealedPosition): Buffer {
  const cipher = createCipheriv("aes-256-gcm", at.key, nonceOf(at)).setAAD(at.head);
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

function decrypted(piece: Buffer, at: SealedPosition): Buffer | undefined {
  const decipher = createDecipheriv("aes-256-gcm", at.key, nonceOf(at), { authTagLength: tagBytes }).setAAD(
    at.head,
  );
  decipher.setAuthTag(piece.subarray(-tagBytes));
  try {
    return Buffer.concat([decipher.update(piece.subarray(0, -tagBytes)), decipher.final()]);
  } catch {
    return undefined;
  }
}
