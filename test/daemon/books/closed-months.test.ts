// Tests the statements of closed months: each row of a budget stands in exactly one, and a closed one never changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readClosedMonth } from "#books/closed-months.ts";
import { BooksFile } from "#books/ledger-database.ts";
import { withoutPersonalFields } from "#books/personal-data/personal-fields.ts";
import { type BudgetStatement, divideBudgets } from "#domain/money/closed-month.ts";
import type { Row } from "#domain/money/ledger.ts";
import { refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import {
  accountOf,
  allocate,
  closingOf,
  createBudgetSchool,
  letters,
  theatre,
} from "../state/limits/budget-fixtures.ts";
import { print, refund } from "../state/limits/counted-jobs.ts";
import { operator } from "../state/school.ts";
import { mustStore } from "../state/stored-world.ts";
import type { World } from "../state/world.ts";

const close = (world: World, month: string, zone?: string) =>
  world.execute({ name: "close-month", by: operator, closing: closingOf(month, zone) });

function readStatements(rows: readonly Row[], month: string, number?: string): readonly BudgetStatement[] {
  const books = new BooksFile(":memory:");
  books.append(rows, { incarnation: "i", revision: 1 });
  const found = readClosedMonth(books, { month, ...(number ? { number } : {}) });
  books.close();
  assert.ok(found, `${month} is closed`);
  return found.statements;
}

/** Formats the first statement of a month, line by line. */
function formatFirst(rows: readonly Row[], month: string): readonly string[] {
  const [statement] = readStatements(rows, month, readStatements(rows, month)[0]?.number);
  assert.ok(statement);
  const lines = statement.lines.map(({ kind, login, lateFor, count, amount }) =>
    [kind, login, lateFor, `${count}×`, amount].filter((part) => part !== undefined).join(" "),
  );
  return [`opening ${statement.opening}`, ...lines, `closing ${statement.closing}`];
}

test("offline charges and refunds that arrive after a month is closed go on the next statement", () => {
  const world = createBudgetSchool(50_000);
  const first = print(world, 4);
  print(world, 2);
  const january = world.now;
  world.now = Date.UTC(2026, 1, 2);
  print(world, 1);
  assert.deepEqual(close(world, "2026-01"), { done: true });
  const closed = ["opening 0", "allocation 1× 50000", "charge amelie 2× -3000", "closing 47000"];
  assert.deepEqual(formatFirst(world.rows, "2026-01"), closed);

  // The rows of a cut-off box keep their dates.
  const known = world.rows.length;
  print(world, 3);
  const dated = (): Row[] => world.rows.map((row, i) => (i === known ? { ...row, at: january } : row));
  refund(world, first, 500);
  allocate(world, letters, -10_000);
  world.now = Date.UTC(2026, 3, 1);
  close(world, "2026-02");
  close(world, "2026-03");
  assert.deepEqual(formatFirst(dated(), "2026-01"), closed);
  assert.deepEqual(formatFirst(dated(), "2026-02"), [
    "opening 47000",
    "take-back 1× -10000",
    "charge amelie 1× -500",
    "charge amelie 2026-01 1× -1500",
    "refund amelie 2026-01 1× 500",
    "closing 35500",
  ]);
  assert.deepEqual(formatFirst(dated(), "2026-03"), ["opening 35500", "closing 35500"]);
  assert.equal(accountOf(world, letters).balance, 35_500);
});

test("the first monthly budget statement opens with the balance of all earlier entries, and months end at local midnight", () => {
  const world = createBudgetSchool(50_000);
  for (const hour of [22, 23]) {
    world.now = Date.UTC(2026, 1, 28, hour, 30);
    print(world, hour - 21);
  }
  world.now = Date.UTC(2026, 3, 2);
  close(world, "2026-02", "Europe/Paris");
  close(world, "2026-03");
  assert.deepEqual(formatFirst(world.rows, "2026-02"), [
    "opening 50000",
    "charge amelie 1× -500",
    "closing 49500",
  ]);
  assert.deepEqual(formatFirst(world.rows, "2026-03"), [
    "opening 49500",
    "charge amelie 1× -1000",
    "closing 48500",
  ]);
});

test("closing a month gives every budget a statement, whose amounts stay the same after users' names are erased", () => {
  const world = createBudgetSchool(50_000);
  allocate(world, theatre, 7_000);
  print(world, 4);
  world.now = Date.UTC(2026, 1, 1);
  close(world, "2026-01");
  assert.partialDeepStrictEqual(readStatements(world.rows, "2026-01"), [
    { budget: theatre, closing: 7_000 },
    { budget: letters, closing: 48_000 },
  ]);
  const { number } = readStatements(world.rows, "2026-01")[1] ?? {};
  const erased = world.rows.map((row) => withoutPersonalFields({ salt: "s", ...row }, ["login", "subject"]));
  assert.partialDeepStrictEqual(readStatements(erased, "2026-01", number), [
    { number, lines: [{ amount: 50_000 }, { login: "", amount: -2_000 }], closing: 48_000 },
  ]);
});

test("accounting months are closed once, in order, and only when over", () => {
  const world = createBudgetSchool();
  const refused = (facts: { next?: string; running?: string; old?: string }) =>
    refuse("month-not-closable", facts);
  assert.deepEqual(close(world, "2026-01"), refused({ running: "2026-01" }));
  assert.deepEqual(close(world, "2016-01"), refused({ old: "2016-01" }));
  close(world, "2025-10");
  const count = world.rows.length;
  assert.deepEqual(close(world, "2025-10"), { done: true });
  for (const month of ["2025-09", "2025-12"])
    assert.deepEqual(close(world, month), refused({ next: "2025-11" }));
  assert.equal(world.rows.length, count);
});

test("a month that is closed again after a restore gets new statement numbers", () => {
  const numbers = ["0123456789ab", "ba9876543210"].map((end) => {
    const world = createBudgetSchool();
    world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as object), incarnation: `0-${end}` }]]));
    close(world, "2025-12");
    return readStatements(world.rows, "2025-12")[0]?.number ?? "";
  });
  for (const number of numbers) assert.match(number, /^2025-12-[A-Z]{3}-001$/);
  assert.notEqual(numbers[0], numbers[1]);
});

test("a month with 5,000 budgets can be closed, and each statement has its budget code", () => {
  const world = createBudgetSchool(50_000);
  world.now = Date.UTC(2026, 1, 2);
  const all = Array.from(
    { length: 5_000 },
    (_, n) => ({ kind: "activity", name: `a${n}`, code: `c${n}` }) as const,
  );
  const [budgets = [], ...further] = divideBudgets(all);
  const closing = { ...closingOf("2026-01"), budgets, more: { list: "l", rows: further.length } };
  for (const [n, part] of further.entries())
    mustStore(world, { name: "list-month-budgets", by: operator, closing, list: "l", n, budgets: part });
  mustStore(world, { name: "close-month", by: operator, closing });
  const codes = new Set(readStatements(world.rows, "2026-01").map(({ budget }) => budget.code));
  assert.ok(all.every(({ code }) => codes.has(code)));
});
