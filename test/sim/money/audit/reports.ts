// Checks that every sum of money in a report is the sum of the ledger's legs in its period, and that the reports of
// a whole life count all the paper that came out.
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { ReportLine, ReportSums } from "#domain/reports/report.ts";
import {
  accountOfPurse,
  type Check,
  changeOfPurse,
  creditIn,
  legOn,
  moneyRows,
  type Observation,
  type Report,
  type Reports,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";

const isForPages = ({ kind }: MoneyRow): boolean => kind === "charge" || kind === "refund";
const paidIn = (row: MoneyRow): number => creditIn(row) + legOn(row, "suspense");

const sumCosts = (rows: readonly MoneyRow[]): Pick<ReportSums, "charged" | "budgets" | "unpaid"> => ({
  charged: -sum(rows.map(changeOfPurse)),
  budgets: -sum(rows.filter(({ purse }) => purse).map(changeOfPurse)),
  unpaid: -sum(rows.map((row) => legOn(row, "suspense"))),
});

const sumLines = (lines: readonly ReportLine[], prefix: string): number =>
  sum(lines.filter(({ key }) => key.startsWith(prefix)).map(({ charged }) => charged));

export class ReportCheck implements Check {
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "reports") return;
    const { from, to, jobs, takings } = observation;
    const since = moneyRows([...this.#records.rows.values()]).filter(({ at }) => at >= from);
    const rows = since.filter(({ at }) => at < to);
    for (const report of jobs) this.#checkJobReport(report, rows.filter(isForPages));
    this.#checkTransactions(observation, rows);
    this.#checkBudgets(observation, since.filter(isForPages));
    if (from === 0)
      for (const total of [takings, ...jobs.map((report) => report.total)]) this.#checkPaper(total);
  }

  #checkJobReport({ by, lines, total }: Reports["jobs"][number], rows: readonly MoneyRow[]): void {
    const { guests, endings } = this.#records;
    const lastMoves = new Map(rows.filter(({ movedFrom }) => movedFrom).map((row) => [row.job, row]));
    const keyOf = (row: MoneyRow): string => {
      // An activity is the whole job's, so its other charges follow the one that was moved.
      if (by === "activity") return (lastMoves.get(row.job) ?? row).activity ?? "";
      // Reports name no guest, but only a job's row says that its owner is one.
      return by === "user" && guests.has(row.user) && endings.has(row.job ?? "") ? "" : (row[by] ?? "");
    };
    this.#checkCosts(`the total by ${by}`, total, rows);
    for (const key of new Set([...lines.map((line) => line.key), ...rows.map(keyOf)]))
      this.#checkCosts(
        `the ${by} "${key}"`,
        lines.find((line) => line.key === key),
        rows.filter((row) => keyOf(row) === key),
      );
  }

  #checkCosts(line: string, shown: ReportSums | undefined, rows: readonly MoneyRow[]): void {
    const due = sumCosts(rows);
    for (const field of ["charged", "budgets", "unpaid"] as const)
      this.#expect(`${field} of ${line}`, shown?.[field] ?? 0, due[field]);
  }

  /** An undo counts on the day on which the money came, unless it moves that money or finds its month closed. */
  #dateTakings(row: MoneyRow): number {
    const { rows } = this.#records;
    const isPayment = row.kind === "top-up" || row.means === "pay-out";
    if (!isPayment || !row.corrects || rows.has(`moved.${row.corrects}/0`)) return row.at;
    const { at } = rows.get(row.corrects.replace(/^(?:moved\.)*(.*?\/\d+)(?:\/0)*$/, "$1")) ?? row;
    for (const earlier of rows.values()) {
      if (earlier === row) break;
      if (earlier.kind === "audit" && at < (earlier.closing?.to ?? 0)) return row.at;
    }
    return at;
  }

  #checkTransactions(
    { from, to, transactions, takings, payments: lines }: Reports,
    rows: readonly MoneyRow[],
  ): void {
    const payments = sum(rows.filter(({ kind }) => kind === "top-up").map(paidIn));
    const moneyLegs = moneyRows([...this.#records.rows.values()])
      .filter(({ kind }) => kind === "top-up" || kind === "adjustment")
      .filter((row) => this.#dateTakings(row) >= from && this.#dateTakings(row) < to)
      .flatMap(({ legs }) => legs.filter(({ account }) => /^(till\..*|cash|online|payouts)$/.test(account)));
    this.#expect(
      "the takings of the period",
      sum(lines.map(({ taken, returned }) => taken - returned)),
      sum(moneyLegs.map(({ amount }) => -amount)),
    );
    this.#expect("the charges of the period", takings.charged, sumCosts(rows.filter(isForPages)).charged);
    this.#expect("the transactions of kind top-up", sumLines(transactions, "top-up"), payments);
    for (const kind of ["charge", "refund", "adjustment"]) {
      const due = sum(rows.filter((row) => row.kind === kind).map(changeOfPurse));
      this.#expect(`the transactions of kind ${kind}`, sumLines(transactions, kind), due);
    }
  }

  #checkBudgets({ budgets, to }: Reports, since: readonly MoneyRow[]): void {
    for (const account of this.#records.budgets.names.map((name) => accountOfPurse(name))) {
      const rows = since.filter((row) => legOn(row, account) !== 0);
      const shown = budgets.find(({ key }) => key === account);
      this.#expect(
        `the spending of ${account}`,
        shown?.charged ?? 0,
        sumCosts(rows.filter(({ at }) => at < to)).charged,
      );
      for (const [user, own] of Map.groupBy(shown ? rows : [], (row) => row.user)) {
        const spent = shown?.spenders.find((spender) => spender.user === user)?.amount ?? 0;
        this.#expect(`what ${user} spent of ${account}`, spent, sumCosts(own).charged);
      }
    }
  }

  #checkPaper({ mono, color }: Pick<ReportSums, "mono" | "color">): void {
    const output = [...this.#records.output.values()];
    this.#expect("the number of sides", mono + color, sum(output.map(({ sides }) => sides)));
    this.#expect("the number of colour sides", color, sum(output.map(({ colorSides }) => colorSides)));
  }

  #expect(what: string, shown: number, due: number): void {
    if (shown !== due) this.#report("reports", `${what} is reported as ${shown}, not ${due}`);
  }
}
