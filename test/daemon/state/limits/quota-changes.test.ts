// Tests that a user's quota usage carries over when the quota changes. Changing the quota's period, unit or
// size must never give the user a second allotment of pages for the same days.
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainTicket } from "#domain/jobs/document.ts";
import { operator } from "../school.ts";
import {
  changeAmelie,
  createQuotaSchool,
  dropUsageRecords,
  formatQuotaUsage,
  group,
  isRefused,
  person,
  physics,
  print,
  release,
  sendJob,
  setQuota,
  settle,
} from "./counted-jobs.ts";

const january = (day: number): number => Date.UTC(2026, 0, day, 8);

test("a user who changes groups gets the new quota at once, with their usage carried over", () => {
  const world = createQuotaSchool();
  setQuota(world, group("pupils"), { pages: 5 }, { span: "year" });
  setQuota(world, group("staff"), { pages: 500 });
  changeAmelie(world, { groups: ["pupils"] });
  print(world, 4);
  changeAmelie(world, { groups: ["staff"] });
  assert.equal(formatQuotaUsage(world, person), "4/500 pages a month");
  print(world, 10);
  changeAmelie(world, { groups: ["pupils"] });
  assert.equal(formatQuotaUsage(world, person), "14/5 pages a year");
  assert.ok(isRefused(world, 1));
  assert.deepEqual(world.breaches(), []);
});

test("setting or removing a personal or group quota takes effect immediately", () => {
  const world = createQuotaSchool();
  changeAmelie(world, { groups: ["pupils"] });
  setQuota(world, group("pupils"), { pages: 5 });
  print(world, 3);
  setQuota(world, person, { pages: 50 });
  assert.equal(formatQuotaUsage(world, person), "3/50 pages a month");
  print(world, 1);
  setQuota(world, person, {});
  assert.equal(formatQuotaUsage(world, person), "4/5 pages a month");
  print(world, 1);
  setQuota(world, group("pupils"), {});
  setQuota(world, group("pupils"), { pages: 9 });
  assert.equal(formatQuotaUsage(world, person), "5/9 pages a month");
});

test("changing a monthly quota to weekly or yearly recomputes its usage from the prints of the current week or year", () => {
  const world = createQuotaSchool();
  setQuota(world, physics, { pages: 10 });
  print(world, 6);
  world.now = january(13);
  print(world, 3);
  const after = (["year", "week", "day", "term", "month"] as const).map((span) => {
    setQuota(world, physics, { pages: 20 }, { span });
    return formatQuotaUsage(world, physics);
  });
  assert.deepEqual(after, [
    "9/20 pages a year",
    "3/20 pages a week",
    "3/20 pages a day",
    "9/20 pages a term",
    "9/20 pages a month",
  ]);
  world.now = Date.UTC(2026, 2, 2);
  print(world, 2);
  setQuota(world, physics, { pages: 12 }, { span: "year" });
  assert.equal(formatQuotaUsage(world, physics), "11/12 pages a year", "also those of months that are over");
});

test("a yearly quota that became monthly and was raised later has the raised limit in the year's last month too", () => {
  const world = createQuotaSchool();
  setQuota(world, physics, { pages: 10 }, { span: "year" });
  print(world, 6);
  world.now = january(13);
  setQuota(world, physics, { pages: 10 });
  world.now = Date.UTC(2026, 2, 2);
  setQuota(world, physics, { pages: 20 });
  world.now = Date.UTC(2026, 7, 24);
  assert.equal(formatQuotaUsage(world, physics), "0/20 pages a month");
});

test("a print that is running while its quota changes from monthly to yearly is deducted from the new quota exactly once", () => {
  const world = createQuotaSchool();
  setQuota(world, person, { pages: 10 });
  const printing = release(world, sendJob(world, 8));
  setQuota(world, person, { pages: 10 }, { span: "year" });
  assert.ok(isRefused(world, 3));
  print(world, 2);
  settle(world, printing, 8);
  assert.equal(formatQuotaUsage(world, person), "10/10 pages a year");
  assert.deepEqual(world.breaches(), []);
});

test("switching a quota from sides to sheets waits for the next period unless forced, which recomputes its usage in sheets", () => {
  const world = createQuotaSchool();
  setQuota(world, person, { pages: 10 });
  print(world, 4, 2, { ticket: { ...plainTicket, sides: "two-sided-long-edge" } });
  setQuota(world, person, { pages: 5 }, { sheets: true });
  assert.equal(formatQuotaUsage(world, person), "6/10 pages a month");
  setQuota(world, person, { pages: 5 }, { sheets: true, now: true });
  assert.equal(formatQuotaUsage(world, person), "3/5 sheets a month");
  setQuota(world, person, { color: 2, amount: 10_000 });
  assert.equal(formatQuotaUsage(world, person), "2/2 color a month, 6000/10000 amount a month");
});

test("a quota lowered to 10 pages at once and then set to 20 from next month stays at 10 until the month ends", () => {
  const world = createQuotaSchool();
  setQuota(world, person, { pages: 100 });
  print(world, 1);
  setQuota(world, person, { pages: 10 }, { now: true });
  setQuota(world, person, { pages: 20 });
  assert.equal(formatQuotaUsage(world, person), "1/10 pages a month");
  world.now = Date.UTC(2026, 1, 2);
  assert.equal(formatQuotaUsage(world, person), "0/20 pages a month");
});

test("when a monthly quota is reset in February and then made yearly, January's pages are still deducted from it", () => {
  const world = createQuotaSchool();
  setQuota(world, person, { pages: 10 });
  print(world, 7);
  world.now = Date.UTC(2026, 1, 2);
  print(world, 5);
  world.must({ name: "reset-quota", by: operator, owner: person });
  print(world, 1);
  setQuota(world, person, { pages: 10 }, { span: "year" });
  assert.equal(formatQuotaUsage(world, person), "8/10 pages a year");
});

test("pages printed before an upgrade are still deducted after the user moves from a monthly group quota to a yearly one", () => {
  const world = createQuotaSchool();
  setQuota(world, group("pupils"), { pages: 5 });
  setQuota(world, group("staff"), { pages: 500 }, { span: "year" });
  changeAmelie(world, { groups: ["pupils"] });
  print(world, 3);
  const printing = release(world, sendJob(world, 1));
  dropUsageRecords(world);
  assert.equal(formatQuotaUsage(world, person), "3/5 pages a month");
  changeAmelie(world, { groups: ["staff"] });
  settle(world, printing, 1);
  assert.equal(formatQuotaUsage(world, person), "4/500 pages a year");
  assert.deepEqual(world.breaches(), []);
});

test("a print that ends after its quota was removed does not shift the days of the next quota", () => {
  const world = createQuotaSchool();
  const daily = { span: "day", zone: "Asia/Tokyo" } as const;
  world.now = january(13);
  setQuota(world, physics, { pages: 5 }, daily);
  const printing = release(world, sendJob(world, 3));
  setQuota(world, physics, {});
  settle(world, printing, 3);
  setQuota(world, physics, { pages: 5 }, daily);
  assert.equal(formatQuotaUsage(world, physics), "3/5 pages a day");
  world.now = Date.parse("2026-01-14T08:00+09:00");
  assert.equal(formatQuotaUsage(world, physics), "0/5 pages a day");
});
