// Tests that reports, pages and the suspense account agree with the ledger's legs, before and after a row is cleared.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { verifyLedger } from "#books/ledger-verification.ts";
import { sumUserUsage } from "#books/queries.ts";
import { readBudgetUse } from "#books/reports/budget-use.ts";
import { sumTakings } from "#books/reports/period-totals.ts";
import { computeReport, computeTransactionsReport } from "#books/reports/report-queries.ts";
import { listSuspendedRows } from "#books/searches/suspense.ts";
import {
  type BoxId,
  type CommandId,
  type JobId,
  type OrderId,
  refundCommandId,
  undoIdOf,
} from "#domain/ids.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { ClearingWay } from "#domain/money/suspense.ts";
import { noSums } from "#domain/reports/report.ts";
import { totalAmount } from "#domain/sum.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import { keys } from "#state/storage/keys.ts";
import { JournalBuilder } from "../boxes/journal-builder.ts";
import {
  accountOf,
  balancesOf,
  createBudgetSchool,
  lastMoneyRow,
  letters,
  setBudget,
  setPayer,
} from "../limits/budget-fixtures.ts";
import { changeAmelie } from "../limits/counted-jobs.ts";
import { acceptTestJob, amelie, buildDocumentFacts, operator as by, createSchool, jobOf } from "../school.ts";
import { box, type World } from "../world.ts";
import { suspenseBalanceOf } from "./suspense-rows.ts";

const period = { from: 0, to: Date.UTC(2100, 0) };

/** Returns the pages, and what people, budgets, nobody and the establishment paid. All queries must agree. */
function readSums(rows: readonly Row[], change = ""): readonly number[] {
  const books = new BooksFile(":memory:");
  books.append(rows, { incarnation: "i", revision: 1 });
  books.database.exec(change);
  assert.partialDeepStrictEqual(verifyLedger(books), { ok: true });
  const { total, unknown } = computeReport(books, { by: "user", ...period });
  const { mono, charged, budgets, unpaid, establishment } = total;
  assert.deepEqual(unknown, noSums);
  assert.partialDeepStrictEqual(sumTakings(books, period.from, period.to), { mono, charged });
  assert.partialDeepStrictEqual(sumUserUsage(books, amelie, 0), { mono, charged: charged - budgets });
  assert.equal(
    totalAmount(
      readBudgetUse(books, budgetAccount(letters), { from: 0, to: Number.MAX_SAFE_INTEGER }).spenders,
    ),
    budgets,
  );
  const { lines } = computeTransactionsReport(books, period);
  const line = (name: string): number => lines.find(({ key }) => key === name)?.charged ?? 0;
  assert.equal(0 - line("charge revenue") - line("refund revenue"), charged);
  assert.equal(line("suspense"), suspenseBalanceOf(rows));
  assert.equal(totalAmount(listSuspendedRows(books, [])), suspenseBalanceOf(rows));
  books.close();
  return [mono, charged - budgets, budgets, unpaid, establishment];
}

/** Prints ten pages, worth 0.50, at a cut-off box, which reports them after the given events. */
function printCutOff(world: World, ...meanwhile: readonly ((world: World) => unknown)[]): World {
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(10)));
  const journal = new JournalBuilder(world, box);
  journal.settle(journal.reserve("j1", { allowance: false }));
  for (const event of meanwhile) event(world);
  journal.drain();
  assert.deepEqual(world.breaches(), []);
  return world;
}

const declareDead = (world: World) =>
  world.must({ name: "declare-dead", by, box, epoch: 1, reason: "lost", reservations: [], accounts: [] });
const deleteJob = (world: World) => world.must({ name: "cancel-job", by, job: "j1" as JobId, reason: "old" });

function clear(world: World, how: ClearingWay) {
  const row = world.rows.filter(isMoneyRow).find(({ suspense }) => suspense)?.id ?? assert.fail();
  return world.execute({ name: "clear-suspense", by, row, how, reason: "checked" });
}

test("the part of a print that went to suspense is not reported as paid until its budget is charged", () => {
  const world = createBudgetSchool(2_000);
  setBudget(world, letters, { unlimited: true });
  printCutOff(world, () => setBudget(world, letters, { unlimited: false }));
  assert.deepEqual(readSums(world.rows), [10, 0, 2_000, 3_000, 0]);
  const asEarlierRelease = "UPDATE job_report SET charged = 5000, budgets = 5000";
  assert.deepEqual(readSums(world.rows, asEarlierRelease), [10, 0, 2_000, 3_000, 0]);
  clear(world, "payer");
  assert.deepEqual(readSums(world.rows, asEarlierRelease), [10, 0, 5_000, 0, 0]);
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [-3_000, 10_000]);
});

for (const [state, events] of [
  ["still waits", [declareDead]],
  ["has ended", [declareDead, deleteJob]],
] as const)
  test(`a dead box's print whose job ${state} is reported, charged once to its budget, and can be refunded`, () => {
    const world = printCutOff(createBudgetSchool(), ...events);
    assert.deepEqual(readSums(world.rows), [10, 0, 0, 5_000, 0]);
    assert.deepEqual(clear(world, "payer"), { done: true });
    for (const how of ["payer", "written-off"] as const)
      assert.deepEqual(clear(world, how), { refused: "not-in-suspense" });
    assert.deepEqual(readSums(world.rows), [10, 0, 5_000, 0, 0]);
    const reservation = lastMoneyRow(world)?.reservation ?? assert.fail();
    const refund = { user: amelie, reservation, amount: money(1_000), reason: "smudged" };
    world.must({ name: "refund", by, id: refundCommandId(reservation), ...refund });
    assert.deepEqual(readSums(world.rows), [10, 0, 4_000, 0, 0]);
    assert.deepEqual([...balancesOf(world), ...world.breaches()], [46_000, 10_000]);
  });

test("a print that is written off leaves the suspense account and stays unpaid", () => {
  const world = printCutOff(createSchool(), declareDead);
  clear(world, "written-off");
  assert.deepEqual(clear(world, "payer"), { refused: "not-in-suspense" });
  assert.deepEqual([readSums(world.rows), suspenseBalanceOf(world.rows)], [[10, 0, 0, 5_000, 0], 0]);
});

test("a dead box's print that an earlier release booked without a job's row is reported", () => {
  const rows = printCutOff(createSchool(), declareDead).rows.flatMap((row): Row[] => {
    if (row.kind !== "charge") return row.kind === "job" ? [] : [row];
    const { printed: _, ...earlier } = row;
    return [earlier];
  });
  assert.deepEqual(readSums(rows), [10, 0, 0, 5_000, 0]);
});

test("the print of a job that ended elsewhere counts with its pages, also if the establishment pays", () => {
  assert.deepEqual(readSums(printCutOff(createSchool(), deleteJob).rows), [10, 5_000, 0, 0, 0]);
  const world = createSchool();
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  assert.deepEqual(readSums(printCutOff(world, deleteJob).rows), [10, 0, 0, 0, 5_000]);
});

test("billing a large print out of the suspense account needs re-authentication", () => {
  const world = createSchool();
  world.must({ name: "set-price", by, profile: { name: defaultPrice, mono: money(60_000) } });
  const row = lastMoneyRow(printCutOff(world, declareDead))?.id ?? assert.fail();
  const safeguards = { lacksProof: true } as const;
  assert.partialDeepStrictEqual(
    world.execute({ name: "clear-suspense", by, row, how: "payer", reason: "checked", safeguards }),
    { refused: "proof-needed" },
  );
});

const ofOrder = { by, user: amelie, order: "o1" as OrderId };
const cancelOrder = (world: World) => world.must({ name: "answer-order", ...ofOrder });
const finishOrder = (world: World) => world.must({ name: "finish-order", ...ofOrder, state: "printed" });

function orderJob(world: World): void {
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  world.must({ name: "place-order", ...ofOrder, job: "j1" as JobId, wish: { copies: 1 } });
  world.must({ name: "quote-order", ...ofOrder, price: money(20_000) });
  world.must({ name: "answer-order", ...ofOrder, price: money(20_000) });
}

for (const [state, events] of [
  ["still waits", []],
  ["was canceled", [cancelOrder]],
  ["lost its job", [deleteJob]],
  ["was marked as printed", [finishOrder]],
] as const)
  test(`an order that ${state} is reported and charged once for what a cut-off or dead box printed`, () => {
    for (const fate of [[], [declareDead]])
      for (const pages of [10, 6]) {
        const world = acceptTestJob(createSchool(), jobOf("j1", buildDocumentFacts(10)));
        orderJob(world);
        const journal = new JournalBuilder(world, box);
        const reservation = journal.reserve("j1", { by });
        journal.settle(reservation, pages);
        journal.settle(reservation, pages);
        for (const event of [...fate, ...events]) event(world);
        journal.drain();
        const paid = state === "was marked as printed" ? 20_000 : pages * 2_000;
        assert.deepEqual([...readSums(world.rows), ...world.breaches()], [pages, paid, 0, 0, 0]);
      }
  });

test("a journal's reservation of an order becomes the job's only at a box that has its file", () => {
  for (const spoolBox of [box, "print-room" as BoxId]) {
    const world = acceptTestJob(createSchool(), jobOf("j1", buildDocumentFacts(10)));
    orderJob(world);
    const journal = new JournalBuilder(world, box);
    const { id, job } = journal.reserve("j1", { by });
    world.apply(new Map([[keys.job(job), { ...world.reader.get(keys.job(job)), spoolBox }]]));
    journal.drain();
    assert.ok(world.reader.get(keys.reservation(id)));
    assert.equal(world.reader.get(keys.job(job))?.reservation, spoolBox === box ? id : undefined);
  }
});

test("a cut-off print keeps its own price if its job was ordered meanwhile, and ends the order", () => {
  const world = printCutOff(createSchool(), orderJob);
  assert.deepEqual(readSums(world.rows), [10, 5_000, 0, 0, 0]);
  assert.equal(accountOf(world).reserved, 0);
});

test("a payment that went to suspense is not taken back from the person, who never got it", () => {
  const world = createSchool();
  const journal = new JournalBuilder(world, box);
  const payment = "paid" as CommandId;
  journal.pay(payment, 10_000);
  world.apply(new Map([[keys.epoch(box), { ...world.reader.get(keys.epoch(box)), distrustedUpTo: 1 }]]));
  journal.drain();
  world.execute({
    name: "take-back-top-up",
    by,
    id: undoIdOf(payment),
    user: amelie,
    payment,
    reason: "slip",
  });
  assert.deepEqual([accountOf(world).balance, suspenseBalanceOf(world.rows)], [50_000, 10_000]);
});

test("a later grant does not pay what the credit had not covered", () => {
  const world = createSchool(money(2_000));
  changeAmelie(world, { limited: false });
  printCutOff(world, () => changeAmelie(world, { limited: true }));
  const grant = { amount: money(8_000), next: "2026-09-01", zone: "UTC", reason: "term" };
  world.must({ name: "grant-credit", by, id: "gift" as CommandId, user: amelie, ...grant });
  clear(world, "payer");
  assert.partialDeepStrictEqual(accountOf(world), { balance: 5_000, granted: 8_000 });
  assert.deepEqual([...readSums(world.rows), ...world.breaches()], [10, 5_000, 0, 0, 0]);
});

test("a print that was billed out of the suspense account can be moved to another payer", () => {
  const world = printCutOff(createBudgetSchool(), declareDead);
  clear(world, "payer");
  const reservation = lastMoneyRow(world)?.reservation ?? assert.fail();
  const move = { user: amelie, reservation, purse: "credit", reason: "private" } as const;
  world.must({ name: "move-charge", by, id: refundCommandId(reservation), ...move });
  assert.deepEqual([...readSums(world.rows), ...world.breaches()], [10, 5_000, 0, 0, 0]);
});
