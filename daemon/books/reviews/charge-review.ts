// Finds pages that earlier releases charged wrongly: to granted instead of own money, without VAT, or not at all.

import {
  type CommandId,
  chargeApprovalId,
  type JobId,
  type PriceName,
  type PrinterName,
  type RowId,
  refundCommandId,
  userAccount,
} from "#domain/ids.ts";
import { type PriceProfile, pricesAt } from "#domain/jobs/charges/price.ts";
import { amountDueFor, type PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import type { BookMistake } from "#domain/money/book-mistakes.ts";
import { ownPartOf, readFunding, userLegOf } from "#domain/money/charge-funding.ts";
import { type AuditRow, isMoneyRow, type JobRow, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import { divideRounded, money } from "#domain/money/money.ts";
import { sparedOwnMoney } from "#domain/money/moved-charge.ts";
import { chargeIdOf, orderOfCharge } from "#domain/money/refund-amount.ts";
import { vatIn } from "#domain/money/vat.ts";
import type { AuditChange } from "#domain/reports/audit-changes.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import { beginningOf } from "#runtime/days.ts";
import type { ReadStatement } from "../reports/own-balances.ts";
import type { Entry } from "../searches/entry-search.ts";

export interface ChargeBooks {
  entry(id: RowId): Entry | undefined;
  findCommand(id: CommandId): readonly Row[];
  findJob(id: JobId): JobRow | undefined;
  readonly statement: ReadStatement;
}

/** What the state knows and the rows do not say. */
export interface PricesAndOrders {
  profileOf(printer: PrinterName): PriceName | undefined;
  profile(name: PriceName): PriceProfile | undefined;
  orders(): readonly PrintRoomOrder[];
}

export const priceActs: readonly string[] = ["price set", "printer set"];

/** More rows than a person has while one grant runs. */
const maxRowsOfGrant = 2_000;

interface Suspect {
  readonly seq: number;
  readonly row: MoneyRow | JobRow;
  /** The VAT rate of payments at its time. */
  readonly paymentRate: number | undefined;
}

type Finding = Omit<BookMistake, "row" | "seq" | "at">;

const isUnpaidCopy = ({ review, price = money(0), charged }: JobRow): boolean =>
  (review === "copied-beyond-credit" || review === "copied-without-right") && price > charged;

const mayBeUnpaidOrder = ({ impressions, expected = 0, charged, price, offered }: JobRow): boolean =>
  impressions > 0 && impressions < expected && charged === 0 && price === undefined && !offered;

function isSuspect(row: Row): row is Suspect["row"] {
  if (row.kind === "job")
    return (
      row.user !== undefined && row.purse !== "establishment" && (isUnpaidCopy(row) || mayBeUnpaidOrder(row))
    );
  if (row.kind !== "charge" || row.purse !== undefined) return false;
  if (row.movedFrom !== undefined) return row.grants !== undefined;
  return orderOfCharge(row) !== undefined && !row.vat && !row.reservation;
}

export class ChargeReview {
  readonly #books: ChargeBooks;
  readonly #state: PricesAndOrders;
  /** Rows that are judged at each review, because a refund or an order's end changes the verdict. */
  readonly #suspects = new Map<RowId, Suspect>();
  readonly #priceChanges: AuditRow[] = [];

  constructor(books: ChargeBooks, state: PricesAndOrders) {
    this.#books = books;
    this.#state = state;
  }

  add(seq: number, row: Row, paymentRate: number | undefined): void {
    if (isSuspect(row)) this.#suspects.set(row.id, { seq, row, paymentRate });
    else if (row.kind === "audit" && priceActs.includes(row.act)) this.#priceChanges.push(row);
  }

  /** Yields once for each row that it judges, so that the caller can pause. */
  *mistakes(isCorrected: (mistake: BookMistake) => boolean): Generator<BookMistake | undefined> {
    if (this.#suspects.size === 0) return;
    const orders = Map.groupBy(this.#state.orders(), ({ job }) => job);
    for (const { seq, row, paymentRate } of this.#suspects.values()) {
      // An order that ended before the print left an ordinary job, which may have been ordered anew.
      const order =
        row.job &&
        orders.get(row.job)?.find(({ state, changedAt }) => state === "accepted" || changedAt >= row.at);
      const found = row.kind === "job" ? this.#judgeJob(row, order) : this.#judgeCharge(row, paymentRate);
      const mistake = found && { ...found, row: row.id, seq, at: row.at };
      const isOpen = mistake !== undefined && !isCorrected(mistake);
      if (!isOpen && order?.state !== "accepted") this.#suspects.delete(row.id);
      yield isOpen ? mistake : undefined;
    }
  }

  /** An operator who has approved, refunded or moved a job's charge has settled the matter. */
  #judgeJob(row: JobRow, order: PrintRoomOrder | undefined): Finding | undefined {
    const { job, charged, price = 0, impressions, expected = 1 } = row;
    if (this.#findRefund(row) || this.#books.findCommand(chargeApprovalId(job) as CommandId).length > 0)
      return undefined;
    if (isUnpaidCopy(row))
      return { kind: "copies-unpaid", amount: money(0 - charged), debit: money(price - charged) };
    if ((order?.state !== "canceled" && order?.state !== "refused") || order.charged) return undefined;
    const value = divideRounded(BigInt(order.price ?? 0) * BigInt(impressions), BigInt(expected));
    const debit = money(Math.min(amountDueFor(order), value - (order.offered?.amount ?? 0)));
    return debit > 0 ? { kind: "order-unpaid", amount: charged, debit } : undefined;
  }

  #judgeCharge(row: MoneyRow, paymentRate: number | undefined): Finding | undefined {
    const amount = money(userLegOf(row)?.amount ?? 0);
    const refunded = this.#findRefund(row)?.legs[0]?.amount ?? 0;
    if (row.movedFrom !== undefined) {
      const spared = sparedOwnMoney(row, refunded, (id) => this.#books.entry(id)?.row);
      const debit = money(spared && spared - this.#sumOwnSpentInstead(row));
      return debit > 0 ? { kind: "gift-as-own", amount, debit } : undefined;
    }
    const job = row.job && this.#books.findJob(row.job);
    const permille = job?.printer && this.#vatAt(job.printer, job.at);
    const { own, taxedWithPayments } = readFunding(row, paymentRate);
    // While payments bear VAT, only a row that names its taxed credit proves that the rest was not taxed.
    if (!permille || (paymentRate !== undefined && !row.prepaid)) return undefined;
    const ofOwn =
      own && Math.round(((own - totalAmount(taxedWithPayments)) * Math.max(0, own - refunded)) / own);
    const taxable = money(ofOwn + (paymentRate === undefined ? -amount - Math.max(own, refunded) : 0));
    return taxable > 0 ? { kind: "vat-missing", amount, vat: [vatIn(taxable, permille)] } : undefined;
  }

  /** Returns what own money paid later, while the grants that this charge used up would still have paid. */
  #sumOwnSpentInstead(charge: MoneyRow): number {
    const to = Math.max(...(charge.grants ?? []).map(({ next, zone }) => beginningOf(next, zone))) - 1;
    const later = this.#books
      .statement(userAccount(charge.user), { from: charge.at, to, limit: maxRowsOfGrant })
      .filter((row) => row.kind === "charge" && row.corrects === undefined && row.at > charge.at);
    return sumBy(later, (row) => Math.max(0, ownPartOf(row) - (this.#findRefund(row)?.legs[0]?.amount ?? 0)));
  }

  #findRefund({ job, ...row }: Suspect["row"]): MoneyRow | undefined {
    return job && this.#books.findCommand(refundCommandId(chargeIdOf({ ...row, job }))).find(isMoneyRow);
  }

  /** Returns the VAT rate that a printer's prices had: today's, unless the audit log has a later change. */
  #vatAt(printer: PrinterName, at: number): number | undefined {
    const findChange = (subject: string, field: "price" | "vat"): AuditChange | undefined =>
      this.#priceChanges
        .flatMap((row) => (row.at > at && row.subject === subject ? (row.changes ?? []) : []))
        .find((change) => change.field === field);
    const profile = String(findChange(printer, "price")?.before ?? this.#state.profileOf(printer) ?? "");
    const change = findChange(profile, "vat");
    const prices = this.#state.profile(profile as PriceName);
    return change ? Number(change.before ?? 0) : prices && pricesAt(prices, at).vat;
  }
}
