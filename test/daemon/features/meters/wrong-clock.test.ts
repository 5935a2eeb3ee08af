// Tests that the readings of an idle box do not vouch for its clock, by which old data is deleted.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openBooks } from "#books/index.ts";
import type { PrinterName } from "#domain/ids.ts";
import { byBox, operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { createClockCheck } from "#upkeep/clock-check.ts";
import { readingOf } from "./readings-fixture.ts";

test("a meter reading and a restart do not make the box trust a clock that is ten years ahead", (t) => {
  const { world } = fakeBox(new ManualClock(Date.UTC(2026, 2, 1)));
  world.must({ name: "set-printer", by: operator, printer: "hall" as PrinterName, uri: "ipp://a.example/" });
  const rightTime = world.now;
  const reading = readingOf(3_650, {});
  world.now = reading.at;
  world.must({ name: "record-meter", by: byBox, box, reading });
  const books = openBooks(":memory:");
  t.after(() => books.close());
  books.file.append(world.rows, { incarnation: "i", revision: 1 });
  const time = { trust: () => ({ trusted: false, why: "unset" }) as const, up: () => 0 };
  const isBelieved = (now: number): boolean => createClockCheck(time, books, new ManualClock(now))();
  assert.deepEqual([rightTime, reading.at].map(isBelieved), [true, false]);
});
