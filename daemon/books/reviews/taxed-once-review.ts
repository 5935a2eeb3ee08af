// Finds the rows with which an amount came to bear VAT twice or never. For each person it follows the advance: the
// amount that has borne VAT, less what was sold. That must lie between zero and the person's own balance. Where a
// row does not say how its money was taxed, the advance is a range, so only what the rows prove is found.

import type { RowId, UserId } from "#domain/ids.ts";
import { ownPartOf, readFunding, userLegOf } from "#domain/money/charge-funding.ts";
import { joiningActPrefix, type MoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { orderOfCharge } from "#domain/money/refund-amount.ts";
import { totalAmount } from "#domain/sum.ts";
import type { OwnBalanceChange } from "../reports/own-balances.ts";
import type { Entry } from "../searches/entry-search.ts";

type Range = readonly [min: number, max: number];

const upTo = (amount: number): Range => [Math.min(0, amount), Math.max(0, amount)];
const exactly = (amount: number): Range => [amount, amount];
const clamp = (value: number, [min, max]: Range): number => Math.min(max, Math.max(min, value));

/** Earlier releases rounded each part of a refund by itself. */
const roundingTolerance = 3;

export class TaxedOnceReview {
  readonly #entry: (id: RowId) => Entry | undefined;
  readonly #rateAt: (seq: number) => number | undefined;
  readonly #people = new Map<UserId, { readonly own: number; readonly advance: Range }>();
  /** How much of the last transfer had borne VAT. The recipient's row follows the giver's. */
  #transferred: Range = [0, 0];

  constructor(entry: (id: RowId) => Entry | undefined, rateAt: (seq: number) => number | undefined) {
    this.#entry = entry;
    this.#rateAt = rateAt;
  }

  /**
   * Follows the next row, of which the amount `taxed` bears VAT. Returns the amount that lacks VAT with this row,
   * negative if it bears VAT twice, and goes on as if that were corrected.
   */
  add(entry: Entry, taxed: number, { before, after }: OwnBalanceChange): number {
    const { row } = entry;
    const known = this.#people.get(row.user) ?? {
      own: userLegOf(row)?.n === 1 ? 0 : before,
      advance: exactly(0),
    };
    // Balances that do not follow from each other prove nothing.
    const [min, max] = known.own === before ? known.advance : upTo(before);
    const [least, most] = this.#changeWithoutVat(entry, taxed, after - before);
    if (row.means === "transfer" && after < before)
      this.#transferred = [Math.max(0, min - after), Math.min(before - after, max)];
    const [low, high] = [min + taxed + least, max + taxed + most];
    const advance = [clamp(low, upTo(after)), clamp(high, upTo(after))] as const;
    this.#people.set(row.user, { own: after, advance });
    const lacking = Math.max(0, advance[1] - high) + Math.min(0, advance[0] - low);
    return Math.abs(lacking) > roundingTolerance ? lacking : 0;
  }

  #changeWithoutVat({ seq, row }: Entry, taxed: number, moved: number): Range {
    switch (movementOfRow(row)) {
      case "charge": {
        if (row.vat)
          return exactly(-taxed - Math.max(totalAmount(row.prepaid ?? []), ownPartOf(row) - taxed));
        // The rest was either taxed with its payment, or sold at a rate of 0.
        return [moved, -totalAmount(readFunding(row, this.#rateAt(seq)).taxedWithPayments)];
      }
      case "refund":
        return this.#undoneSale(row, moved);
      case "transfer":
        // A joining also transfers debts.
        return moved > 0 && !row.id.startsWith(joiningActPrefix) ? this.#transferred : upTo(moved);
      case "top-up":
      case "till-payment":
      case "online-payment":
      case "voucher-payment":
      case "chargeback":
      case "pay-out":
      case "till-pay-out":
      case "voucher-pay-out":
        return exactly(0);
      default:
        return upTo(moved);
    }
  }

  #undoneSale(refund: MoneyRow, ownBack: number): Range {
    const amount = userLegOf(refund)?.amount ?? 0;
    const charge = refund.corrects && this.#entry(refund.corrects);
    if (!charge) return upTo(amount);
    const { own, taxedWithPayments, areGrantsTaxed } = readFunding(charge.row, this.#rateAt(charge.seq));
    if (charge.row.vat) return exactly(areGrantsTaxed ? amount : ownBack);
    const least = Math.max(0, Math.min(own, ownBack) - own + totalAmount(taxedWithPayments));
    // An order's charge may show no VAT although a later correction added it, so its whole refund may bear VAT.
    return [least, orderOfCharge(charge.row) ? amount : ownBack];
  }
}
