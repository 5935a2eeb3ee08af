// Tests which amounts the portal proposes for a top-up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { offeredAmounts } from "#features/payments/top-up-amounts.ts";

test("the portal proposes a contract's amounts from the provider's minimum upwards", () => {
  assert.deepEqual(offeredAmounts([4_900, 5_000, 30_000], 5_000), [5_000, 30_000]);
  assert.deepEqual(offeredAmounts([4_900], 5_000), []);
});

test("a contract without amounts proposes 5, 10 and 20, as far as the minimum allows", () => {
  assert.deepEqual(offeredAmounts([], 0), [50_000, 100_000, 200_000]);
  assert.deepEqual(offeredAmounts([], 100_000), [100_000, 200_000]);
});
