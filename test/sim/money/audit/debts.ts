// Checks that copies beyond the credit are a debt, that the person and the desk see it, and that nothing is released
// on credit until it is paid or forgiven.
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { Command } from "#state/commands.ts";
import {
  type Answer,
  type Check,
  creditIn,
  firstPartOf,
  legOn,
  moneyRows,
  type Observation,
  type Report,
  type RunQuery,
  refusalOf,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";

export class DebtCheck implements Check {
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("debts", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "answer" && !observation.isCutOff && !refusalOf(observation.outcome))
      this.#checkRelease(observation);
    if (observation.kind !== "booking") return;
    const rows = moneyRows(observation.rows);
    if (observation.command.name === "settle-debt") this.#checkSettling(observation.command, rows);
    for (const { id, job = "", suspense, purse } of rows)
      if (suspense && !purse && this.#records.copies.has(job))
        this.#report(`the copies of row ${id} are nobody's debt`);
  }

  atRest(ask: RunQuery): void {
    const records = this.#records;
    const { debtors } = ask({ name: "debtors", all: true, limit: 1_000 });
    for (const user of records.logins.keys()) {
      const { debt = 0, grants = [] } = ask({ name: "user-credit", user }) ?? {};
      const due = Math.max(0, sum(grants.map(({ amount }) => amount)) - records.balanceOf(user));
      const listed = debtors.find(({ id }) => id === user)?.amount ?? 0;
      if (debt !== due || listed !== due)
        this.#report(`${user} owes ${due}, is shown ${debt}, and is listed with ${listed}`);
    }
  }

  #checkRelease({ command, outcome, sentAt }: Answer): void {
    const { owners, orders, balances, overdrafts, now } = this.#records;
    if (command.name !== "reserve" || orders.has(command.job)) return;
    const { total, purse } = (outcome as ReservationAnswer).quote;
    const user = owners.get(firstPartOf(command.job)) ?? "";
    const credit = sum(
      [balances.of(`user.${user}`), overdrafts.of(user)].map((each) =>
        Math.max(...each.during(sentAt, now())),
      ),
    );
    if (!purse && total > Math.max(0, credit))
      this.#report(`${user} may print for ${total} with a credit of ${credit}`);
  }

  #checkSettling({ id, how, amount }: Command<"settle-debt">, rows: readonly MoneyRow[]): void {
    const source = how === "paid" ? "cash" : "write-offs";
    if (!rows.some((row) => creditIn(row) === amount && legOn(row, source) === -amount))
      this.#report(`${id} does not take ${amount} from ${source}`);
  }
}
