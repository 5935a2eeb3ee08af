// Tests the demo's generated history: busy and empty days, holidays, nothing in the future, and the same result
// each time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type DemoEvent, generateDemoEvents } from "#demo/events.ts";
import { describeWholeSchool, wholeSchoolMembers, wholeSchoolPrinters } from "#demo/whole-school.ts";

const dayMs = 24 * 60 * 60_000;
const generateUpTo = (midnight: number): DemoEvent[] =>
  generateDemoEvents(describeWholeSchool(midnight), {
    now: midnight + dayMs / 2,
    midnight,
    weekday: new Date(midnight).getUTCDay(),
  });
const midnight = Date.UTC(2026, 10, 26);
const events = generateUpTo(midnight);
const pagesIn = (from: string, to: string): number =>
  events
    .filter(({ at }) => at >= Date.parse(from) && at < Date.parse(to))
    .reduce((sum, event) => sum + (event.what === "printed" ? event.pages.length * event.copies : 0), 0);

test("the demo has 600 people with unique logins and cards, and eight simulated printers", () => {
  for (const field of ["login", "card"] as const)
    assert.equal(new Set(wholeSchoolMembers.map((member) => member[field])).size, 600);
  assert.equal(wholeSchoolPrinters.length, 8);
});

test("the demo's history starts two school years back and ends before now", () => {
  for (const [today, firstDay] of [
    ["2026-09-01", "2024-09-01"],
    ["2027-01-01", "2024-09-01"],
    ["2028-08-31", "2025-09-01"],
  ] as const) {
    const times = generateUpTo(Date.parse(today)).map(({ at }) => at);
    assert.equal(new Date(times[0] ?? 0).toISOString().slice(0, 10), firstDay);
    assert.ok(
      times.every((at, place) => at < Date.parse(today) + dayMs / 2 && at >= (times[place - 1] ?? 0)),
    );
  }
});

test("the demo's history has fewer pages in the holidays, more during exams, and fewer each year", () => {
  assert.ok(pagesIn("2026-08-01", "2026-09-01") < pagesIn("2026-09-01", "2026-10-01") / 8);
  assert.ok(pagesIn("2026-05-18", "2026-06-08") > pagesIn("2026-03-09", "2026-03-30"));
  assert.ok(pagesIn("2025-09-01", "2026-09-01") < pagesIn("2024-09-01", "2025-09-01"));
  const causes = new Set(events.flatMap((event) => (event.what === "stood" ? [event.cause] : [])));
  assert.deepEqual([...causes].sort(), ["jam", "offline", "paper", "stopped", "supply"]);
});

test("the demo's history has no prints on Sunday, and fewer on Saturday and Wednesday", () => {
  const [sunday = 0, , tuesday = 0, wednesday = 0, thursday = 0, , saturday = 0] = [0, 1, 2, 3, 4, 5, 6].map(
    (day) => events.filter(({ what, at }) => what === "printed" && new Date(at).getUTCDay() === day).length,
  );
  // Allow one job on Sunday: the scripted paper jam happens on whichever weekday it falls.
  assert.ok(sunday <= 1, String(sunday));
  assert.ok(saturday < wednesday && wednesday < tuesday && wednesday < thursday);
});

test("demo jobs are deterministic, and each has an owner and a capable printer", () => {
  assert.deepEqual(generateUpTo(midnight), events);
  const logins = new Set(wholeSchoolMembers.map(({ login }) => login));
  for (const event of events) {
    if (event.what !== "printed") continue;
    assert.ok(logins.has(event.login));
    const printer = wholeSchoolPrinters.find(({ name }) => name === event.printer);
    assert.ok(printer && !(/[A-Z]/.test(event.pages) && printer.query.includes("color=no")));
  }
});
