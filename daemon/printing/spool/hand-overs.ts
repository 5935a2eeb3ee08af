// Records which box each document was handed to: on disk before any byte is sent, and in memory for queries.
import type { JobId } from "#domain/ids.ts";
import { type HandOver, readHandOver, writeHandOver } from "./delivery-records.ts";
import type { DirectorySync } from "./disk.ts";

export const handedSuffix = ".handed";

/** Records, for each job, which other box its document was given to for printing. */
export class HandOvers {
  readonly #directory: DirectorySync;
  readonly #path: (id: JobId) => string;
  readonly #byJob = new Map<JobId, HandOver>();

  constructor(directory: DirectorySync, path: (id: JobId) => string) {
    this.#directory = directory;
    this.#path = path;
  }

  /** Loads the hand-over records at startup. `names` lists all files in the spool directory. */
  async read(names: readonly string[]): Promise<void> {
    for (const name of names.filter((fileName) => fileName.endsWith(handedSuffix))) {
      const id = name.slice(0, -handedSuffix.length) as JobId;
      const handOver = await readHandOver(this.#path(id), id);
      if (handOver) this.#byJob.set(id, handOver);
    }
  }

  /**
   * Records a hand-over. The document may be sent to the other box only after this resolves. Throws Fault.
   */
  async give(id: JobId, handOver: HandOver): Promise<void> {
    await writeHandOver(this.#path(id), handOver, this.#directory);
    this.#byJob.set(id, handOver);
  }

  /**
   * Returns the box that the document was last given to for printing, and for which print attempt; undefined
   * if there is none.
   */
  of(id: JobId): HandOver | undefined {
    return this.#byJob.get(id);
  }

  /** Drops a job's record from memory, after its file was removed. */
  forget(id: JobId): void {
    this.#byJob.delete(id);
  }
}
