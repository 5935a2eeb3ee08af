// Opens the ledger, the permanent record of jobs, money movements and other events. Only the `Keeper` class
// writes to it.

import type {
  AccountId,
  BoxId,
  CommandId,
  JobId,
  PaymentId,
  PrinterName,
  RowId,
  TillName,
  UserId,
} from "#domain/ids.ts";
import type { AttemptRow, JobRow, MoneyRow, Row, TillRow } from "#domain/money/ledger.ts";
import { listActivitiesUsedSince } from "./job-moves.ts";
import { BooksFile, type OpenOptions } from "./ledger-database.ts";
import {
  type PauseBetweenSlices,
  readSoundRow,
  type Verification,
  type VerifiedBooks,
  verifyLedger,
  verifyLedgerInSlices,
} from "./ledger-verification.ts";
import { hasPrintedSince } from "./personal-data/person-rows.ts";
import {
  type AccountSum,
  type ArchiveRow,
  dumpLedger,
  dumpShownLedger,
  type EndedJobsQuery,
  findCommand,
  findHighestJobNumber,
  findJob,
  findJobsByNumber,
  findLastActivityTime,
  hasMoney,
  iterateArchiveRows,
  iterateStoredRows,
  listJobCharges,
  listRowIds,
  readChainHash,
  readStatement,
  type StatementOptions,
  sumBalances,
} from "./queries.ts";
import { type NumberedRow, readRowsToReview } from "./reviews/review.ts";
import { type EntriesQuery, type Entry, findEntry, searchEntries } from "./searches/entry-search.ts";
import { countPayments, listPaymentIds, type PaymentIdQuery } from "./searches/payments.ts";
import { readPrintEnds } from "./searches/print-ends.ts";
import {
  createTillHeldReader,
  listRecentDifferenceRows,
  listTillDifferences,
  listTillReversals,
  listTillRows,
  type TillDifference,
  type TillReversal,
  type TillRowsQuery,
} from "./searches/till-rows.ts";
import type { TimelineQuery, TimelineRow } from "./searches/timeline.ts";
import { findJobByWatermark } from "./searches/watermarks.ts";

export { Keeper, type Outbox } from "./ledger-writer.ts";
export {
  ErasedPeople,
  hashUserIdentifiers,
  maxPhraseWords,
  type Spellings,
  splitNameParts,
  type TextKind,
  withPassedLogins,
} from "./personal-data/erased-people.ts";
export { findFieldsDueForDeletion, withoutDueData } from "./personal-data/personal-data-expiry.ts";
export { anonymizeActionId } from "./personal-data/personal-fields.ts";
export { LedgerReader, type LedgerSearches } from "./reading.ts";
export { BookReview } from "./reviews/review.ts";
export { Verifier } from "./verification-timer.ts";
export { sortInAccountOrder } from "./waiting-rows.ts";
export type {
  AccountSum,
  ArchiveRow,
  EndedJobsQuery,
  Entry,
  StatementOptions,
  TimelineQuery,
  TimelineRow,
  Verification,
};

export interface Books {
  readonly rows: number;
  /**
   * Streams the rows up to and including `last` as JSON lines with `seq` and `hash`, oldest first, in
   * constant memory.
   */
  dump(last?: number): Iterable<string>;
  /** Like `dump`, but with hidden fields and titles empty: for people to read, where `dump` is for a restore. */
  dumpShown(hidesTitlesOf?: (owner: UserId | undefined) => boolean): Iterable<string>;
  verify(): Verification;
  /** Like `verify`, but awaits `pause` between slices so that other work can run. */
  verifyGently(pause: PauseBetweenSlices): Promise<VerifiedBooks>;
  /**
   * Returns the hash of ledger row `seq` in hex, or undefined if there is no such row. Each row's hash
   * includes the previous one, so this hash covers all earlier rows too.
   */
  hashOf(seq: number): string | undefined;
  /** Rows after row `seq`, oldest first. */
  rowsAfter(seq: number): Iterable<Row>;
  /** Like `rowsAfter`, with the values of hidden fields, which another box needs for its hash chain. Ends before a damaged row. */
  wholeRowsAfter(seq: number): Iterable<Row>;
  /** Like `wholeRowsAfter`, but goes on after a damaged row. */
  soundRows(after: number): Iterable<{ readonly seq: number; readonly row: Row }>;
  /** Newest first. */
  statement(account: AccountId, options: StatementOptions): readonly MoneyRow[];
  /** Returns a till's rows, newest first. */
  tillRows(till: TillName, query: TillRowsQuery): readonly (MoneyRow | TillRow)[];
  tillDifferences(till: TillName): readonly TillDifference[];
  tillReversals(till: TillName): readonly TillReversal[];
  /** Returns the latest rows in which any till booked a difference, newest first. */
  recentDifferenceRows(since: number): readonly TillRow[];
  /** Returns how much money a till held just before one of its rows. */
  tillHeldBefore(till: TillName, row: RowId): number;
  archiveRows(first: number, last: number): Iterable<ArchiveRow>;
  balances(): readonly AccountSum[];
  /** The time of the last row that is no meter reading. */
  lastActivityAt(): number | undefined;
  /** Says whether any amount was ever booked. */
  hasMoney(): boolean;
  /** Yields money rows, newest first, and undefined wherever the caller should pause for other work. */
  entries(query: EntriesQuery): Iterable<Entry | undefined>;
  entry(id: RowId): Entry | undefined;
  /**
   * Returns the rows that the review needs, after row `after`, up to and including `last`.
   */
  rowsToReview(after: number, last: number, withCharges: boolean): readonly NumberedRow[];
  /** Returns the rows that a command wrote, however long ago. */
  findCommand(id: CommandId): readonly Row[];
  /** Lists in alphabetical order the row ids that begin with `prefix`. `after` is the prefix, or the last id read. */
  listRowIds(prefix: string, after: string, limit: number): readonly string[];
  /** Returns the ids of credited online payments, newest first. */
  paymentIds(query: PaymentIdQuery): readonly PaymentId[];
  countPayments(): number;
  /** Returns the box's highest IPP job-id within the last `recentJobs` job rows, or 0 if there is none. */
  highestNumber(box: BoxId, recentJobs: number): number;
  hasPrintedSince(user: UserId, since: number): boolean;
  listActivitiesUsedSince(since: number): readonly string[];
  findJob(id: JobId): JobRow | undefined;
  /** Charges of a job, oldest first. */
  chargesOfJob(id: JobId): readonly MoneyRow[];
  /** Returns up to two jobs to which the box gave this number, newest first. */
  jobsByNumber(box: BoxId, number: number): readonly JobRow[];
  jobByWatermark(number: string): JobRow | undefined;
  /** The latest prints at a printer from `since` on, newest first, with those of which nothing came out. */
  printEndsAt(printer: PrinterName, since: number): (JobRow | AttemptRow)[];
  /** The underlying SQLite file, to which `Keeper` appends new ledger rows. */
  readonly file: BooksFile;
  close(): void;
}

/**
 * Opens the ledger; throws the Fault data-damaged if it is damaged. `readOnly` is for inspecting a stopped
 * box. With `salts`, ledger rows that arrive without a salt are given one, which allows their personal fields
 * to be erased later.
 */
export function openBooks(path: string, options: OpenOptions = {}): Books {
  const file = new BooksFile(path, options);
  return {
    get rows() {
      return file.rows;
    },
    dump: (last) => dumpLedger(file, last),
    dumpShown: (hidesTitlesOf) => dumpShownLedger(file, hidesTitlesOf),
    verify: () => verifyLedger(file),
    verifyGently: (pause) => verifyLedgerInSlices(file, pause),
    hashOf: (seq) => readChainHash(file, seq),
    *rowsAfter(seq) {
      for (const { json } of iterateStoredRows(file, seq + 1)) yield file.row(json);
    },
    *wholeRowsAfter(after) {
      for (let seq = after + 1; ; seq++) {
        const row = readSoundRow(file, seq);
        if (!row) return;
        yield row;
      }
    },
    *soundRows(after) {
      for (let seq = after + 1; seq <= file.rows; seq++) {
        const row = readSoundRow(file, seq);
        if (row) yield { seq, row };
      }
    },
    statement: (account, statementOptions) => readStatement(file, account, statementOptions),
    tillRows: (till, query) => listTillRows(file, till, query),
    recentDifferenceRows: (since) => listRecentDifferenceRows(file, since),
    tillHeldBefore: createTillHeldReader(file),
    tillDifferences: (till) => listTillDifferences(file, till),
    tillReversals: (till) => listTillReversals(file, till),
    archiveRows: (first, last) => iterateArchiveRows(file, first, last),
    balances: () => sumBalances(file),
    lastActivityAt: () => findLastActivityTime(file),
    hasMoney: () => hasMoney(file),
    entries: (query) => searchEntries(file, query),
    entry: (id) => findEntry(file, id),
    rowsToReview: (...slice) => readRowsToReview(file, ...slice),
    findCommand: (id) => findCommand(file, id),
    listRowIds: (prefix, after, limit) => listRowIds(file, prefix, after, limit),
    paymentIds: (query) => listPaymentIds(file, query),
    countPayments: () => countPayments(file),
    highestNumber: (box, recentJobs) => findHighestJobNumber(file, box, recentJobs),
    chargesOfJob: (id) => listJobCharges(file, id),
    hasPrintedSince: (user, since) => hasPrintedSince(file, user, since),
    listActivitiesUsedSince: (since) => listActivitiesUsedSince(file, since),
    findJob: (id) => findJob(file, id),
    printEndsAt: (printer, since) => readPrintEnds(file, printer, since),
    jobByWatermark: (number) => findJobByWatermark(file, number),
    jobsByNumber: (box, number) => findJobsByNumber(file, box, number),
    file,
    close: () => file.close(),
  };
}
