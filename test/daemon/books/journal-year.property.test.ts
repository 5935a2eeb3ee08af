// Holds the bookkeeper's journal against seeded ledgers: random rows, and those of the simulated school.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dateAt } from "#domain/calendar.ts";
import { nextMonth, previousMonth } from "#domain/money/closed-month.ts";
import type { EntryLine, JournalYear } from "#domain/money/journal-entries.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { listVat } from "#domain/money/vat.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import { MoneySimulation } from "#test/sim/money/simulation.ts";
import { Chance } from "#test/sim/random.ts";
import { WrittenLedger } from "./journal-fixtures.ts";

const halfCent = 50;

function assertNumberedAndBalanced({ lines }: JournalYear, where: string): void {
  for (const [i, [number, postings]] of [...Map.groupBy(lines, (line) => line.number)].entries()) {
    assert.equal(number, i + 1, where);
    assert.equal(totalAmount(postings), 0, `${where}, entry ${number}`);
    assert.ok(
      postings.every(({ amount }) => amount !== 0 && amount % 100 === 0),
      where,
    );
  }
}

const assertNear = (journal: number, ledger: number, tolerance: number, where: string): void =>
  assert.ok(
    Math.abs(journal - ledger) <= tolerance,
    `${where}: ${journal} in the journal, ${ledger} in the ledger`,
  );

const budgets = Array.from({ length: 12 }, (_, n) => `budget.activity.a${n}`);
const movements = [
  ["top-up", "online", 1],
  ["top-up", "till.desk", 1],
  ["charge", "revenue", -1],
  ["charge", "revenue", -1],
  ["refund", "revenue", 1],
  ["adjustment", "write-offs", 1],
  ["adjustment", "lottery", -1],
] as const;

/** The ledger's account of the roles that do not have its name. */
const ledgerAccounts: Partial<Record<EntryLine["role"], string>> = {
  credit: "user.ann",
  debts: "user.ann",
  cash: "till.desk",
  sales: "revenue",
  recharged: "revenue",
};

test("over 15 months, entries balance, numbers have no gaps, closed months stay, and accounts follow the ledger to a cent", () => {
  for (let seed = 1; seed <= 4; seed++) {
    const chance = new Chance(seed);
    const ledger = new WrittenLedger();
    ledger.set({ firstMonth: 1 + chance.below(12) });
    const years = new Map<string, JournalYear>();
    const lines: EntryLine[] = [];
    for (let month = "2026-01"; month <= "2027-03"; month = nextMonth(month)) {
      const where = `seed ${seed}, ${month}`;
      for (let n = chance.below(25); n > 0; n--) {
        ledger.month = chance.pick([
          month,
          month,
          nextMonth(month),
          years.size > 0 ? previousMonth(month) : month,
        ]);
        const [kind, contra, sign] = chance.pick(movements);
        const amount = sign * chance.pick([49, 50, 150, 1 + chance.below(9_999)]);
        const account = contra === "revenue" && chance.is(0.5) ? chance.pick(budgets) : "user.ann";
        ledger.post(kind, { [account]: amount, [contra]: -amount });
      }
      ledger.close(month);
      const year = ledger.read(month);
      years.set(month, year);
      assertNumberedAndBalanced(year, where);
      lines.push(...year.lines.filter((line) => line.month === month));
      const end = Date.parse(`${nextMonth(month)}-01`);
      const legs = ledger.rows.filter(isMoneyRow).flatMap((row) => (row.at < end ? row.legs : []));
      for (const [account, exact] of Map.groupBy(legs, (leg): string => leg.account)) {
        const posted = lines.filter(
          ({ role, detail }) => (ledgerAccounts[role] ?? (detail || role)) === account,
        );
        const roles = account === "user.ann" || account === "revenue" ? 2 : 1;
        assertNear(totalAmount(posted), totalAmount(exact), roles * halfCent, `${where}, ${account}`);
      }
    }
    const [month, year] = chance.pick([...years]);
    assert.deepEqual(ledger.read(month), year, `seed ${seed}`);
  }
});

test("a simulated school's journal knows every movement, and ends with its people's credit, gifts, debts and VAT", async () => {
  for (const seed of [2, 4]) {
    const simulation = new MoneySimulation({ seed });
    await simulation.run();
    const { site } = simulation;
    const ledger = new WrittenLedger();
    ledger.rows.push(...site.ledger.rows.filter((row) => row.kind !== "audit"));
    const rows = ledger.rows.filter(isMoneyRow);
    ledger.set();
    const last = dateAt(site.now, "UTC").slice(0, 7);
    for (let month = dateAt(rows[0]?.at ?? 0, "UTC").slice(0, 7); month <= last; month = nextMonth(month))
      ledger.close(month);
    const year = ledger.read(last);
    assertNumberedAndBalanced(year, `seed ${seed}`);
    const { credit = 0, debts = 0, "free-credit": free = 0, vat = 0, unknown } = year.balances;
    assert.equal(unknown, undefined, `seed ${seed}`);
    const accounts = [...new Set(rows.map(({ user }) => user))].flatMap(
      (user) => site.office.query({ name: "user-credit", user }) ?? [],
    );
    const own = accounts.map((each) => each.balance - totalAmount(each.grants));
    assertNear(
      credit,
      sumBy(own, (amount) => Math.max(0, amount)),
      halfCent,
      `seed ${seed}, credit`,
    );
    assertNear(
      debts,
      sumBy(own, (amount) => Math.min(0, amount)),
      halfCent,
      `seed ${seed}, debts`,
    );
    assertNear(
      free,
      sumBy(accounts, (each) => totalAmount(each.grants)),
      halfCent,
      `seed ${seed}, gifts`,
    );
    const taxes = rows.flatMap(listVat);
    const rates = new Set(taxes.map(({ permille }) => permille)).size;
    assertNear(vat, totalAmount(taxes), rates * halfCent, `seed ${seed}, VAT`);
  }
});
