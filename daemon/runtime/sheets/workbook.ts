// Parses a visible sheet of an XLSX file into rows, a slice at a time. Libraries for XLSX hold a whole sheet
// in memory, several times over.
import { findDamage } from "./damage.ts";
import type { SheetChoice, SheetRow } from "./sheet.ts";
import { maxColumns, maxLines, SheetRefused } from "./sheet-limits.ts";
import type { ZipEntry } from "./workbook-archive.ts";
import {
  exactDigits,
  type FirstYear,
  formatDate,
  formatDuration,
  formatNumber,
  type NumberFormat,
  readNumberFormats,
} from "./workbook-formats.ts";
import { findWorkbookParts } from "./workbook-parts.ts";
import { CellText, readSharedTexts } from "./workbook-texts.ts";
import { type Attributes, walkPart, type XmlListener } from "./workbook-xml.ts";

/** What the values of cells refer to. */
interface Workbook {
  readonly sharedText: (index: number) => string;
  readonly formats: readonly NumberFormat[];
  readonly firstYear: FirstYear;
}

/** Yields the rows that each slice of the sheet completes. Throws if the file is damaged or too large. */
export async function* readWorkbookRows(
  entries: ReadonlyMap<string, ZipEntry>,
  choice: SheetChoice,
): AsyncGenerator<readonly SheetRow[]> {
  const { sheet, texts, styles, firstYear } = await findWorkbookParts(entries, choice);
  const listener = new SheetListener({
    firstYear,
    formats: await readNumberFormats(styles),
    sharedText: await readSharedTexts(texts),
  });
  for await (const _ of walkPart(sheet, listener)) yield listener.rows.splice(0);
  yield listener.rows;
}

/** The characters that the rows of one slice may have. A few bytes of XML can refer to a long shared text. */
const maxPendingLength = 8 * 1024 * 1024;

/** Turns the tags of a sheet into rows. A row or a cell without an address follows the one before it. */
class SheetListener implements XmlListener {
  readonly rows: SheetRow[] = [];
  readonly #workbook: Workbook;
  readonly #value = new CellText();
  #isInData = false;
  #row = 0;
  #isHidden = false;
  #hasFormula = false;
  #column = 0;
  #cells: string[] = [];
  #cell: Attributes | undefined;
  #pendingLength = 0;

  constructor(workbook: Workbook) {
    this.#workbook = workbook;
  }

  open(name: string, getAttributes: () => Attributes): void {
    if (name === "f") this.#hasFormula = true;
    if (this.#cell) this.#value.open(name);
    else if (name === "sheetData") this.#isInData = true;
    else if (this.#isInData && name === "row") this.#beginRow(getAttributes());
    else if (this.#isInData && name === "c") this.#cell = getAttributes();
  }

  text(text: string): void {
    if (this.#cell) this.#value.text(text);
  }

  close(name: string): void {
    if (this.#cell && name === "c") this.#endCell(this.#cell);
    else if (this.#cell) this.#value.close(name);
    else if (name === "sheetData") this.#isInData = false;
    else if (name === "row" && this.#cells.length > 0)
      this.rows.push({
        row: this.#row,
        cells: this.#cells.splice(0),
        ...(this.#isHidden && { hidden: true }),
      });
  }

  #beginRow({ r: address, hidden, ht: height }: Attributes): void {
    const row = address === undefined ? this.#row + 1 : Number(address);
    if (row > maxLines) throw new SheetRefused("far-cell");
    if (!Number.isInteger(row) || row <= this.#row || this.#cells.length > 0)
      throw new Error("a row is out of place");
    if (this.rows.length === 0) this.#pendingLength = 0;
    this.#row = row;
    this.#isHidden = hidden === "1" || hidden === "true" || height === "0";
    this.#column = 0;
  }

  #endCell(cell: Attributes): void {
    const column = cell["r"] === undefined ? this.#column + 1 : columnNumberOf(cell["r"]);
    if (column <= this.#column || column <= this.#cells.length) throw new Error("a cell is out of place");
    this.#cell = undefined;
    this.#column = column;
    // A formula that was saved without its result must not pass for an empty cell.
    const missing = this.#hasFormula && cell["t"] !== "str" ? "#N/A" : "";
    const text = formatCell(this.#value.take(), cell, this.#workbook) || missing;
    this.#hasFormula = false;
    if (text === "") return;
    if (column > maxColumns)
      throw new SheetRefused(this.#cells.length === maxColumns ? "too-wide" : "far-cell");
    this.#pendingLength += text.length + column - this.#cells.length;
    if (this.#pendingLength > maxPendingLength) throw new SheetRefused("too-much");
    while (this.#cells.length < column - 1) this.#cells.push("");
    this.#cells.push(text);
  }
}

/** Returns 28 for the address AB7. */
function columnNumberOf(address: string): number {
  let column = 0;
  for (let at = 0; address.charCodeAt(at) >= 65 && address.charCodeAt(at) <= 90; at++)
    column = column * 26 + address.charCodeAt(at) - 64;
  return column;
}

/** Writes a cell's value as text. */
function formatCell(value: string, { t: type = "n", s: style }: Attributes, workbook: Workbook): string {
  if (value === "") return "";
  // Newer versions of Excel have errors of their own, such as #BUSY!.
  if (type === "e") return findDamage(value, "other") ? value : "#VALUE!";
  if (type === "s") return workbook.sharedText(Number(value));
  if (type === "str" || type === "inlineStr") return value;
  if (type === "b" && (value === "0" || value === "1")) return String(value === "1");
  if (type === "d") return formatIsoDate(value);
  const number = Number(value);
  const format =
    (style ? workbook.formats[Number(style)] : "number") ?? (style === "0" ? "number" : undefined);
  if (type !== "n" || Number.isNaN(number) || format === undefined)
    throw new Error("a cell is not understood");
  if (format === "date") return formatDate(number, workbook.firstYear);
  if (format === "duration") return formatDuration(number);
  if (format !== "number" && Number.isInteger(number) && number >= 0 && number < 10 ** exactDigits)
    return String(number).padStart(format, "0");
  return formatNumber(number);
}

/** Keeps the day as it is written, whatever the box's time zone. A time alone, or a duration, stays whole. */
const formatIsoDate = (value: string): string => /^\d{4}-\d\d-\d\d/.exec(value)?.[0] ?? value;
