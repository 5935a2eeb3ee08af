// Tests the month's cost on the home page against the sums that reports use.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import { noSums } from "#domain/reports/report.ts";
import { Overview } from "#features/reports/overview.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";

/** Returns a box on 3 March 2027, whose ledger has a charge of 100 and offered pages for 10 at each of these times. */
function boxWithPrints(times: readonly string[]) {
  const { deps } = fakeBox(new ManualClock(Date.parse("2027-03-03T10:00Z")));
  const queries: unknown[] = [];
  const report: Core["books"]["report"] = async (query) => {
    queries.push(query);
    const n = times.map(Date.parse).filter((at) => at >= query.from && at < query.to).length;
    return {
      lines: [],
      total: { ...noSums, charged: 100 * n, establishment: 10 * n, mono: n },
      unknown: noSums,
      upTo: 0,
    };
  };
  const periodSums = async () => ({ sums: [], firstJobAt: Math.min(...times.map(Date.parse)) });
  return { core: { ...deps, books: { ...deps.books, report, periodSums } }, queries };
}

test("the home page's monthly cost uses local days, includes free pages and compares with last year", async () => {
  const { core, queries } = boxWithPrints([
    "2027-02-28T23:30Z",
    "2027-03-03T09:00Z",
    "2025-12-02T09:00Z",
    "2026-03-02T09:00Z",
    "2026-03-20T09:00Z",
  ]);
  const overview = new Overview();
  const { cost, costs, costsBefore = [], length } = await overview.readMonth(core);
  assert.deepEqual([cost, costs, length], [220, [110, 110, 220], 31]);
  assert.deepEqual([costsBefore[0], costsBefore[2], costsBefore[30]], [0, 110, 220]);
  queries.length = 0;
  await overview.readMonth(core);
  assert.equal(queries.length, 1, "past days are not read again");
});

test("a site with no data for last year gets no year-on-year cost comparison", async () => {
  assert.equal(
    (await new Overview().readMonth(boxWithPrints(["2027-03-01T09:00Z"]).core)).costsBefore,
    undefined,
  );
});
