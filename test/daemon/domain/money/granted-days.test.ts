// Tests the record of the days for which a user has received free credit.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addGrantedDays, type GrantedDays, sumGrantedForDays } from "#domain/money/granted-days.ts";
import { money } from "#domain/money/money.ts";

const november: GrantedDays = { from: "2026-11-01", next: "2026-12-01", amount: money(3_000), span: "month" };
const december = { ...november, from: "2026-12-01", next: "2027-01-01" };

test("part of a period counts by the day, in whole cents, and what was kept counts for the earliest days", () => {
  for (const [change, from, next, sum] of [
    [{}, "2026-10-01", "2027-01-01", 3_000],
    [{}, "2026-11-11", "2026-11-21", 1_000],
    [{}, "2026-12-01", "2026-12-02", 0],
    [{ amount: money(1_000) }, "2026-11-01", "2026-11-02", 100],
    [{ kept: money(1_200) }, "2026-11-11", "2026-12-01", 200],
    [{ next: "2027-01-01" }, "2026-11-16", "2027-01-01", 4_500],
  ] as const)
    assert.equal(sumGrantedForDays([{ ...november, ...change }], { from, next }), sum);
});

test("a period extends the last entry only if it follows it on the same terms", () => {
  assert.deepEqual(addGrantedDays([november], december, december.from), [
    { ...november, next: december.next },
  ]);
  for (const change of [
    { amount: money(1) },
    { span: "day" },
    { kept: money(1) },
    { from: "2026-12-02" },
  ] as const) {
    const entry = { ...december, ...change };
    assert.deepEqual(addGrantedDays([november], entry, december.from), [november, entry]);
  }
});

test("entries of past years and entries of which nothing was kept are dropped", () => {
  assert.deepEqual(addGrantedDays([november], december, "2028-12-01"), []);
  assert.deepEqual(addGrantedDays([{ ...november, kept: money(0) }], december, december.from), [december]);
});

test("the twenty-fifth entry merges the oldest two without losing money", () => {
  const record = [november, ...Array.from({ length: 23 }, () => december)];
  assert.deepEqual(addGrantedDays(record.slice(0, 23), december, december.from), record);
  assert.deepEqual(addGrantedDays(record, december, december.from), [
    { from: november.from, next: december.next, amount: 6_000 },
    ...record.slice(1),
  ]);
});
