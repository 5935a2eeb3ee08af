// A report as a table of numbers, shared by web pages, files and emails.

import type { DeepReadonly } from "#domain/deep-readonly.ts";
import { defined } from "#domain/defined.ts";
import { type LongWork, mapInSteps, sortInSteps } from "#domain/long-work.ts";
import { carbonOfSheet, energyOfSheet, type PaperFactors } from "#domain/reports/paper-footprint.ts";
import {
  compareByPages,
  hasSharedPayer,
  isReportLineShown,
  noSums,
  pagesOf,
  type ReportKey,
  type ReportLine,
  type ReportName,
  type ReportResult,
  type ReportSums,
} from "#domain/reports/report.ts";
import { formatDecimal } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import {
  type LineContext,
  payerColumns,
  type ReportDefinition,
  unpaidColumn,
} from "./job-report-definitions.ts";
import type { ReportView } from "./routes/reports.ts";

export interface ReportTable
  extends DeepReadonly<Omit<ReportView, "site" | "zone" | "columns" | "rows" | "total">> {
  readonly columns: readonly ReportTableColumn[];
  /** Dates and times are the site's local time, encoded as if it were UTC. */
  readonly rows: readonly ReportTableRow[];
  readonly total: ReportTableRow;
}

/** What a CSV or XLSX file is written from, besides its rows. */
export type Sheet = Pick<ReportTable, "columns" | "notes"> & { readonly total?: SheetRow };

/** A row of such a file: its name, its values, then any further texts. */
export interface SheetRow extends Pick<ReportTableRow, "name" | "csvName" | "texts"> {
  readonly values: readonly (number | string | null)[];
}

/** A statement of several tables, which begins a page of a PDF. */
export interface PrintedStatement extends Pick<ReportTable, "title" | "from" | "to" | "currency"> {
  readonly subtitle?: string;
  readonly sections: readonly (Sheet & { readonly heading: string; readonly rows: readonly SheetRow[] })[];
}

export interface ReportTableColumn extends Readonly<ReportView["columns"][number]> {
  /** Set if CSV must not round the amounts to hundredths, because they have to add up. */
  readonly isExact?: true;
  /** Its width in a spreadsheet, in characters. By default it follows from `kind`. */
  readonly width?: number;
}

export interface ReportTableRow extends DeepReadonly<ReportView["total"]> {
  /** The name in CSV files, if it differs. They have no `key`, so programs find a row by a name that must not change. */
  readonly csvName?: string;
}

export interface TableParts {
  readonly name: ReportName;
  readonly language: Language;
  readonly currency: string;
  readonly period: Pick<ReportTable, "from" | "to">;
  /** Warnings about boxes whose jobs may be missing from the report. */
  readonly missing?: readonly string[];
}

interface JobTableParts extends TableParts {
  readonly definition: ReportDefinition;
  readonly by: ReportKey;
  readonly result: ReportResult;
  /** The result for the previous period. */
  readonly before?: ReportResult;
  /** Lines to list even if they have no jobs. */
  readonly complete?: readonly ReportLine[];
  readonly paper: PaperFactors;
  readonly nameOf: (key: string) => string;
  /**
   * Converts a report line's grouping key from its form in the ledger to the form that API clients use, such
   * as a user id to a login.
   */
  readonly keyOf?: (key: string) => string;
  /**
   * The sums of jobs that belong to earlier periods, but were booked after the reports for those periods had
   * been mailed. They get their own row in the report table.
   */
  readonly late?: ReportSums;
  /** Converts a timestamp to its local day, in the form used in report tables. */
  readonly dayOf: (at: number) => number;
}

/**
 * Builds the table of a job report, with the rows that have the most pages first. Old jobs that were recorded
 * without the attribute by which the report groups are summed up in a row of their own.
 */
export function* buildJobReportTable(parts: JobTableParts): LongWork<ReportTable> {
  const { definition, by, result, before, language, nameOf, keyOf = (key) => key } = parts;
  const lines = yield* linesOf(parts);
  const unknown = definition.fewerThan === undefined ? result.unknown : noSums;
  const { late = noSums } = parts;
  const all = (definition.fewerThan === undefined ? [result.total, unknown, late] : lines).reduce<ReportSums>(
    addSums,
    noSums,
  );
  const namesPayers = definition.namesPayers && hasSharedPayer(all);
  const columns = [
    ...definition.columns,
    ...(namesPayers ? payerColumns : []),
    ...(namesPayers && all.unpaid !== 0 ? [unpaidColumn] : []),
  ];
  const earlier = new Map(before?.lines.map((line) => [line.key, line]));
  const beforeAll = before ? addSums(before.total, before.unknown) : noSums;
  const row = (
    key: string,
    name: string,
    sums: Omit<ReportLine, "key">,
    previous: ReportSums = noSums,
  ): ReportTableRow => ({
    key: key === "" ? "" : keyOf(key),
    name,
    values: columns.map(({ kind, value }) => {
      const found = value(sums, {
        all,
        before: before && previous,
        paper: parts.paper,
      } satisfies LineContext);
      return found === undefined ? null : kind === "date" ? parts.dayOf(found) : found;
    }),
  });
  const restRow = (name: string, sums: ReportSums, previous?: ReportSums): ReportTableRow => ({
    ...row("", name, sums, previous),
    isRest: true,
  });
  const { maxLines = lines.length } = definition;
  const left = lines.slice(maxLines);
  const others = result.others ?? { n: left.length, sums: left.reduce<ReportSums>(addSums, noSums) };
  return {
    title: say(language, `report.${parts.name}`),
    ...parts.period,
    currency: parts.currency,
    upTo: result.upTo,
    by,
    columns: [
      { head: say(language, `report.column.${by}`), kind: "text" },
      ...columns.map(({ head, kind, saved }) => ({
        head: say(language, head),
        key: head.replace("report.column.", ""),
        kind,
        ...defined({ saved }),
      })),
    ],
    rows: [
      ...(yield* mapInSteps(lines.slice(0, maxLines), (line) =>
        row(
          line.key,
          line.key === ""
            ? say(language, by === "printer" ? "report.no-printer" : "report.none")
            : nameOf(line.key),
          line,
          earlier.get(line.key),
        ),
      )),
      ...(others.n > 0 ? [restRow(say(language, "report.others", { n: others.n }), others.sums)] : []),
      ...(isReportLineShown(unknown) || isReportLineShown(before?.unknown ?? noSums)
        ? [restRow(say(language, "report.unknown"), unknown, before?.unknown)]
        : []),
      ...(isReportLineShown(late) ? [restRow(say(language, "report.late"), late)] : []),
    ],
    ...(result.others && definition.maxLines === undefined ? { left: result.others.n } : {}),
    total: row("", say(language, "report.total"), all, beforeAll),
    bars: definition.bars.map((column) => definition.columns.indexOf(column)),
    notes: [
      ...(parts.missing ?? []),
      ...(definition.notes ?? []).map((key) => noteOf(parts, key)),
      ...(namesPayers ? [say(language, "report.note.payers")] : []),
    ],
  };
}

function* linesOf({
  definition,
  result,
  before,
  complete = [],
}: JobTableParts): LongWork<readonly ReportLine[]> {
  const known = new Set<string>();
  yield* mapInSteps(result.lines, ({ key }) => known.add(key));
  const added = [
    ...complete,
    ...(before?.lines ?? []).filter(isReportLineShown).map(({ key }) => ({ ...noSums, key })),
  ];
  const last = new Map(complete.map((line) => [line.key, line.last]));
  const { fewerThan } = definition;
  if (fewerThan === undefined)
    return yield* sortInSteps(
      [...result.lines.filter(isReportLineShown), ...added.filter(({ key }) => !known.has(key))],
      compareByPages,
    );
  // Leave out printers that have been removed.
  return [...result.lines.filter(({ key }) => last.has(key)), ...added.filter(({ key }) => !known.has(key))]
    .filter((line) => pagesOf(line) < fewerThan)
    .map((line) => {
      const at = last.get(line.key);
      return at === undefined ? line : { ...line, last: at };
    })
    .toSorted((a, b) => pagesOf(a) - pagesOf(b) || byKey(a, b));
}

function noteOf(
  { language, paper }: JobTableParts,
  key: NonNullable<ReportDefinition["notes"]>[number],
): string {
  return say(language, key, {
    sheets: paper.sheetsPerTree,
    source: paper.source,
    energy: formatDecimal(language, energyOfSheet.wattHours, 1),
    ofEnergy: energyOfSheet.source,
    carbon: formatDecimal(language, carbonOfSheet.grams, 1),
    ofCarbon: carbonOfSheet.source,
  });
}

const byKey = (a: ReportLine, b: ReportLine): number => (a.key < b.key ? -1 : 1);

export const addSums = (a: ReportSums, b: ReportSums): ReportSums =>
  Object.fromEntries(
    Object.keys(noSums).map((field) => [field, a[field as keyof ReportSums] + b[field as keyof ReportSums]]),
  ) as unknown as ReportSums;
