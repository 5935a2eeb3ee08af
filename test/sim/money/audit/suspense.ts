// Checks that a row leaves the suspense account once and whole, to its own payer or as a write-off, and that the
// product lists exactly the rows that are still there.
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Check, legOn, moneyRows, type Observation, type Report } from "./observations.ts";

export class SuspenseCheck implements Check {
  readonly #open = new Map<string, MoneyRow>();
  readonly #report: (text: string) => void;

  constructor(report: Report) {
    this.#report = (text) => report("suspense", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "reports") {
      const listed = observation.suspended.map(({ id, amount }) => `${id} ${amount}`).join(", ");
      const due = [...this.#open.values()].map((row) => `${row.id} ${legOn(row, "suspense")}`).join(", ");
      if (listed !== due) this.#report(`the list has "${listed}", and the ledger "${due}"`);
    }
    if (observation.kind !== "booking") return;
    for (const row of observation.rows)
      if (row.kind === "audit" && row.act === "in suspense" && row.detail?.startsWith("entry "))
        this.#report(`a journal is not booked whole: ${row.detail}`);
    for (const row of moneyRows(observation.rows).filter((each) => legOn(each, "suspense") !== 0))
      if (observation.command.name === "clear-suspense") this.#checkClearing(row);
      else this.#open.set(row.id, row);
  }

  #checkClearing(row: MoneyRow): void {
    const suspended = this.#open.get(row.corrects ?? "");
    if (!suspended || legOn(suspended, "suspense") + legOn(row, "suspense") !== 0)
      return this.#report(`row ${row.id} clears ${legOn(row, "suspense")} that are not in suspense`);
    if (row.user !== suspended.user || (row.kind === "charge" && row.purse !== suspended.purse))
      this.#report(`row ${row.id} has another payer than ${suspended.id}`);
    this.#open.delete(suspended.id);
  }
}
