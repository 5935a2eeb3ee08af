// Checks the ledger for VAT and cash till mistakes that an accountant would reject. The first review reads
// the ledger rows of all payments and till operations, a slice at a time. Later reviews read only new rows.
import type { BookMistake } from "../domain/money/book-mistakes.ts";
import { type RowId, receiptCorrectionCommandId, vatCorrectionCommandId } from "../domain/ids.ts";
import { type AuditRow, isMoneyRow, isPosted, type Row } from "../domain/money/ledger.ts";
import { vatRuleSet } from "../domain/money/vat.ts";
import type { Entry } from "./entry-search.ts";
import type { BooksFile } from "./ledger-database.ts";
import { TillReview } from "./till-review.ts";
import { isIncomingPayment, VatReview } from "./vat-review.ts";

export interface NumberedRow {
  readonly seq: number;
  readonly row: Row;
}

export interface ReviewedBooks {
  readonly rows: number;
  /**
   * Returns rows after `after` up to and including `last`: at least the payment, till, VAT-rule and
   * correction rows.
   */
  rowsToReview(after: number, last: number): readonly NumberedRow[];
  entry(id: RowId): Entry | undefined;
}

export interface ReviewParts {
  readonly books: ReviewedBooks;
  /** The VAT rate on payments at a given time, if the state still records it. */
  readonly rateAt: (at: number) => number | undefined;
  /** Lets other work run. */
  readonly pause: () => Promise<void>;
}

/** Rows scanned before yielding to other work: about 10 ms if all are payments. */
const rowsPerSlice = 1_000;

/**
 * Reads the rows of a slice that the review needs. Jobs and charges, the bulk of the ledger, are not parsed.
 */
export function readRowsToReview(books: BooksFile, after: number, last: number): NumberedRow[] {
  const select = `SELECT seq, json FROM row WHERE seq > ? AND seq <= ? AND (kind IN ('top-up', 'adjustment', 'till')
    OR (kind = 'audit' AND (instr(json, ?) OR instr(id, ?) = 1 OR instr(id, ?) = 1))) ORDER BY seq`;
  const patterns = [
    JSON.stringify(vatRuleSet),
    vatCorrectionCommandId("" as RowId),
    receiptCorrectionCommandId("" as RowId),
  ];
  const found = books.guard(() => books.database.prepare(select).all(after, last, ...patterns));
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

  /** Lists the uncorrected mistakes, oldest first. Ledger errors are passed on. */
  async mistakes(): Promise<readonly BookMistake[]> {
    const last = this.#parts.books.rows;
    while (this.#seq < last)
      await (this.#running ??= this.#readNewRows().finally(() => (this.#running = undefined)));
    return [...this.#vat.mistakes.values(), ...this.#tills.mistakes].sort((a, b) => a.seq - b.seq);
  }

  async #readNewRows(): Promise<void> {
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
      const last = Math.min(from + rowsPerSlice, books.rows);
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

  /**
   * Returns the new VAT rate, given the audit row that records a change of the VAT rule. The audit row's text
   * may have been deleted after its retention period. In that case the rate is taken from the next payment
   * that records one reliably, or else from the VAT rules in the store.
   */
  async #rateOfRule(seq: number, { subject, detail = "", at }: AuditRow): Promise<number | undefined> {
    if (subject === "print") return undefined;
    if (subject === "payment" && detail !== "") return Math.round(Number.parseFloat(detail) * 10);
    for await (const { rows } of this.#slices(seq))
      for (const { row } of rows) {
        if (row.kind === "audit" && row.act === vatRuleSet) return undefined;
        if (isMoneyRow(row) && isIncomingPayment(row) && (row.vat || row.means !== "online"))
          return row.vat?.permille;
      }
    return this.#parts.rateAt(at);
  }
}
