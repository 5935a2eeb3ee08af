// Tests the conversion of amounts to and from a provider's minor units.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { fromMinorUnits, toMinorUnits } from "#features/payments/minor-units.ts";
import { UnreadableResponse } from "#features/payments/provider-interface.ts";

test("amounts convert both ways for currencies with no, two and three decimals", () => {
  for (const [decimals, count] of [
    [0, 5],
    [2, 500],
    [3, 5_000],
  ] as const)
    assert.deepEqual(
      [toMinorUnits(money(50_000), decimals), fromMinorUnits(count, decimals)],
      [count, 50_000],
    );
});

test("fractions, negative amounts and more than eleven digits are refused", () => {
  assert.throws(() => toMinorUnits(money(150), 2));
  assert.equal(fromMinorUnits("99999999999", 2), 9_999_999_999_900);
  for (const value of [1.5, -1, "", null, [1], "100000000000"])
    assert.throws(() => fromMinorUnits(value, 2), UnreadableResponse);
});
