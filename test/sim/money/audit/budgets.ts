// Checks that a budget receives only allocations, refills and refunds, pays only charges, and never pays more
// than it had when the pages were made, unless it is without limit. Each period is refilled once.
import type { Refill } from "#domain/limits/budget.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { Command } from "#state/commands.ts";
import { periodAt } from "./calendar.ts";
import {
  accountOfPurse,
  type Check,
  commandIdOf,
  legOn,
  moneyRows,
  type Observation,
  type Report,
  type RunQuery,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";

/** The only account that each kind of row may pair with a budget. */
const contraAccounts: Readonly<Record<string, string>> = {
  adjustment: "allocations",
  charge: "revenue",
  refund: "revenue",
};

function countPeriods({ span }: Refill, from: number, to: number): number {
  let periods = 0;
  for (let at = from; at <= to; at = periodAt(span, at).end) periods += 1;
  return periods;
}

export class BudgetCheck implements Check {
  readonly #balances = new Map<string, number>();
  /** For each budget, the start of the first period that has had no refill. */
  readonly #refillFrom = new Map<string, number>();
  /** Prints in suspense that an administrator charged to a budget. They may take money that a job has reserved. */
  readonly #cleared: { readonly budget: string; readonly amount: number; readonly at: number }[] = [];
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of moneyRows(observation.rows))
      for (const budget of this.#records.budgets.names)
        if (legOn(row, accountOfPurse(budget)) !== 0) this.#post(budget, row, observation.command);
  }

  atRest(ask: RunQuery): void {
    const standings = ask({ name: "budgets" }).flatMap(({ owner }) => ask({ name: "budget", owner }) ?? []);
    for (const { budget, balance, reserved } of standings) {
      const name = `${budget.owner.kind}:${budget.owner.name}`;
      const booked = this.#balances.get(name) ?? 0;
      if (balance !== booked || reserved !== 0)
        this.#report(
          "budgets",
          `${name} is shown ${balance}, ${reserved} reserved, and the rows say ${booked}`,
        );
    }
  }

  #post(budget: string, row: MoneyRow, command: Command): void {
    const amount = legOn(row, accountOfPurse(budget));
    const before = this.#balances.get(budget) ?? 0;
    const terms = this.#records.budgets.of(budget);
    this.#balances.set(budget, before + amount);
    const contra =
      command.name === "clear-suspense" && row.kind === "charge" ? "suspense" : contraAccounts[row.kind];
    if (legOn(row, contra ?? "") !== -amount || row.legs.length !== 2 || row.vat)
      this.#report("budgets", `row ${row.id} moves money of ${budget} as a ${row.kind} may not`);
    const mayOverspend =
      row.kind === "charge" &&
      (terms.versions.some(({ value }) => value?.unlimited) || this.#isLate(budget, row, command));
    if (amount < 0 && before + this.#sumClearedMeanwhile(budget, row) + amount < 0 && !mayOverspend)
      this.#report("budgets", `row ${row.id} takes ${-amount} from ${budget}, which has ${before}`);
    if (contra === "suspense") this.#cleared.push({ budget, amount: -amount, at: this.#records.now() });
    if (row.kind !== "adjustment") return;
    if (command.name !== "allocate-budget" || commandIdOf(row) !== command.id)
      this.#checkRefill(budget, row, before);
    else if (amount !== command.amount)
      this.#report("budgets", `row ${row.id} allocates ${amount}, not ${command.amount}`);
  }

  /**
   * Tells whether a charge comes after a cut, for pages that the budget had the money for when they were made. Others
   * may have spent it since: copies, orders and the plan for a cut need no allowance, and a dead box has lost its own.
   */
  #isLate(budget: string, row: MoneyRow, { name }: Command): boolean {
    const { windows, balances, budgets } = this.#records;
    const { start = 0, end = 0, isCutOff } = windows.get(row.job ?? "") ?? {};
    const account = accountOfPurse(budget);
    // A cut-off box counts on the refills that are due.
    const { amount = 0, ceiling = amount } = budgets.of(budget).current?.refill ?? {};
    const known = Math.max(ceiling, ...balances.of(account).during(start, end));
    return (isCutOff || name === "drain" || name === "clear-suspense") && -legOn(row, account) <= known;
  }

  /** Returns how much of a budget went to prints in suspense since this row's job reserved its price. */
  #sumClearedMeanwhile(budget: string, { job }: MoneyRow): number {
    const { start = Number.POSITIVE_INFINITY } = this.#records.windows.get(job ?? "") ?? {};
    return sum(this.#cleared.map((each) => (each.budget === budget && each.at >= start ? each.amount : 0)));
  }

  /** Checks a refill. Periods in which the budget was full leave no row, so their number is an upper bound. */
  #checkRefill(budget: string, row: MoneyRow, before: number): void {
    const { current, versions } = this.#records.budgets.of(budget);
    const refill = current?.refill;
    const amount = legOn(row, accountOfPurse(budget));
    if (!refill) return this.#report("budgets", `row ${row.id} refills ${budget}, which has no refill`);
    const from = this.#refillFrom.get(budget) ?? versions.find(({ value }) => value?.refill)?.from ?? 0;
    const periods = countPeriods(refill, from, row.at);
    this.#refillFrom.set(budget, periodAt(refill.span, row.at).end);
    const dueAfter = (count: number): number =>
      refill.way === "fill-up"
        ? refill.amount - before
        : Math.min(count * refill.amount, (refill.ceiling ?? Number.POSITIVE_INFINITY) - before);
    if (periods === 0) this.#report("budgets", `row ${row.id} refills ${budget} twice in one period`);
    else if (amount < dueAfter(1) || amount > dueAfter(periods))
      this.#report(
        "budgets",
        `row ${row.id} refills ${budget} by ${amount} from ${before}, against its terms`,
      );
  }
}
