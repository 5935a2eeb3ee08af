// Queries about reports.
import { isSubScope } from "#domain/access/role-permissions.ts";
import type { SavedBookkeeping } from "#domain/money/bookkeeping.ts";
import { previousMonth } from "#domain/money/closed-month.ts";
import type { ReportMail } from "#domain/reports/report-mail.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";

export interface ReportQueries {
  /** Reports that go out by mail. */
  "report-mails": { input: object; answer: readonly ReportMail[] };
  /** The settings of the bookkeeper's journal, once they are saved. */
  bookkeeping: { input: object; answer: SavedBookkeeping | undefined };
  /** Every closed month, the latest first. */
  "closed-months": { input: object; answer: readonly string[] };
}

export const reportQueries: QueryTable<ReportQueries> = {
  "report-mails": {
    answer: (state) => Object.values(state.get(keys.reportMails) ?? {}),
    scope: { filter: (all, { reach }) => all.filter(({ within }) => isSubScope(within, reach)) },
  },
  bookkeeping: { answer: (state) => state.get(keys.bookkeeping), scope: "unscoped" },
  "closed-months": { answer: listClosedMonths, scope: "unscoped" },
};

function listClosedMonths(state: StateReader): readonly string[] {
  const closed = state.get(keys.closedMonths);
  if (!closed) return [];
  const months: string[] = [];
  for (let month = closed.last; month >= closed.first; month = previousMonth(month)) months.push(month);
  return months;
}
