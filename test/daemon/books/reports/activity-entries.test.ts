// Tests that an activity's entries add up to its line in a report, and how they are divided by paper and price.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { listActivityEntries } from "#books/reports/activity-entries.ts";
import { computeReport, toRowRange } from "#books/reports/report-queries.ts";
import { listSizeLines } from "#books/reports/size-sums.ts";
import { jobOfCharge, type PriceName, type ReservationId, refundCommandId } from "#domain/ids.ts";
import type { DocumentFacts } from "#domain/jobs/document.ts";
import type { Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { movedChargeId } from "#domain/money/moved-charge.ts";
import { badInput, isRefusal } from "#domain/refusal.ts";
import { sumItems } from "#domain/reports/activity-statement.ts";
import { costOf, pagesOf } from "#domain/reports/report.ts";
import { allocate, closingOf, setBudget, setPayer } from "#test/daemon/state/limits/budget-fixtures.ts";
import { changeAmelie, print, refund } from "#test/daemon/state/limits/counted-jobs.ts";
import { amelie, createSchool, jobOf, operator } from "#test/daemon/state/school.ts";
import type { World } from "#test/daemon/state/world.ts";

const january = { from: Date.UTC(2026, 0), to: Date.UTC(2026, 1) };
const february = { from: Date.UTC(2026, 1), to: Date.UTC(2026, 2) };

function createFirm(pays: "credit" | "establishment"): World {
  const world = createSchool(money(1_000_000));
  changeAmelie(world, { activities: ["mill", "gym"] });
  setPayer(world, { kind: "user", name: amelie }, { pays });
  const prices = {
    mono: money(500),
    color: money(2_000),
    sizes: { a3: 2_000, a1: 40_000 },
    sheet: money(100),
  };
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, ...prices } });
  return world;
}

/** Prints two black pages of A4, one of A3 in colour and one of A1 for the mill. */
function printFolder(world: World): ReservationId {
  const pages: DocumentFacts["pages"] = (["a4", "a4", "a3", "a1"] as const).map((size) => ({
    size,
    color: size === "a3",
  }));
  const { document } = jobOf("j", { pages, copiesInside: 1, engine: "test" });
  return print(world, 4, 0, { activity: "mill", ...(document ? { document } : {}) });
}

function openLedger(rows: readonly Row[]): BooksFile {
  const books = new BooksFile(":memory:");
  books.append(rows, { incarnation: "i", revision: 1 });
  return books;
}

/** Formats each item as "activity paper pages price amount", after comparing the sums with the report's. */
function readItems(rows: readonly Row[], period = january): string[] {
  const books = openLedger(rows);
  const { entries } = listActivityEntries(books, { ...period, maxLines: 99 });
  for (const line of computeReport(books, { by: "activity", ...period }).lines.filter(
    ({ key }) => key !== "",
  )) {
    const own = entries.filter(({ activity }) => activity === line.key).flatMap(({ items }) => items);
    assert.deepEqual(sumItems(own), { pages: pagesOf(line), amount: costOf(line) }, line.key);
  }
  books.close();
  return entries.flatMap(({ activity, items }) =>
    items.map(({ kind, paper, pages, price = "?", amount }) =>
      [activity, paper ? `${paper.size}${paper.color ? "+" : ""}` : kind, pages, price, amount].join(" "),
    ),
  );
}

const folder = ["a4 2 500 1000", "a3+ 1 4000 4000", "a1 1 20000 20000", "sheets 0 ? 400"];
const under = (activity: string, items: readonly string[]): string[] =>
  items.map((item) => `${activity} ${item}`);

for (const pays of ["credit", "establishment"] as const)
  test(`a document of several sizes is itemised with its prices, if the payer is: ${pays}`, () => {
    const world = createFirm(pays);
    printFolder(world);
    assert.deepEqual(readItems(world.rows).toSorted(), under("mill", folder).toSorted());
  });

test("of an uncharged job of an earlier release, the papers are known but not their prices", () => {
  const world = createFirm("establishment");
  printFolder(world);
  const rows = world.rows.map((row) => {
    if (row.kind !== "job") return row;
    const { lines: _lines, ...earlier } = row;
    return earlier;
  });
  const unpriced = ["a1 1 ? 0", "a3+ 1 ? 0", "a4 2 ? 0", "other 0 ? 25400"];
  assert.deepEqual(readItems(rows).toSorted(), under("mill", unpriced));
});

test("a print that only its charge tells of is one entry, with its prices", () => {
  const world = createFirm("credit");
  printFolder(world);
  const rows = world.rows.flatMap((row): Row[] => {
    if (row.kind === "job") return [];
    return [row.kind === "charge" ? { ...row, standalone: true } : row];
  });
  assert.deepEqual(readItems(rows).toSorted(), under("mill", folder).toSorted());
});

test("pages of entries follow each other, also when another reader comes between them", () => {
  const world = createFirm("credit");
  for (const [i, activity] of ["mill", "gym", "mill", "gym", "mill"].entries())
    print(world, i + 1, 0, { activity });
  const books = openLedger(world.rows);
  const readPage = (skip: number, only = {}): number[] =>
    listActivityEntries(books, { ...january, only, skip, maxLines: 2 }).entries.map(
      ({ items }) => sumItems(items).pages,
    );
  assert.deepEqual(
    [readPage(0), readPage(2), readPage(2, { activity: "mill" }), readPage(2), readPage(4)],
    [[2, 4], [1, 3], [5], [1, 3], [5]],
  );
  books.close();
});

test("a moved job leaves no trace in its first activity, and after a closed month it is a line in both", () => {
  const world = createFirm("credit");
  const reservation = print(world, 2, 0, { activity: "mill" });
  refund(world, reservation, 500);
  const move = (activity: string) =>
    world.must({
      name: "move-to-activity",
      by: operator,
      job: jobOfCharge(reservation),
      reservation,
      activity,
    });
  move("gym");
  const items = ["a4 2 500 1000", "sheets 0 ? 200", "refund 0 ? -500"];
  assert.deepEqual(readItems(world.rows), under("gym", items));
  world.now = Date.UTC(2026, 1, 3);
  world.must({ name: "close-month", by: operator, closing: closingOf("2026-01") });
  move("mill");
  assert.deepEqual(readItems(world.rows), under("gym", items));
  const taken = ["a4 -2 500 -1000", "sheets 0 ? -200", "refund 0 ? 500"];
  assert.deepEqual(readItems(world.rows, february), [...under("gym", taken), ...under("mill", items)]);
});

test("a job that moves to a budget is one entry there, without a refund, and its sizes follow it", () => {
  const world = createFirm("establishment");
  const quay = { kind: "activity", name: "quay" } as const;
  setBudget(world, quay, { pays: true });
  allocate(world, quay, 100_000);
  const reservation = printFolder(world);
  changeAmelie(world, { activities: ["mill", "quay"] });
  const move = { id: refundCommandId(reservation), user: amelie, reservation, reason: "moved" };
  world.must({ name: "move-charge", by: operator, ...move, purse: "activity:quay" });
  assert.deepEqual(readItems(world.rows).toSorted(), under("quay", folder).toSorted());
  const books = openLedger(world.rows);
  const readSizes = (activity: string): string[] =>
    listSizeLines(books, { ...january, only: { activity } }, toRowRange(january)).map(
      ({ key, mono, color }) => `${key} ${mono} ${color}`,
    );
  assert.deepEqual(
    [readSizes("mill"), readSizes("quay")],
    [[], ["print a1 1 0", "print a3 0 1", "print a4 2 0"]],
  );
  books.close();
});

/** Formats the refund's item, after so many of the folder's pages were refunded. */
function refundFolder(
  world: World,
  reservation: ReservationId,
  size: Parameters<typeof refund>[3],
): string[] {
  assert.equal(isRefusal(refund(world, reservation, 0, size)), false);
  return readItems(world.rows).filter((item) => item.includes("refund"));
}

test("the establishment is credited the colour and black pages of a refund as a person would be", () => {
  for (const [size, amount] of [
    [{ pages: 1, colorPages: 1 }, 4_100],
    [{ pages: 1, colorPages: 0 }, 7_100],
    [{ pages: 4, colorPages: 1 }, 25_400],
    [{ pages: 1 }, 6_350],
    [{ pages: 1, colorPages: 0, price: money(20_100) }, 20_100],
  ] as const) {
    const world = createFirm("establishment");
    assert.deepEqual(refundFolder(world, printFolder(world), size), [`mill refund 0 ? -${amount}`]);
  }
});

test("a price is taken off only where the establishment paid, and never more than the job cost", () => {
  for (const [pays, price, total] of [
    ["establishment", 25_401, 25_400],
    ["credit", 100, 0],
  ] as const) {
    const world = createFirm(pays);
    const outcome = refund(world, printFolder(world), 0, { pages: 1, price: money(price) });
    assert.deepEqual(outcome, badInput("amount", "most-money", { total: money(total) }));
  }
});

test("a job that was moved to the establishment is refunded by the prices of its first charge", () => {
  const world = createFirm("credit");
  const reservation = printFolder(world);
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  const move = { id: refundCommandId(reservation), user: amelie, reservation, reason: "moved" };
  world.must({ name: "move-charge", by: operator, ...move, purse: "establishment", activity: "gym" });
  assert.deepEqual(refundFolder(world, movedChargeId(reservation), { pages: 1, colorPages: 1 }), [
    "gym refund 0 ? -4100",
  ]);
});
