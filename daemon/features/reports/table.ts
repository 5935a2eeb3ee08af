// A report as a table of figures: the same for pages, files and mails.
import type { AlertCause } from "../../domain/alert.ts";
import { defined } from "../../domain/defined.ts";
import { carbonOfSheet, energyOfSheet, type PaperFactors } from "../../domain/paper-footprint.ts";
import {
  byPages,
  isShown,
  noSums,
  pagesOf,
  type ReportKey,
  type ReportLine,
  type ReportName,
  type ReportResult,
  type ReportSums,
} from "../../domain/report.ts";
import type { SavedBy } from "../../domain/saving.ts";
import { formatDecimal } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import type { ColumnKind, LineContext, ReportDefinition } from "./definitions.ts";

export interface ReportTable {
  readonly title: string;
  /** Days, both included: `2026-12-01`. */
  readonly from: string;
  readonly to: string;
  /** Subject of each line. */
  readonly by: ReportKey | "device" | "alert" | "transaction" | "entry";
  readonly columns: readonly ReportTableColumn[];
  /** Money in ten-thousandths of the unit, percentages as parts of 1, dates in ms since 1970 of their midnight in Greenwich, times as if read there. */
  readonly rows: readonly ReportTableRow[];
  /** Lines that its reader did not ask for, summed up in one. Absent: none. */
  readonly left?: number;
  readonly total: ReportTableRow;
  /** Places of the values that the bars of a line stack. */
  readonly bars: readonly number[];
  /** Sentences below the table. */
  readonly notes: readonly string[];
  readonly currency: string;
  /** Last row of the ledger that it covers. */
  readonly upTo: number;
}

export interface ReportTableColumn {
  readonly head: string;
  readonly kind: ColumnKind;
  /** Cause by which the jobs behind its figures saved something. */
  readonly saved?: SavedBy;
  /** Cause of the alerts behind its figures. */
  readonly cause?: AlertCause;
}

export interface ReportTableRow {
  /** Key by which its jobs are found; "": those without such a fact. */
  readonly key: string;
  /** Sum of what has no line of its own: no list has exactly its jobs. */
  readonly isRest?: true;
  readonly name: string;
  /** null: an empty cell. */
  readonly values: readonly (number | null)[];
}

export interface TableParts {
  readonly name: ReportName;
  readonly language: Language;
  readonly currency: string;
  readonly period: Pick<ReportTable, "from" | "to">;
  /** Sentences about boxes whose jobs may be missing. */
  readonly missing?: readonly string[];
}

interface JobTableParts extends TableParts {
  readonly definition: ReportDefinition;
  readonly by: ReportKey;
  readonly result: ReportResult;
  /** The same of the period before. */
  readonly before?: ReportResult;
  /** Lines that are listed without a job, too. */
  readonly complete?: readonly ReportLine[];
  readonly paper: PaperFactors;
  readonly nameOf: (key: string) => string;
  /** Key by which readers find what a line is about, where the ledger has another. */
  readonly keyOf?: (key: string) => string;
  /** Jobs of earlier periods that came after the mail about these: a line of its own. */
  readonly late?: ReportSums;
  /** Day of a moment, as the table has it. */
  readonly dayOf: (at: number) => number;
}

/** Makes the table of a report of jobs, most pages first. Jobs from before the facts were kept have a line of their own. */
export function tableOf(parts: JobTableParts): ReportTable {
  const { definition, by, result, before, language, nameOf, keyOf = (key) => key } = parts;
  const lines = linesOf(parts);
  const unknown = definition.fewerThan === undefined ? result.unknown : noSums;
  const { late = noSums } = parts;
  const all = (definition.fewerThan === undefined ? [result.total, unknown, late] : lines).reduce<ReportSums>(
    sum,
    noSums,
  );
  const earlier = new Map(before?.lines.map((line) => [line.key, line]));
  const beforeAll = before ? sum(before.total, before.unknown) : noSums;
  const row = (
    key: string,
    name: string,
    sums: Omit<ReportLine, "key">,
    was: ReportSums = noSums,
  ): ReportTableRow => ({
    key: key === "" ? "" : keyOf(key),
    name,
    values: definition.columns.map(({ kind, value }) => {
      const found = value(sums, { all, before: was, paper: parts.paper } satisfies LineContext);
      return found === undefined ? null : kind === "date" ? parts.dayOf(found) : found;
    }),
  });
  const rest = (name: string, sums: ReportSums, was?: ReportSums): ReportTableRow => ({
    ...row("", name, sums, was),
    isRest: true,
  });
  const { most = lines.length } = definition;
  const left = lines.slice(most);
  const others = result.others ?? { n: left.length, sums: left.reduce<ReportSums>(sum, noSums) };
  return {
    title: say(language, `report.${parts.name}`),
    ...parts.period,
    currency: parts.currency,
    upTo: result.upTo,
    by,
    columns: [
      { head: say(language, `report.column.${by}`), kind: "text" },
      ...definition.columns.map(({ head, kind, saved }) => ({
        head: say(language, head),
        kind,
        ...defined({ saved }),
      })),
    ],
    rows: [
      ...lines
        .slice(0, most)
        .map((line) =>
          row(
            line.key,
            line.key === "" ? say(language, "report.none") : nameOf(line.key),
            line,
            earlier.get(line.key),
          ),
        ),
      ...(others.n > 0 ? [rest(say(language, "report.others", { n: others.n }), others.sums)] : []),
      ...(isShown(unknown) || isShown(before?.unknown ?? noSums)
        ? [rest(say(language, "report.unknown"), unknown, before?.unknown)]
        : []),
      ...(isShown(late) ? [rest(say(language, "report.late"), late)] : []),
    ],
    ...(result.others && definition.most === undefined ? { left: result.others.n } : {}),
    total: row("", say(language, "report.total"), all, beforeAll),
    bars: definition.bars.map((column) => definition.columns.indexOf(column)),
    notes: [...(parts.missing ?? []), ...(definition.notes ?? []).map((key) => noteOf(parts, key))],
  };
}

function linesOf({ definition, result, before, complete = [] }: JobTableParts): readonly ReportLine[] {
  const known = new Set(result.lines.map(({ key }) => key));
  const added = [
    ...complete,
    ...(before?.lines ?? []).filter(isShown).map(({ key }) => ({ ...noSums, key })),
  ];
  const last = new Map(complete.map((line) => [line.key, line.last]));
  const { fewerThan } = definition;
  if (fewerThan === undefined)
    return [...result.lines.filter(isShown), ...added.filter(({ key }) => !known.has(key))].toSorted(byPages);
  // Printers that were removed need no decision.
  return [...result.lines.filter(({ key }) => last.has(key)), ...added.filter(({ key }) => !known.has(key))]
    .filter((line) => pagesOf(line) < fewerThan)
    .map((line) => {
      const at = last.get(line.key);
      return at === undefined ? line : { ...line, last: at };
    })
    .toSorted((a, b) => pagesOf(a) - pagesOf(b) || compared(a, b));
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

const compared = (a: ReportLine, b: ReportLine): number => (a.key < b.key ? -1 : 1);

const sum = (one: ReportSums, other: ReportSums): ReportSums =>
  Object.fromEntries(
    Object.keys(noSums).map((field) => [
      field,
      one[field as keyof ReportSums] + other[field as keyof ReportSums],
    ]),
  ) as unknown as ReportSums;
