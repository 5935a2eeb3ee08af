// Worker thread for `daemon/books/reading.ts`. It runs queries one at a time on a read-only connection to the
// ledger file.

import { dirname, join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import type {
  PeriodSums,
  PeriodsQuery,
  ReportLine,
  ReportResult,
  SumsQuery,
  TransactionsQuery,
} from "#domain/reports/report.ts";
import { isFault } from "#runtime/faults.ts";
import { findFirstMovement, readClosedMonth } from "./closed-months.ts";
import { readJournalYear } from "./journal-year.ts";
import { BooksFile } from "./ledger-database.ts";
import { type PackedAnswer, packAnswer } from "./packed-answer.ts";
import { countUnsaltedRows, findFormerPerson, listPersonRows } from "./personal-data/person-rows.ts";
import { findArchiveSpan, findEndedJobs, sumUserUsage } from "./queries.ts";
import { listActivityEntries } from "./reports/activity-entries.ts";
import { readBudgetUse } from "./reports/budget-use.ts";
import { computePeriodSums, listBudgetLines } from "./reports/cost-queries.ts";
import { listMeterReadings, sumMeterPeriods } from "./reports/meter-readings.ts";
import { sumOwed } from "./reports/owed-sums.ts";
import { sumPayments } from "./reports/payment-sums.ts";
import { listPrintedPaper, sumTakings } from "./reports/period-totals.ts";
import { ReportSumsFile } from "./reports/report-cache.ts";
import {
  computeReport,
  computeTransactionsReport,
  findLastPrintTimes,
  sumLateJobs,
  sumLateTransactions,
  toRowRange,
} from "./reports/report-queries.ts";
import { runRuleTrial } from "./reports/rule-trial.ts";
import { listSizeLines, type SizesQuery } from "./reports/size-sums.ts";
import { listAlerts, sumDeviceAlerts } from "./searches/alerts.ts";
import { findChanges } from "./searches/change-search.ts";
import { listSuspendedRows } from "./searches/suspense.ts";
import { listReceiptRows } from "./searches/till-rows.ts";
import { readTimeline } from "./searches/timeline.ts";

const report = (books: BooksFile, query: SumsQuery): ReportResult =>
  readCachedSums((cache) => cache.report(query)) ?? computeReport(books, query);
const transactions = (books: BooksFile, query: TransactionsQuery): ReportResult =>
  readCachedSums((cache) => cache.transactions(query)) ?? computeTransactionsReport(books, query);
const periodSums = (books: BooksFile, query: PeriodsQuery): PeriodSums =>
  readCachedSums((cache) => cache.periodSums(query)) ?? computePeriodSums(books, query);
const budgetSpending = (books: BooksFile, period: Pick<SumsQuery, "from" | "to">): ReportLine[] =>
  readCachedSums((cache) => cache.budgetSpending(period)) ?? listBudgetLines(books, toRowRange(period));
const sizeSums = (books: BooksFile, query: SizesQuery): ReportLine[] =>
  readCachedSums((cache) => cache.sizeSums(query)) ?? listSizeLines(books, query, toRowRange(query));

const queries = {
  activityEntries: listActivityEntries,
  alerts: listAlerts,
  archive: findArchiveSpan,
  budgetSpending,
  budgetUse: readBudgetUse,
  changes: findChanges,
  clearRows: countUnsaltedRows,
  closedMonth: readClosedMonth,
  deviceAlerts: sumDeviceAlerts,
  endedJobs: findEndedJobs,
  firstMovement: findFirstMovement,
  formerPerson: findFormerPerson,
  journalYear: readJournalYear,
  lastPrints: findLastPrintTimes,
  lateJobs: sumLateJobs,
  lateMovements: sumLateTransactions,
  meterPeriods: sumMeterPeriods,
  meterReadings: listMeterReadings,
  owed: sumOwed,
  paymentSums: sumPayments,
  periodSums,
  personRows: listPersonRows,
  printed: listPrintedPaper,
  receiptRows: listReceiptRows,
  report,
  ruleTrial: runRuleTrial,
  sizeSums,
  suspense: listSuspendedRows,
  takings: sumTakings,
  timeline: readTimeline,
  transactions,
  use: sumUserUsage,
};
export type LedgerQueries = typeof queries;

export interface ReadRequest {
  readonly id: number;
  readonly name: keyof LedgerQueries;
  readonly given: readonly unknown[];
  /** How many of the rows that the query reads are checked against their hashes. */
  readonly checks: number;
}

export type ReadResponse = { readonly id: number } & (
  | PackedAnswer
  | { readonly fault: { readonly code: string; readonly message: string; readonly retry: string } }
);

const books = new BooksFile(String(workerData), { readOnly: true });
let sums: ReportSumsFile | undefined;

/**
 * Reads from the cache of report sums. Returns undefined if the cache is unusable (e.g. disk full); the
 * caller then gets the same result from the ledger, more slowly.
 */
function readCachedSums<T>(read: (cache: ReportSumsFile) => T): T | undefined {
  try {
    sums ??= new ReportSumsFile(String(workerData), join(dirname(String(workerData)), "report-sums.sqlite"));
    return read(sums);
  } catch (error) {
    if ((error as { errcode?: number }).errcode === undefined) throw error;
    sums?.close();
    sums = undefined;
    return undefined;
  }
}

parentPort?.on("message", ({ id, name, given: args, checks }: ReadRequest) => {
  let checked = 0;
  books.hasTimeToCheck = () => checked++ < checks;
  const runQuery = queries[name] as (books: BooksFile, ...args: readonly unknown[]) => unknown;
  try {
    parentPort?.postMessage({ id, ...packAnswer(runQuery(books, ...args)) } satisfies ReadResponse);
  } catch (error) {
    if (!isFault(error)) throw error;
    const { code, message, retry } = error;
    parentPort?.postMessage({ id, fault: { code, message, retry } } satisfies ReadResponse);
  }
});
