// Tests that a job, its pages and its money stand under one activity in reports and lists, after moves and refunds.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { listActivitiesUsedSince } from "#books/job-moves.ts";
import { BooksFile } from "#books/ledger-database.ts";
import { verifyLedger } from "#books/ledger-verification.ts";
import { findEndedJobs, findJob, sumUserUsage } from "#books/queries.ts";
import { ReportSumsFile } from "#books/reports/report-cache.ts";
import { computeReport } from "#books/reports/report-queries.ts";
import { readTimeline } from "#books/searches/timeline.ts";
import {
  type CommandId,
  copyReservationId,
  type JobId,
  jobOfCharge,
  type PriceName,
  type ReservationId,
  refundCommandId,
} from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import { movedChargeId, restMoveCommandId } from "#domain/money/moved-charge.ts";
import { costOf, pagesOf } from "#domain/reports/report.ts";
import type { Command } from "#state/commands.ts";
import {
  accountOf,
  allocate,
  closingOf,
  createBudgetSchool,
  lastMoneyRow,
  setBudget,
  setPayer,
} from "../state/limits/budget-fixtures.ts";
import {
  changeAmelie,
  formatQuotaUsage,
  print,
  refund,
  sendJob,
  setQuota,
} from "../state/limits/counted-jobs.ts";
import { addCopier } from "../state/printers/copier-fixtures.ts";
import { amelie, byBox, operator } from "../state/school.ts";

const activity = (name: string) => ({ kind: "activity", name }) as const;
const january = { from: Date.UTC(2026, 0), to: Date.UTC(2026, 1) };
const february = { from: Date.UTC(2026, 1), to: Date.UTC(2026, 2) };

/** Amélie may choose `mill` and `gym`, which have no budget, and `hall`, whose budget pays. So does that of `quay`. */
function createFirm(t: TestContext) {
  const world = createBudgetSchool();
  changeAmelie(world, { activities: ["mill", "gym", "hall"] });
  for (const owner of ["hall", "quay"].map(activity)) {
    setBudget(world, owner, { pays: true });
    allocate(world, owner, 10_000);
  }
  const folder = mkdtempSync(join(tmpdir(), "quoin-moves-"));
  const books = new BooksFile(join(folder, "books"));
  const cache = new ReportSumsFile(join(folder, "books"), "");
  t.after(() => {
    for (const each of [cache, books]) each.close();
    rmSync(folder, { recursive: true });
  });
  /** Formats each line of a report as "key pages cost listed-jobs". The cache has seen every earlier call's rows. */
  const readLines = (period = january, fact: "activity" | "department" | "paidBy" = "activity"): string[] => {
    books.append(world.rows, { incarnation: "i", revision: world.revision });
    assert.partialDeepStrictEqual(verifyLedger(books), { ok: true });
    const rows = fact === "paidBy" ? ({ by: "department", byPayer: true } as const) : { by: fact };
    const { lines } = computeReport(books, { ...rows, ...period });
    assert.deepEqual(cache.report({ ...rows, ...period }).lines, lines);
    for (const { key, ...sums } of lines) {
      const narrowed = { ...rows, ...period, only: { [rows.by]: key } };
      for (const { total } of [computeReport(books, narrowed), cache.report(narrowed)])
        assert.partialDeepStrictEqual(total, sums);
    }
    return lines.map((line) => {
      const query = { facts: { [fact]: line.key }, since: period.from, to: period.to, limit: 9 };
      return [line.key, pagesOf(line), costOf(line), findEndedJobs(books, query).total].join(" ");
    });
  };
  const moveAlone = (reservation: ReservationId, to: string) =>
    world.execute({
      name: "move-to-activity",
      by: operator,
      job: jobOfCharge(reservation),
      reservation,
      activity: to,
    });
  const moveCharge = (
    reservation: ReservationId,
    purse: Purse,
    more: Partial<Command<"move-charge">> = {},
  ) => {
    const id = refundCommandId(reservation);
    world.must({
      name: "move-charge",
      by: operator,
      id,
      user: amelie,
      reservation,
      purse,
      reason: "moved",
      ...more,
    });
    return movedChargeId(reservation);
  };
  return { world, books, readLines, moveAlone, moveCharge };
}

test("a job moves between activities without budgets with its refund, and no money moves", (t) => {
  const { world, books, readLines, moveAlone } = createFirm(t);
  for (const name of ["mill", "gym"]) setQuota(world, activity(name), { pages: 10 });
  const usage = (): string[] =>
    ["mill", "gym"].map((name) => formatQuotaUsage(world, activity(name)).slice(0, 4));
  const [early, late] = [print(world, 4, 0, { activity: "mill" }), print(world, 2, 0, { activity: "mill" })];
  refund(world, early, 500);
  assert.deepEqual(readLines(), ["mill 6 2500 2"]);
  const paid = lastMoneyRow(world);
  for (const charge of [early, late, late]) assert.deepEqual(moveAlone(charge, "gym"), { done: true });
  assert.equal(lastMoneyRow(world), paid);
  assert.deepEqual([readLines(), usage()], [["gym 6 2500 2"], ["0/10", "5/10"]]);
  refund(world, late, 1_000);
  assert.equal(lastMoneyRow(world)?.activity, "gym");
  assert.deepEqual([readLines(), usage()], [["gym 6 1500 2"], ["0/10", "3/10"]]);
  moveAlone(late, "");
  assert.deepEqual(readLines(), [" 2 0 1", "gym 4 1500 1"]);
  assert.deepEqual(
    [early, late].map((charge) => findJob(books, jobOfCharge(charge))?.activity),
    ["gym", undefined],
  );
  assert.deepEqual(
    ["gym", "mill"].map((search) => findEndedJobs(books, { search, limit: 9 }).total),
    [1, 0],
  );
  assert.deepEqual(listActivitiesUsedSince(books, 0).sort(), ["gym", "mill"]);
  for (const unknown of ["nowhere", "HALL"])
    assert.partialDeepStrictEqual(moveAlone(late, unknown), { refused: "no-such-thing" });
});

test("the audit row of a move names the owner's login of that day, and nobody once they are erased", (t) => {
  const { world, moveAlone } = createFirm(t);
  const charge = print(world, 1, 0, { activity: "mill" });
  changeAmelie(world, { login: "amy" });
  moveAlone(charge, "gym");
  const amount = money(-accountOf(world).balance);
  world.must({
    name: "adjust",
    by: operator,
    id: "emptied" as CommandId,
    user: amelie,
    amount,
    reason: "left",
  });
  world.must({ name: "close-user", by: operator, user: amelie, jobs: [], reason: "left" });
  const traces = { marks: { salt: "s", hashes: [] }, tokens: [], sessions: [] };
  world.must({ name: "erase-user", by: operator, user: amelie, ...traces });
  moveAlone(charge, "");
  assert.deepEqual(
    world.rows.flatMap((row) => (row.kind === "audit" && row.move ? [row.detail] : [])),
    ["amy", undefined],
  );
});

test("a period of few rows counts the moves of its own jobs, and the late moves of earlier ones", (t) => {
  const { world, readLines, moveAlone } = createFirm(t);
  const charge = print(world, 1, 0, { activity: "mill" });
  for (let nth = 0; nth < 21; nth++) moveAlone(charge, nth % 2 === 0 ? "gym" : "mill");
  world.now = Date.UTC(2026, 1, 2);
  world.must({ name: "close-month", by: operator, closing: closingOf("2026-01") });
  assert.deepEqual(readLines(), ["gym 1 500 1"]);
  moveAlone(charge, "mill");
  assert.deepEqual([readLines(), readLines(february)], [["gym 1 500 1"], ["gym -1 -500 0", "mill 1 500 1"]]);
});

test("a charge that is moved to an activity's budget takes the job along, as earlier releases stored it too", (t) => {
  const { world, readLines, moveAlone, moveCharge } = createFirm(t);
  const first = print(world, 6, 0, { activity: "mill" });
  const second = moveCharge(first, "activity:hall");
  assert.deepEqual(readLines(), ["hall 6 3000 1"]);
  for (const charge of [first, second])
    assert.partialDeepStrictEqual(moveAlone(charge, "gym"), { refused: "charge-not-movable" });
  const third = moveCharge(second, "activity:quay", { activity: "quay" });
  assert.deepEqual(readLines(), ["quay 6 3000 1"]);
  const fourth = moveCharge(third, "department:Lettres", { activity: "gym" });
  moveAlone(fourth, "mill");
  moveCharge(fourth, "credit");
  assert.deepEqual(readLines(), ["mill 6 3000 1"]);
});

test("what a refund has left to one budget moves to another, or to the establishment", (t) => {
  const { world, readLines, moveCharge } = createFirm(t);
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  const balances = (): number[] => ["hall", "quay"].map((name) => accountOf(world, activity(name)).balance);
  const first = print(world, 6, 0, { activity: "hall" });
  refund(world, first, 1_000);
  const second = moveCharge(first, "activity:quay", { id: restMoveCommandId(first), activity: "quay" });
  assert.deepEqual([readLines(), balances()], [["quay 6 2000 1"], [10_000, 8_000]]);
  const third = moveCharge(second, "establishment", { activity: "gym" });
  assert.deepEqual([readLines(), balances()], [["gym 6 2000 1"], [10_000, 10_000]]);
  const fourth = moveCharge(moveCharge(third, "activity:hall"), "establishment", { activity: "mill" });
  refund(world, fourth, 0, { pages: 1 });
  assert.deepEqual([readLines(), accountOf(world).balance], [["mill 6 1500 1"], 10_000]);
});

test("by payer, a job and its pages stand under the budget that pays it now, or else under its owner's department", (t) => {
  const { world, readLines, moveAlone, moveCharge } = createFirm(t);
  changeAmelie(world, { department: "History" });
  setPayer(world, { kind: "user", name: amelie }, { pays: "department:Lettres" });
  const [own, subject] = [print(world, 1, 0, { purse: "credit" }), print(world, 2)];
  print(world, 4, 0, { activity: "hall" });
  assert.deepEqual(readLines(january, "paidBy"), [
    "History 1 500 1",
    "Lettres 2 1000 1",
    "activity:hall 4 2000 1",
  ]);
  moveAlone(moveCharge(subject, "credit"), "gym");
  refund(world, moveCharge(moveCharge(own, "department:Lettres"), "activity:hall"), 100);
  assert.deepEqual(readLines(january, "paidBy"), ["History 2 1000 1", "activity:hall 5 2400 2"]);
  assert.deepEqual(readLines(january, "department"), ["History 7 3400 3"]);
});

test("a waiting job that gets another activity leaves the budget of its former one", (t) => {
  const { world } = createFirm(t);
  const job = sendJob(world, 2, 0, { purse: "activity:hall" });
  const change = (to: string) => world.must({ name: "change-job", by: operator, job, activity: to }).purse;
  assert.deepEqual([change("hall"), change("mill")], ["activity:hall", undefined]);
});

test("a move counts in the job's month until that is closed, and is then a late line in both activities", (t) => {
  const { world, readLines, moveAlone, moveCharge } = createFirm(t);
  const first = print(world, 6, 0, { activity: "mill" });
  assert.deepEqual(readLines(), ["mill 6 3000 1"]);
  world.now = Date.UTC(2026, 1, 2);
  const second = moveCharge(moveCharge(first, "activity:hall"), "department:Lettres", { activity: "gym" });
  assert.deepEqual([readLines(), readLines(february)], [["gym 6 3000 1"], []]);
  world.must({ name: "close-month", by: operator, closing: closingOf("2026-01") });
  moveAlone(second, "mill");
  assert.deepEqual(
    [readLines(), readLines(february)],
    [["gym 6 3000 1"], ["gym -6 -3000 0", "mill 6 3000 1"]],
  );
});

test("copies that were nobody's stand under the person and the department that they were charged to", (t) => {
  const { world, books, readLines, moveAlone, moveCharge } = createFirm(t);
  const copier = { mono: money(1_000), color: money(5_000) };
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier } });
  const copies = { copier: world.must(addCopier()).name, job: "c1" as JobId, number: 1, title: "" };
  const sides = [{ color: false, size: "a4", count: 20 }] as const;
  world.must({ name: "book-copies", by: byBox, service: "copy", sides, ...copies });
  moveAlone(copyReservationId(copies.job), "mill");
  moveAlone(moveCharge(copyReservationId(copies.job), "department:Lettres"), "gym");
  assert.deepEqual(
    [readLines(), readLines(january, "department")],
    [["gym 20 20000 1"], ["Lettres 20 20000 1"]],
  );
  assert.equal(findEndedJobs(books, { user: amelie, limit: 9 }).total, 1);
  const timeline = readTimeline(books, { user: amelie, limit: 9 }).map(({ row }) => row);
  assert.deepEqual(
    timeline.flatMap((row) => (row.kind === "job" ? row.job : [])),
    ["c1"],
  );
  assert.equal(sumUserUsage(books, amelie, 0).services.copy, 20);
});
