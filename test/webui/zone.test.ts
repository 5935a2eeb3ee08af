// Tests that dates follow the site's time zone, not the browser's. The test itself runs in a zone different
// from all the tested ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { nextMonday, parseLocalTime, startOfNextDay } from "#webui/shared/time-zone.ts";

const iso = (at: number | undefined): string | undefined =>
  at === undefined ? undefined : new Date(at).toISOString();

test("dates and times are interpreted in the site's time zone", () => {
  assert.equal(iso(parseLocalTime("Europe/Paris", "2026-11-26")), "2026-11-25T23:00:00.000Z");
  assert.equal(iso(parseLocalTime("America/New_York", "2026-07-04T14:30")), "2026-07-04T18:30:00.000Z");
  assert.equal(iso(parseLocalTime("Asia/Kolkata", "2026-01-01T00:00")), "2025-12-31T18:30:00.000Z");
  assert.equal(parseLocalTime("Europe/Paris", ""), undefined);
  assert.equal(parseLocalTime("Europe/Paris", "tomorrow"), undefined);
});

test("daylight saving days of 23 and 25 hours end where the next day begins", () => {
  const hours = (day: string): number =>
    ((startOfNextDay("Europe/Paris", day) ?? 0) - (parseLocalTime("Europe/Paris", day) ?? 0)) / 3_600_000;
  assert.deepEqual(["2026-03-28", "2026-03-29", "2026-10-25", "2026-12-31"].map(hours), [24, 23, 25, 24]);
});

test("next Monday is computed in the site's time zone, from each day of the week", () => {
  const at = (day: number): number => Date.UTC(2026, 10, day, 23, 30);
  // 23:30 in UTC is the next day in Paris; the 23rd is a Monday.
  assert.deepEqual(
    [21, 22, 23, 24, 25, 26, 27].map((day) => nextMonday("Europe/Paris", at(day))),
    ["2026-11-23", ...Array(6).fill("2026-11-30")],
  );
  assert.equal(nextMonday("America/New_York", at(22)), "2026-11-23");
});

test("a repeated daylight saving hour resolves to its first occurrence, and a skipped one moves forward", () => {
  assert.equal(iso(parseLocalTime("Europe/Paris", "2026-10-25T02:30")), "2026-10-25T00:30:00.000Z");
  assert.equal(iso(parseLocalTime("Europe/Paris", "2026-03-29T02:30")), "2026-03-29T01:30:00.000Z");
  assert.equal(iso(parseLocalTime("Africa/Cairo", "2026-04-24")), "2026-04-23T22:00:00.000Z");
});

test("local times round-trip to timestamps in every time zone", async () => {
  const zones = [
    "Europe/Paris",
    "America/St_Johns",
    "Pacific/Chatham",
    "Africa/Cairo",
    "Australia/Lord_Howe",
    "Pacific/Apia",
  ];
  const minute = fc.integer({ min: 15_778_368, max: 35_000_000 });
  await fc.assert(
    fc.property(minute, fc.constantFrom(...zones), (n, zone) => {
      const at = n * 60_000;
      const wall = (when: number): string =>
        new Date(when)
          .toLocaleString("sv-SE", { timeZone: zone, dateStyle: "short", timeStyle: "short" })
          .replace(" ", "T");
      const found = parseLocalTime(zone, wall(at)) ?? assert.fail(wall(at));
      assert.equal(wall(found), wall(at));
      assert.ok(found <= at, "of two the first");
    }),
    { numRuns: isSweep ? 2_000 : 400 },
  );
});
