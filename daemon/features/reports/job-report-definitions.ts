// Defines the reports about print jobs. Each definition says how jobs are grouped into the report's lines,
// which columns the report has, and what the bars of its chart show.

import { carbonOfSheet, energyOfSheet, type PaperFactors } from "#domain/reports/paper-footprint.ts";
import {
  type JobReportName,
  pagesOf,
  type ReportKey,
  type ReportLine,
  type ReportSums,
  totalSavingsOf,
} from "#domain/reports/report.ts";
import type { SavingFilter } from "#domain/reports/saving.ts";
import type { Key } from "#words/index.ts";
import { usualPaper } from "#words/place-usage.ts";
import type { ReportView } from "./routes/reports.ts";

export type ColumnKind = ReportView["columns"][number]["kind"];

/** The totals that a report line can be compared with. */
export interface LineContext {
  /** The totals of the whole report. */
  readonly all: ReportSums;
  /** The totals of the same report line in the previous period, if that is recorded. */
  readonly before: ReportSums | undefined;
  readonly paper: PaperFactors;
}

export interface ReportColumn {
  readonly head: Extract<Key, `report.column.${string}`>;
  readonly kind: Exclude<ColumnKind, "text">;
  /**
   * If set, this column counts only the jobs that saved money in this way. If absent, it counts all jobs of
   * the report line.
   */
  readonly saved?: SavingFilter;
  /** Computes the cell's value, or undefined for an empty cell. */
  readonly value: (line: Omit<ReportLine, "key">, context: LineContext) => number | undefined;
}

export interface ReportDefinition {
  /** The job attribute that lines are grouped by. */
  readonly by: ReportKey;
  /** Set if the reader may choose a different grouping. */
  readonly byAny?: true;
  readonly columns: readonly ReportColumn[];
  /** Set if `payerColumns` follow in a period in which a budget or the establishment paid. */
  readonly namesPayers?: true;
  /** The columns that are stacked in the bar chart. */
  readonly bars: readonly ReportColumn[];
  /** The default period, as the last so many days. If absent, the default is the current month. */
  readonly days?: number;
  /** Set if the report also needs the previous period. */
  readonly compares?: true;
  /** The most lines to show. The rest are summed into one line. */
  readonly maxLines?: number;
  /** Show only printers with fewer pages than this, including unused ones. */
  readonly fewerThan?: number;
  /** The notes printed below the table. */
  readonly notes?: readonly "report.note.environment"[];
}

const pages = pagesOf;
const share = (part: number, whole: number): number => (whole === 0 ? 0 : part / whole);

const mono: ReportColumn = { head: "report.column.mono", kind: "count", value: (line) => line.mono };
const color: ReportColumn = { head: "report.column.color", kind: "count", value: (line) => line.color };
const total: ReportColumn = { head: "report.column.total", kind: "count", value: pages };
const colorShare: ReportColumn = {
  head: "report.column.color-share",
  kind: "percent",
  value: (line) => share(line.color, pages(line)),
};
const twoSidedShare: ReportColumn = {
  head: "report.column.two-sided-share",
  kind: "percent",
  value: (line) => share(line.twoSided, pages(line)),
};
/** A copier's usual paper is stored as A4 everywhere, so the share of Letter includes it. */
const usualPaperShare: ReportColumn = {
  get head() {
    return `report.column.${usualPaper()}-share` as const;
  },
  kind: "percent",
  value: (line) => share(line.a4 + (usualPaper() === "letter" ? line.letter : 0), pages(line)),
};
const scans: ReportColumn = { head: "report.column.scans", kind: "count", value: (line) => line.scans };
const copyShare: ReportColumn = {
  head: "report.column.copy-share",
  kind: "percent",
  value: (line) => share(line.copies, pages(line)),
};
const scanShare: ReportColumn = {
  head: "report.column.scan-share",
  kind: "percent",
  value: (line) => share(line.scans, pages(line) + line.scans),
};
const ofTotal: ReportColumn = {
  head: "report.column.of-total",
  kind: "percent",
  value: (line, { all }) => share(pages(line), pages(all)),
};
const charged: ReportColumn = { head: "report.column.charged", kind: "money", value: (line) => line.charged };

/** Who paid. People and budgets add up to what was charged; the establishment's part is at list price. */
export const payerColumns: readonly ReportColumn[] = [
  { head: "report.column.paid-by-people", kind: "money", value: (line) => line.charged - line.budgets },
  { head: "report.column.paid-by-budgets", kind: "money", value: (line) => line.budgets },
  { head: "report.column.paid-by-establishment", kind: "money", value: (line) => line.establishment },
];

/** Follows them in a period in which charges went to the suspense account, or left it. */
export const unpaidColumn: ReportColumn = {
  head: "report.column.unpaid",
  kind: "money",
  value: (line) => line.unpaid,
};

const jobs: ReportColumn = { head: "report.column.jobs", kind: "count", value: (line) => line.jobs };
const sheets: ReportColumn = { head: "report.column.sheets", kind: "count", value: (line) => line.sheets };

const pagesBefore: ReportColumn = {
  head: "report.column.total-before",
  kind: "count",
  value: (_, { before }) => before && pages(before),
};
const change: ReportColumn = {
  head: "report.column.change",
  kind: "count",
  value: (line, { before }) => before && pages(line) - pages(before),
};
const changeShare: ReportColumn = {
  head: "report.column.change-share",
  kind: "percent",
  value: (line, { before }) => (before && pages(before) !== 0 ? pages(line) / pages(before) - 1 : undefined),
};
const chargedBefore: ReportColumn = {
  head: "report.column.charged-before",
  kind: "money",
  value: (_, { before }) => before?.charged,
};

const lastPrint: ReportColumn = {
  head: "report.column.last-print",
  kind: "date",
  value: (line) => line.last,
};

const unprinted: ReportColumn = {
  head: "report.column.unprinted",
  kind: "count",
  saved: "not-released",
  value: (line) => line.unprinted,
};
const notReleased: ReportColumn = {
  head: "report.column.not-released",
  kind: "money",
  saved: "not-released",
  value: (line) => line.savedNotReleased,
};
const black: ReportColumn = {
  head: "report.column.black",
  kind: "money",
  saved: "black",
  value: (line) => line.savedBlack,
};
const twoSided: ReportColumn = {
  head: "report.column.two-sided",
  kind: "money",
  saved: "two-sided",
  value: (line) => line.savedTwoSided,
};
const cheaper: ReportColumn = {
  head: "report.column.cheaper",
  kind: "money",
  saved: "cheaper",
  value: (line) => line.savedCheaper,
};
const declined: ReportColumn = {
  head: "report.column.declined",
  kind: "count",
  saved: "declined",
  value: (line) => line.declined,
};
const saved: ReportColumn = {
  head: "report.column.saved",
  kind: "money",
  saved: "any",
  value: totalSavingsOf,
};
const savedSheets: ReportColumn = {
  head: "report.column.saved-sheets",
  kind: "count",
  saved: "any",
  value: (line) => line.savedSheets,
};
const sheetsNotReleased: ReportColumn = {
  head: "report.column.sheets-not-released",
  kind: "count",
  saved: "not-released",
  value: (line) => line.sheetsNotReleased,
};
const sheetsTwoSided: ReportColumn = {
  head: "report.column.sheets-two-sided",
  kind: "count",
  saved: "two-sided",
  value: (line) => line.sheetsTwoSided,
};
const sheetsSpared: ReportColumn = {
  head: "report.column.sheets-spared",
  kind: "count",
  value: (line) => line.twoSided / 2,
};

const trees: ReportColumn = {
  head: "report.column.trees",
  kind: "decimal",
  value: (line, { paper }) => line.sheets / paper.sheetsPerTree,
};
const energy: ReportColumn = {
  head: "report.column.energy",
  kind: "decimal",
  value: (line) => (line.sheets * energyOfSheet.wattHours) / 1000,
};
const carbon: ReportColumn = {
  head: "report.column.carbon",
  kind: "decimal",
  value: (line) => (line.sheets * carbonOfSheet.grams) / 1000,
};

const volume = {
  columns: [jobs, mono, color, total, sheets, colorShare, twoSidedShare, ofTotal, charged],
  namesPayers: true,
  bars: [mono, color],
} as const;

export const jobReportDefinitions: Readonly<Record<JobReportName, ReportDefinition>> = {
  departments: {
    by: "department",
    columns: [
      mono,
      color,
      total,
      scans,
      colorShare,
      twoSidedShare,
      usualPaperShare,
      copyShare,
      scanShare,
      ofTotal,
    ],
    namesPayers: true,
    bars: [mono, color],
  },
  users: { by: "user", ...volume },
  printers: { by: "printer", ...volume },
  activities: { by: "activity", ...volume },
  groups: { by: "group", ...volume },
  formats: { by: "format", ...volume },
  sources: { by: "source", ...volume },
  comparison: {
    by: "department",
    byAny: true,
    compares: true,
    columns: [total, pagesBefore, change, changeShare, charged, chargedBefore],
    bars: [total],
  },
  "largest-users": { by: "user", ...volume, maxLines: 20 },
  "rarely-used": {
    by: "printer",
    columns: [total, jobs, charged, lastPrint],
    bars: [],
    days: 90,
    fewerThan: 100,
  },
  savings: {
    by: "department",
    byAny: true,
    columns: [
      unprinted,
      notReleased,
      black,
      twoSided,
      cheaper,
      declined,
      saved,
      savedSheets,
      sheetsNotReleased,
      sheetsTwoSided,
    ],
    bars: [saved],
  },
  environment: {
    by: "department",
    byAny: true,
    columns: [total, sheets, sheetsSpared, trees, energy, carbon],
    bars: [sheets],
    notes: ["report.note.environment"],
  },
};
