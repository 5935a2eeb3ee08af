// The spool: one encrypted file for each job. A file is safely on disk before the client that sent the job is
// answered. Each file contains its own encryption key, so overwriting that key makes the file unreadable.
import { mkdir, readdir, stat, statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { assert } from "#domain/bug.ts";
import type { JobId } from "#domain/ids.ts";
import { type FileDigest, type Job, spoolLimitKeyOf } from "#domain/jobs/job.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import { isMissing } from "#runtime/files.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Random } from "#runtime/random.ts";
import {
  type Delivery,
  logUnreadableRecord,
  readDelivery,
  removeDelivery,
  type SendingRecord,
  writeHandle,
  writeSending,
} from "./delivery-records.ts";
import {
  DirectorySync,
  destroyFile,
  diskFault,
  jobSuffix,
  open,
  readUpTo,
  sync,
  syncsEntryWithFile,
  withFile,
} from "./disk.ts";
import { deriveSpoolKeys, personTag, readSlotSenderTag, type SpoolKeys, slotBytes } from "./format.ts";
import { HandOvers, handedSuffix } from "./hand-overs.ts";
import { JobNumbers } from "./job-ids.ts";
import { readDocument, readHeader, type SpoolHeader } from "./reader.ts";
import { ConvertedPdfs, Pictures } from "./side-files.ts";
import { SmallFileWriter } from "./small-file-writer.ts";
import { roundUpToBlocks, type SpoolLimits, SpoolQuota, tightRoomBytes } from "./spool-quota.ts";
import { WriteAheadLog } from "./write-ahead.ts";
import { type SpoolFile, SpoolWriter } from "./writer.ts";

export type { Delivery, SendingRecord } from "./delivery-records.ts";
export type { SpoolHeader } from "./reader.ts";
export type { SpoolLimits } from "./spool-quota.ts";
export type { SpoolFile } from "./writer.ts";

export interface SpoolParts {
  readonly directory: string;
  /** This box's own 32-byte key. */
  readonly boxKey: Uint8Array;
  readonly clock: Clock;
  readonly random: Random;
  readonly limits: SpoolLimits;
  readonly log: Log;
  /** Says whether a delivery record has to outlive its document. */
  readonly keepsDelivery?: (record: Delivery) => boolean;
}

export interface SpoolUsage {
  readonly files: number;
  readonly bytes: number;
  readonly freeBytes: number;
}

interface Entry {
  readonly person: string;
  /** Space that the file and its PDF take, in whole blocks. */
  readonly cost: number;
}

/**
 * How many spool files are read in parallel at startup to add them to the quotas. It is enough to keep an SD
 * card busy, and leaves I/O threads free for new jobs.
 */
const countingReaders = 2;

/** Size of the cache of senders' tags; computing one takes 20 µs. */
const maxCachedTags = 1_000;

/** Writes, reads and destroys the files of jobs, with their numbers, pictures and delivery records. */
export class Spool {
  private readonly directory: string;
  private readonly keys: SpoolKeys;
  private readonly random: Random;
  private readonly log: Log;
  private readonly keepsDelivery: SpoolParts["keepsDelivery"];
  private readonly room: SpoolQuota;
  private readonly entriesSync: DirectorySync;
  private readonly smallFiles: SmallFileWriter;
  private readonly numbers: JobNumbers;
  /** The size and sender of each file; undefined while the file is being written or not counted yet. */
  private readonly entries: Map<JobId, Entry | undefined>;
  private readonly tags = new Map<string, string>();
  private readonly writing = new Map<JobId, SpoolWriter>();
  /** Which boxes the documents were handed to. */
  readonly handed: HandOvers;
  /** Pictures of first pages. */
  readonly pictures: Pictures;
  private readonly pdfs: ConvertedPdfs;
  private closing: Promise<void> | undefined;
  /**
   * Resolves once the quotas include every file that existed at startup. Until then they include only the
   * files counted so far.
   */
  readonly counted: Promise<void>;

  private constructor(
    parts: SpoolParts,
    directory: DirectorySync,
    numbers: JobNumbers,
    idsOf: (kind: FileKind) => readonly JobId[],
  ) {
    const ids = idsOf("job");
    this.directory = parts.directory;
    this.keys = deriveSpoolKeys(parts.boxKey);
    this.smallFiles = new SmallFileWriter(parts.directory, this.keys, parts.clock);
    this.random = parts.random;
    this.log = parts.log;
    this.keepsDelivery = parts.keepsDelivery;
    this.entriesSync = directory;
    this.numbers = numbers;
    this.handed = new HandOvers(directory, (id) => this.path(id, "handed"));
    const beside = {
      keys: this.keys,
      random: parts.random,
      documentPath: (id: JobId) => this.path(id, "job"),
    };
    this.pictures = new Pictures({ ...beside, path: (id) => this.path(id, "picture") }, idsOf("picture"));
    this.pdfs = new ConvertedPdfs({ ...beside, path: (id) => this.path(id, "pdf") }, idsOf("pdf"));
    this.entries = new Map(ids.map((id) => [id, undefined]));
    this.room = new SpoolQuota(parts.limits, parts.clock, async () => {
      const { bavail, bsize } = await statfs(parts.directory);
      return bavail * bsize;
    });
    this.counted = this.count(ids);
  }

  /**
   * Opens the spool. Throws Fault data-damaged or disk-full. Resolves before the existing files have been
   * added to the quotas, because reading 20 000 files takes a while on an SD card.
   */
  static async open(parts: SpoolParts): Promise<Spool> {
    try {
      if ((await mkdir(parts.directory, { recursive: true, mode: 0o700 })) !== undefined)
        await withFile(dirname(parts.directory), "r", sync);
      await WriteAheadLog.recover(parts.directory, parts.clock, parts.random);
      const names = await readdir(parts.directory);
      const idsOf = (kind: FileKind): JobId[] => listIds(names, kind);
      const numbers = await JobNumbers.open(join(parts.directory, "numbers"));
      const { type } = await statfs(parts.directory);
      const directory = new DirectorySync(await open(parts.directory, "r"), syncsEntryWithFile(type));
      await directory.sync();
      const spool = new Spool(parts, directory, numbers, idsOf);
      for (const id of [...idsOf("picture"), ...idsOf("pdf")])
        if (!spool.entries.has(id)) await spool.removeSideFiles(id);
      await spool.handed.read(names);
      await spool.room.refresh();
      return spool;
    } catch (error) {
      throw diskFault(error, "opening the spool");
    }
  }

  /** Allocates an IPP job-id that was never used before. */
  nextNumber(): Promise<number> {
    return this.numbers.take();
  }

  /**
   * Skips job numbers up to `highest`, because jobs in a restored backup already use them. Call this before
   * accepting any job.
   */
  passOver(highest: number): Promise<void> {
    return this.numbers.passOver(highest);
  }

  /**
   * Starts a job's file; nothing is durable before {@link SpoolFile.finish}. `announced` is the document's
   * size, if the client stated it.
   */
  async create(job: Job, announced = 0): Promise<SpoolFile | Refusal> {
    return this.begin(job, announced);
  }

  /**
   * Like `create`, but the header is durable before this resolves. For a job whose document comes in a
   * separate request.
   */
  async createDurable(job: Job): Promise<SpoolFile | Refusal> {
    const writer = await this.begin(job, 0);
    return isRefusal(writer) ? writer : ((await writer.startDurable()) ?? writer);
  }

  /**
   * Streams a document, or its `pdf`, verifying it on the way. For another box's job and for a reprint, that PDF
   * is the job's only file. Throws Fault data-damaged.
   */
  read(id: JobId, pdf?: FileDigest): AsyncIterable<Uint8Array> {
    return pdf && this.pdfs.has(id)
      ? this.pdfs.read(id, pdf.hash)
      : readDocument(this.path(id, "job"), id, this.keys, pdf?.hash);
  }

  /** Durably stores the PDF that a document was converted to. Returns undefined if it has no room. */
  async keepPdf(id: JobId, pdf: AsyncIterable<Uint8Array>, bytes: number): Promise<FileDigest | undefined> {
    if (!this.entries.get(id)) await this.counted;
    const before = this.entries.get(id);
    if (!before || this.room.refuses(before.person, 0, bytes)) return undefined;
    try {
      const digest = await this.pdfs.keep(id, pdf);
      await this.entriesSync.syncNewEntry();
      const after = await this.countOne(id);
      if (!after || !this.entries.has(id)) return undefined;
      this.entries.set(id, after);
      this.room.take(before.person, after.cost - before.cost);
      return digest;
    } catch (error) {
      this.log.warn("PDF not kept", { job: id, error });
      return undefined;
    }
  }

  /** Stores a picture of the job's first page, if the disk has room to spare. */
  async keepPicture(id: JobId, png: Uint8Array): Promise<void> {
    // Documents come first.
    if (this.room.refuses("", 0, tightRoomBytes)) return;
    await this.pictures
      .keep(id, png)
      .catch((error: unknown) => this.log.warn("picture not kept", { job: id, error }));
  }

  async copyPicture(from: JobId, to: JobId): Promise<void> {
    const png = await this.pictures.read(from);
    if (png) await this.keepPicture(to, png);
  }

  /**
   * Reads a spool file's header. The result has no `document` while the file is incomplete. Returns undefined
   * if there is no such file, or if the client was never told that the job was accepted.
   */
  header(id: JobId): Promise<SpoolHeader | undefined> {
    return readHeader(this.path(id, "job"), id, this.keys);
  }

  /** The ids of all files, complete or not. */
  async ids(): Promise<JobId[]> {
    return [...this.entries.keys()];
  }

  /** Says whether a job's document is still arriving, or its Create-Job is waiting for one. */
  isBeingWritten(id: JobId): boolean {
    return this.writing.has(id);
  }

  /**
   * Durably overwrites the file's key, then removes the file, so that no copy of its bytes can be read. Does
   * nothing if there is no such file.
   */
  async destroy(id: JobId): Promise<void> {
    await this.writing.get(id)?.abort();
    try {
      const existed = await destroyFile(this.path(id, "job"), async () => {
        const record =
          this.keepsDelivery && (await this.deliveryOf(id).catch(logUnreadableRecord(this.log, id)));
        if (!record || !this.keepsDelivery?.(record)) await removeDelivery(this.path(id, "delivery"));
        await removeDelivery(this.path(id, "handed"));
        await this.removeSideFiles(id);
      });
      if (existed) await this.entriesSync.sync();
    } catch (error) {
      throw diskFault(error, "destroying a document");
    }
    const entry = this.entries.get(id);
    this.entries.delete(id);
    this.handed.forget(id);
    if (!entry) return;
    this.room.give(entry.person, entry.cost);
    this.room.leave(entry.person);
  }

  usage(): SpoolUsage {
    return { files: this.entries.size, bytes: this.room.bytes, freeBytes: this.room.freeBytes };
  }

  /** Records that sending begins. The first byte may be sent only after this resolves. Throws Fault. */
  async markSending(id: JobId, record: SendingRecord): Promise<void> {
    // A job that was waiting for its printer can reach the head of the queue after the box has stopped. Do not
    // write then, because the restarted box might already be using the spool directory.
    if (this.closing) throw new Fault("not-running", "the spool is closed", { retry: "never" });
    return writeSending(this.path(id, "delivery"), record, this.entriesSync);
  }

  addHandle(id: JobId, handle: string): Promise<void> {
    return writeHandle(this.path(id, "delivery"), handle);
  }

  deliveryOf(id: JobId): Promise<Delivery | undefined> {
    return readDelivery(this.path(id, "delivery"), id);
  }

  /** Lists the jobs that have a record of being sent to a printer, even if their document is gone. */
  async deliveryIds(): Promise<JobId[]> {
    return listIds(await readdir(this.directory), "delivery");
  }

  has(id: JobId): boolean {
    return this.entries.has(id) && !this.writing.has(id);
  }

  async clearDelivery(id: JobId): Promise<void> {
    await removeDelivery(this.path(id, "delivery"));
    await this.entriesSync.sync().catch((error) => {
      throw diskFault(error, "clearing a delivery");
    });
  }

  /**
   * Closes the spool. A job that still waits for its document is kept for the next start if its header is on
   * disk. Other partial documents are deleted.
   */
  close(): Promise<void> {
    this.closing ??= this.end();
    return this.closing;
  }

  /** Must run only once, because a descriptor that is closed twice may belong to another file by then. */
  private async end(): Promise<void> {
    await Promise.all([...this.writing.values()].map((writer) => writer.leave()));
    await this.counted;
    await this.numbers.close();
    await this.smallFiles.close();
    await this.entriesSync.close();
  }

  private async begin(job: Job, announced: number): Promise<SpoolWriter | Refusal> {
    assert(!this.entries.has(job.id), `job ${job.id} has a file already`);
    const person = this.tagOf(spoolLimitKeyOf(job.sender));
    await this.room.refresh().catch((error) => {
      throw diskFault(error, "asking for free space");
    });
    const refused =
      this.room.checkJob(person) ?? this.room.refuses(person, 0, Math.max(announced, roundUpToBlocks(0)));
    if (refused) return refused;
    const ended = (id: JobId, cost: number | undefined): void => {
      this.writing.delete(id);
      if (cost !== undefined) this.entries.set(id, { person, cost });
      else if (this.entries.delete(id)) this.room.leave(person);
    };
    const parts = {
      path: this.path(job.id, "job"),
      job,
      keys: this.keys,
      random: this.random,
      person,
      room: this.room,
      directory: this.entriesSync,
      smallFiles: this.smallFiles,
      ended,
    };
    const writer = new SpoolWriter(parts);
    this.room.enter(person);
    this.entries.set(job.id, undefined);
    this.writing.set(job.id, writer);
    return writer;
  }

  private async removeSideFiles(id: JobId): Promise<void> {
    await this.pictures.remove(id);
    await this.pdfs.remove(id);
  }

  private tagOf(person: string): string {
    const known = this.tags.get(person);
    if (known !== undefined) return known;
    if (this.tags.size >= maxCachedTags) this.tags.clear();
    const tag = personTag(this.keys, person);
    this.tags.set(person, tag);
    return tag;
  }

  /**
   * Adds the files that existed at startup to the quotas. Each file's size is counted for the sender whose
   * unencrypted tag is at the start of the file.
   */
  private async count(ids: readonly JobId[]): Promise<void> {
    const queue = ids.values();
    const reader = async (): Promise<void> => {
      for (const id of queue) {
        if (this.closing) return;
        const entry = await this.countOne(id);
        if (!entry || !this.entries.has(id)) continue;
        this.entries.set(id, entry);
        this.room.take(entry.person, entry.cost);
        this.room.enter(entry.person);
      }
    };
    await Promise.all(Array.from({ length: countingReaders }, reader));
  }

  private async countOne(id: JobId): Promise<Entry | undefined> {
    try {
      const path = this.path(id, "job");
      const [slot, { size }] = await Promise.all([
        withFile(path, "r", (file) => readUpTo(file, 0, slotBytes)),
        stat(path),
      ]);
      const pdfCost = this.pdfs.has(id) ? roundUpToBlocks((await stat(this.path(id, "pdf"))).size) : 0;
      return { person: readSlotSenderTag(slot) ?? "", cost: roundUpToBlocks(size) + pdfCost };
    } catch (error) {
      if (!isMissing(error)) this.log.warn("spool file not counted", { job: id, error });
      return undefined;
    }
  }

  private path(id: JobId, kind: FileKind): string {
    assert(/^[\w-]{1,64}$/.test(id), "a job's id is a file's name");
    return `${this.directory}/${id}${suffix[kind]}`;
  }
}

const suffix = {
  job: jobSuffix,
  delivery: ".delivery",
  handed: handedSuffix,
  picture: ".picture",
  pdf: ".converted",
} as const;
type FileKind = keyof typeof suffix;

const listIds = (names: readonly string[], kind: FileKind): JobId[] =>
  names
    .filter((name) => name.endsWith(suffix[kind]))
    .map((name) => name.slice(0, -suffix[kind].length) as JobId);
