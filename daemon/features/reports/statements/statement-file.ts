// Writes a budget's statement as a PDF, CSV or XLSX file.
import type { Core } from "#core.ts";
import {
  type BudgetStatement,
  type BudgetStatementLine,
  type ClosedMonth,
  lastDayOfMonth,
  monthOfStatement,
  monthPattern,
} from "#domain/money/closed-month.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { ReportFormat } from "#domain/reports/report.ts";
import type { FileAnswer } from "#http/handler.ts";
import { findNameByLogin } from "#http/person-names.ts";
import { toFileName } from "#words/file-name.ts";
import { formatDate, formatMonth } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { reportMediaTypes, streamReportFile } from "../files.ts";
import type { ReportTable } from "../table.ts";
import { type AsHead, findClosedMonth } from "./closed-months.ts";

interface FileChoice {
  readonly as: ReportFormat;
  readonly language: Language;
}

export async function exportStatement(
  core: Core,
  query: { readonly number: string } & AsHead,
  { as, language }: FileChoice,
): Promise<FileAnswer | Refusal> {
  const unknown = notFound("statement", query.number);
  const month = monthOfStatement(query.number);
  const closed = monthPattern.test(month) ? await findClosedMonth(core, { ...query, month }) : unknown;
  if (isRefusal(closed)) return unknown;
  const [statement] = closed.statements;
  if (!statement) return unknown;
  // Spreadsheets keep the logins, by which other programs know people.
  const lines = statement.lines.map((line) => {
    const name = as === "pdf" ? findNameByLogin(core, line.login, closed.closedAt) : undefined;
    return name === undefined || name === line.login ? line : { ...line, login: `${name} (${line.login})` };
  });
  const table = buildStatementTable(closed, { ...statement, lines }, { as, language });
  return {
    name: `${toFileName(say(language, "statement.title", { number: "" }))}-${statement.number}.${as}`,
    type: reportMediaTypes[as],
    body: await streamReportFile({
      table,
      as,
      language,
      site: closed.site,
      letterhead: core.accounting.query({ name: "letterhead" }),
    }),
  };
}

/** Says what a line sums up, and for which earlier month if it is late. */
export function describeLine(language: Language, { kind, login, lateFor }: BudgetStatementLine): string {
  return [
    say(language, `statement.line.${kind}`),
    ...(login === undefined ? [] : [login || say(language, "statement.erased")]),
    ...(lateFor ? [say(language, "statement.late", { month: formatMonth(language, lateFor) })] : []),
  ].join(" · ");
}

function buildStatementTable(
  { month, currency, closedAt, zone, silentBoxes }: ClosedMonth,
  { number, budget, opening, lines, closing }: BudgetStatement,
  { as, language }: FileChoice,
): ReportTable {
  const title = [
    say(language, "statement.title", { number }),
    budget.title ?? budget.name,
    ...(budget.code === undefined ? [] : [budget.code]),
  ].join(" · ");
  const isLate = lines.some(({ lateFor }) => lateFor !== undefined);
  return {
    title,
    from: `${month}-01`,
    to: lastDayOfMonth(month),
    by: "entry",
    currency,
    upTo: 0,
    bars: [],
    columns: [
      // A spreadsheet has no heading of its own.
      { head: as === "pdf" ? say(language, "report.column.transaction") : title, kind: "text" },
      { head: say(language, "report.column.number"), kind: "count" },
      { head: say(language, "report.column.amount"), kind: "money", isExact: true },
    ],
    rows: [
      { key: "", name: say(language, "statement.opening"), values: [null, opening] },
      ...lines.map((line) => ({
        key: "",
        name: describeLine(language, line),
        values: [line.count, line.amount],
      })),
    ],
    total: { key: "", name: say(language, "statement.closing"), values: [null, closing] },
    notes: [
      say(language, "statement.note.closed", { day: formatDate(language, closedAt, zone) }),
      say(language, "report.zone", { zone }),
      ...(isLate ? [say(language, "statement.note.late")] : []),
      ...silentBoxes.map((name) => say(language, "statement.note.silent", { name })),
    ],
  };
}
