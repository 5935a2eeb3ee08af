// The file under the embedded store: the keys, their history and the summary; one draft written and made durable at a time. Room for a
// commit is checked first: LMDB's library breaks its own heap when it runs out of room amid one.
import { sumOf } from "./record-checksum.ts";
import type { Draft } from "./draft.ts";
import { LmdbFile, type RecordWrite } from "./lmdb-file.ts";
import { dataFile, witnessFile } from "./data-file-check.ts";
import {
  decodeSummary,
  decodeVersion,
  emptySummary,
  encodeSummary,
  type Entry,
  entryName,
  type KeyChange,
  type Summary,
  summaryName,
  versionName,
} from "./records.ts";
import { StoreDamaged, type KeyValue, type Revision } from "./store.ts";
import { openWitness, type Witness } from "./witness.ts";

export class DataFile {
  /** Durable summary, which reads see: both change together, after a flush. */
  summary: Summary;
  readonly #file: LmdbFile;
  readonly #witness: Witness;

  /** `found` is what the check of the file saw; LMDB must see the same. */
  constructor(directory: string, found: { readonly revision: number } | undefined) {
    this.#file = new LmdbFile(dataFile(directory));
    const record = this.#file.read(summaryName);
    this.summary = record ? decodeSummary(record.bytes, record.size) : emptySummary;
    if (this.summary.revision !== (found?.revision ?? 0))
      throw new StoreDamaged(
        `LMDB reads revision ${this.summary.revision}, the check of the file ${found?.revision ?? 0}`,
      );
    this.#witness = openWitness(witnessFile(directory));
    if (this.summary.revision > 0) this.#witness.recordRevision(this.summary.revision);
  }

  entry(key: string): Entry | undefined {
    return this.#file.entry(key);
  }

  /** Lists up to `limit` entries under a prefix, in byte order of the keys. */
  entries(prefix: string, after: string | undefined, limit: number): KeyValue[] {
    return this.#file.entries(prefix, after, limit);
  }

  /** Changes of a revision; undefined: forgotten. */
  version(revision: Revision): KeyChange[] | undefined {
    const record = this.#file.read(versionName(revision));
    return record && decodeVersion(record.bytes, record.size);
  }

  versionRecord(revision: Revision): { readonly size: number; readonly sum: number } | undefined {
    const record = this.#file.read(versionName(revision));
    return record && { size: record.size, sum: sumOf(record.bytes) };
  }

  /** Durable when it resolves. Throws {@link Unavailable} or DiskFailed, whose cause is what the writers of the draft must hear. */
  async write(draft: Draft): Promise<void> {
    const puts: RecordWrite[] = [];
    for (const [key, put] of draft.entries) puts.push([entryName(key), put?.record]);
    for (const { revision, record } of draft.versions) puts.push([versionName(revision), record]);
    puts.push([summaryName, encodeSummary(draft.summary)]);
    const forgotten: string[] = [];
    for (let revision = Math.max(this.summary.compacted, 1); revision < draft.summary.compacted; revision++)
      forgotten.push(versionName(revision));
    await this.#file.write(puts, forgotten);
    this.#file.show();
    this.summary = draft.summary;
    this.#witness.recordRevision(draft.summary.revision);
  }

  /** Moves everything into a new file, without traces of deleted records. The caller must not write until it resolves. */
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
