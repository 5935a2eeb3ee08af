// Tests what somebody without the right to colour is told about the other printers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { refuse } from "#domain/refusal.ts";
import { describeColorElsewhere } from "#features/jobs/color-elsewhere.ts";

test("a user who may not print in colour at one printer is told at which other printers they may, or that there is none", () => {
  const hall = { title: "Hall", quote: refuse("right-missing", { function: "print-color" }) };
  const black = { title: "Office", quote: { impressionsColor: 0 } };
  const color = { title: "Library", quote: { impressionsColor: 1 } };
  const closed = { title: "Library", quote: refuse("printer-closed", { name: "Library" }) };
  assert.match(describeColorElsewhere("en", [hall, black, color]) ?? "", /It can at: Library\.$/);
  assert.match(describeColorElsewhere("en", [hall, black]) ?? "", /Another printer won't help/);
  assert.equal(describeColorElsewhere("en", [hall, closed]), undefined);
});
