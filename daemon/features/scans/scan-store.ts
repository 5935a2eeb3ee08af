// Scans on this box's disk: the document in the format of the spool, beside it a small record of what became of it. Both are sealed.
import { createSecretKey, hkdfSync, type KeyObject } from "node:crypto";
import { type FileHandle, open, readdir, readFile, statfs } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "../../domain/defined.ts";
import type { DocumentFormat } from "../../domain/document.ts";
import type { JobId, ScanId, ScannerName, UserId } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { CutReason, ScanProblem, ScanTarget } from "../../domain/scan.ts";
import { destroyFile } from "../../printing/spool/disk.ts";
import { sealed, type SpoolKeys, spoolKeys, unseal } from "../../printing/spool/format.ts";
import { readDocument } from "../../printing/spool/reader.ts";
import { Sealing } from "../../printing/spool/sealing.ts";
import type { Clock } from "../../runtime/clock.ts";
import { makeDirectory, replaceFile, syncDirectory } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";

export interface Scan {
  readonly id: ScanId;
  readonly scanner: ScannerName;
  /** ms since 1970. */
  readonly at: number;
  /** File name. */
  readonly name: string;
  readonly format: DocumentFormat;
  readonly bytes: number;
  /** Absent: not counted yet, or no pages can be counted in this format. */
  readonly pages?: number;
  /** The scan's end is missing: the scanner stopped, or the connection broke. */
  readonly isCut?: true;
  /** Absent in records of earlier versions. */
  readonly cutReason?: CutReason;
  /** Absent: claimed by no user yet. */
  readonly owner?: UserId;
  /** Users who were at the scanner's terminal at that time. */
  readonly near?: readonly UserId[];
  readonly to?: ScanTarget | "fax";
  /** Address to which its scanner sent it as an Internet fax. */
  readonly faxTo?: string;
  /** Says that it was started at a terminal, not at the machine's own panel. */
  readonly isFromTerminal?: true;
  /** The scan's owner has not yet said at the terminal whether it is sent or deleted: it is neither booked nor on their page. */
  readonly isHeld?: true;
  /** The scan's pages are booked for its owner, or by the machine's own counters. */
  readonly isBooked?: true;
  /** Tries to deliver it so far, and the time of the next one. */
  readonly tries?: number;
  readonly nextAt?: number;
  readonly problem?: ScanProblem;
  /** Deleted by its owner at this time: a moment later for good. */
  readonly leavingSince?: number;
  /** Deleted before its pages were booked: the record stays until they are. */
  readonly isGone?: true;
  /** Time and name under which it arrived: its document is destroyed here. */
  readonly arrived?: { readonly at: number; readonly name: string };
}

/** A scan that is being received. */
export interface ArrivingScan {
  /** Answers a refusal where there is no room; the rest is the caller's to drop. */
  write(piece: Uint8Array): Promise<Refusal | undefined>;
  /** Durable when it resolves. */
  end(format: DocumentFormat, about: Omit<Scan, "id" | "at" | "format" | "bytes">): Promise<Scan>;
  abort(): Promise<void>;
}

export interface ScanStoreParts {
  /** Folder of its own, below the data. */
  readonly directory: string;
  readonly boxKey: Uint8Array;
  readonly limits: {
    readonly documentBytes: number;
    readonly totalBytes: number;
    readonly keepFreeBytes: number;
  };
  readonly clock: Pick<Clock, "now">;
  readonly random: Random;
  readonly log: Log;
}

const documentEnd = ".scan";
const recordEnd = ".about";
/** Sealed bytes that are collected before they are written. */
const writtenAtOnce = 1024 * 1024;
const nonceBytes = 12;

export class ScanStore {
  readonly #parts: ScanStoreParts;
  readonly #keys: SpoolKeys;
  readonly #recordKey: KeyObject;
  readonly #scans = new Map<ScanId, Scan>();
  /** Bytes of documents that are arriving. */
  #arriving = 0;
  #last: Promise<unknown> = Promise.resolve();

  private constructor(parts: ScanStoreParts) {
    this.#parts = parts;
    const derive = (use: string): Buffer =>
      Buffer.from(hkdfSync("sha256", parts.boxKey, "", `quoin scans ${use}`, 32));
    this.#keys = spoolKeys(derive("documents"));
    this.#recordKey = createSecretKey(derive("records"));
  }

  static async open(parts: ScanStoreParts): Promise<ScanStore> {
    const store = new ScanStore(parts);
    await makeDirectory(parts.directory);
    await store.#read();
    return store;
  }

  /** Newest first. */
  list(): readonly Scan[] {
    return [...this.#scans.values()]
      .filter(({ isGone }) => !isGone)
      .sort((a, b) => b.at - a.at || (a.id < b.id ? 1 : -1));
  }

  get(id: string): Scan | undefined {
    const scan = this.#scans.get(id as ScanId);
    return scan?.isGone ? undefined : scan;
  }

  /** Scans whose pages are still to be booked, deleted ones too. */
  unbooked(): readonly Scan[] {
    return [...this.#scans.values()].filter(isUnbooked);
  }

  booked(id: ScanId): Promise<void> {
    return this.#inTurn(async () => {
      const scan = this.#scans.get(id);
      if (!scan) return;
      if (scan.isGone) await this.#forget(id);
      else await this.#keep({ ...scan, isBooked: true });
    });
  }

  /** The document. Throws Fault data-damaged where it is not what was taken in. */
  read(id: ScanId): AsyncIterable<Uint8Array> {
    return readDocument(this.#path(id, documentEnd), asJob(id), this.#keys);
  }

  async begin(): Promise<ArrivingScan> {
    const { clock, random } = this.#parts;
    const at = clock.now();
    const id = uuidv7(at, random) as ScanId;
    const path = this.#path(id, documentEnd);
    const sealing = new Sealing(this.#keys, random, { id: asJob(id), person: "0".repeat(16), job: "{}" });
    const file = await open(path, "wx", 0o600);
    let bytes = 0;
    const flush = async (): Promise<void> => {
      for (const piece of sealing.take()) await writeWhole(file, piece);
    };
    const left = (): void => {
      this.#arriving -= bytes;
      bytes = 0;
    };
    return {
      write: async (piece) => {
        const refused = await this.refuses(bytes + piece.length, piece.length);
        if (refused) return refused;
        sealing.add(piece);
        bytes += piece.length;
        this.#arriving += piece.length;
        if (sealing.waitingBytes >= writtenAtOnce) await flush();
        return undefined;
      },
      end: async (format, about) => {
        const document = sealing.end(format);
        await flush();
        await file.sync();
        await file.close();
        const scan: Scan = { ...about, id, at, format, bytes: document.bytes };
        left();
        // The record makes it whole: a document without one is deleted at the next start.
        await this.#keep(scan);
        return scan;
      },
      abort: async () => {
        left();
        await file.close().catch(() => undefined);
        await destroyFile(path);
      },
    };
  }

  /** Changes fields of a scan's record. A scan that was deleted before the change stays deleted. */
  change(
    id: ScanId,
    changed: { readonly [Field in keyof Scan]?: Scan[Field] | undefined },
  ): Promise<Scan | undefined> {
    return this.#inTurn(async () => {
      const before = this.get(id);
      if (!before) return undefined;
      const after = defined({ ...before, ...changed }) as Scan;
      await this.#keep(after);
      return after;
    });
  }

  /** Destroys the document; the record tells that it arrived. */
  async arrived(id: ScanId, name: string): Promise<void> {
    await this.change(id, {
      arrived: { at: this.#parts.clock.now(), name },
      nextAt: undefined,
      problem: undefined,
    });
    await destroyFile(this.#path(id, documentEnd));
  }

  destroy(id: ScanId): Promise<void> {
    return this.#inTurn(() => this.#forget(id));
  }

  /** Destroys a scan that its owner no longer wants. Where its pages are not booked yet, the record keeps what the booking needs. */
  remove(id: ScanId): Promise<void> {
    return this.#inTurn(async () => {
      const scan = this.#scans.get(id);
      if (!scan || !isUnbooked(scan)) return this.#forget(id);
      const { scanner, at, format, bytes, pages, owner, faxTo, isFromTerminal, problem } = scan;
      await this.#keep({
        id,
        scanner,
        at,
        name: "",
        format,
        bytes,
        ...defined({ pages, owner, faxTo, isFromTerminal, problem }),
        isGone: true,
      });
      await destroyFile(this.#path(id, documentEnd));
    });
  }

  async #forget(id: ScanId): Promise<void> {
    this.#scans.delete(id);
    await destroyFile(this.#path(id, documentEnd));
    await destroyFile(this.#path(id, recordEnd));
  }

  /** Changes follow each other, so that none is written over by an older one. */
  #inTurn<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#last.then(act);
    this.#last = done.catch(() => undefined);
    return done;
  }

  #path = (id: ScanId, end: string): string => join(this.#parts.directory, `${id}${end}`);

  /** Refuses a document that grows by `more` bytes to `whole`, where it is too large or there is no room. */
  async refuses(whole: number, more: number): Promise<Refusal | undefined> {
    const { directory, limits } = this.#parts;
    if (whole > limits.documentBytes) return refuse("document-too-large", { bytes: whole });
    const stored = [...this.#scans.values()].reduce(
      (sum, { bytes, arrived, isGone }) => sum + (arrived || isGone ? 0 : bytes),
      0,
    );
    if (stored + this.#arriving + more > limits.totalBytes) return refuse("spool-full");
    const { bavail, bsize } = await statfs(directory);
    return bavail * bsize - more < limits.keepFreeBytes ? refuse("spool-full") : undefined;
  }

  async #keep(scan: Scan): Promise<void> {
    const nonce = this.#parts.random.bytes(nonceBytes);
    await replaceFile(
      this.#path(scan.id, recordEnd),
      Buffer.concat([nonce, sealed(this.#recordKey, nonce, Buffer.from(JSON.stringify(scan)))]),
    );
    this.#scans.set(scan.id, scan);
  }

  /** Takes up what the last run left. Documents that never became whole were never acknowledged, and deleted ones have no owner. */
  async #read(): Promise<void> {
    const { directory, log } = this.#parts;
    const names = await readdir(directory);
    /** Their documents stay: another key may open them. */
    const unopened = new Set<string>();
    for (const name of names.filter((each) => each.endsWith(recordEnd))) {
      const text = await readFile(join(directory, name));
      const plain = unseal(this.#recordKey, text.subarray(0, nonceBytes), text.subarray(nonceBytes));
      const scan = plain && (JSON.parse(plain.toString()) as Scan);
      if (scan && `${scan.id}${recordEnd}` === name) this.#scans.set(scan.id, scan);
      else {
        unopened.add(name);
        log.error("a scan cannot be opened", { file: name });
      }
    }
    for (const name of names.filter((each) => each.endsWith(documentEnd)))
      if (
        !this.get(name.slice(0, -documentEnd.length)) &&
        !unopened.has(name.replace(documentEnd, recordEnd))
      )
        await destroyFile(join(directory, name));
    await syncDirectory(directory);
  }
}

const isUnbooked = ({ isBooked, isHeld, owner, pages = 0 }: Scan): boolean =>
  !isBooked && !isHeld && owner !== undefined && pages > 0;

/** The format of the spool binds a document to an id. */
const asJob = (id: ScanId): JobId => id as unknown as JobId;

async function writeWhole(file: FileHandle, piece: Uint8Array): Promise<void> {
  for (let done = 0; done < piece.length; ) done += (await file.write(piece, done)).bytesWritten;
}
