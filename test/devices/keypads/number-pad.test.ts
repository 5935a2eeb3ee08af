// Tests that a number pad reports each key as it is pressed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodePadKeys } from "#devices/keypads/number-pad/codec.ts";
import { nothingDown } from "#devices/transport/keyboard-report.ts";
import { keyboards, report, toKeyReports } from "#test/fakes/devices/keyboard.ts";
import { fc } from "#test/runner/properties.ts";

function keys(reports: readonly Uint8Array[]): string[] {
  let down = nothingDown;
  return reports.flatMap((one) => {
    const keyed = decodePadKeys(down, one);
    down = keyed.down;
    return [...keyed.keys];
  });
}

const hit = (usage: number, modifiers = 0): Uint8Array[] => [report(modifiers, [usage]), report(0, [])];

test("digits from the numeric pad and the top row are reported one by one", () => {
  assert.deepEqual(keys(toKeyReports("1234567890", { keyboard: keyboards.pad })), [..."1234567890"]);
  assert.deepEqual(
    keys(toKeyReports("0000", { keyboard: keyboards.pad })),
    [..."0000"],
    "four zeros are four",
  );
  assert.deepEqual(keys(toKeyReports("1234567890")), [..."1234567890"]);
});

test("all variants of Enter and Back on number pads are recognised", () => {
  assert.deepEqual(keys([0x28, 0x58].flatMap((usage) => hit(usage))), ["enter", "enter"]);
  assert.deepEqual(keys([0x29, 0x2a, 0x4c, 0x55, 0x63].flatMap((usage) => hit(usage))), [
    "back",
    "back",
    "back",
    "back",
    "back",
  ]);
  assert.deepEqual(
    keys([...hit(0x20, 0x02), ...hit(0x25, 0x20)]),
    ["enter", "back"],
    "# and * of a pad like a telephone's",
  );
});

test("keys that a terminal does not use are ignored", () => {
  assert.deepEqual(keys([0x04, 0x3a, 0x53, 0x54, 0x56, 0x57].flatMap((usage) => hit(usage))), []);
});

test("a PIN typed fast with overlapping keys is read correctly", async () => {
  const pin = fc.string({ unit: fc.constantFrom(..."0123456789"), minLength: 4, maxLength: 12 });
  await fc.assert(
    fc.property(pin, fc.iterator(fc.boolean()), (digits, overlap) => {
      const reports = toKeyReports(`${digits}\n`, {
        keyboard: keyboards.pad,
        overlaps: () => overlap.next().value === true,
      });
      assert.deepEqual(keys(reports), [...digits, "enter"]);
    }),
  );
});
