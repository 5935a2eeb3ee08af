// Which of a report's columns its table shows together. Files have them all.
import type { Measures, ReportView } from "#features/reports/routes/reports.ts";
import { listColumnKeys } from "#features/reports/words/report-shapes.ts";
import type { ReportName } from "./report-address.ts";

export interface TableView {
  readonly name: keyof Measures | "payers";
  /** What the curve above the table shows. */
  readonly measure: keyof Measures;
  /** The keys of the columns, in order. Those that a report lacks are left out. */
  readonly columns: readonly string[];
  /** The column that orders the rows and gives the length of their bars. */
  readonly main: string;
  /** The column after which the bars stand, if it is not the main one. */
  readonly barAfter?: string;
}

const pageCounts = ["mono", "color", "total"] as const;
const shares = [
  "color-share",
  "two-sided-share",
  "a4-share",
  "letter-share",
  "copy-share",
  "scan-share",
] as const;
const moneySaved = ["not-released", "black", "two-sided", "cheaper"] as const;
const sheetsSaved = ["sheets-not-released", "sheets-two-sided"] as const;

/** Neighbouring columns that share a heading, under which their own headings are short. */
export const columnGroups = [
  { name: "pages", keys: pageCounts },
  { name: "shares", keys: shares },
  { name: "saved", keys: [...moneySaved, ...sheetsSaved] },
] as const;

/** The columns that mean nothing where nobody is charged. */
export const chargeColumns: readonly string[] = [
  "charged",
  "charged-before",
  "paid-by-people",
  "paid-by-budgets",
];

const payerColumns = ["paid-by-people", "paid-by-budgets", "paid-by-establishment", "unpaid"];
const costColumns = [
  "cost",
  "paid-by-people",
  "year-change",
  "pages",
  "color-part",
  "budget",
  "budget-spent",
  "budget-left",
];
const costViews: readonly TableView[] = [
  { name: "cost", measure: "cost", columns: costColumns, main: "cost" },
  { name: "pages", measure: "pages", columns: costColumns, main: "pages" },
  { name: "payers", measure: "cost", columns: ["cost", ...payerColumns], main: "cost" },
];

const savingViews: readonly TableView[] = [
  { name: "saved", measure: "saved", columns: ["saved", ...moneySaved, "declined"], main: "saved" },
  {
    name: "savedSheets",
    measure: "savedSheets",
    columns: ["saved-sheets", ...sheetsSaved, "unprinted"],
    main: "saved-sheets",
  },
];

const volumeViews: readonly TableView[] = [
  {
    name: "pages",
    measure: "pages",
    columns: ["jobs", ...pageCounts, "scans", "sheets", ...shares, "of-total"],
    main: "total",
    barAfter: "of-total",
  },
  {
    name: "payers",
    measure: "pages",
    columns: ["total", "charged", ...payerColumns],
    main: "total",
  },
];

/** Returns nothing for a report that has no curve, and shows all its columns at once. */
export function listViews(name: ReportName): readonly TableView[] {
  if (name === "costs") return costViews;
  if (name === "savings") return savingViews;
  // The views of volume must hide no column of the report, and need these two for their order and their bars.
  const keys = listColumnKeys(name);
  const fits = keys.every((key) => volumeViews.some(({ columns }) => columns.includes(key)));
  return fits && keys.includes("total") && keys.includes("of-total") ? volumeViews : [];
}

/** The volume by department has no column of money while people alone pay. */
export const hasColumns = ({ columns }: ReportView, view: TableView): boolean =>
  columns.some(({ key = "" }) => key !== view.main && view.columns.includes(key));
