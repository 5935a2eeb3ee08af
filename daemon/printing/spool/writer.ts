// Writes one document into the spool. The document is encrypted as it streams, is durable when `finish`
// resolves, and is removed if writing fails. A document that fits in the memory buffer is passed whole to
// `daemon/printing/spool/small-file-writer.ts`. A larger one is written as it arrives and synced at
// intervals, so that the sync of another file never has to wait for gigabytes to be flushed.
import { constants } from "node:fs";
import { assert } from "#domain/bug.ts";
import type { JobId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { isDiskFull } from "#runtime/faults.ts";
import type { Random } from "#runtime/random.ts";
import {
  closeSynced,
  type Descriptor,
  type DirectorySync,
  datasync,
  destroyFile,
  diskFault,
  open,
  writeAll,
} from "./disk.ts";
import type { SpoolKeys } from "./format.ts";
import type { SmallFileWriter } from "./small-file-writer.ts";
import { SpoolFileEncryptor, type SpoolFileHeader } from "./spool-encryption.ts";
import { roundUpToBlocks, type SpoolQuota } from "./spool-quota.ts";

export interface SpoolFile {
  /** Appends bytes, waiting if the disk is behind. After a refusal the file has been removed. */
  write(chunk: Uint8Array): Promise<Refusal | undefined>;
  /** Resolves once the document and its directory entry are durable. */
  finish(end: { format: DocumentFormat }): Promise<{ bytes: number; hash: string } | Refusal>;
  /** Cancels the write and removes the file. */
  abort(): Promise<void>;
}

export interface SpoolWriterParts {
  readonly path: string;
  readonly job: Job;
  readonly keys: SpoolKeys;
  readonly random: Random;
  readonly person: string;
  readonly room: SpoolQuota;
  readonly directory: DirectorySync;
  readonly smallFiles: Pick<SmallFileWriter, "write">;
  /** Called once, when the file is complete, or with `bytes` undefined when it was removed. */
  readonly ended: (id: JobId, bytes: number | undefined) => void;
}

/** Up to this size a document is buffered in memory, so most one-page jobs take one write. */
const bufferBytes = 256 * 1024;
/**
 * A large document is synced after every this many bytes. A slow SD card (10 MB/s) writes that amount in 1.6
 * s, so that is the longest that a large document can delay the sync of another file.
 */
const syncEveryBytes = 16 * 1024 * 1024;

/** The spool file of a document that is still arriving. */
export class SpoolWriter implements SpoolFile {
  private readonly parts: SpoolWriterParts;
  /** The unencrypted chunks so far, while the document may still turn out to be small. */
  private plain: Uint8Array[] = [];
  /** Encrypts a document that is written as it arrives. */
  private encryption: SpoolFileEncryptor | undefined;
  private file: Descriptor | undefined;
  /** Whether a file may exist that would have to be removed. */
  private begun = false;
  private bytes = 0;
  private written = 0;
  private synced = 0;
  private taken = 0;
  private entryDurable = false;
  private over: Refusal | undefined;
  private ended = false;
  private step: Promise<void> | undefined;

  constructor(parts: SpoolWriterParts) {
    this.parts = parts;
    this.take(roundUpToBlocks(0));
  }

  /**
   * Syncs the header before any of the document arrives, so that an acknowledged Create-Job survives a crash.
   */
  async startDurable(): Promise<Refusal | undefined> {
    return this.attempt("creating a spool file", () => this.flushDurably(this.encrypt()));
  }

  async write(chunk: Uint8Array): Promise<Refusal | undefined> {
    if (this.over) return this.over;
    assert(!this.ended, "a spool file is written before it ends");
    const { room, person } = this.parts;
    const refused = room.refuses(person, this.bytes, chunk.length);
    if (refused) {
      this.over = refused;
      await this.discard();
      return refused;
    }
    this.take(chunk.length);
    this.bytes += chunk.length;
    if (this.encryption) this.encryption.add(chunk);
    else this.plain.push(chunk);
    if (this.bytes < bufferBytes) return undefined;
    const encryption = this.encrypt();
    if (encryption.waitingBytes < bufferBytes) return undefined;
    return this.attempt("writing a document", async () => {
      await room.refresh();
      await this.flush(encryption);
    });
  }

  async finish({ format }: { format: DocumentFormat }): Promise<{ bytes: number; hash: string } | Refusal> {
    if (this.over) return this.over;
    assert(!this.ended, "a spool file ends once");
    if (this.bytes === 0) {
      this.over = refuse("document-empty");
      await this.discard();
      return this.over;
    }
    let document: { bytes: number; hash: string } | undefined;
    const refusal = await this.attempt("writing a document", async () => {
      document = this.encryption
        ? await this.finishEncrypting(this.encryption, format)
        : await this.handOver(format);
    });
    if (refusal) return refusal;
    assert(document, "a step without a failure has its result");
    this.ended = true;
    this.close();
    this.settleTaken(roundUpToBlocks(this.written));
    this.parts.ended(this.parts.job.id, roundUpToBlocks(this.written));
    return document;
  }

  async abort(): Promise<void> {
    this.over ??= refuse("job-not-possible");
    // Wait for a step in progress, which may be about to create the file.
    await this.step?.catch(() => {});
    await this.discard();
  }

  /**
   * Closes the writer at shutdown. A file whose header is already on disk is kept, so that after the next
   * start the job is still waiting for its document.
   */
  async leave(): Promise<void> {
    if (!this.entryDurable) return this.abort();
    this.over ??= refuse("job-not-possible");
    await this.step?.catch(() => {});
    this.ended = true;
    this.close();
  }

  private async discard(): Promise<void> {
    if (this.ended) return;
    this.ended = true;
    this.plain = [];
    this.encryption = undefined;
    this.close();
    this.settleTaken(0);
    // Ignore a failure to remove the file. The file is not marked as complete and its client was never told
    // that it was accepted, so the next start removes it.
    if (this.begun) await destroyFile(this.parts.path).catch(() => false);
    this.parts.ended(this.parts.job.id, undefined);
  }

  private get cover(): SpoolFileHeader {
    const { job, person } = this.parts;
    return { id: job.id, person, job: JSON.stringify(job) };
  }

  /** Switches to streaming: from now on the document is encrypted and written as it arrives. */
  private encrypt(): SpoolFileEncryptor {
    if (this.encryption) return this.encryption;
    this.encryption = new SpoolFileEncryptor(this.parts.keys, this.parts.random).begin(this.cover);
    for (const chunk of this.plain) this.encryption.add(chunk);
    this.plain = [];
    return this.encryption;
  }

  /**
   * Runs a step that touches the disk. A full disk returns a refusal and any other error throws a fault; both
   * remove the file.
   */
  private async attempt(operation: string, act: () => Promise<void>): Promise<Refusal | undefined> {
    this.step = act();
    try {
      await this.step;
      return this.over;
    } catch (error) {
      if (this.over) return this.over;
      this.over = refuse("spool-full");
      await this.discard();
      if (isDiskFull(error)) return this.over;
      throw diskFault(error, operation);
    } finally {
      this.step = undefined;
    }
  }

  private async open(): Promise<Descriptor> {
    this.begun = true;
    this.file ??= await open(this.parts.path, newFileFlags);
    return this.file;
  }

  private async flush(encryption: SpoolFileEncryptor): Promise<void> {
    const file = await this.open();
    await this.drain(encryption, file);
    if (this.written - this.synced < syncEveryBytes) return;
    this.synced = this.written;
    await datasync(file);
  }

  private async flushDurably(encryption: SpoolFileEncryptor): Promise<void> {
    const file = await this.open();
    await this.drain(encryption, file);
    await datasync(file);
    if (!this.entryDurable) await this.parts.directory.syncNewEntry();
    this.entryDurable = true;
  }

  private async finishEncrypting(
    encryption: SpoolFileEncryptor,
    format: DocumentFormat,
  ): Promise<{ bytes: number; hash: string }> {
    const document = encryption.end(format);
    await this.flushDurably(encryption);
    return document;
  }

  private async handOver(format: DocumentFormat): Promise<{ bytes: number; hash: string }> {
    this.begun = true;
    const chunks = this.plain;
    this.plain = [];
    const { bytes, hash, fileBytes } = await this.parts.smallFiles.write({ ...this.cover, format }, chunks);
    this.written = fileBytes;
    return { bytes, hash };
  }

  private async drain(encryption: SpoolFileEncryptor, file: Descriptor): Promise<void> {
    this.written += await writeAll(file, encryption.take(), this.written);
  }

  private take(bytes: number): void {
    this.parts.room.take(this.parts.person, bytes);
    this.taken += bytes;
  }

  /** Corrects the quota from the space reserved while the document arrived to the file's final size. */
  private settleTaken(cost: number): void {
    const { room, person } = this.parts;
    if (cost > this.taken) room.take(person, cost - this.taken);
    else room.give(person, this.taken - cost);
    this.taken = cost;
  }

  private close(): void {
    if (this.file !== undefined) closeSynced(this.file);
    this.file = undefined;
  }
}

const newFileFlags = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL;
