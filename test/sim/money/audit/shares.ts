// Checks that a member spends no more of a budget in a period than their share. What a cut-off box made is left out,
// because it may count to the period from which it was lent.
import type { MoneyRow } from "#domain/money/ledger.ts";
import { periodAt } from "./calendar.ts";
import { type Check, changeOfPurse, moneyRows, type Observation, type Report } from "./observations.ts";
import type { Records } from "./records.ts";

export class ShareCheck implements Check {
  /** What was spent, by member, budget and period. */
  readonly #spent = new Map<string, number>();
  /** The key in `#spent` of each charge. */
  readonly #keys = new Map<string, string>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking" || ["drain", "clear-suspense"].includes(observation.command.name))
      return;
    for (const row of moneyRows(observation.rows)) if (row.purse?.includes(":")) this.#post(row, row.purse);
  }

  #post(row: MoneyRow, budget: string): void {
    const share = this.#records.budgets.of(budget).current?.share;
    if (!share) return;
    if (row.kind === "charge")
      this.#keys.set(row.id, `${row.user} ${budget} ${periodAt(share.span, row.at).start}`);
    const key = this.#keys.get(row.id) ?? this.#keys.get(row.corrects ?? "");
    if (key === undefined) return;
    const spent = (this.#spent.get(key) ?? 0) - changeOfPurse(row);
    this.#spent.set(key, spent);
    if (spent > share.amount)
      this.#report("shares", `with row ${row.id}, ${row.user} spends ${spent} of a share of ${share.amount}`);
  }
}
