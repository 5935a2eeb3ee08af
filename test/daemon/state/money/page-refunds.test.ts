// Tests that every kind of charge can be refunded by amount or by pages, and that quotas, ledger rows and
// reports agree afterwards.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { listJobCharges } from "#books/queries.ts";
import { computeReport } from "#books/reports/report-queries.ts";
import {
  type CopierName,
  copyReservationId,
  type JobId,
  jobOfCharge,
  type OrderId,
  type PriceName,
  unreservedChargeId,
} from "#domain/ids.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import type { JobRow, MoneyRow, Row } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import {
  changeAmelie,
  createQuotaSchool,
  dropUsageRecords,
  formatQuotaUsage,
  person,
  physics,
  print,
  project,
  refund,
  release,
  sendJob,
  setQuota,
  settle,
  tryRelease,
} from "../limits/counted-jobs.ts";
import { amelie, asAmelie, byBox, hall, operator, printedEvidence } from "../school.ts";
import type { World } from "../world.ts";

function withQuotas(): World {
  const world = createQuotaSchool();
  setQuota(world, person, { pages: 20, color: 10 });
  setQuota(world, physics, { amount: 50_000 });
  setQuota(world, project, { pages: 30 }, { sheets: true });
  return world;
}

/**
 * Returns the usage of four quotas: Amélie's page quota, her colour quota, the physics department's money
 * quota, and the sheet quota of the activity P-1.
 */
const quotaUsage = (world: World): number[] =>
  [person, physics, project].flatMap((owner) =>
    [...formatQuotaUsage(world, owner).matchAll(/(\d+)\//g)].map(([, n]) => Number(n)),
  );

const makeFree = (world: World): void =>
  void world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: zero, color: zero },
  });

function booksOf(rows: readonly Row[]): BooksFile {
  const books = new BooksFile(":memory:");
  books.append(rows, { incarnation: "i", revision: 1 });
  return books;
}

const always = { from: 0, to: Number.MAX_SAFE_INTEGER };
const reportedCharges = (world: World, by: "department" | "activity"): Record<string, number> =>
  Object.fromEntries(
    computeReport(booksOf(world.rows), { by, ...always }).lines.map(({ key, charged }) => [key, charged]),
  );

test("a refund by amount returns a proportional number of pages, and one by pages exactly those", () => {
  const world = withQuotas();
  refund(world, print(world, 6, 4), 5_500);
  assert.deepEqual(quotaUsage(world), [5, 2, 5_500, 5]);
  refund(world, print(world, 6, 4), 0, { pages: 4, colorPages: 4 });
  assert.deepEqual(quotaUsage(world), [11, 2, 16_500, 11]);
  assert.deepEqual(
    [reportedCharges(world, "department"), reportedCharges(world, "activity")],
    [{ physics: 16_500 }, { "P-1": 16_500 }],
  );
});

test("a refund cannot be empty or exceed the pages printed", () => {
  const world = withQuotas();
  const charge = print(world, 6, 4);
  assert.deepEqual(
    refund(world, charge, 0, { pages: 11 }),
    refuse("bad-input", { field: "pages", detail: "too-big", n: 10 }),
  );
  assert.deepEqual(
    refund(world, charge, 0, { pages: 8, colorPages: 5 }),
    refuse("bad-input", { field: "colorPages", detail: "too-big", n: 4 }),
  );
  assert.deepEqual(
    refund(world, charge, 0, { pages: 8, colorPages: 1 }),
    refuse("bad-input", { field: "colorPages", detail: "too-small", n: 2 }),
  );
  assert.deepEqual(refund(world, charge, 0), refuse("bad-input", { field: "amount", detail: "positive" }));
});

test("a refund goes to the department and billing code of the original print, even if the user has moved", () => {
  const world = withQuotas();
  const music = { kind: "department", name: "music" } as const;
  setQuota(world, music, { amount: 50_000 });
  const charge = release(world, sendJob(world, 4));
  changeAmelie(world, { department: music.name, activities: ["P-2"] });
  settle(world, charge, 4);
  print(world, 2);
  refund(world, charge, 1_500);
  const { department, activity, pages } = world.rows.at(-1) as MoneyRow;
  assert.deepEqual([department, activity, pages], ["physics", "P-1", 3]);
  assert.deepEqual(
    [formatQuotaUsage(world, physics), formatQuotaUsage(world, music)],
    ["500/50000 amount a month", "1000/50000 amount a month"],
  );
  assert.deepEqual(reportedCharges(world, "department"), { music: 1_000, physics: 500 });
});

test("a refund never takes a quota's usage below zero, and refunding last month's print adds no pages to this month's quota", () => {
  const world = withQuotas();
  const first = print(world, 4);
  const second = print(world, 6);
  const third = print(world, 2);
  world.must({ name: "reset-quota", by: operator, owner: person });
  print(world, 1);
  refund(world, first, 2_000);
  assert.equal(formatQuotaUsage(world, person), "0/20 pages a month, 0/10 color a month");
  setQuota(world, physics, { pages: 40 });
  refund(world, second, 3_000);
  assert.equal(formatQuotaUsage(world, physics), "3/40 pages a month");
  world.now = Date.UTC(2026, 1, 2);
  print(world, 3);
  refund(world, third, 1_000);
  assert.equal(formatQuotaUsage(world, physics), "3/40 pages a month", "January's pages are not February's");
});

test("a print covered by free pages is refunded as pages, once, even if an earlier release recorded it", () => {
  const world = createQuotaSchool();
  makeFree(world);
  setQuota(world, person, { pages: 20 });
  const old = print(world, 5);
  dropUsageRecords(world);
  const { counted: _counted, ...ending } = world.rows.at(-1) as JobRow;
  world.apply(new Map([[`/k/row/${ending.id}`, ending]]));
  const charge = print(world, 10);
  for (const _ of [1, 2]) assert.deepEqual(refund(world, charge, 0, { pages: 6 }), { balance: 1_000_000 });
  assert.deepEqual(refund(world, charge, 0, { pages: 4 }), refuse("command-conflict"));
  assert.equal(formatQuotaUsage(world, person), "9/20 pages a month");
  refund(world, old, 0);
  assert.equal(formatQuotaUsage(world, person), "4/20 pages a month");
  assert.deepEqual(world.breaches(), []);
});

test("refunding a print older than the quota, or imported from a log, returns no quota pages", () => {
  const world = createQuotaSchool();
  const early = print(world, 4);
  setQuota(world, person, { pages: 20 });
  print(world, 3);
  const job = "log-1" as JobId;
  const prints = [
    { job, number: 1, at: world.now, named: "amelie", user: amelie, title: "Cours", impressions: 2 },
  ];
  world.must({ name: "count-prints", by: operator, printer: hall, prints });
  assert.ok(!isRefusal(refund(world, early, 2_000)) && !isRefusal(refund(world, unreservedChargeId(job), 0)));
  assert.equal(formatQuotaUsage(world, person), "3/20 pages a month");
});

test("refunds return pages and money for copies, but only money for scans and faxes", () => {
  const world = withQuotas();
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, copier: { scan: money(100), fax: money(1_000) } },
  });
  for (const service of ["copy", "scan", "fax"] as const) {
    const sides = [{ color: false, size: "a4", count: 4 }] as const;
    const copies = {
      copier: "library" as CopierName,
      job: service as JobId,
      number: 7,
      service,
      title: "",
      sides,
      user: amelie,
    };
    world.must({ name: "book-copies", by: byBox, ...copies });
  }
  assert.deepEqual(quotaUsage(world), [4, 0, 6_400, 4]);
  for (const [job, amount] of [
    ["copy", 500],
    ["scan", 400],
    ["fax", 2_000],
  ] as const)
    refund(world, copyReservationId(job as JobId), amount);
  assert.deepEqual(quotaUsage(world), [3, 0, 3_500, 3]);
  assert.deepEqual(reportedCharges(world, "department"), { physics: 3_500 });
  assert.equal(listJobCharges(booksOf(world.rows), "fax" as JobId).length, 1);
});

const order = "o1" as OrderId;
const ofOrder = { user: amelie, order } as const;
const price = money(20_000);

/** Orders four copies of three pages, quoted at 2.00. */
function quoteOrder(world: World): JobId {
  const job = sendJob(world, 3);
  world.must({ name: "set-print-room", by: operator, room: { open: true, papers: [], bindings: [] } });
  world.must({ name: "place-order", by: asAmelie, ...ofOrder, job, wish: { copies: 4 } });
  world.must({ name: "quote-order", by: operator, ...ofOrder, price });
  return job;
}

const accept = (world: World) => world.execute({ name: "answer-order", by: asAmelie, ...ofOrder, price });

test("a print-room order is checked against the quota on acceptance, and reserves pages until canceled", () => {
  const world = withQuotas();
  const charge = print(world, 9);
  quoteOrder(world);
  assert.partialDeepStrictEqual(accept(world), { refused: "quota-reached" });
  refund(world, charge, 500);
  assert.ok(!isRefusal(accept(world)));
  const next = sendJob(world, 1);
  assert.ok(isRefusal(tryRelease(world, next)));
  assert.deepEqual(world.breaches(), []);
  world.must({ name: "answer-order", by: asAmelie, ...ofOrder });
  assert.ok(!isRefusal(tryRelease(world, next)));
  assert.deepEqual(world.breaches(), []);
});

for (const way of ["at a printer", "by hand", "by hand after a jam"] as const)
  test(`an order printed ${way} counts against a since reduced quota, is reported and can be refunded`, () => {
    const world = withQuotas();
    const job = quoteOrder(world);
    accept(world);
    setQuota(world, person, { pages: 1, color: 10 }, { now: true });
    const held = way === "by hand" ? undefined : tryRelease(world, job, { by: operator });
    assert.ok(!isRefusal(held));
    const evidence = way === "at a printer" ? printedEvidence(12) : printedEvidence(6, "aborted");
    if (held) world.must({ name: "settle", by: byBox, reservation: held.id, evidence });
    world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
    assert.deepEqual(
      [quotaUsage(world), reportedCharges(world, "activity")],
      [[12, 0, 20_000, 12], { "P-1": 20_000 }],
    );
    const last = way === "by hand after a jam" ? restIdOf(job) : job;
    const [charge] = listJobCharges(booksOf(world.rows), last);
    const id = charge?.reservation ?? unreservedChargeId(last);
    if (held)
      assert.deepEqual(refund(world, unreservedChargeId(job), 5_000, { order }), refuse("job-not-possible"));
    assert.deepEqual(refund(world, id, 5_000, { order }), { balance: 985_000 });
    assert.deepEqual(
      [quotaUsage(world), reportedCharges(world, "department")],
      [[9, 0, 15_000, 9], { physics: 15_000 }],
    );
    assert.deepEqual(world.breaches(), []);
  });

test("an order printed by hand can be refunded by pages, though no quota counted them", () => {
  const world = createQuotaSchool();
  const job = quoteOrder(world);
  accept(world);
  world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
  assert.deepEqual(refund(world, unreservedChargeId(job), 5_000, { order, pages: 3 }), { balance: 985_000 });
});

test("refunding an old job that was recorded without reporting details lowers the usage report's `unknown` total", () => {
  const world = createQuotaSchool();
  const charge = print(world, 4);
  print(world, 2);
  refund(world, charge, 500);
  const rows = world.rows.map((row) => {
    if (row.kind !== "job" || row.job !== jobOfCharge(charge)) return row;
    const { report: _report, ...old } = row;
    return old;
  });
  const { total, unknown } = computeReport(booksOf(rows), { by: "user", ...always });
  assert.deepEqual([total.charged, unknown.charged], [1_000, 1_500]);
});
