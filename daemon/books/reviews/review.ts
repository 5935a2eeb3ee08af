// Checks the ledger for mistakes that an accountant would reject: in VAT, tills, charges and write-offs. The first
// review reads the whole ledger, a slice at a time. Later reviews read only new rows.

import { creditCorrectionCommandId, type RowId, rowId, vatCorrectionCommandId } from "#domain/ids.ts";
import type { BookMistake } from "#domain/money/book-mistakes.ts";
import { userLegOf } from "#domain/money/charge-funding.ts";
import { type AuditRow, isMoneyRow, isPosted, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import { vatRuleSet } from "#domain/money/vat.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { BooksFile } from "../ledger-database.ts";
import { OwnBalances } from "../reports/own-balances.ts";
import { isOrderChargeSql } from "../schema.ts";
import { type ChargeBooks, ChargeReview, type PricesAndOrders, priceActs } from "./charge-review.ts";
import { TillReview } from "./till-review.ts";
import { isIncomingPayment, VatReview } from "./vat-review.ts";
import { WriteOffReview } from "./write-off-review.ts";

export interface NumberedRow {
  readonly seq: number;
  readonly row: Row;
}

export interface ReviewedBooks extends ChargeBooks {
  readonly rows: number;
  /** Returns rows after `after` up to and including `last`: at least those of `readRowsToReview`. */
  rowsToReview(after: number, last: number, withCharges: boolean): readonly NumberedRow[];
}

export interface ReviewParts {
  readonly books: ReviewedBooks;
  /** The VAT rate on payments at a given time, if the state still records it. */
  readonly rateAt: (at: number) => number | undefined;
  readonly state: PricesAndOrders;
}

/** Rows scanned before yielding to other work: about 10 ms if all are payments. */
const rowsPerSlice = 200;

/** Rows judged before yielding to other work. Each takes a few look-ups. */
const verdictsPerSlice = 100;

/**
 * Reads the rows of a slice that the review needs. Of jobs and charges, the bulk of the ledger, only unusual ones
 * are parsed, unless `withCharges` asks for all charges.
 */
export function readRowsToReview(
  books: BooksFile,
  after: number,
  last: number,
  withCharges: boolean,
): NumberedRow[] {
  const select = `SELECT seq, json FROM row WHERE seq > ? AND seq <= ? AND (
    kind IN ('top-up', 'adjustment', 'refund', 'till') OR (${isOrderChargeSql})
    OR (kind = 'charge' AND (? OR instr(json, '"movedFrom":')))
    OR (kind = 'job' AND (instr(json, '"review":"copied-') OR (instr(json, '"expected":') AND instr(json, '"evidence":'))))
    OR (kind = 'audit' AND (instr(json, '"corrects":') OR json_extract(json, '$.act') IN (SELECT value FROM json_each(?))))
    ) ORDER BY seq`;
  const acts = JSON.stringify([vatRuleSet, ...priceActs]);
  const found = books.guard(() => books.prepareOnce(select).all(after, last, Number(withCharges), acts));
  return found.map(({ seq, json }) => ({ seq: Number(seq), row: books.row(json) }));
}

const isVatRule = (row: Row): boolean => row.kind === "audit" && row.act === vatRuleSet;

export class BookReview {
  readonly #parts: ReviewParts;
  readonly #balances: OwnBalances;
  readonly #vat: VatReview;
  readonly #writeOffs: WriteOffReview;
  readonly #charges: ChargeReview;
  readonly #tills = new TillReview();
  /** The ids of the correcting entries. */
  readonly #corrections = new Set<RowId>();
  #seq = 0;
  #running: Promise<void> | undefined;

  constructor(parts: ReviewParts) {
    const { books, state } = parts;
    this.#parts = parts;
    this.#balances = new OwnBalances(books.statement);
    this.#vat = new VatReview((id) => books.entry(id));
    this.#writeOffs = new WriteOffReview((id) => books.entry(id));
    this.#charges = new ChargeReview(books, state);
  }

  /** Lists the uncorrected mistakes, oldest first. Ledger errors are passed on. */
  async mistakes(): Promise<readonly BookMistake[]> {
    const last = this.#parts.books.rows;
    while (this.#seq < last)
      await (this.#running ??= this.#readNewRows().finally(() => (this.#running = undefined)));
    const isCorrected = ({ row, vat }: BookMistake): boolean =>
      this.#corrections.has(rowId(vat ? vatCorrectionCommandId(row) : creditCorrectionCommandId(row), 0));
    const open = [...this.#vat.mistakes.values(), ...this.#writeOffs.mistakes].filter(
      (each) => !isCorrected(each),
    );
    let verdicts = 0;
    for (const mistake of this.#charges.mistakes(isCorrected)) {
      if (mistake) open.push(mistake);
      verdicts += 1;
      if (verdicts % verdictsPerSlice === 0) await yieldToEventLoop();
    }
    return [...open, ...this.#tills.mistakes].sort((a, b) => a.seq - b.seq);
  }

  async #readNewRows(): Promise<void> {
    for await (const { last, rows } of this.#slices(this.#seq)) {
      for (const { seq, row } of rows) {
        if (isMoneyRow(row)) await this.#addToAccount(seq, row);
        else if (row.kind === "audit") await this.#addAudit(seq, row);
        if (isPosted(row) && row.till) this.#tills.add(seq, row, row.till);
        this.#charges.add(seq, row, this.#vat.rateAt(seq));
        this.#seq = seq;
      }
      this.#seq = last;
    }
  }

  async *#slices(after: number): AsyncGenerator<{ last: number; rows: readonly NumberedRow[] }> {
    const { books } = this.#parts;
    for (let from = after; from < books.rows;) {
      if (from > after) await yieldToEventLoop();
      const last = Math.min(from + rowsPerSlice, books.rows);
      const rows = books.rowsToReview(from, last, this.#vat.isActive);
      const mayBeginVat = !this.#vat.isActive && rows.some(({ row }) => isVatRule(row));
      yield { last, rows: mayBeginVat ? books.rowsToReview(from, last, true) : rows };
      from = last;
    }
  }

  async #addAudit(seq: number, row: AuditRow): Promise<void> {
    if (isVatRule(row)) this.#vat.beginPeriod(seq, await this.#rateOfRule(seq, row));
    if (row.corrects === undefined) return;
    if (row.receipt === undefined) this.#corrections.add(row.id);
    else this.#tills.noteCorrection(row.corrects);
  }

  async #addToAccount(seq: number, row: MoneyRow): Promise<void> {
    const concernsWriteOff = this.#writeOffs.needs(row);
    if (!userLegOf(row) || !(this.#vat.isActive || concernsWriteOff)) return;
    const change = await this.#balances.around(row);
    if (this.#vat.isActive) this.#vat.add({ seq, row }, change);
    if (concernsWriteOff) this.#writeOffs.add({ seq, row }, change);
  }

  /**
   * Returns the new VAT rate, given the audit row that records a change of the VAT rule. The audit row's text
   * may have been deleted after its retention period. In that case the rate is taken from the next payment
   * that records one reliably, or else from the VAT rules in the store.
   */
  async #rateOfRule(seq: number, { subject, detail = "", at }: AuditRow): Promise<number | undefined> {
    if (subject === "print") return undefined;
    if (subject === "payment" && detail !== "") return Math.round(Number.parseFloat(detail) * 10);
    if (this.#parts.rateAt(at) === 0) return 0;
    for await (const { rows } of this.#slices(seq))
      for (const { row } of rows) {
        if (isVatRule(row)) return undefined;
        if (
          isMoneyRow(row) &&
          isIncomingPayment(row) &&
          !row.vatOffset &&
          (row.vat || row.means !== "online")
        )
          return row.vat?.permille;
      }
    return this.#parts.rateAt(at);
  }
}
