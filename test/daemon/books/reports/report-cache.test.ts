// Tests that reports from cached sums equal reports from the whole ledger, for any period and after the
// ledger was replaced.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { computePeriodSums, listBudgetLines } from "#books/reports/cost-queries.ts";
import { ReportSumsFile } from "#books/reports/report-cache.ts";
import { computeReport, computeTransactionsReport, toRowRange } from "#books/reports/report-queries.ts";
import { listSizeLines } from "#books/reports/size-sums.ts";
import type { UserId } from "#domain/ids.ts";
import type { Row } from "#domain/money/ledger.ts";
import { reportKeys } from "#domain/reports/report.ts";

const dayMs = 24 * 60 * 60_000;
const startTime = Date.UTC(2025, 8, 1);

/** Returns a seeded pseudo-random generator (Numerical Recipes' constants). */
function createRandom(seed: number): (max: number) => number {
  let state = seed;
  return (max) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * max);
  };
}

/**
 * Generates the ledger rows of a job and its charge. Some jobs lack the details for reports, as in older
 * ledgers; some were never printed; and some are refunded later.
 */
function rowsOf(chance: (max: number) => number, n: number): Row[] {
  const at = startTime + chance(400 * dayMs);
  const [mono, color] = chance(8) === 0 ? [0, 0] : [chance(20), chance(3)];
  const common = { by: { kind: "box", name: "b" }, box: "b", user: `u${chance(30)}`, login: "x" };
  const amount = 100 * (mono + color);
  const account = n % 3 === 0 ? `budget.department.d${n % 2}` : common.user;
  const charge = {
    ...common,
    kind: "charge",
    id: `settle.r${n}/0`,
    at,
    reservation: `r${n}`,
    job: `j${n}`,
    legs: [
      { account, currency: "money", amount: -amount },
      { account: "revenue", currency: "money", amount },
    ],
  };
  const job = {
    ...common,
    kind: "job",
    id: `job.j${n}/0`,
    at,
    job: `j${n}`,
    number: n,
    spoolBox: "b",
    queue: "q",
    named: "x",
    strength: "named",
    title: "",
    ended: mono + color > 0 ? "completed" : "canceled",
    impressions: mono + color,
    impressionsColor: color,
    expected: 3,
    sheets: mono + color,
    charged: amount,
    reservation: `r${n}`,
    printer: `p${chance(4)}`,
    ...(chance(9) === 0
      ? {}
      : {
          report: {
            groups: ["a", "b"].slice(chance(3)),
            sides: { a4: [mono, color] },
            twoSided: 0,
            department: `d${chance(5)}`,
          },
        }),
  };
  const refund = {
    ...common,
    kind: "refund",
    id: `refund.r${n}/0`,
    at: at + chance(60 * dayMs),
    corrects: charge.id,
    legs: [
      { account, currency: "money", amount },
      { account: "revenue", currency: "money", amount: -amount },
    ],
  };
  return (amount === 0
    ? [job]
    : chance(10) === 0
      ? [charge, job, refund]
      : [charge, job]) as unknown as Row[];
}

async function createLedger(t: TestContext, seed: number) {
  const directory = await mkdtemp(join(tmpdir(), "quoin-sums-"));
  const chance = createRandom(seed);
  const books = new BooksFile(join(directory, "books.sqlite"));
  const kept = new ReportSumsFile(join(directory, "books.sqlite"), join(directory, "sums.sqlite"));
  t.after(async () => {
    kept.close();
    books.close();
    await rm(directory, { recursive: true });
  });
  let next = 1;
  let revision = 0;
  const add = (jobs: number): void => {
    const rows = Array.from({ length: jobs }, () => rowsOf(chance, next++)).flat();
    books.append(rows, { incarnation: "i", revision: ++revision });
  };
  return { directory, books, kept, chance, add };
}

test("reports from cached totals equal reports from the whole ledger, for any period", async (t) => {
  const seed = 7;
  const { books, kept, chance, add } = await createLedger(t, seed);
  for (let round = 0; round < 12; round++) {
    add(60);
    const from = startTime + chance(300 * dayMs);
    const period = { from, to: from + chance(200 * dayMs) + 1 };
    const by = reportKeys[round % reportKeys.length] ?? "user";
    for (const more of [
      {},
      { upTo: 1 + chance(books.rows) },
      { only: { department: "d1" } },
      { maxLines: 3 },
      { maxLines: 2, skip: 2 },
      { maxLines: 3, order: "cost" as const },
      { keys: ["d1", "p2", "u3"] },
      { only: { printer: "p1", department: "d2" } },
      { only: { group: "b" } },
      { users: [], departments: ["d1", "d3"] },
      { users: ["u1", "u2"] as UserId[], departments: ["d4"] },
    ]) {
      const periods = [period, { from, to: from + dayMs }];
      const sizes = { ...period, ...more };
      assert.deepEqual(kept.sizeSums(sizes), listSizeLines(books, sizes, toRowRange(sizes)));
      assert.deepEqual(kept.periodSums({ periods, ...more }), computePeriodSums(books, { periods, ...more }));
      assert.deepEqual(
        kept.report({ by, ...period, ...more }),
        computeReport(books, { by, ...period, ...more }),
        `seed ${seed}, round ${round}`,
      );
    }
    assert.deepEqual(kept.budgetSpending(period), listBudgetLines(books, toRowRange(period)));
    assert.deepEqual(
      kept.transactions(period),
      computeTransactionsReport(books, period),
      `seed ${seed}, round ${round}`,
    );
  }
});

test("the report cache is rebuilt when the ledger is replaced", async (t) => {
  const { directory, kept, books, add } = await createLedger(t, 11);
  add(50);
  const year = { by: "user", from: startTime, to: startTime + 500 * dayMs } as const;
  const before = kept.report(year);
  const other = await createLedger(t, 12);
  other.add(80);
  const moved = new ReportSumsFile(join(other.directory, "books.sqlite"), join(directory, "sums.sqlite"));
  t.after(() => moved.close());
  assert.deepEqual(moved.report(year), computeReport(other.books, year));
  assert.notDeepEqual(before, computeReport(other.books, year));
  assert.deepEqual(before, computeReport(books, year));
});

test("once usage totals are cached, reports by day, department or printer no longer read the individual jobs", async (t) => {
  const { kept, books, add } = await createLedger(t, 13);
  add(300);
  const period = { from: startTime + 10 * dayMs, to: startTime + 200 * dayMs };
  const head = { users: [], departments: ["d1"] };
  const byDepartment = { ...period, by: "department" } as const;
  const byPrinter = { ...period, ...head, by: "printer" } as const;
  const days = { ...head, periods: [period] };
  const expected = [computeReport(books, byDepartment).lines, computeReport(books, byPrinter).lines];
  const expectedDays = computePeriodSums(books, days);
  kept.catchUp();
  books.database.exec("UPDATE job_report SET mono = 0, color = 0, charged = 0");
  assert.notDeepEqual(computeReport(books, byPrinter).lines, expected[1]);
  assert.deepEqual([kept.report(byDepartment).lines, kept.report(byPrinter).lines], expected);
  assert.deepEqual(kept.periodSums(days), expectedDays);
});

test("a charge is cached once if the copy of a ledger paused between it and its job", async (t) => {
  const { kept, books, chance } = await createLedger(t, 14);
  const year = { by: "printer", from: startTime, to: startTime + 500 * dayMs } as const;
  for (const [i, row] of [1, 2].flatMap((n) => rowsOf(chance, n)).entries()) {
    books.append([row], { incarnation: "i", revision: i + 1 });
    assert.deepEqual(kept.report(year), computeReport(books, year));
  }
});

test("a cached report has a budget's first charge, also on the pages that an export reads in turn", async (t) => {
  const { kept, books, add } = await createLedger(t, 15);
  const year = { by: "user", from: startTime, to: startTime + 500 * dayMs, maxLines: 4 } as const;
  add(2);
  assert.equal(kept.report(year).total.budgets, 0);
  add(60);
  assert.ok(kept.report(year).total.budgets > 0);
  for (const skip of [0, 4, 8, 0, 20, 24, 28, 32])
    assert.deepEqual(kept.report({ ...year, skip }), computeReport(books, { ...year, skip }));
});
