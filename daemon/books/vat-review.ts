// Finds payments, and money that went back, whose rows bear other VAT than the rule of their day demands.
import type { BookMistake } from "../domain/book-mistakes.ts";
import { defined } from "../domain/defined.ts";
import { creditOf, type RowId, rowId, type UserId } from "../domain/ids.ts";
import type { MoneyRow } from "../domain/ledger.ts";
import { type Money, money, zero } from "../domain/money.ts";
import { addPart, type CreditPart, removePart, sliceParts, vatOfPayOut } from "../domain/taxed-credit.ts";
import { listVat, type Vat, vatBetween, vatIn } from "../domain/vat.ts";
import type { Entry } from "./entries.ts";

/** Rate of payments from a row of the ledger on. */
interface RatePeriod {
  readonly seq: number;
  /** Absent: VAT was due with prints. */
  readonly permille: number | undefined;
}

/** Says whether a row is money that came in, and no correction of an earlier one. */
export const isMoneyIn = (row: MoneyRow): boolean =>
  row.kind === "top-up" && row.corrects === undefined && row.means !== "reversal";

export class VatReview {
  /** Rows that still need their correcting entry. */
  readonly mistakes = new Map<RowId, BookMistake>();
  readonly #entry: (id: RowId) => Entry | undefined;
  readonly #periods: RatePeriod[] = [];
  readonly #credits = new Map<UserId, readonly CreditPart[]>();
  /** Sum that has gone back of each payment. */
  readonly #reversed = new Map<RowId, number>();

  constructor(entry: (id: RowId) => Entry | undefined) {
    this.#entry = entry;
  }

  beginPeriod(seq: number, permille: number | undefined): void {
    this.#periods.push({ seq, permille });
  }

  /** Takes the rows in the order of the ledger. */
  add({ seq, row }: Entry): void {
    if (this.#periods.length === 0) return;
    const amount = money(row.legs.find(({ n }) => n !== undefined)?.amount ?? 0);
    const due = this.#dueOf({ seq, row }, amount);
    const vat = due && difference(due, listVat(row));
    if (vat?.length)
      this.mistakes.set(row.id, {
        kind: row.vat ? "vat-rate" : "vat-missing",
        row: row.id,
        seq,
        at: row.at,
        amount,
        vat,
      });
  }

  /** undefined: the row is right as it is. */
  #dueOf(entry: Entry, amount: Money): readonly Vat[] | undefined {
    const { seq, row } = entry;
    const parts = this.#credits.get(row.user) ?? [];
    if (isMoneyIn(row)) {
      const permille = this.#rateOf(entry);
      this.#credits.set(row.user, addPart(parts, { amount, ...defined({ permille }) }));
      return permille && !row.vat ? [vatIn(amount, permille)] : undefined;
    }
    const payment =
      row.means === "reversal" && row.payment ? rowId(creditOf(row.payment), 0) : row.till && row.corrects;
    if (payment) return this.#dueOfReversal(row, payment, amount);
    if (amount >= 0 || (row.means !== "pay-out" && row.till === undefined && row.voucher === undefined))
      return undefined;
    const taken = sliceParts(parts, 0, -amount, undefined);
    this.#credits.set(row.user, taken.reduce(removePart, parts));
    const lacksVat = row.means === "pay-out" && !row.vat && !row.untaxed && this.#rateAt(seq) !== undefined;
    return lacksVat ? vatOfPayOut(taken) : undefined;
  }

  #dueOfReversal(row: MoneyRow, payment: RowId, amount: Money): readonly Vat[] | undefined {
    const paid = this.#entry(payment);
    if (!paid) return undefined;
    const permille = this.#rateOf(paid);
    const before = this.#reversed.get(payment) ?? 0;
    this.#reversed.set(payment, before - amount);
    const parts = this.#credits.get(row.user) ?? [];
    const part = { amount: money(Math.abs(amount)), ...defined({ permille }) };
    this.#credits.set(row.user, amount < 0 ? removePart(parts, part) : addPart(parts, part));
    if ((row.vat?.permille ?? 0) === (permille ?? 0)) return undefined;
    return permille ? [vatBetween(money(before - amount), money(before), permille)] : [];
  }

  /** Only payments on the web were written without their VAT: every other row names its own rate. */
  #rateOf({ seq, row }: Entry): number | undefined {
    return row.vat?.permille ?? (row.means === "online" ? this.#rateAt(seq) : undefined);
  }

  #rateAt(seq: number): number | undefined {
    return this.#periods.findLast((period) => period.seq < seq)?.permille;
  }
}

/** Returns what has to be added to the written VAT, by rate. */
function difference(due: readonly Vat[], written: readonly Vat[]): Vat[] {
  const opposite = written.map(({ permille, net, amount }) => ({
    permille,
    net: money(0 - net),
    amount: money(0 - amount),
  }));
  return [...due, ...opposite].filter(({ net, amount }) => net !== zero || amount !== zero);
}
