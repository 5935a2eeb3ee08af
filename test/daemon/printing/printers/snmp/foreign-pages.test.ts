// Tests how the box tells other senders' pages from its own on a printer's counter.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#domain/time-units.ts";
import { ForeignPageDetector } from "#printing/printers/snmp/foreign-pages.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const unit = "impressions";

test("the box's own jobs explain as many pages as they had, for five minutes", () => {
  for (const [lagMs, foreign] of [
    [300_000, [0, 1]],
    [300_001, [4, 2]],
  ] as const) {
    const clock = new ManualClock();
    const detector = new ForeignPageDetector(clock);
    detector.recordCount({ unit, count: 100 });
    detector.printed(2);
    detector.printed(3);
    clock.advance(lagMs);
    assert.deepEqual(
      [104, 106].map((count) => detector.recordCount({ unit, count })),
      foreign,
    );
  }
});

test("a foreign page is remembered for a day, and a counter's reset or new unit is none", () => {
  const clock = new ManualClock();
  const detector = new ForeignPageDetector(clock);
  assert.equal(detector.none, false);
  detector.recordCount({ unit: "sheets", count: 50 });
  for (const count of [100, 7, 7]) assert.equal(detector.recordCount({ unit, count }), 0);
  assert.equal(detector.none, true);
  assert.equal(detector.recordCount({ unit, count: 8 }), 1);
  clock.advance(dayMs);
  assert.equal(detector.none, false);
  clock.advance(1);
  assert.equal(detector.none, true);
});
