// The on-disk state of a copier: the last processed counters, recent sessions, and pages not yet booked. The
// file is replaced atomically, so a crash leaves either the old or the new version.

import { z } from "zod";
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { CopierReview } from "#domain/printers/copier.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import {
  filesOnDisk,
  type StateFiles,
  type Stored,
  storedObject,
  storedText,
} from "#runtime/formats/json-file.ts";
import { encodeInSteps } from "#runtime/formats/long-json.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { Command } from "#state/commands.ts";
import type { CounterAlarm, Counts } from "./counts.ts";
import type { MadePages, Sides } from "./made-pages.ts";
import type { CopierSession, Stall } from "./sessions.ts";

/** Pages that a copier has counted, but that are not yet recorded and charged in the replicated state. */
const unbookedPages = z
  .object({
    user: storedText<UserId>().exactOptional(),
    activity: z.string().exactOptional(),
    purse: storedText<Purse>().exactOptional(),
    review: storedText<CopierReview>().exactOptional(),
    /** For copies without a `user`: in whose session they came out. */
    signedIn: storedText<UserId>().exactOptional(),
    /** Set if some of them began only after that session had timed out. */
    isAfterSession: z.literal(true).exactOptional(),
    /** Set once the terminal has stopped asking that person about them. */
    wasAsked: z.literal(true).exactOptional(),
    /** Further sides, which followed the lock and which the establishment pays. */
    runOn: storedObject<Sides>().exactOptional(),
    /** Time of the last page among them, ms since 1970. */
    at: z.number(),
    /**
     * The job under which these pages are recorded in the ledger. It is assigned just before they are recorded.
     * From then on, new pages are no longer merged with these.
     */
    job: z.object({ id: storedText<JobId>(), number: z.number() }).exactOptional(),
  })
  .and(storedObject<MadePages>({ service: z.string(), mono: z.number(), color: z.number() }));
export type UnbookedPages = Stored<typeof unbookedPages>;

export type Slice = Pick<
  Command<"reserve-copies">,
  "user" | "purse" | "amount" | "made" | "offered" | "capped"
>;

/** A reading of the counters. `at` is in ms since 1970. */
const counterSnapshot = z.object({
  at: z.number(),
  counts: storedObject<Counts>(),
});
export type CounterSnapshot = Stored<typeof counterSnapshot>;

/** Records that the counters are not trusted because they went down or jumped. */
const counterDoubt = z.object({
  /** The last trusted reading. Counting resumes from it if the counters recover. */
  believed: counterSnapshot,
  /** The first implausible counter values. */
  first: storedObject<Counts>(),
  /**
   * Set if a user's session ended or a print job ran while the copier's counters were not trusted. The pages
   * counted in that time then cannot be attributed to a user.
   */
  isMixed: z.literal(true).exactOptional(),
});

/**
 * What this box keeps on disk about one copier, such as its last counter reading and the pages not yet
 * charged.
 */
const copierRecord = z.object({
  look: counterSnapshot.exactOptional(),
  doubt: counterDoubt.exactOptional(),
  /** When the machine last printed a job, in ms since 1970. Recorded only if prints advance its counters. */
  printedAt: z.number().exactOptional(),
  /** When the last scan ends that is no session's, such as one that a terminal started, in ms since 1970. */
  terminalScanUntil: z.number().exactOptional(),
  stall: storedObject<Stall>({ until: z.number() }).optional(),
  /**
   * The copier's `movedAt` (when another box last took over reading its counters), as it was when these
   * counters were read. If the copier has a different `movedAt` now, another box has read its counters in the
   * meantime.
   */
  movedAt: z.number().exactOptional(),
  visits: z.array(storedObject<CopierSession>({ user: z.string(), from: z.number() })),
  /** Pages not yet booked, oldest first. */
  unbooked: z.array(unbookedPages),
  /** The slices that may still hold money in the cluster, until their end is certain. */
  slices: z.array(storedObject<Slice>({ user: z.string(), purse: z.string() })).exactOptional(),
  /** Each user's counters from the last imported user-code export. */
  codes: storedObject<Record<UserId, Counts>>().exactOptional(),
  /** Hashes of the most recently imported exports, used to detect repeats. */
  files: z.array(z.string()).exactOptional(),
  alarm: z.object({ at: z.number(), why: storedText<CounterAlarm>() }).exactOptional(),
});
export type CopierRecord = Stored<typeof copierRecord>;

/**
 * A copier's record as stored on disk. Readings that name their set of SNMP counters (layout) are stored
 * under `current`, where the second release of Quoin does not see them. That release reads different
 * counters. After a rollback to it, it would otherwise compare unrelated values and charge the difference.
 */
const storedRecord = copierRecord.extend({
  current: copierRecord.pick({ look: true, doubt: true }).exactOptional(),
});
type StoredRecord = Stored<typeof storedRecord>;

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
  readonly #files: StateFiles;
  #record: CopierRecord;
  readonly #enqueue = createSerialQueue();

  private constructor(path: string, record: CopierRecord, files: StateFiles) {
    this.#path = path;
    this.#files = files;
    this.#record = record;
  }

  /**
   * Loads the file or starts a new one. A damaged file stops the box, because it may hold pages not yet
   * charged.
   */
  static open(path: string, files: StateFiles = filesOnDisk): CopierFile {
    const stored = files.read(path, storedRecord) ?? { visits: [], unbooked: [] };
    return new CopierFile(path, fromStored(stored), files);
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
    return this.#enqueue(async () => this.#files.replace(this.#path, await encodeRecord(stored)));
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
