// Takes erased people out of the list files that a box keeps, so that the files neither name them nor bring
// them back.
import { Readable } from "node:stream";
import type { ErasedPeople } from "#books/index.ts";
import type { Core } from "#core.ts";
import { readListSheet } from "#features/lists/index.ts";
import { rowsInTurns } from "#runtime/sheets/rows-in-turns.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import { findErasedRows } from "./erased-rows.ts";
import type { ListFiles } from "./list-files.ts";
import { type ListOptions, listOptions } from "./list-options.ts";
import { toListChoices } from "./list-reader.ts";
import type { RowIdDeps } from "./list-row-ids.ts";
import { isSourceProblem } from "./source-problem.ts";

interface ListEraserParts extends RowIdDeps, Pick<Core, "log" | "currency"> {}

type Cells = SheetRow["cells"];

export class ListEraser {
  readonly #parts: ListEraserParts;
  readonly #files: ListFiles;
  /** For each file, the latest erasure that it has been searched for. */
  readonly #searchedUpTo = new Map<string, number>();

  constructor(parts: ListEraserParts, files: ListFiles) {
    this.#parts = parts;
    this.#files = files;
  }

  /** Searches each file that is older than an erasure, also one that no source reads any more. */
  async erase(erased: ErasedPeople): Promise<void> {
    for (const { file, at } of await this.#files.list()) {
      if (at > erased.latest || this.#searchedUpTo.get(file) === erased.latest) continue;
      if (await this.#eraseFrom(file, erased, at)) this.#searchedUpTo.set(file, erased.latest);
      else this.#parts.log.warn("a list cannot be read, and may still name an erased person", { file });
    }
  }

  /** Returns false if the file cannot be read. */
  async #eraseFrom(file: string, erased: ErasedPeople, at: number): Promise<boolean> {
    const { accounting, clock, currency } = this.#parts;
    const found = await this.#files.read(file);
    if (isSourceProblem(found)) return false;
    const source = accounting
      .query({ name: "sources" })
      .find(({ options }) => listOptions.safeParse(options).data?.file === file);
    const options: Partial<ListOptions> = listOptions.safeParse(source?.options).data ?? {};
    const sheet = await readListSheet(Readable.from([found.bytes]), clock, toListChoices(options, currency));
    if (typeof sheet === "string") return sheet === "empty";
    const { list, rows } = sheet;
    const fields = list.columns.map(({ field }) => field);
    const firstRow = list.rows[0]?.row ?? Number.POSITIVE_INFINITY;
    // No row of a list of activities is a person's.
    const theirs = options.holds
      ? new Set<number>()
      : await findErasedRows(this.#parts, list, { ...options, source: source?.name }, erased, at);
    // The name columns of other rows stay as they are: they may be a namesake's.
    const clean = (cell: string, i: number): string =>
      fields[i] === undefined || fields[i] === "comment" ? erased.cutOutOf(cell, at, "label") : cell;
    let kept: Cells[] = [];
    let isChanged = false;
    for await (const { row, cells, hidden } of rowsInTurns(rows)) {
      const isTheirs = theirs.has(row);
      const cleaned =
        row >= firstRow ? cells.map(clean) : cells.map((cell) => erased.cutOutOf(cell, at, "label"));
      isChanged ||= isTheirs || cleaned.some((cell, i) => cell !== cells[i]);
      // A header that is chosen by its number has to stay on its row. Row 1 names the separator.
      if (options.headerRow && row === list.headerRow) kept = Array.from({ length: row - 2 }, () => []);
      // CSV cannot hide a row, so its credit would be booked.
      if (!isTheirs)
        kept.push(
          hidden && row >= firstRow
            ? cleaned.map((cell, i) => (fields[i] === "credit" ? "" : cell))
            : cleaned,
        );
    }
    // The box drops a workbook's other sheets, because it cannot tell which people they mention.
    const hasOtherSheets = sheet.sheets.length + sheet.hiddenSheets.length > 1;
    if (isChanged || hasOtherSheets) await this.#files.rewrite(file, found, formatList(kept));
    if (hasOtherSheets)
      this.#parts.log.warn("an erasure kept only the sheet of a workbook that is read", { file });
    return true;
  }
}

/**
 * Writes rows as CSV that is read back as the same cells. Nothing is put before a cell that looks like a formula,
 * since that would change its value.
 */
function formatList(rows: readonly Cells[]): Uint8Array {
  const quote = (cell: string): string =>
    /[";\r\n]|^\s|\s$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
  return Buffer.from(`\ufeffsep=;\r\n${rows.map((cells) => `${cells.map(quote).join(";")}\r\n`).join("")}`);
}
