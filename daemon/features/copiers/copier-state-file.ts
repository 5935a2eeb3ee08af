// The on-disk state of a copier: the last processed counters, recent sessions, and pages not yet booked. The
// file is replaced atomically, so a crash leaves either the old or the new version.

import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { CopierReview } from "#domain/printers/copier.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { makeDirectory, replaceFile } from "#runtime/files.ts";
import { encodeInSteps } from "#runtime/formats/long-json.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { CounterAlarm, Counts } from "./counts.ts";
import type { MadePages, Sides } from "./made-pages.ts";
import type { CopierSession, Stall } from "./sessions.ts";

/** Pages that a copier has counted, but that are not yet recorded and charged in the replicated state. */
export interface UnbookedPages extends MadePages {
  readonly user?: UserId;
  readonly activity?: string;
  readonly purse?: Purse;
  readonly review?: CopierReview;
  /** Further sides, which followed the lock and which the establishment pays. */
  readonly runOn?: Sides;
  /** Time of the last page among them, ms since 1970. */
  readonly at: number;
  /**
   * The job under which these pages are recorded in the ledger. It is assigned just before they are recorded.
   * From then on, new pages are no longer merged with these.
   */
  readonly job?: { readonly id: JobId; readonly number: number };
}

/** A reading of the counters. `at` is in ms since 1970. */
export interface CounterSnapshot {
  readonly at: number;
  readonly counts: Counts;
}

/** Records that the counters are not trusted because they went down or jumped. */
export interface CounterDoubt {
  /** The last trusted reading. Counting resumes from it if the counters recover. */
  readonly believed: CounterSnapshot;
  /** The first implausible counter values. */
  readonly first: Counts;
  /**
   * Set if a user's session ended or a print job ran while the copier's counters were not trusted. The pages
   * counted in that time then cannot be attributed to a user.
   */
  readonly isMixed?: true;
}

/**
 * What this box keeps on disk about one copier, such as its last counter reading and the pages not yet
 * charged.
 */
export interface CopierRecord {
  readonly look?: CounterSnapshot;
  readonly doubt?: CounterDoubt;
  /** When the machine last printed a job, in ms since 1970. Recorded only if prints advance its counters. */
  readonly printedAt?: number;
  /** When the last scan ends that is no session's, such as one that a terminal started, in ms since 1970. */
  readonly terminalScanUntil?: number;
  readonly stall?: Stall | undefined;
  /**
   * The copier's `movedAt` (when another box last took over reading its counters), as it was when these
   * counters were read. If the copier has a different `movedAt` now, another box has read its counters in the
   * meantime.
   */
  readonly movedAt?: number;
  readonly visits: readonly CopierSession[];
  /** Pages not yet booked, oldest first. */
  readonly unbooked: readonly UnbookedPages[];
  /** Each user's counters from the last imported user-code export. */
  readonly codes?: Readonly<Record<UserId, Counts>>;
  /** Hashes of the most recently imported exports, used to detect repeats. */
  readonly files?: readonly string[];
  readonly alarm?: { readonly at: number; readonly why: CounterAlarm };
}

/**
 * A copier's record as stored on disk. Readings that name their set of SNMP counters (layout) are stored
 * under `current`, where the second release of Quoin does not see them. That release reads different
 * counters. After a rollback to it, it would otherwise compare unrelated values and charge the difference.
 */
interface StoredRecord extends CopierRecord {
  readonly current?: Pick<CopierRecord, "look" | "doubt">;
}

function toStored(record: CopierRecord): StoredRecord {
  const { look, doubt, ...rest } = record;
  return look?.counts.layout === undefined ? record : { ...rest, current: defined({ look, doubt }) };
}

/**
 * Converts the stored form to a `CopierRecord`. If there is a counter reading both in the top-level `look`
 * and under `current`, the top-level one is newer and wins. It was written by the second release of Quoin,
 * after a rollback to that release.
 */
const fromStored = ({ current, ...record }: StoredRecord): CopierRecord =>
  record.look ? record : { ...record, ...current };

/** The JSON of the users' counters, which change far less often than the rest of a record. */
const encodedCodes = new WeakMap<object, Buffer[]>();

function* writeCodes(codes: Readonly<Record<string, Counts>>): Generator<string> {
  for (const [n, user] of Object.keys(codes).entries())
    yield `${n === 0 ? "" : ","}${JSON.stringify(user)}:${JSON.stringify(codes[user])}`;
}

async function encodeRecord({ codes, ...rest }: StoredRecord): Promise<Buffer> {
  const text = JSON.stringify(rest);
  if (!codes) return Buffer.from(text);
  const chunks = encodedCodes.get(codes) ?? (await finishInTurns(encodeInSteps(writeCodes(codes))));
  encodedCodes.set(codes, chunks);
  return Buffer.concat([Buffer.from(`${text.slice(0, -1)},"codes":{`), ...chunks, Buffer.from("}}")]);
}

export class CopierFile {
  readonly #path: string;
  #record: CopierRecord;
  readonly #enqueue = createSerialQueue();

  private constructor(path: string, record: CopierRecord) {
    this.#path = path;
    this.#record = record;
  }

  /**
   * Loads the file or starts a new one. A damaged file stops the box, because it may hold pages not yet
   * charged.
   */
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

  /**
   * Updates the record and resolves once it is on disk. If the write fails, the next write includes this
   * change.
   */
  change(change: (record: CopierRecord) => CopierRecord): Promise<void> {
    this.#record = change(this.#record);
    const stored = toStored(this.#record);
    return this.#enqueue(async () => {
      await makeDirectory(dirname(this.#path));
      await replaceFile(this.#path, await encodeRecord(stored));
    });
  }
}

export const endOpenSessions = (record: CopierRecord, to: number, isRunning = false): CopierRecord => ({
  ...record,
  visits: record.visits.map((visit) =>
    visit.to === undefined
      ? { ...visit, to: Math.max(visit.from, to), ...(isRunning ? { isRunning } : {}) }
      : visit,
  ),
});
