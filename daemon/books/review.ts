// Reviews the ledger for rows that an accountant would refuse. The first review reads all payments and lines of tills, a slice at a
// time; each later one only the rows that came since.
import type { BookMistake } from "../domain/book-mistakes.ts";
import { correctionOf, receiptCorrectionOf, type RowId } from "../domain/ids.ts";
import { type AuditRow, isMoneyRow, isPosted, type Row } from "../domain/ledger.ts";
import { vatRuleSet } from "../domain/vat.ts";
import type { BooksFile } from "./books.ts";
import type { Entry } from "./entries.ts";
import { TillReview } from "./till-review.ts";
import { isMoneyIn, VatReview } from "./vat-review.ts";

export interface NumberedRow {
  readonly seq: number;
  readonly row: Row;
}

export interface ReviewedBooks {
  readonly rows: number;
  /** Rows after `after` up to and with `last`: at least those of payments, tills, the rule of VAT and corrections. */
  rowsToReview(after: number, last: number): readonly NumberedRow[];
  entry(id: RowId): Entry | undefined;
}

export interface ReviewParts {
  readonly books: ReviewedBooks;
  /** Rate of payments at a time, as far as the state remembers. */
  readonly rateAt: (at: number) => number | undefined;
  /** Lets other work run. */
  readonly pause: () => Promise<void>;
}

/** Rows passed before other work runs: some 10 ms where all of them are payments. */
const slice = 1_000;

/** Reads the rows of a slice that a review needs. Jobs and charges, which are most, are not parsed. */
export function rowsToReview(books: BooksFile, after: number, last: number): NumberedRow[] {
  const select = `SELECT seq, json FROM row WHERE seq > ? AND seq <= ? AND (kind IN ('top-up', 'adjustment', 'till')
    OR (kind = 'audit' AND (instr(json, ?) OR instr(id, ?) = 1 OR instr(id, ?) = 1))) ORDER BY seq`;
  const marks = [JSON.stringify(vatRuleSet), correctionOf("" as RowId), receiptCorrectionOf("" as RowId)];
  const found = books.guard(() => books.database.prepare(select).all(after, last, ...marks));
  return found.map(({ seq, json }) => ({ seq: Number(seq), row: books.row(json) }));
}

export class BookReview {
  readonly #parts: ReviewParts;
  readonly #vat: VatReview;
  readonly #tills = new TillReview();
  #seq = 0;
  #running: Promise<void> | undefined;

  constructor(parts: ReviewParts) {
    this.#parts = parts;
    this.#vat = new VatReview((id) => parts.books.entry(id));
  }

  /** Lists the mistakes that are not corrected, oldest first. Throws what the ledger throws. */
  async mistakes(): Promise<readonly BookMistake[]> {
    const last = this.#parts.books.rows;
    while (this.#seq < last)
      await (this.#running ??= this.#readOn().finally(() => (this.#running = undefined)));
    return [...this.#vat.mistakes.values(), ...this.#tills.mistakes].sort((a, b) => a.seq - b.seq);
  }

  async #readOn(): Promise<void> {
    for await (const { last, rows } of this.#slices(this.#seq)) {
      for (const { seq, row } of rows) {
        if (row.kind === "audit" && row.act === vatRuleSet)
          this.#vat.beginPeriod(seq, await this.#rateOfRule(seq, row));
        else this.#add(seq, row);
        this.#seq = seq;
      }
      this.#seq = last;
    }
  }

  async *#slices(after: number): AsyncGenerator<{ last: number; rows: readonly NumberedRow[] }> {
    const { books, pause } = this.#parts;
    for (let from = after; from < books.rows; ) {
      if (from > after) await pause();
      const last = Math.min(from + slice, books.rows);
      yield { last, rows: books.rowsToReview(from, last) };
      from = last;
    }
  }

  #add(seq: number, row: Row): void {
    if (row.kind === "audit" && row.corrects !== undefined) {
      if (row.receipt === undefined) this.#vat.mistakes.delete(row.corrects);
      else this.#tills.noteCorrection(row.corrects);
    }
    if (isMoneyRow(row) && (row.kind === "top-up" || row.kind === "adjustment")) this.#vat.add({ seq, row });
    if (isPosted(row) && row.till) this.#tills.add(seq, row, row.till);
  }

  /** Retention deletes the words of a rule's row. Its rate is then that of the next payment at another door, or the one that still holds. */
  async #rateOfRule(seq: number, { subject, detail = "", at }: AuditRow): Promise<number | undefined> {
    if (subject === "print") return undefined;
    if (subject === "payment" && detail !== "") return Math.round(Number.parseFloat(detail) * 10);
    for await (const { rows } of this.#slices(seq))
      for (const { row } of rows) {
        if (row.kind === "audit" && row.act === vatRuleSet) return undefined;
        if (isMoneyRow(row) && isMoneyIn(row) && (row.vat || row.means !== "online"))
          return row.vat?.permille;
      }
    return this.#parts.rateAt(at);
  }
}
