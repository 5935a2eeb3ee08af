// Reads the sums of a period with the queries that the product's reports, pages and statements use.

import type { BooksFile } from "#books/ledger-database.ts";
import { readBudgetUse } from "#books/reports/budget-use.ts";
import { listBudgetLines } from "#books/reports/cost-queries.ts";
import { sumPayments } from "#books/reports/payment-sums.ts";
import { sumTakings } from "#books/reports/period-totals.ts";
import { computeReport, computeTransactionsReport, toRowRange } from "#books/reports/report-queries.ts";
import { listSuspendedRows } from "#books/searches/suspense.ts";
import type { AccountId } from "#domain/ids.ts";
import type { Period } from "./audit/calendar.ts";
import type { Reports } from "./audit/observations.ts";

export function readReports(books: BooksFile, { start: from, end: to }: Period): Reports {
  const budgets = listBudgetLines(books, toRowRange({ from, to }));
  const keys = from === 0 ? (["user", "activity"] as const) : (["department"] as const);
  return {
    from,
    to,
    jobs: keys.map((by) => ({ by, ...computeReport(books, { by, from, to }) })),
    transactions: computeTransactionsReport(books, { from, to }).lines,
    suspended: listSuspendedRows(books, []),
    takings: sumTakings(books, from, to),
    payments: sumPayments(books, { from, to }).lines,
    budgets: budgets.map((line) => ({
      ...line,
      ...readBudgetUse(books, line.key as AccountId, { from, to: Number.MAX_SAFE_INTEGER }),
    })),
  };
}
