// Tests the hours of printers and print rules, in the site's local time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findLastOccurrence, type Hours, isWithinHours, toLocalTime } from "#domain/limits/opening-hours.ts";

const week = [1, 2, 3, 4, 5, 6, 7];
const listOpenDays = (hours: Hours, time: string): number[] =>
  week.filter((day) => isWithinHours(hours, { day, time }));

test("opening hours include their start and exclude their end, on the given days or else on all", () => {
  const hours = { from: "08:00", to: "18:00", days: [1, 5] };
  assert.deepEqual(
    ["07:59", "08:00", "17:59", "18:00"].map((time) => listOpenDays(hours, time)),
    [[], [1, 5], [1, 5], []],
  );
  assert.deepEqual(listOpenDays({ from: "00:00", to: "24:00" }, "23:59"), week);
});

test("overnight hours run into the next morning, also from Sunday to Monday", () => {
  const hours = { from: "22:00", to: "02:00", days: [3, 7] };
  assert.deepEqual(
    ["21:59", "22:00", "00:00", "01:59", "02:00"].map((time) => listOpenDays(hours, time)),
    [[], [3, 7], [1, 4], [1, 4], []],
  );
});

test("the weekday and the time are those of the site's time zone", () => {
  const at = Date.parse("2026-01-04T23:30Z");
  assert.deepEqual(toLocalTime(at, "UTC"), { day: 7, time: "23:30" });
  assert.deepEqual(toLocalTime(at, "Europe/Paris"), { day: 1, time: "00:30" });
});

test("a time of day last occurred today if it has come, and otherwise yesterday", () => {
  const now = Date.parse("2026-01-05T09:00:30Z");
  assert.equal(findLastOccurrence("10:00", now, "Europe/Paris"), Date.parse("2026-01-05T09:00Z"));
  assert.equal(findLastOccurrence("10:01", now, "Europe/Paris"), Date.parse("2026-01-04T09:01Z"));
});
