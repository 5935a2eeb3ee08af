// Parses a visible sheet of an ODS file into rows, a slice at a time (OpenDocument 1.3, part 3, section 9).
import { findDamage } from "./damage.ts";
import type { SheetChoice, SheetRow } from "./sheet.ts";
import { maxCellLength, maxColumns, maxRows, maxUnpackedBytes, SheetRefused } from "./sheet-limits.ts";
import type { ZipEntry } from "./workbook-archive.ts";
import { formatNumber } from "./workbook-formats.ts";
import { type Attributes, decode, walkPart, type XmlListener } from "./workbook-xml.ts";

/** Yields the rows that each slice of `content.xml` completes. */
export async function* readOpenDocumentRows(
  content: ZipEntry,
  { place = 0, onSheets }: SheetChoice,
): AsyncGenerator<readonly SheetRow[]> {
  if (content.size > maxUnpackedBytes) throw new SheetRefused("too-much");
  const listener = new ContentListener(place);
  for await (const _ of walkPart(content, listener)) yield listener.rows.splice(0);
  onSheets?.({ sheets: listener.sheets, hiddenSheets: listener.hiddenSheets });
  yield listener.rows;
}

/** Comments, drawings and former contents have texts that are not values of cells. */
const skippedElement = /^(?:annotation|shapes|frame|custom-shape|tracked-changes|dde-links)$/;

class ContentListener implements XmlListener {
  readonly rows: SheetRow[] = [];
  readonly sheets: string[] = [];
  readonly hiddenSheets: string[] = [];
  readonly #place: number;
  readonly #hiddenStyles = new Set<string | undefined>();
  #style: string | undefined;
  #isChosen = false;
  /** How deep the parser is within a skipped element. */
  #skipped = 0;
  #rowsBefore = 0;
  #row: Attributes = {};
  #column = 0;
  #cells: string[] = [];
  #cell: Attributes = {};
  #text = "";

  constructor(place: number) {
    this.#place = place;
  }

  open(name: string, getAttributes: () => Attributes): void {
    if (this.#skipped > 0 || skippedElement.test(name)) this.#skipped++;
    else if (name === "style") this.#style = getAttributes()["style:name"];
    else if (name === "table-properties" && getAttributes()["table:display"] === "false")
      this.#hiddenStyles.add(this.#style);
    else if (name === "table") this.#beginSheet(getAttributes());
    else if (name === "table-row") this.#row = getAttributes();
    else if (name.endsWith("table-cell")) [this.#cell, this.#text] = [getAttributes(), ""];
    else if (name === "s" || name === "tab" || name === "line-break") this.text(" ");
    else if (name === "p") this.text("\n");
  }

  text(text: string): void {
    if (!this.#isChosen || this.#skipped > 0) return;
    this.#text += text;
    if (this.#text.length > maxCellLength + 1) throw new SheetRefused("too-wide");
  }

  close(name: string): void {
    if (this.#skipped > 0) this.#skipped--;
    else if (!this.#isChosen) return;
    else if (name === "table") this.#isChosen = false;
    else if (name === "table-row") this.#endRow();
    else if (name.endsWith("table-cell"))
      this.#endCell(name === "table-cell" ? formatCell(this.#cell, this.#text.trim()) : "");
  }

  #beginSheet({ "table:name": name = "", "table:style-name": style }: Attributes): void {
    const isHidden = this.#hiddenStyles.has(style);
    this.#isChosen = !isHidden && this.sheets.length === this.#place;
    (isHidden ? this.hiddenSheets : this.sheets).push(decode(name));
  }

  #endCell(text: string): void {
    const start = this.#column;
    this.#column += Number(this.#cell["table:number-columns-repeated"] ?? 1);
    if (text === "") return;
    if (this.#column > maxColumns) throw new SheetRefused("far-cell");
    while (this.#cells.length < this.#column) this.#cells.push(this.#cells.length < start ? "" : text);
  }

  #endRow(): void {
    const { "table:number-rows-repeated": times = 1, "table:visibility": shown = "visible" } = this.#row;
    const cells = this.#cells.splice(0);
    for (let nth = 1; cells.length > 0 && nth <= Number(times); nth++) {
      if (this.rows.length > maxRows) throw new SheetRefused("too-large");
      this.rows.push({ row: this.#rowsBefore + nth, cells, ...(shown !== "visible" && { hidden: true }) });
    }
    this.#rowsBefore += Number(times);
    this.#column = 0;
  }
}

/** Numbers and dates are taken from the value, because the text is rounded and depends on the language. */
function formatCell(cell: Attributes, text: string): string {
  const { "office:value": value, "office:date-value": date, "office:boolean-value": answer } = cell;
  // A failed formula has the value 0 or none, and a format may fill up a code with zeros.
  if (findDamage(text, "other") || (/^0\d+$/.test(text) && Number(text) === Number(value))) return text;
  return value === undefined ? (date?.slice(0, 10) ?? answer ?? text) : formatNumber(Number(value));
}
