// The ledger: every row for ever. Opened here; written by the keeper alone.
import type { AccountId, BoxId, CommandId, JobId, PaymentId, RowId, TillName } from "../domain/ids.ts";
import type { JobRow, MoneyRow, Row, TillRow } from "../domain/ledger.ts";
import { BooksFile } from "./books.ts";
import type { Takings } from "./days.ts";
import { type EntriesQuery, type Entry, entries, entry } from "./entries.ts";
import { countPayments, type PaymentIdQuery, paymentIds } from "./payments.ts";
import {
  type AccountSum,
  type ArchiveRow,
  archiveRows,
  type ArchiveSpan,
  archiveSpan,
  type EndedJobsQuery,
  balances,
  hasMoney,
  hashOf,
  dump,
  chargesOfJob,
  findCommand,
  findJob,
  highestNumber,
  jobsByNumber,
  statement,
  storedRows,
  type StatementOptions,
  tillRows,
  type TillRowsQuery,
} from "./queries.ts";
import type { TimelineQuery, TimelineRow } from "./timeline.ts";
import { type NumberedRow, rowsToReview } from "./review.ts";
import {
  type PauseBetweenSlices,
  type Verification,
  type VerifiedBooks,
  verify,
  verifyGently,
} from "./verify.ts";

export { Keeper, type Outbox } from "./keeper.ts";
export { dueWords, ErasedPeople, marksOf } from "./due-words.ts";
export { namelessAct } from "./personal-words.ts";
export { Reading, type Searches } from "./reading.ts";
export { BookReview } from "./review.ts";
export { Verifier } from "./verifier.ts";
export { inAccountOrder } from "./waiting-rows.ts";
export type {
  AccountSum,
  ArchiveRow,
  EndedJobsQuery,
  Entry,
  StatementOptions,
  Takings,
  TimelineQuery,
  TimelineRow,
  Verification,
};

export interface Books {
  readonly rows: number;
  /** One JSON row a line, oldest first, with `seq` and `hash`, up to and with row `last`; flat memory. */
  dump(last?: number): Iterable<string>;
  verify(): Verification;
  /** Lets others work between slices, which `breathe` waits for. */
  verifyGently(breathe: PauseBetweenSlices): Promise<VerifiedBooks>;
  /** Hash of row `seq`, in hexadecimal, which covers every row before it, too. undefined: there is no such row. */
  hashOf(seq: number): string | undefined;
  /** Rows after row `seq`, oldest first. */
  rowsAfter(seq: number): Iterable<Row>;
  /** Newest first. */
  statement(account: AccountId, options: StatementOptions): readonly MoneyRow[];
  /** Rows of a till, the last first. */
  tillRows(till: TillName, asked: TillRowsQuery): readonly (MoneyRow | TillRow)[];
  /** Rows of a year: from `from` on, before `to`. */
  archive(from: number, to: number, year: string): ArchiveSpan;
  archiveRows(first: number, last: number): Iterable<ArchiveRow>;
  balances(): readonly AccountSum[];
  /** Says whether any amount was ever booked. */
  hasMoney(): boolean;
  /** Newest first; undefined: time for others. */
  entries(asked: EntriesQuery): Iterable<Entry | undefined>;
  entry(id: RowId): Entry | undefined;
  /** Rows of payments, tills, the rule of VAT and corrections after row `after`, up to and with `last`. */
  rowsToReview(after: number, last: number): readonly NumberedRow[];
  /** The rows a command left, for ever. */
  findCommand(id: CommandId): readonly Row[];
  /** Credited payments on the web, newest first. */
  paymentIds(query: PaymentIdQuery): readonly PaymentId[];
  countPayments(): number;
  /** IPP's job-id, among the last jobs of a box; 0 without any. */
  highestNumber(box: BoxId, among: number): number;
  findJob(id: JobId): JobRow | undefined;
  /** Charges of a job, oldest first. */
  chargesOfJob(id: JobId): readonly MoneyRow[];
  /** Jobs to which a box gave this number, the last first; two at most. */
  jobsByNumber(box: BoxId, number: number): readonly JobRow[];
  /** File for the keeper. */
  readonly file: BooksFile;
  close(): void;
}

/**
 * Opens the ledger. Throws Fault data-damaged with a sentence. `readOnly` looks into the ledger of a stopped box. `salts`: also rows from
 * before salts get one.
 */
export function openBooks(
  path: string,
  options: { readonly readOnly?: boolean; readonly salts?: boolean } = {},
): Books {
  const file = new BooksFile(path, options);
  return {
    get rows() {
      return file.rows;
    },
    dump: (last) => dump(file, last),
    verify: () => verify(file),
    verifyGently: (breathe) => verifyGently(file, breathe),
    hashOf: (seq) => hashOf(file, seq),
    *rowsAfter(seq) {
      for (const { json } of storedRows(file, seq + 1)) yield file.row(json);
    },
    statement: (account, how) => statement(file, account, how),
    tillRows: (till, asked) => tillRows(file, till, asked),
    archive: (from, to, year) => archiveSpan(file, from, to, year),
    archiveRows: (first, last) => archiveRows(file, first, last),
    balances: () => balances(file),
    hasMoney: () => hasMoney(file),
    entries: (asked) => entries(file, asked),
    entry: (id) => entry(file, id),
    rowsToReview: (after, last) => rowsToReview(file, after, last),
    findCommand: (id) => findCommand(file, id),
    paymentIds: (query) => paymentIds(file, query),
    countPayments: () => countPayments(file),
    highestNumber: (box, among) => highestNumber(file, box, among),
    chargesOfJob: (id) => chargesOfJob(file, id),
    findJob: (id) => findJob(file, id),
    jobsByNumber: (box, number) => jobsByNumber(file, box, number),
    file,
    close: () => file.close(),
  };
}
