// Lays out a table: its columns as wide as their texts need, and its head again on each page.
import { sumAll } from "#domain/sum.ts";
import {
  type Block,
  columns,
  drawing,
  keepWithNext,
  type ParagraphStyle,
  paragraph,
  space,
  stack,
} from "./blocks.ts";
import { splitIntoWords } from "./line-breaks.ts";
import { faint, ink, type Paper, type Pen, type TextStyle } from "./paper.ts";

export interface TableColumn extends Pick<TextStyle, "align"> {
  /** By default, what its texts need. Columns that "fill" also share the room that is left. */
  readonly width?: number | "fill";
}

/** A cell that is a block has no say in the width of its column. */
export type TableRow = readonly (string | Block)[];

export interface Table {
  readonly columns: readonly TableColumn[];
  readonly head?: TableRow;
  readonly rows: readonly TableRow[];
  readonly total?: TableRow;
  readonly style?: ParagraphStyle;
  readonly headStyle?: TextStyle;
  /** The lines between the rows. By default they are thin, with a stronger one below the head. */
  readonly rules?: Pen | "none";
  /** The space above and below each row's text. */
  readonly padding?: number;
}

interface StyledRow {
  readonly cells: TableRow;
  readonly style: ParagraphStyle;
}

const gap = 14;
const rowRule: Pen = { color: faint, width: 0.5 };
const headRule: Pen = { color: ink, width: 1 };
/** A wider word is broken, so that it does not squeeze the other columns. */
const maxWordWidth = 160;

export function layOutTable(table: Table): Block {
  const { style = {}, headStyle = { isBold: true }, rules, padding = 2.25 } = table;
  const heads = table.head ? [{ cells: table.head, style: { ...style, ...headStyle } }] : [];
  const body: StyledRow[] = table.rows.map((cells) => ({ cells, style }));
  if (table.total) body.push({ cells: table.total, style: { ...style, isBold: true } });
  const rule = (pen: Pen): Block =>
    rules === "none"
      ? space(0)
      : drawing((rules ?? pen).width, (paper, { x, y, width }) =>
          paper.stroke(`M${x} ${y}h${width}`, rules ?? pen),
        );
  return (paper, width) => {
    const { fitted, scale } = fitColumns(paper, table.columns, [...heads, ...body], width);
    const size = (style.size ?? paper.textSize) * scale;
    const layOutRow = (row: StyledRow): Block => {
      const cells = fitted.map(({ width: cellWidth, align = "left" }, i) => {
        const cell = row.cells[i] ?? "";
        return {
          width: cellWidth,
          block: typeof cell === "string" ? paragraph(cell, { ...row.style, size, align }) : cell,
        };
      });
      return stack([keepWithNext(space(padding)), columns(cells, gap), space(padding)]);
    };
    const head = keepWithNext(stack(heads.flatMap((row) => [layOutRow(row), rule(headRule)])))(paper, width);
    const rows = body.flatMap((row, i) => [
      ...(i === 0 ? [] : [keepWithNext(rule(rowRule))]),
      layOutRow(row),
    ]);
    return [...head, ...stack(rows)(paper, width).map((strip) => ({ ...strip, head }))];
  };
}

/** Returns the widths of a column's widest word and of its widest text. */
function measureColumn(
  paper: Paper,
  rows: readonly StyledRow[],
  column: number,
): { min: number; max: number } {
  let min = 0;
  let max = 0;
  for (const { cells, style } of rows) {
    const cell = cells[column];
    if (typeof cell !== "string") continue;
    const pieces = paper.typeset(cell, style);
    const width = paper.measure(pieces);
    max = Math.max(max, width);
    if (width > min) for (const word of splitIntoWords(pieces)) min = Math.max(min, paper.measure(word));
  }
  return { min: Math.min(min, maxWordWidth), max };
}

/** Shares the width among the columns. If not even their words fit, the text must shrink by `scale`. */
function fitColumns(
  paper: Paper,
  wanted: readonly TableColumn[],
  rows: readonly StyledRow[],
  fullWidth: number,
): { fitted: (TableColumn & { width: number })[]; scale: number } {
  const room = fullWidth - gap * (wanted.length - 1);
  const measured = wanted.map((column, i) => ({
    column,
    ...(typeof column.width === "number"
      ? { min: column.width, max: column.width }
      : measureColumn(paper, rows, i)),
  }));
  const narrowest = sumAll(measured.map(({ min }) => min));
  const widest = sumAll(measured.map(({ max }) => max));
  const scale = Math.min(1, room / narrowest);
  const filling = wanted.filter(({ width }) => width === "fill").length;
  const widthOf = ({ column, min, max }: (typeof measured)[number]): number => {
    if (narrowest >= room) return min * scale;
    if (widest > room) return min + ((max - min) * (room - narrowest)) / (widest - narrowest);
    return column.width === "fill" ? max + (room - widest) / filling : max;
  };
  return { fitted: measured.map((each) => ({ ...each.column, width: widthOf(each) })), scale };
}
