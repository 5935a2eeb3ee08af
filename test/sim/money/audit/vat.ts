// Checks that every incoming payment carries the VAT rate in force on the day of payment, and that a reversal
// carries the same rate as the ledger row being reversed.
import type { MoneyRow } from "#domain/money/ledger.ts";
import {
  type Check,
  commandIdOf,
  creditIn,
  legOn,
  moneyRows,
  type Observation,
  type Report,
} from "./observations.ts";
import type { Records } from "./records.ts";

const rateOf = (row: MoneyRow): number => row.vat?.permille ?? 0;
const taxedIn = ({ vat }: MoneyRow): number => (vat ? vat.net + vat.amount : 0);

export class VatCheck implements Check {
  /**
   * For each payment, the time of the oldest cluster state that the box could have used when taking it. This
   * matters because a box that is cut off from the cluster applies the last VAT rule that it received.
   */
  readonly #knownAt = new Map<string, number>();
  /** The first ledger row that credited each online payment. */
  readonly #credits = new Map<string, MoneyRow>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind === "request") {
      const { command, knownAt } = observation;
      if (command.name === "top-up" && command.id && !this.#knownAt.has(command.id))
        this.#knownAt.set(command.id, knownAt);
    }
    if (observation.kind !== "booking") return;
    for (const row of moneyRows(observation.rows)) {
      const named = this.#rowNamedBy(row);
      const isLate = observation.command.name === "drain";
      if (row.kind === "charge") continue;
      if (row.vatOffset || named?.vatOffset) this.#checkOffset(row);
      else if (named?.kind === "charge") this.#checkRefund(row, named);
      else if (named) this.#expect(row, [rateOf(named)], `the rate of ${named.id}`);
      else if (row.kind === "top-up") this.#expect(row, this.#ratesOf(row, isLate), "the rate of its day");
      if (row.payment && !named) this.#credits.set(row.payment, row);
    }
  }

  /** Money that meets a debt of the other rule is taxed like that debt, which needs a change of the rule. */
  #checkOffset(row: MoneyRow): void {
    const rates = new Set(this.#records.paymentVat.during(0, Number.MAX_SAFE_INTEGER));
    if (rates.size < 2 || Math.abs(taxedIn(row)) > Math.abs(creditIn(row)))
      this.#report("vat", `row ${row.id} offsets VAT on ${taxedIn(row)} that no debt explains`);
  }

  #rowNamedBy({ corrects, payment }: MoneyRow): MoneyRow | undefined {
    if (payment !== undefined) return this.#credits.get(payment);
    const row = corrects && this.#records.rows.get(corrects);
    return row ? moneyRows([row])[0] : undefined;
  }

  #ratesOf(row: MoneyRow, isLate: boolean): readonly number[] {
    return this.#records.paymentVat.during(
      isLate ? (this.#knownAt.get(commandIdOf(row)) ?? row.at) : row.at,
      row.at,
    );
  }

  /**
   * Checks a refund's VAT. A charge may be only partly taxed, because credit that was taxed when paid in is
   * not taxed again.
   */
  #checkRefund(refund: MoneyRow, charge: MoneyRow): void {
    const untaxed = -creditIn(charge) - taxedIn(charge);
    const taxed = -taxedIn(refund);
    if (taxed > Math.min(creditIn(refund), taxedIn(charge)) || taxed < creditIn(refund) - untaxed)
      this.#report(
        "vat",
        `refund ${refund.id} of ${creditIn(refund)} takes VAT out of ${taxed}, and its charge bore it on ${taxedIn(charge)}`,
      );
    else if (taxed !== 0) this.#expect(refund, [rateOf(charge)], `the rate of ${charge.id}`, -taxed);
  }

  #expect(
    row: MoneyRow,
    rates: readonly number[],
    why: string,
    gross = creditIn(row) + legOn(row, "suspense"),
  ): void {
    const rate = rateOf(row);
    if (gross === 0) return;
    if (!rates.includes(rate))
      return this.#report(
        "vat",
        `row ${row.id} carries ${rate} ‰ of VAT, and ${why} is ${rates.join(" or ")} ‰`,
      );
    if (!row.vat) return;
    const { net, amount } = row.vat;
    if (net + amount !== gross || Math.abs(amount - (gross * rate) / (1000 + rate)) > 1)
      this.#report("vat", `row ${row.id} splits ${gross} into ${net} and ${amount} of VAT at ${rate} ‰`);
  }
}
