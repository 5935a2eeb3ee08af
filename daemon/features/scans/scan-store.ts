// Stores scans on this box's disk, each as a document in the spool format plus a small status record. Both
// are encrypted.
import { createSecretKey, hkdfSync, type KeyObject } from "node:crypto";
import { type FileHandle, open, readdir, readFile, statfs } from "node:fs/promises";
import { join, parse } from "node:path";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, ScanId, ScannerName, UserId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { CutReason, ScanProblem, ScanTarget } from "#domain/jobs/scans/scan.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { destroyFile } from "#printing/spool/disk.ts";
import { decrypt, deriveSpoolKeys, encryptRecord, type SpoolKeys } from "#printing/spool/format.ts";
import { readDocument } from "#printing/spool/reader.ts";
import { SpoolFileEncryptor } from "#printing/spool/spool-encryption.ts";
import type { Clock } from "#runtime/clock.ts";
import { makeDirectory, replaceFile, syncDirectory } from "#runtime/files.ts";
import type { MailSplit } from "#runtime/mail/received/split-mails.ts";
import { uuidv7 } from "#runtime/random.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { ScanVerdict } from "./rules/scan-owner.ts";
import type { RecognitionState, TextLayerFacts } from "./rules/scan-recognition.ts";
import type { ScanRetention } from "./rules/scan-retention.ts";
import type { ScanClues } from "./scan-evidence.ts";

export interface Scan extends Omit<ScanVerdict, "copyFor">, ScanRetention {
  readonly id: ScanId;
  readonly scanner: ScannerName;
  /** When the scan arrived, in ms since 1970. */
  readonly at: number;
  /** File name. */
  readonly name: string;
  readonly format: DocumentFormat;
  readonly bytes: number;
  /** The page count. Absent if not counted yet or not countable in this format. */
  readonly pages?: number;
  /** Set if the scan is incomplete because the scanner stopped or the connection broke. */
  readonly isCut?: true;
  /** Why the scan is incomplete. Absent in records written by earlier versions. */
  readonly cutReason?: CutReason;
  /** Set if this is no scan yet, but one mail of a split one. */
  readonly part?: ScanPart;
  /** The marks of the mails that the scan was joined from. */
  readonly partMarks?: readonly string[];
  /** The addresses that were chosen at the scanner. Only in records written by earlier versions. */
  readonly forwardTo?: readonly string[];
  readonly to?: ScanTarget | "fax";
  /** The recipient, if the scanner sent this as an Internet fax. */
  readonly faxTo?: string;
  /** The recipient, while the scan is on its way by mail to somebody other than its owner. */
  readonly mailTo?: string;
  /** Who had that address when the owner chose it, if it was a user's. */
  readonly mailToUser?: UserId;
  /** The other addresses that have got the scan. */
  readonly sentTo?: readonly string[];
  /** Absent if nobody wanted the text recognised. A scan is not delivered while it is `waiting`. */
  readonly recognition?: RecognitionState;
  readonly recognitionStarts?: number;
  /** Set once the searchable PDF has replaced the scanner's file. `pages` still counts all scanned pages. */
  readonly textLayer?: TextLayerFacts;
  /** Set if the scan was started at a terminal rather than at the scanner's own panel. */
  readonly isFromTerminal?: true;
  /**
   * Set until the owner chooses at the terminal to send or discard the scan. Until then it is neither charged
   * nor listed.
   */
  readonly isHeld?: true;
  /** Set once the pages have been charged, by Quoin or through the machine's own counters, and on a free copy. */
  readonly isBooked?: true;
  /** The number of delivery attempts so far, and the time of the next. */
  readonly tries?: number;
  /** The id of a mail that may have arrived, because the server's answer was lost. */
  readonly unansweredMail?: string;
  readonly nextAt?: number;
  readonly problem?: ScanProblem;
  /** When the owner deleted the scan. It is destroyed after a short undo period. */
  readonly leavingSince?: number;
  /** Set if the scan was deleted before being charged. The record stays until it is charged. */
  readonly isGone?: true;
  /** When and under what name the scan was delivered. The box's copy is then destroyed. */
  readonly arrived?: { readonly at: number; readonly name: string };
}

export interface ScanPart extends Omit<MailSplit, "label"> {
  /** The same for all mails that may belong together, and `set` for those that do. */
  readonly key: string;
  readonly set: string;
  /** A hash by which a repeated mail is known. */
  readonly mark: string;
  readonly clues: ScanClues;
  readonly verdict: ScanVerdict;
}

export type StoredPart = Scan & { readonly part: ScanPart };

/** A scan that is being received. */
export interface ArrivingScan {
  /** Appends data. Returns a refusal if there is no room, in which case the caller must abort. */
  write(piece: Uint8Array): Promise<Refusal | undefined>;
  /** Completes the scan and resolves once it is on disk. */
  end(format: DocumentFormat, about: Omit<Scan, "id" | "at" | "format" | "bytes">): Promise<Scan>;
  abort(): Promise<void>;
}

/** The searchable PDF of a scan, while it is being written. */
export interface ArrivingSearchable extends Omit<ArrivingScan, "end"> {
  /** Makes it the scan's document, and destroys the scanner's file. */
  end(about: Required<Pick<Scan, "name" | "pages" | "textLayer">>): Promise<void>;
}

interface DocumentWriter extends Omit<ArrivingScan, "end"> {
  /** Resolves with the document's size once it is on disk. */
  end(format: DocumentFormat): Promise<number>;
}

export interface ScanStoreParts extends Pick<Core, "random" | "log"> {
  /** The store's own folder inside the data directory. */
  readonly directory: string;
  readonly boxKey: Uint8Array;
  readonly limits: {
    readonly documentBytes: number;
    readonly totalBytes: number;
    readonly keepFreeBytes: number;
  };
  readonly clock: Pick<Clock, "now">;
}

const documentSuffix = ".scan";
const searchableSuffix = ".searchable";
const documentSuffixes = [documentSuffix, searchableSuffix];
const recordSuffix = ".about";
/** Encrypted data is buffered up to this size before being written. */
const writeBufferBytes = 1024 * 1024;
const nonceBytes = 12;

export class ScanStore {
  readonly #parts: ScanStoreParts;
  readonly #keys: SpoolKeys;
  readonly #recordKey: KeyObject;
  readonly #scans = new Map<ScanId, Scan>();
  /** The total size of the documents currently being received. */
  #arriving = 0;
  /** Runs changes one at a time, so that an older write cannot overwrite a newer one. */
  readonly #enqueue = createSerialQueue();

  private constructor(parts: ScanStoreParts) {
    this.#parts = parts;
    const derive = (use: string): Buffer =>
      Buffer.from(hkdfSync("sha256", parts.boxKey, "", `quoin scans ${use}`, 32));
    this.#keys = deriveSpoolKeys(derive("documents"));
    this.#recordKey = createSecretKey(derive("records"));
  }

  static async open(parts: ScanStoreParts): Promise<ScanStore> {
    const store = new ScanStore(parts);
    await makeDirectory(parts.directory);
    await store.#load();
    return store;
  }

  /** Lists the scans, newest first. */
  list(): readonly Scan[] {
    return [...this.#scans.values()]
      .filter(({ isGone, part }) => !isGone && !part)
      .sort((a, b) => b.at - a.at || (a.id < b.id ? 1 : -1));
  }

  listParts(): readonly StoredPart[] {
    return [...this.#scans.values()].filter((scan): scan is StoredPart => scan.part !== undefined);
  }

  async addPart(scanner: ScannerName, part: ScanPart, content: Uint8Array): Promise<StoredPart | Refusal> {
    const arriving = await this.begin();
    let stored: Scan | undefined;
    try {
      const refusal = await arriving.write(content);
      if (refusal) return refusal;
      stored = await arriving.end("application/octet-stream", { scanner, name: "", part });
      return { ...stored, part };
    } finally {
      if (!stored) await arriving.abort();
    }
  }

  get(id: string): Scan | undefined {
    const scan = this.#scans.get(id as ScanId);
    return scan?.isGone ? undefined : scan;
  }

  /** Lists the scans that still have to be charged, including deleted ones. */
  unbooked(): readonly Scan[] {
    return [...this.#scans.values()].filter(isUnbooked);
  }

  booked(id: ScanId): Promise<void> {
    return this.#enqueue(async () => {
      const scan = this.#scans.get(id);
      if (!scan) return;
      if (scan.isGone) await this.#deleteFiles(id);
      else await this.#saveRecord({ ...scan, isBooked: true });
    });
  }

  /** Streams a scan's document. Throws a data-damaged Fault if it is corrupt. */
  read(id: ScanId): AsyncIterable<Uint8Array> {
    return readDocument(this.#path(id, suffixOf(this.get(id))), asJob(id), this.#keys);
  }

  async begin(): Promise<ArrivingScan> {
    const { clock, random } = this.#parts;
    const at = clock.now();
    const id = uuidv7(at, random) as ScanId;
    const writer = await this.#createDocument(id, documentSuffix);
    return {
      ...writer,
      end: async (format, about) => {
        const scan: Scan = { ...about, id, at, format, bytes: await writer.end(format) };
        // Writing the record commits the scan; a document without one is deleted at the next start.
        await this.#saveRecord(scan);
        return scan;
      },
    };
  }

  /** Writes a second document beside a scan's own. The record says which counts, so a crash leaves one whole. */
  async beginSearchable(id: ScanId): Promise<ArrivingSearchable> {
    const format = "application/pdf";
    const writer = await this.#createDocument(id, searchableSuffix);
    let mayBeRecorded = false;
    return {
      write: writer.write,
      end: async (about) => {
        const bytes = await writer.end(format);
        await syncDirectory(this.#parts.directory);
        mayBeRecorded = true;
        const scan = await this.change(id, { ...about, format, bytes, recognition: "done" });
        if (scan && !scan.arrived) await destroyFile(this.#path(id, documentSuffix));
        else await this.#destroyDocuments(id);
      },
      // After a failed write of the record, only the next start can tell which document counts.
      abort: async () => (mayBeRecorded ? undefined : writer.abort()),
    };
  }

  async #createDocument(id: ScanId, suffix: string): Promise<DocumentWriter> {
    const path = this.#path(id, suffix);
    const encryption = new SpoolFileEncryptor(this.#keys, this.#parts.random).begin({
      id: asJob(id),
      person: "0".repeat(16),
      job: "{}",
    });
    const file = await open(path, "wx", 0o600);
    let bytes = 0;
    const flush = async (): Promise<void> => {
      for (const piece of encryption.take()) await writeWhole(file, piece);
    };
    const releaseBytes = (): void => {
      this.#arriving -= bytes;
      bytes = 0;
    };
    return {
      write: async (piece) => {
        const refusal = await this.refuses(bytes + piece.length, piece.length);
        if (refusal) return refusal;
        encryption.add(piece);
        bytes += piece.length;
        this.#arriving += piece.length;
        if (encryption.waitingBytes >= writeBufferBytes) await flush();
        return undefined;
      },
      end: async (format) => {
        const document = encryption.end(format);
        await flush();
        await file.sync();
        await file.close();
        releaseBytes();
        return document.bytes;
      },
      abort: async () => {
        releaseBytes();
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
    return this.#enqueue(async () => {
      const before = this.get(id);
      if (!before) return undefined;
      const after = defined({ ...before, ...changed }) as Scan;
      await this.#saveRecord(after);
      return after;
    });
  }

  /** Marks a scan as delivered and destroys its document. */
  async arrived(id: ScanId, name: string): Promise<void> {
    await this.change(id, {
      arrived: { at: this.#parts.clock.now(), name },
      nextAt: undefined,
      problem: undefined,
    });
    await this.#destroyDocuments(id);
  }

  /** Rewrites every scan's record. A scan for which `change` returns undefined is destroyed. */
  amend(change: (scan: Scan) => Scan | undefined): Promise<void> {
    return this.#enqueue(async () => {
      for (const before of [...this.list(), ...this.listParts()]) {
        const after = change(before);
        if (!after) await this.#deleteFiles(before.id);
        else if (JSON.stringify(after) !== JSON.stringify(before)) await this.#saveRecord(after);
      }
    });
  }

  destroy(id: ScanId): Promise<void> {
    return this.#enqueue(() => this.#deleteFiles(id));
  }

  /**
   * Deletes a scan at its owner's request. If the scan has not been charged yet, a minimal record of it is
   * kept so that it can still be charged.
   */
  remove(id: ScanId): Promise<void> {
    return this.#enqueue(async () => {
      const scan = this.#scans.get(id);
      if (!scan || !isUnbooked(scan)) return this.#deleteFiles(id);
      const { scanner, at, format, bytes, pages, owner, isMakerUnknown, faxTo, isFromTerminal, problem } =
        scan;
      await this.#saveRecord({
        id,
        scanner,
        at,
        name: "",
        format,
        bytes,
        ...defined({ pages, owner, isMakerUnknown, faxTo, isFromTerminal, problem }),
        isGone: true,
      });
      await this.#destroyDocuments(id);
    });
  }

  async #destroyDocuments(id: ScanId): Promise<void> {
    for (const suffix of documentSuffixes) await destroyFile(this.#path(id, suffix));
  }

  async #deleteFiles(id: ScanId): Promise<void> {
    this.#scans.delete(id);
    await this.#destroyDocuments(id);
    await destroyFile(this.#path(id, recordSuffix));
  }

  #path = (id: ScanId, end: string): string => join(this.#parts.directory, `${id}${end}`);

  /** What counts against the limit for all scans. */
  get storedBytes(): number {
    return sumBy([...this.#scans.values()], ({ bytes, arrived, isGone }) => (arrived || isGone ? 0 : bytes));
  }

  /**
   * Checks whether an incoming document can grow by `addedBytes`, to a size of `totalBytes`. Returns a
   * refusal if the document would be too large or there is no room to store it.
   */
  async refuses(totalBytes: number, addedBytes: number): Promise<Refusal | undefined> {
    const { directory, limits } = this.#parts;
    if (totalBytes > limits.documentBytes)
      return refuse("document-too-large", { limit: limits.documentBytes });
    if (this.storedBytes + this.#arriving + addedBytes > limits.totalBytes) return refuse("spool-full");
    const { bavail, bsize } = await statfs(directory);
    return bavail * bsize - addedBytes < limits.keepFreeBytes ? refuse("spool-full") : undefined;
  }

  async #saveRecord(scan: Scan): Promise<void> {
    const nonce = this.#parts.random.bytes(nonceBytes);
    await replaceFile(
      this.#path(scan.id, recordSuffix),
      Buffer.concat([nonce, encryptRecord(this.#recordKey, nonce, Buffer.from(JSON.stringify(scan)))]),
    );
    this.#scans.set(scan.id, scan);
  }

  /**
   * Loads the scan records at startup and destroys leftover documents. Those are documents of deleted scans,
   * and unfinished uploads, which were never acknowledged to the scanner.
   */
  async #load(): Promise<void> {
    const { directory, log } = this.#parts;
    const names = await readdir(directory);
    /**
     * If a scan's record cannot be decrypted, keep its document, because the right encryption key may yet be
     * restored.
     */
    const unopened = new Set<string>();
    for (const name of names.filter((each) => each.endsWith(recordSuffix))) {
      const text = await readFile(join(directory, name));
      const plain = decrypt(this.#recordKey, text.subarray(0, nonceBytes), text.subarray(nonceBytes));
      const scan = plain && (JSON.parse(plain.toString()) as Scan);
      if (scan && `${scan.id}${recordSuffix}` === name) this.#scans.set(scan.id, scan);
      else {
        unopened.add(name);
        log.error("a scan cannot be opened", { file: name });
      }
    }
    for (const { base, name: id, ext } of names.map((name) => parse(name))) {
      const scan = this.get(id);
      const isNeeded = scan ? !scan.arrived && ext === suffixOf(scan) : unopened.has(`${id}${recordSuffix}`);
      if (documentSuffixes.includes(ext) && !isNeeded) await destroyFile(join(directory, base));
    }
    await syncDirectory(directory);
  }
}

const suffixOf = (scan: Scan | undefined): string => (scan?.textLayer ? searchableSuffix : documentSuffix);

const isUnbooked = ({ isBooked, isHeld, owner, pages = 0 }: Scan): boolean =>
  !isBooked && !isHeld && owner !== undefined && pages > 0;

/** The spool format binds a document to a job id, so the scan's id is used as one. */
const asJob = (id: ScanId): JobId => id as unknown as JobId;

async function writeWhole(file: FileHandle, piece: Uint8Array): Promise<void> {
  for (let done = 0; done < piece.length;) done += (await file.write(piece, done)).bytesWritten;
}
