// Records which boxes received documents: on disk before a byte of one left, and in memory for queries.
import type { JobId } from "../../domain/ids.ts";
import { type HandOver, readHandOver, writeHandOver } from "./deliveries.ts";
import type { DirectorySync } from "./disk.ts";

export const handedSuffix = ".handed";

/** The hand-over records of the spool, by job. */
export class HandOvers {
  readonly #directory: DirectorySync;
  readonly #path: (id: JobId) => string;
  readonly #known = new Map<JobId, HandOver>();

  constructor(directory: DirectorySync, path: (id: JobId) => string) {
    this.#directory = directory;
    this.#path = path;
  }

  /** Reads the records among the files that a start finds in the spool. */
  async read(names: readonly string[]): Promise<void> {
    for (const name of names.filter((one) => one.endsWith(handedSuffix))) {
      const id = name.slice(0, -handedSuffix.length) as JobId;
      const handOver = await readHandOver(this.#path(id), id);
      if (handOver) this.#known.set(id, handOver);
    }
  }

  /** Durable when it resolves: only then may a byte of the document leave for another box. Throws Fault. */
  async give(id: JobId, handOver: HandOver): Promise<void> {
    await writeHandOver(this.#path(id), handOver, this.#directory);
    this.#known.set(id, handOver);
  }

  /** Last box that got it; undefined: none. */
  of(id: JobId): HandOver | undefined {
    return this.#known.get(id);
  }

  /** The file is gone. */
  forget(id: JobId): void {
    this.#known.delete(id);
  }
}
