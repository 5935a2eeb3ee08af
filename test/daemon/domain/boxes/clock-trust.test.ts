// Tests when the box trusts its clock enough to close an accounting period, after the clock has jumped
// because of a dead battery, a person or a time server.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type ClockAnchor,
  clockToleranceMs,
  compareClocks,
  isClockInDoubt,
  judgeClock,
  mayJudgeAge,
} from "#domain/boxes/clock-trust.ts";
import { fc } from "#test/runner/properties.ts";

const day = 24 * 60 * 60_000;
const noon = Date.UTC(2026, 10, 26, 12);
const reading = { now: noon, up: 1_000_000 };
const anchor: ClockAnchor = { ...reading, by: "network" };
const facts = { reading, synchronised: false, chip: false };
const readingAfter = (ms: number, stepMs = 0) => ({ now: noon + ms + stepMs, up: reading.up + ms });

test("after boot the clock is untrusted until a time server or a person confirms it", () => {
  assert.deepEqual(judgeClock(facts), { trusted: false, why: "unset" });
  assert.deepEqual(judgeClock({ ...facts, synchronised: true }), { trusted: true, by: "network", anchor });
  assert.deepEqual(judgeClock({ ...facts, anchor: { ...reading, by: "person" } }), {
    trusted: true,
    by: "person",
    anchor: { ...reading, by: "person" },
  });
});

test("a trusted clock stays trusted for months without a time server, unless it jumps", () => {
  for (const ms of [0, 1, day, 200 * day])
    assert.equal(judgeClock({ ...facts, anchor, reading: readingAfter(ms) }).trusted, true);
  assert.equal(judgeClock({ ...facts, anchor, reading: readingAfter(day, clockToleranceMs) }).trusted, true);
});

test("a clock jump of a day is detected and measured, and a time server restores trust", () => {
  for (const step of [day, -day, clockToleranceMs + 1, -clockToleranceMs - 1]) {
    const stepped = { ...facts, anchor, reading: readingAfter(60_000, step) };
    assert.deepEqual(judgeClock(stepped), { trusted: false, why: "stepped", byMs: step });
    assert.equal(judgeClock({ ...stepped, synchronised: true }).trusted, true);
  }
});

test("a hardware clock that was right before is trusted unless it jumps back or years ahead", () => {
  const dark = { ...facts, chip: true, last: noon - 3 * day };
  assert.equal(judgeClock(dark).trusted, true);
  const { last: _, ...withoutLast } = dark;
  assert.deepEqual(judgeClock(withoutLast), { trusted: false, why: "unset" });
  assert.deepEqual(judgeClock({ ...dark, chip: false }), { trusted: false, why: "unset" });
  assert.deepEqual(judgeClock({ ...dark, last: noon + day }), { trusted: false, why: "back", byMs: -day });
  assert.equal(judgeClock({ ...dark, last: noon - 500 * day }).trusted, false);
});

test("while clocks differ, the calendar keeps the earliest, but not one before they last agreed", async () => {
  const own = judgeClock({ reading: { now: noon, up: 0 }, synchronised: true, chip: false });
  const offsets = fc.array(fc.integer({ min: -400, max: 400 }), { minLength: 2, maxLength: 5 });
  await fc.assert(
    fc.property(offsets, (days) => {
      const [now = 0, ...others] = days.map((n) => noon + n * day);
      const trust = compareClocks(own, { now, others, agreed: noon });
      assert.equal(isClockInDoubt(trust), new Set(days).size > 1);
      assert.equal(mayJudgeAge(trust, { now, up: 0 }, noon), !isClockInDoubt(trust));
      // One right clock is enough to hold the calendar.
      if (!trust.trusted && days.includes(0)) assert.equal(now - (trust.byMs ?? 0), noon);
    }),
  );
});

test("old data is not deleted after the clock was changed or jumped by over a year", () => {
  const day = 24 * 60 * 60_000;
  const last = 1_750_000_000_000;
  const unset = { trusted: false, why: "unset" } as const;
  assert.equal(mayJudgeAge(unset, { now: last + 90 * day, up: 0 }, last), true, "after the holidays");
  assert.equal(mayJudgeAge(unset, { now: last + 900 * day, up: 0 }, last), false);
  assert.equal(
    mayJudgeAge(unset, { now: last + 900 * day, up: 890 * day }, last),
    true,
    "it ran all the time",
  );
  assert.equal(
    mayJudgeAge({ trusted: false, why: "stepped", byMs: 900 * day }, { now: last, up: 0 }, last),
    false,
  );
});
