// The rows in which machines count sides by paper size, and which paper a row of several sizes stands for.
import { isSameSize, type PaperSize, type SizeClass, sizeClass } from "../jobs/paper/paper-size.ts";
import { type CountedSize, countedSizes } from "./copier.ts";

/** `oversize` is what makers call "large": A3 and Ledger, or Legal at a machine that takes neither. */
export const mixedRows = ["oversize", "a3/ledger", "b4/legal", "a4/letter"] as const;
export type MixedRow = (typeof mixedRows)[number];
export type SizeRow = CountedSize | MixedRow;
export const sizeRows: readonly SizeRow[] = [...countedSizes, ...mixedRows];

/** What is known of a machine's papers. Lengths are in points. */
export interface MachinePapers {
  /** The papers in its trays. */
  readonly loaded: readonly PaperSize[];
  /** The papers that it offers as a printer. A print server's queue may offer fewer than the machine takes. */
  readonly offered?: readonly PaperSize[];
  /** The width of the widest paper that it takes. */
  readonly maxWidth?: number;
}

/** The paper that each mixed row stands for at one machine. */
export type RowPapers = Readonly<Record<MixedRow, SizeClass>>;

/** The width of ISO B4. Machines for A4 stay below it, also with their widest envelope. */
const minWideWidth = 708;
/** ISO B4 and JIS B4. */
const b4Sheets: readonly PaperSize[] = [
  [709, 1001],
  [729, 1032],
];

/**
 * A row stands for the paper that is loaded, or else for the one of the same family, metric or inch, as the
 * loaded ones. B4 costs more than Legal, so it is chosen only at a machine that is known to take it.
 */
export function judgeMixedRows({ loaded, offered = [], maxWidth }: MachinePapers): RowPapers {
  const sizes = new Set(loaded.map((paper) => sizeClass(...paper)));
  // The trays outweigh the stated width: a TASKalfa 6052ci states Legal as its largest while it holds Ledger.
  const isWide =
    Math.max(maxWidth ?? 0, ...[...loaded, ...offered].map((paper) => Math.min(...paper))) >= minWideWidth;
  const usesInches = (sizes.has("letter") || sizes.has("ledger")) && !sizes.has("a4");
  const double = !sizes.has("a3") && (sizes.has("ledger") || usesInches) ? "ledger" : "a3";
  const hasB4 = loaded.some((paper) => b4Sheets.some((sheet) => isSameSize(paper, sheet)));
  return {
    oversize: isWide || maxWidth === undefined ? double : "legal",
    "a3/ledger": double,
    "b4/legal": isWide && !sizes.has("legal") && (hasB4 || !usesInches) ? "large" : "legal",
    "a4/letter": usesInches ? "letter" : "a4",
  };
}

const isMixedRow = (row: SizeRow): row is MixedRow => mixedRows.some((each) => each === row);

export const paperOfRow = (row: SizeRow, papers: RowPapers = judgeMixedRows({ loaded: [] })): SizeClass =>
  isMixedRow(row) ? papers[row] : row;
