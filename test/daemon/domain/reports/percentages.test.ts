// Tests that percentage shares always add up to 100, each within one point of its exact value.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toPercentages } from "#domain/reports/percentages.ts";
import { fc } from "#test/runner/properties.ts";

test("the usage breakdown shows 8 copies and 92 prints as 8 % and 92 %, and no percentages when there is no usage", () => {
  assert.deepEqual(toPercentages([8, 92, 0, 0]), [8, 92, 0, 0]);
  assert.deepEqual(toPercentages([1, 1, 1]), [34, 33, 33]);
  assert.deepEqual(toPercentages([1, 999]), [0, 100]);
  assert.deepEqual(toPercentages([0, 0]), [0, 0]);
  assert.deepEqual(toPercentages([]), []);
});

test("rounded percentages sum to 100, stay within one point and keep their order", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(1_000_000), { minLength: 1, maxLength: 6 }), (counts) => {
      const whole = counts.reduce((sum, count) => sum + count, 0);
      fc.pre(whole > 0);
      const percents = toPercentages(counts);
      assert.equal(
        percents.reduce((sum, percent) => sum + percent, 0),
        100,
      );
      for (const [i, count] of counts.entries()) {
        assert.ok(Math.abs((percents[i] ?? 0) - (100 * count) / whole) < 1);
        for (const [j, other] of counts.entries())
          if (count > other) assert.ok((percents[i] ?? 0) >= (percents[j] ?? 0));
      }
    }),
  );
});
