// Tests that the worked example beside a price says what the box would charge.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { money, share } from "../../daemon/domain/money.ts";
import { atSize, readTimes, showTimes } from "../../webui/admin/printers/times.ts";

test("a size is read and shown as people write it", () => {
  assert.deepEqual(
    ["2", "0,5", "1.414", "0", "-1", "0,0001", "many"].map((text) => readTimes(text)),
    [2000, 500, 1414, ...Array(4).fill(undefined)],
  );
  assert.equal(readTimes("0", true), 0);
  assert.deepEqual(
    [showTimes("fr", 1414), showTimes("en", 1414), showTimes("fr", 2000)],
    ["1,414", "1.414", "2"],
  );
});

test("a line at a size is rounded as the box rounds it", () => {
  // A million units at most: a hundred times as much is where the box stops.
  fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 1e10 }),
      fc.integer({ min: 1, max: 100_000 }),
      (amount, permille) => {
        assert.equal(atSize(amount, permille), share(money(amount), permille));
      },
    ),
  );
});
