// Tests queries that run in the ledger's worker thread while new rows are still being written to the ledger.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { LedgerReader, openBooks, type TimelineQuery } from "#books/index.ts";
import {
  chargeApprovalId,
  type PrinterName,
  type ReservationId,
  refundCommandId,
  type UserId,
} from "#domain/ids.ts";
import { isFault } from "#runtime/faults.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { Ledger } from "./ledger.ts";

function openLedgerAndReader(t: TestContext) {
  const directory = mkdtempSync(join(tmpdir(), "quoin-reading-"));
  const file = join(directory, "books.sqlite");
  const books = openBooks(file);
  const clock = new ManualClock();
  const reading = new LedgerReader(file, clock);
  t.after(async () => {
    await reading.close();
    books.close();
    rmSync(directory, { recursive: true });
  });
  let revision = 0;
  const keep = (some: Ledger): void =>
    books.file.append(some.rows, { incarnation: "one", revision: ++revision });
  return { books, clock, reading, keep };
}

test("a user's timeline can be filtered by expired jobs, printer and period", async (t) => {
  const { reading, keep } = openLedgerAndReader(t);
  const some = new Ledger();
  const hall = "hall" as PrinterName;
  const attic = "attic" as PrinterName;
  const [essay] = some.addPrintedJob("ann", 500, "Essay", undefined, { printer: hall });
  const [letter] = some.addPrintedJob("ann", 500, "Letter", undefined, { printer: attic });
  const [expired] = some.addPrintedJob("ann", 1, "", undefined, {
    ended: "canceled",
    impressions: 0,
    reason: "retention",
  });
  const [deleted] = some.addPrintedJob("ann", 1, "", undefined, {
    ended: "canceled",
    impressions: 0,
    reason: "twice",
  });
  some.topUp("ann", 100);
  keep(some);
  const found = async (query: Partial<TimelineQuery>): Promise<string[]> =>
    (await reading.query("timeline", { user: "ann" as UserId, limit: 9, ...query })).map(({ row }) => row.id);
  assert.deepEqual(await found({ state: "expired" }), [expired.id]);
  assert.deepEqual(await found({ state: "deleted" }), [deleted.id]);
  assert.deepEqual(await found({ printer: hall }), [essay.id]);
  assert.deepEqual(await found({ from: letter.at, to: deleted.at }), [expired.id, letter.id]);
});

test("concurrent queries to the ledger's worker thread each get their own answer, which includes rows just written", async (t) => {
  const { reading, keep } = openLedgerAndReader(t);
  const some = new Ledger();
  some.addPrintedJob("ann", 500, "Essay");
  keep(some);
  assert.equal((await reading.query("endedJobs", { limit: 5 })).total, 1);
  some.addPrintedJob("bob", 300, "Letter");
  keep(some);
  const [all, searched, anns, taken] = await Promise.all([
    reading.query("endedJobs", { limit: 1 }),
    reading.query("endedJobs", { search: "essay", limit: 5 }),
    reading.query("use", "ann" as UserId, 0),
    reading.query("takings", 0, Number.MAX_SAFE_INTEGER),
  ]);
  assert.deepEqual([all.total, all.jobs.map(({ title }) => title)], [2, ["Letter"]]);
  assert.deepEqual(
    [searched.jobs.map(({ title }) => title), anns.charged, taken.charged],
    [["Essay"], 500, 800],
  );
});

test("the usage statistics list photocopies and prints separately", async (t) => {
  const { reading, keep } = openLedgerAndReader(t);
  const some = new Ledger();
  some.addPrintedJob("ann", 500, "print", undefined, { impressions: 92, impressionsColor: 2, sheets: 46 });
  some.addPrintedJob("ann", 500, "", undefined, { impressions: 8, sheets: 8, service: "copy" });
  some.addPrintedJob("bob", 500);
  keep(some);
  const used = await reading.query("use", "ann" as UserId, 0);
  assert.deepEqual(used, {
    jobs: 2,
    mono: 98,
    color: 2,
    services: { copy: 8, print: 92, scan: 0, fax: 0 },
    sheets: 54,
    charged: 1000,
  });
  assert.equal((await reading.query("use", "ann" as UserId, some.rows.at(-1)?.at ?? 0)).jobs, 0);
});

test("a job leaves the list of doubtful charges once it is refunded or its charge is confirmed", async (t) => {
  const { reading, keep } = openLedgerAndReader(t);
  const some = new Ledger();
  const [{ reservation = "" as ReservationId }] = some.addPrintedJob("ann", 500, "white pages", "no-count");
  some.addPrintedJob("bob", 500, "lost", "no-count");
  const [{ job }] = some.addPrintedJob("bob", 500, "as it should be", "no-count");
  some.refund("ann", 200, refundCommandId(reservation));
  some.audit("charge approved", chargeApprovalId(job));
  keep(some);
  const { jobs, total } = await reading.query("endedJobs", { review: true, limit: 9 });
  assert.deepEqual([jobs.map(({ title }) => title), total], [["lost"], 1]);
});

test("an idle ledger worker thread exits, and the next query starts a new one", async (t) => {
  const { clock, reading, keep } = openLedgerAndReader(t);
  keep(new Ledger().fill(10));
  const { total } = await reading.query("endedJobs", { limit: 1 });
  assert.equal(reading.awake, true);
  clock.advance(10 * 60_000);
  while (reading.awake) await new Promise(setImmediate);
  assert.equal((await reading.query("endedJobs", { limit: 1 })).total, total);
});

test("a query sent just as the idle worker thread exits is still answered", async (t) => {
  const { clock, reading, keep } = openLedgerAndReader(t);
  keep(new Ledger().fill(10));
  const { total } = await reading.query("endedJobs", { limit: 1 });
  clock.advance(10 * 60_000);
  assert.equal((await reading.query("endedJobs", { limit: 1 })).total, total);
});

test("a ledger query interrupted by shutdown fails with that reason", async (t) => {
  const { reading, keep } = openLedgerAndReader(t);
  keep(new Ledger().fill(10));
  const cut = assert.rejects(reading.query("endedJobs", { limit: 1 }), (error) =>
    isFault(error, "overloaded"),
  );
  await reading.close();
  await cut;
});
