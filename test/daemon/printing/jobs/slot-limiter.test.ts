// Tests the limits on slots for each client and for all.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SlotLimiter } from "#printing/jobs/slot-limiter.ts";

test("a client meets its own limit before the total, and each release frees one slot", () => {
  const slots = new SlotLimiter(2, 3);
  for (const [step, client, forA, forB] of [
    ["take", "a", undefined, undefined],
    ["take", "a", "each", undefined],
    ["take", "b", "each", "all"],
    ["release", "a", undefined, undefined],
    ["take", "a", "each", "all"],
    ["release", "b", "each", undefined],
    ["take", "b", "each", "all"],
  ] as const) {
    slots[step](client);
    assert.deepEqual([slots.reachedLimit("a"), slots.reachedLimit("b")], [forA, forB]);
  }
});
