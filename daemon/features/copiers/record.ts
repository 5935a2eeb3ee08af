// File of a copier: its counters as they were accounted last, who was there, and pages that are not in the state yet. One small file,
// replaced as a whole, so that a box that is killed finds all of it or what was before.
import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import type { CopierReview } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { JobId, UserId } from "../../domain/ids.ts";
import { makeDirectory, replaceFile } from "../../runtime/files.ts";
import type { CounterAlarm, Counts } from "./counts.ts";
import type { MadePages } from "./made-pages.ts";
import type { CopierVisit } from "./visits.ts";

/** Pages on their way to the state. */
export interface UnbookedPages extends MadePages {
  readonly user?: UserId;
  readonly activity?: string;
  readonly review?: CopierReview;
  /** Time of the last page among them, ms since 1970. */
  readonly at: number;
  /** Given once they are about to be booked: then none is added. */
  readonly job?: { readonly id: JobId; readonly number: number };
}

/** Counters at a time, ms since 1970. */
export interface CounterLook {
  readonly at: number;
  readonly counts: Counts;
}

/** Counters that are not believed, since they went down or jumped. */
export interface CounterDoubt {
  /** Last look that was believed: counting goes on from it when they are back. */
  readonly believed: CounterLook;
  /** Counters when the doubt began. */
  readonly first: Counts;
  /** Since then a visit has ended or a print ran: pages cannot be given to a visitor. */
  readonly isMixed?: true;
}

/** Content of a copier's file. */
export interface CopierRecord {
  readonly look?: CounterLook;
  readonly doubt?: CounterDoubt;
  /** Last time at which the same machine printed, ms since 1970; only where prints move its counters. */
  readonly printedAt?: number;
  /** `movedAt` of the copier for which the counters here were read. */
  readonly movedAt?: number;
  readonly visits: readonly CopierVisit[];
  /** Oldest first. */
  readonly unbooked: readonly UnbookedPages[];
  /** Counters by person, as the copier's own codes had them when they were read last. */
  readonly codes?: Readonly<Record<UserId, Counts>>;
  /** Hashes of the last files with such counters. */
  readonly files?: readonly string[];
  readonly alarm?: { readonly at: number; readonly why: CounterAlarm };
}

/**
 * The record on disk. Counters with a layout stand under `current`, where the second release does not look: after a roll-back it would
 * compare them with its own, which are others, and charge the difference.
 */
interface StoredRecord extends CopierRecord {
  readonly current?: Pick<CopierRecord, "look" | "doubt">;
}

function toStored(record: CopierRecord): StoredRecord {
  const { look, doubt, ...rest } = record;
  return look?.counts.layout === undefined ? record : { ...rest, current: defined({ look, doubt }) };
}

/** A look beside `current` was written after it, by the second release. */
const fromStored = ({ current, ...record }: StoredRecord): CopierRecord =>
  record.look ? record : { ...record, ...current };

export class CopierFile {
  readonly #path: string;
  #record: CopierRecord;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(path: string, record: CopierRecord) {
    this.#path = path;
    this.#record = record;
  }

  /** A file that is damaged stops the box: it may hold pages that people made. */
  static open(path: string): CopierFile {
    const text = existsSync(path) ? readFileSync(path, "utf8") : undefined;
    return new CopierFile(
      path,
      text === undefined ? { visits: [], unbooked: [] } : fromStored(JSON.parse(text) as StoredRecord),
    );
  }

  get record(): CopierRecord {
    return this.#record;
  }

  /** Resolves once the change is durable. Should the disk refuse it, the next change takes it along. */
  change(change: (record: CopierRecord) => CopierRecord): Promise<void> {
    this.#record = change(this.#record);
    const text = JSON.stringify(toStored(this.#record));
    const written = this.#writing.then(async () => {
      await makeDirectory(dirname(this.#path));
      await replaceFile(this.#path, text);
    });
    this.#writing = written.catch(() => undefined);
    return written;
  }
}
