// The embedded store's data file, which holds the keys, their history and a summary record. Writes and syncs
// one draft (a group of transactions) at a time. Free space is checked before each commit, because the LMDB
// library corrupts its heap if it runs out of space during one.

import type { Draft } from "../draft.ts";
import { openWitness, type Witness } from "../members/witness.ts";
import { storedChecksumOf } from "../record-checksum.ts";
import {
  decodeSummary,
  decodeVersion,
  type Entry,
  emptySummary,
  encodeSummary,
  entryName,
  type KeyChange,
  type Summary,
  summaryName,
  versionName,
} from "../records.ts";
import { AmbiguousOutcome, type KeyValue, type Revision, StoreDamaged } from "../store.ts";
import { dataFilePath, witnessFilePath } from "./data-file-check.ts";
import { DiskFailed, LmdbFile, type RecordWrite } from "./lmdb-file.ts";
import type { MirrorOptions } from "./mirror.ts";

export class DataFile {
  /**
   * Counts and digests of the records that are safely on disk. Updated after a flush, together with the data
   * that reads see.
   */
  summary: Summary;
  readonly #file: LmdbFile;
  readonly #mirror: LmdbFile | undefined;
  /** The data file and its mirror, which get the same writes. */
  readonly #files: readonly LmdbFile[];
  readonly #witnesses: readonly Witness[];
  readonly #onDamage: MirrorOptions["damaged"] | undefined;

  /**
   * `found` is what the check of the data file reported before opening it. LMDB must report the same
   * revision. A `mirror` must hold the same records.
   */
  constructor(directory: string, found: { readonly revision: number } | undefined, mirror?: MirrorOptions) {
    this.#onDamage = mirror?.damaged;
    this.#file = new LmdbFile(dataFilePath(directory), this.#onDamage);
    const record = this.#file.read(summaryName);
    this.summary = record ? decodeSummary(record.bytes, record.size) : emptySummary;
    if (this.summary.revision !== (found?.revision ?? 0))
      throw new StoreDamaged(
        `LMDB reads revision ${this.summary.revision}, the check of the file ${found?.revision ?? 0}`,
      );
    this.#mirror = mirror && new LmdbFile(dataFilePath(mirror.directory), this.#onDamage);
    this.#files = this.#mirror ? [this.#file, this.#mirror] : [this.#file];
    const directories = mirror ? [directory, mirror.directory] : [directory];
    this.#witnesses = directories.map((each) => openWitness(witnessFilePath(each)));
    if (this.summary.revision > 0) this.#recordRevision();
  }

  get isMirrored(): boolean {
    return this.#mirror !== undefined;
  }

  entry(key: string): Entry | undefined {
    const entry = this.#file.entry(key);
    // A record whose name is damaged looks absent, and no checksum says otherwise.
    if (entry || !this.#mirror?.entry(key)) return entry;
    const error = new StoreDamaged(`the record of ${JSON.stringify(key.slice(0, 80))} is only in the mirror`);
    this.#onDamage?.(error);
    throw error;
  }

  /** Lists up to `limit` entries under a prefix, in byte order of the keys. */
  entries(prefix: string, after: string | undefined, limit: number): KeyValue[] {
    return this.#file.entries(prefix, after, limit);
  }

  /** Returns the changes of a revision, or undefined if it has been compacted. */
  version(revision: Revision): KeyChange[] | undefined {
    const record = this.#file.read(versionName(revision));
    return record && decodeVersion(record.bytes, record.size);
  }

  versionRecord(revision: Revision): { readonly size: number; readonly sum: number } | undefined {
    const record = this.#file.read(versionName(revision));
    return record && { size: record.size, sum: storedChecksumOf(record.bytes) };
  }

  /**
   * Writes a draft (a group of transactions), which is durable once this resolves. Throws
   * {@link StoreUnavailable} or DiskFailed. After a DiskFailed, reject the draft's transactions with that
   * error's `cause`.
   */
  async write(draft: Draft): Promise<void> {
    const puts: RecordWrite[] = [];
    for (const [key, put] of draft.entries) puts.push([entryName(key), put?.record]);
    for (const { revision, record } of draft.versions) puts.push([versionName(revision), record]);
    puts.push([summaryName, encodeSummary(draft.summary)]);
    const compactedNames: string[] = [];
    for (let revision = Math.max(this.summary.compacted, 1); revision < draft.summary.compacted; revision++)
      compactedNames.push(versionName(revision));
    this.#file.checkRoom(this.#files.flatMap(() => puts));
    // Side by side, so that a commit does not wait for one flush after the other.
    const results = await Promise.allSettled(this.#files.map((file) => file.write(puts, compactedNames)));
    const errors = results.flatMap((result) =>
      result.status === "rejected" ? [result.reason as Error] : [],
    );
    if (errors[0]) {
      const isUnwritten =
        errors.length === results.length && !errors.some((each) => each instanceof DiskFailed);
      throw isUnwritten || !this.#mirror ? errors[0] : toMirroredFailure(errors[0]);
    }
    for (const file of this.#files) file.show();
    this.summary = draft.summary;
    this.#recordRevision();
  }

  #recordRevision(): void {
    for (const witness of this.#witnesses) witness.recordRevision(this.summary.revision);
  }

  /**
   * Moves everything into a new file, without traces of deleted records. The caller must not write until it
   * resolves.
   */
  async rewrite(): Promise<void> {
    // The mirror is made from the checked file, which also mends damage in it that no read has met.
    for (const file of this.#files) await file.rewrite(this.#file);
  }

  bytes(): number {
    return this.#file.bytes();
  }

  async close(): Promise<void> {
    for (const file of this.#files) await file.close();
    for (const witness of this.#witnesses) witness.close();
  }
}

/** One of the two files may have the write. Only the next start makes them equal again. */
const toMirroredFailure = (cause: Error): DiskFailed =>
  new DiskFailed(cause.message, { cause: new AmbiguousOutcome(cause.message, { cause }) });
