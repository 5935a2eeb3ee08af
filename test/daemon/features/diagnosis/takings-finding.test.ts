// Tests the finding of an ordinary box that has taken nearly all that it may in a day.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { hourMs } from "#domain/time-units.ts";
import { checkTakings } from "#features/diagnosis/findings/money.ts";

test("an ordinary box at its limit for payments is named until an hour has refilled it", () => {
  const answers: Record<string, unknown> = {
    boxes: [{ id: "b", name: "annex", role: "observer" }],
    takings: { amount: dailyTakingsLimit, at: 0 },
    tills: [],
  };
  const factsAt = (now: number) => {
    const core = {
      accounting: { query: ({ name }: { name: string }) => answers[name] },
      clock: { now: () => now },
      currency: "EUR",
    };
    return Array.from(checkTakings(core as unknown as Core, "en"), ({ facts }) => facts);
  };
  assert.deepEqual(factsAt(hourMs / 2), [{ name: "annex", left: "€10.41" }]);
  assert.deepEqual(factsAt(2 * hourMs), []);
});
