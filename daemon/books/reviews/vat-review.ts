// Finds payments, reversals and pay-outs whose recorded VAT differs from what the VAT rule at the time
// required, and rows with which an amount came to bear VAT twice or never.

import { defined } from "#domain/defined.ts";
import { paymentCreditCommandId, type RowId, rowId, type UserId } from "#domain/ids.ts";
import type { BookMistake } from "#domain/money/book-mistakes.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  addCreditPart,
  type CreditPart,
  removeCreditPart,
  sliceCreditParts,
  vatOfPayOut,
} from "#domain/money/taxed-credit.ts";
import {
  grossOf,
  listVat,
  mergeVat,
  negateVat,
  reversedVatIn,
  type Vat,
  vatBetween,
  vatIn,
} from "#domain/money/vat.ts";
import type { OwnBalanceChange } from "../reports/own-balances.ts";
import type { Entry } from "../searches/entry-search.ts";
import { TaxedOnceReview } from "./taxed-once-review.ts";

/** The VAT rate on payments from ledger row `seq` onwards. */
interface RatePeriod {
  readonly seq: number;
  /** Undefined if VAT was charged on prints instead of payments. */
  readonly permille: number | undefined;
}

/** Whether a row is an incoming payment, as opposed to a correction or reversal of one. */
export const isIncomingPayment = (row: MoneyRow): boolean =>
  row.kind === "top-up" && row.corrects === undefined && row.means !== "reversal";

export class VatReview {
  /** Ledger rows whose VAT is wrong. */
  readonly mistakes = new Map<RowId, BookMistake>();
  readonly #entry: (id: RowId) => Entry | undefined;
  readonly #periods: RatePeriod[] = [];
  readonly #credits = new Map<UserId, readonly CreditPart[]>();
  /** Amount reversed so far, by payment. */
  readonly #reversed = new Map<RowId, number>();
  readonly #once: TaxedOnceReview;
  /** Rows whose VAT should have been offset. Their reversal need not bear the rate that they were written with. */
  readonly #notOffset = new Set<RowId>();
  /** Set once payments were taxed at 0 %, which their rows do not tell from untaxed ones. */
  #hasExemptPayments = false;

  constructor(entry: (id: RowId) => Entry | undefined) {
    this.#entry = entry;
    this.#once = new TaxedOnceReview(entry, (seq) => this.rateAt(seq));
  }

  /** Nothing can be wrong until VAT has been due with payments. */
  get isActive(): boolean {
    return this.#periods.some(({ permille }) => permille !== undefined);
  }

  beginPeriod(seq: number, permille: number | undefined): void {
    this.#periods.push({ seq, permille });
    this.#hasExemptPayments ||= permille === 0;
  }

  /** Checks the next row of a person's account. Rows must be added in ledger order. */
  add(entry: Entry, change: OwnBalanceChange): void {
    const { seq, row } = entry;
    const amount = money(row.legs.find(({ n }) => n !== undefined)?.amount ?? 0);
    const written = listVat(row);
    const byRule = this.#computeDueVat(entry, amount);
    const due = byRule && !row.vatOffset ? byRule : written;
    const lacking = this.#hasExemptPayments ? 0 : this.#once.add(entry, grossOf(due), change);
    const place = { row: row.id, seq, at: row.at, amount };
    const vat = due === written ? [] : [...due, ...written.map(negateVat)];
    if (lacking === 0) {
      if (vat.length > 0)
        this.mistakes.set(row.id, { kind: row.vat ? "vat-rate" : "vat-missing", ...place, vat });
      return;
    }
    this.#notOffset.add(row.id);
    const offset = mergeVat([...vat, this.#taxLacking(money(lacking), due)]);
    if (offset.length > 0)
      this.mistakes.set(row.id, { kind: lacking < 0 ? "vat-twice" : "vat-missing", ...place, vat: offset });
  }

  /** Undoes the row's own VAT where that is the mistake. Otherwise the rate is the last one that payments had. */
  #taxLacking(lacking: Money, ofRow: readonly Vat[]): Vat {
    const { permille = 0 } =
      ofRow.find(({ net }) => net * lacking < 0) ?? this.#periods.findLast((period) => period.permille) ?? {};
    return lacking > 0 ? vatIn(lacking, permille) : reversedVatIn(money(-lacking), permille);
  }

  /** Returns the VAT that the row should have recorded, or undefined if the row is correct. */
  #computeDueVat(entry: Entry, amount: Money): readonly Vat[] | undefined {
    const { seq, row } = entry;
    const parts = this.#credits.get(row.user) ?? [];
    if (isIncomingPayment(row)) {
      const permille = this.#rateOf(entry);
      this.#credits.set(row.user, addCreditPart(parts, { amount, ...defined({ permille }) }));
      return permille && !row.vat ? [vatIn(amount, permille)] : undefined;
    }
    const payment =
      row.means === "reversal" && row.payment
        ? rowId(paymentCreditCommandId(row.payment), 0)
        : (row.till !== undefined || row.kind === "top-up") && row.corrects;
    if (payment) return this.#computeReversalVat(row, payment, amount);
    if (amount >= 0 || (row.means !== "pay-out" && row.till === undefined && row.voucher === undefined))
      return undefined;
    const taken = sliceCreditParts(parts, 0, -amount, undefined);
    this.#credits.set(row.user, taken.reduce(removeCreditPart, parts));
    const lacksVat = row.means === "pay-out" && !row.vat && !row.untaxed && this.rateAt(seq) !== undefined;
    return lacksVat ? vatOfPayOut(taken) : undefined;
  }

  #computeReversalVat(row: MoneyRow, payment: RowId, amount: Money): readonly Vat[] | undefined {
    const paid = this.#entry(payment);
    if (!paid) return undefined;
    const permille = this.#rateOf(paid);
    const before = this.#reversed.get(payment) ?? 0;
    this.#reversed.set(payment, before - amount);
    const parts = this.#credits.get(row.user) ?? [];
    const part = { amount: money(Math.abs(amount)), ...defined({ permille }) };
    this.#credits.set(row.user, amount < 0 ? removeCreditPart(parts, part) : addCreditPart(parts, part));
    if (paid.row.vatOffset || this.#notOffset.has(payment) || (row.vat?.permille ?? 0) === (permille ?? 0))
      return undefined;
    return permille ? [vatBetween(money(before - amount), money(before), permille)] : [];
  }

  /**
   * If a payment records no VAT rate and was made online, use the rate in force at the time. Only online
   * payments were ever written to the ledger without their VAT.
   */
  #rateOf({ seq, row }: Entry): number | undefined {
    return row.vat?.permille ?? (row.means === "online" ? this.rateAt(seq) : undefined);
  }

  rateAt(seq: number): number | undefined {
    return this.#periods.findLast((period) => period.seq < seq)?.permille;
  }
}
