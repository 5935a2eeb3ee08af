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
import { type KeyValue, type Revision, StoreDamaged } from "../store.ts";
import { dataFilePath, witnessFilePath } from "./data-file-check.ts";
import { LmdbFile, type RecordWrite } from "./lmdb-file.ts";

export class DataFile {
  /**
   * Counts and digests of the records that are safely on disk. Updated after a flush, together with the data
   * that reads see.
   */
  summary: Summary;
  readonly #file: LmdbFile;
  readonly #witness: Witness;

  /**
   * `found` is what the check of the data file reported before opening it. LMDB must report the same
   * revision.
   */
  constructor(directory: string, found: { readonly revision: number } | undefined) {
    this.#file = new LmdbFile(dataFilePath(directory));
    const record = this.#file.read(summaryName);
    this.summary = record ? decodeSummary(record.bytes, record.size) : emptySummary;
    if (this.summary.revision !== (found?.revision ?? 0))
      throw new StoreDamaged(
        `LMDB reads revision ${this.summary.revision}, the check of the file ${found?.revision ?? 0}`,
      );
    this.#witness = openWitness(witnessFilePath(directory));
    if (this.summary.revision > 0) this.#witness.recordRevision(this.summary.revision);
  }

  entry(key: string): Entry | undefined {
    return this.#file.entry(key);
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
    await this.#file.write(puts, compactedNames);
    this.#file.show();
    this.summary = draft.summary;
    this.#witness.recordRevision(draft.summary.revision);
  }

  /**
   * Moves everything into a new file, without traces of deleted records. The caller must not write until it
   * resolves.
   */
  rewrite(): Promise<void> {
    return this.#file.rewrite();
  }

  bytes(): number {
    return this.#file.bytes();
  }

  async close(): Promise<void> {
    await this.#file.close();
    this.#witness.close();
  }
}
