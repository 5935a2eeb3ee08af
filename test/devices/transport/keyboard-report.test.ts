// Tests that each key press in a keyboard's reports is detected once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findKeyPresses, nothingDown } from "#devices/transport/keyboard-report.ts";
import { report, rolloverReport } from "#test/fakes/devices/keyboard.ts";

function usages(...reports: readonly Uint8Array[]): number[] {
  let down = nothingDown;
  return reports.flatMap((one) => {
    const decoded = findKeyPresses(down, one);
    down = decoded.down;
    return decoded.presses.map(({ usage }) => usage);
  });
}

const up = report(0, []);

test("a keyboard key held down yields one key press, and a second only after it is released and pressed again", () => {
  assert.deepEqual(usages(report(0, [0x1e]), report(0, [0x1e]), report(0, [0x1e])), [0x1e]);
  assert.deepEqual(usages(report(0, [0x1e]), up, report(0, [0x1e]), up), [0x1e, 0x1e]);
});

test("simultaneous key presses are reported in order, and held keys are not repeated", () => {
  assert.deepEqual(
    usages(report(0, [0x1e]), report(0, [0x1e, 0x1f]), report(0, [0x1f]), report(0, [0x20, 0x1f]), up),
    [0x1e, 0x1f, 0x20],
  );
  assert.deepEqual(usages(report(0, [0x1e, 0x1e, 0x1f])), [0x1e, 0x1f], "a report that names a key twice");
});

test("a keyboard rollover error yields no keys and causes no repeats afterwards", () => {
  assert.deepEqual(usages(report(0, [0x1e]), rolloverReport, report(0, [0x1e]), up), [0x1e]);
});

test("both Shift keys count as Shift, and other modifiers do not", () => {
  for (const [modifiers, shift] of [
    [0x02, true],
    [0x20, true],
    [0x00, false],
    [0x01, false],
    [0x44, false],
  ] as const)
    assert.deepEqual(findKeyPresses(nothingDown, report(modifiers, [0x04])).presses, [
      { usage: 0x04, shift },
    ]);
  assert.deepEqual(findKeyPresses(nothingDown, report(0x02, [])).presses, [], "shift alone writes nothing");
});

test("a keyboard report may have a report id prefix, and other lengths are ignored", () => {
  assert.deepEqual(usages(Uint8Array.of(1, ...report(0, [0x27]))), [0x27]);
  for (const length of [0, 1, 7, 10, 64]) assert.deepEqual(usages(new Uint8Array(length).fill(0x27)), []);
});
