// Tests when a toner is low and a waste container is full.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toSupply } from "#printing/printers/drivers/supply.ts";

const report = { name: "Cyan", low: undefined, high: undefined, colors: ["#00FFFF"], waste: false };
const supply = { name: "Cyan", colors: ["#00ffff"] };

test("a toner is low at the printer's mark or else at ten percent, and has no level outside 0 to 100", () => {
  for (const [level, low, shown] of [
    [10, undefined, { level: 10, low: true }],
    [11, undefined, { level: 11 }],
    [20, 20, { level: 20, low: true }],
    [100, 20, { level: 100 }],
    [101, 20, {}],
    [-1, 20, {}],
    [-3, 20, { some: true }],
  ] as const)
    assert.deepEqual(toSupply({ ...report, level, low }), { ...supply, ...shown });
});

test("a waste container is full only from a mark that the printer states", () => {
  for (const [level, high, shown] of [
    [90, 90, { low: true }],
    [89, 90, {}],
    [5, 0, {}],
    [100, undefined, {}],
  ] as const)
    assert.deepEqual(toSupply({ ...report, waste: true, level, high }), {
      ...supply,
      waste: true,
      level,
      ...shown,
    });
});
