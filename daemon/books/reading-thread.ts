// The worker thread of `daemon/books/reading.ts`: answers one question after the other, from the same file as the keeper writes.
import { dirname, join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import type { SumsQuery, ReportResult, TransactionsQuery } from "../domain/report.ts";
import { isFault } from "../runtime/faults.ts";
import { alerts, deviceAlerts } from "./alerts.ts";
import { BooksFile } from "./books.ts";
import { printed, takings } from "./days.ts";
import { clearRows, formerPerson, personRows } from "./person-rows.ts";
import { endedJobs, receiptRows, use } from "./queries.ts";
import { ReportSumsFile } from "./report-sums.ts";
import {
  lastPrints,
  lateJobs,
  lateMovements,
  report as readReport,
  transactions as readTransactions,
} from "./reports.ts";
import { ruleTrial } from "./rule-trial.ts";
import { timeline } from "./timeline.ts";

const report = (books: BooksFile, asked: SumsQuery): ReportResult =>
  fromSums((kept) => kept.report(asked)) ?? readReport(books, asked);
const transactions = (books: BooksFile, asked: TransactionsQuery): ReportResult =>
  fromSums((kept) => kept.transactions(asked)) ?? readTransactions(books, asked);

const questions = {
  alerts,
  clearRows,
  deviceAlerts,
  endedJobs,
  formerPerson,
  lastPrints,
  lateJobs,
  lateMovements,
  personRows,
  printed,
  receiptRows,
  report,
  ruleTrial,
  takings,
  timeline,
  transactions,
  use,
};
export type Questions = typeof questions;

export interface ReadRequest {
  readonly id: number;
  readonly name: keyof Questions;
  readonly given: readonly unknown[];
}

export type ReadAnswer = { readonly id: number } & (
  | { readonly answer: unknown }
  | { readonly fault: { readonly code: string; readonly message: string; readonly retry: string } }
);

const books = new BooksFile(String(workerData), { readOnly: true });
let sums: ReportSumsFile | undefined;

/** undefined: the kept sums cannot be read or written, as on a full disk. The ledger has the same answer, later. */
function fromSums<T>(read: (kept: ReportSumsFile) => T): T | undefined {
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

parentPort?.on("message", ({ id, name, given }: ReadRequest) => {
  const question = questions[name] as (books: BooksFile, ...given: readonly unknown[]) => unknown;
  try {
    parentPort?.postMessage({ id, answer: question(books, ...given) } satisfies ReadAnswer);
  } catch (error) {
    if (!isFault(error)) throw error;
    const { code, message, retry } = error;
    parentPort?.postMessage({ id, fault: { code, message, retry } } satisfies ReadAnswer);
  }
});
