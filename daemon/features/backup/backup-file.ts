// Writes a box, or a whole cluster, to one file: every key as of one revision, the ledger, and the keys that give cards and codes their
// meaning; signed by their authority and sealed under a passphrase. Documents are not in it: they stay in the boxes that took them.
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { open, readdir, readFile, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Books } from "../../books/index.ts";
import { authorityOfCluster } from "../../boxes/identity-files.ts";
import { isKept } from "../network/index.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { replaceFile, syncDirectory } from "../../runtime/files.ts";
import type { Random } from "../../runtime/random.ts";
import { ownName as settingsName } from "../../settings.ts";
import { type Authority, fingerprintOf, signatureOf } from "./authority.ts";
import { saltBytes, seal } from "./seal.ts";
import type { JournalPosition, Moment } from "../../boxes/backup-moment.ts";
import { keyBeside } from "../../domain/backup.ts";

/** Raised when older versions would misread the lines. 1: neither signed nor sealed. */
export const backupFormat = 2;

/** The first line: the box of the backup. Absent in the first format. */
export interface BackupHead {
  readonly quoin: "backup";
  readonly format: number;
  /** ms since 1970. */
  readonly madeAt: number;
  readonly box: string;
  readonly name: string;
  readonly version: string;
  /** Certificate of its signer, in PEM. Absent in format 1. */
  readonly authority?: string;
}

export interface BackupParts {
  readonly data: string;
  readonly moment: () => Promise<Moment | Refusal>;
  readonly books: Pick<Books, "dump">;
  readonly made: () => Omit<BackupHead, "quoin" | "format" | "authority">;
  readonly authority: () => Promise<Authority>;
  readonly random: Random;
}

export interface BackupResult {
  readonly bytes: number;
  /** Fingerprint of its signer. */
  readonly authority: string;
  /** The file that holds its recovery key, where no passphrase was chosen. */
  readonly key?: string;
  readonly journals: readonly JournalPosition[];
}

/** The line that begins a section of a backup. */
export const sectionHead = (section: "identity" | "state" | "books"): string => JSON.stringify({ section });
/** The last line says that nothing was cut off; `sha256` is of every line before it, each with its newline. */
export interface BackupEnd {
  readonly section: "end";
  readonly rows: number;
  readonly sha256?: string;
  readonly signature?: string;
}
/** Says whether a line is the last of a backup. */
export const isEndOfBackup = (line: string): boolean => line.startsWith('{"section":"end"');

/**
 * Names of the files that make up a box's identity: its id, its console's settings, the keys for cards, codes and PINs, and its authorities
 * and certificates, so that devices go on trusting it. The key of the spool is not among them: a backup opens no document.
 */
export const isIdentity = (name: string): boolean =>
  name === "box.json" ||
  name === settingsName ||
  /^secrets\/((card|code)-index-\d+|pepper)\.key$/.test(name) ||
  isKept(name) ||
  authorityOfCluster.includes(name);

/**
 * Writes a new file, readable by its owner only, complete or not at all. Without a passphrase a recovery key is drawn, and written to a
 * file beside it.
 */
export async function backupBox(
  file: string,
  parts: BackupParts,
  passphrase?: string,
): Promise<BackupResult | Refusal> {
  // A file of this name from a crash is half a backup, and replaced. Of two backups at once to one name the second is refused.
  if (underWay.has(file)) return refuse("bad-input", { field: "file", detail: "under-way" });
  underWay.add(file);
  try {
    const moment = await parts.moment();
    if (isRefusal(moment)) return moment;
    const authority = await parts.authority();
    const drawn = passphrase === undefined ? recoveryKey(parts.random) : undefined;
    const secret = { text: passphrase ?? drawn ?? "", drawn: drawn !== undefined };
    const text = inLines(sections(parts, moment, authority));
    const written = await write(file, seal(text, secret, parts.random.bytes(saltBytes)), drawn);
    return "refused" in written
      ? written
      : { ...written, authority: fingerprintOf(authority.certificate), journals: moment.journals };
  } finally {
    underWay.delete(file);
  }
}

/** Draws a key of letters and digits that are not mistaken for one another; 150 bits. */
export function recoveryKey(random: Random): string {
  const letters = "ABCDEFGHJKMNPQRSTVWXYZ0123456789";
  const drawn = Array.from(random.bytes(30), (byte) => letters[byte % letters.length]).join("");
  return drawn.replaceAll(/(.{6})(?=.)/g, "$1-");
}

/** Lines of a backup's text. Node's readline would also end a line at U+2028 in a user's name. */
export async function* linesIn(text: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = "";
  for await (const chunk of text) {
    const lines = (rest + chunk).split("\n");
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest !== "") yield rest;
}

async function* inLines(lines: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const line of lines) yield `${line}\n`;
}

const underWay = new Set<string>();

async function write(
  file: string,
  pieces: AsyncIterable<Buffer>,
  key?: string,
): Promise<Pick<BackupResult, "bytes" | "key"> | Refusal> {
  const partial = `${file}.partial`;
  // Made anew: a link put there would be followed, and an older file keeps the rights it had.
  await rm(partial, { force: true }).catch(() => undefined);
  const out = await open(partial, "wx", 0o600).catch((error: NodeJS.ErrnoException) => error);
  if (out instanceof Error) {
    const missing = out.code === "ENOENT" || out.code === "ENOTDIR";
    return refuse("bad-input", {
      field: "file",
      detail: missing ? "no-directory" : "not-writable",
      directory: dirname(file),
      code: out.code ?? out.message,
    });
  }
  try {
    let bytes = 0;
    for await (const piece of pieces) bytes += (await out.write(piece)).bytesWritten;
    await out.sync();
    await out.close();
    // The key is written first: without it the backup would be useless.
    if (key !== undefined) await replaceFile(keyBeside(file), `${key}\n`);
    await rename(partial, file);
    await syncDirectory(dirname(file));
    return { bytes, ...(key === undefined ? {} : { key: keyBeside(file) }) };
  } catch (error) {
    await out.close().catch(() => undefined);
    await rm(partial, { force: true });
    throw error;
  }
}

async function* sections(
  { data, books, made }: BackupParts,
  { rows, state }: Moment,
  authority: Authority,
): AsyncGenerator<string> {
  const hash = createHash("sha256");
  const told = (line: string): string => {
    hash.update(`${line}\n`);
    return line;
  };
  const head: BackupHead = {
    quoin: "backup",
    format: backupFormat,
    ...made(),
    authority: authority.certificate,
  };
  yield told(JSON.stringify(head));
  yield told(sectionHead("identity"));
  for (const name of await identityIn(data))
    yield told(JSON.stringify({ name, base64: await readFile(join(data, name), "base64") }));
  yield told(sectionHead("state"));
  for await (const line of state) yield told(line);
  yield told(sectionHead("books"));
  for (const line of books.dump(rows)) yield told(line);
  const sha256 = hash.digest("hex");
  const end: BackupEnd = { section: "end", rows, sha256, signature: signatureOf(sha256, authority) };
  yield JSON.stringify(end);
}

const identityIn = async (data: string): Promise<string[]> =>
  [
    "box.json",
    settingsName,
    ...authorityOfCluster,
    ...(await readdir(join(data, "secrets"), { recursive: true })).map((name) => `secrets/${name}`),
  ]
    .filter((name) => isIdentity(name) && existsSync(join(data, name)))
    .sort();
