// Tests how a printer's report of its trays becomes paper levels.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hasKnownLevel, paperLevelsOf } from "#printing/printers/drivers/paper-level.ts";

test("a tray's negative level is a code, and a positive one is between 1 and 100 percent", () => {
  for (const [level, capacity, unit, shown] of [
    [undefined, 500, "sheets", { state: "unknown" }],
    [-1, 500, "sheets", { state: "other" }],
    [-3, 500, "sheets", { state: "some" }],
    [0, 500, "sheets", { state: "empty", level: 0 }],
    [1, 500, "sheets", { state: "measured", level: 1, sheets: 1 }],
    [600, 500, "sheets", { state: "measured", level: 100, sheets: 600 }],
    [40, 500, "percent", { state: "measured", level: 40 }],
    [2, 3, undefined, { state: "measured", level: 67 }],
    [40, 0, "sheets", { state: "measured", sheets: 40 }],
    [40, undefined, undefined, { state: "some" }],
  ] as const)
    assert.deepEqual(paperLevelsOf([{ name: "Top", level, capacity, unit }]), [{ name: "Top", ...shown }]);
});

test("automatic selection is no tray", () => {
  const trays = ["Auto", "Auto Select", "Auto feeder"].map((name) => ({
    name,
    level: 0,
    capacity: 1,
    unit: undefined,
  }));
  assert.deepEqual(
    paperLevelsOf(trays).map(({ name }) => name),
    ["Auto feeder"],
  );
});

test("one tray with a usable level makes a printer's paper known", () => {
  const unknown = [
    { name: "1", state: "unknown" },
    { name: "2", state: "other" },
  ] as const;
  assert.equal(hasKnownLevel(unknown), false);
  assert.equal(hasKnownLevel([...unknown, { name: "3", state: "some" }]), true);
});
