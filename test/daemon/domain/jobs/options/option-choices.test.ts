// Tests the print options that people are offered, and what choosing one does.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkOptionValues,
  listOptionChoices,
  optionValue,
  withOptionValues,
} from "#domain/jobs/options/option-choices.ts";
import type { OptionCapabilities, PrintOptions } from "#domain/jobs/options/print-options.ts";
import { badInput } from "#domain/refusal.ts";

const printers: OptionCapabilities[] = [
  { trays: ["main"], outputBins: ["top"], paperTypes: ["auto", "stationery", "labels"] },
  { trays: ["tray-1", "tray-2"], finishes: ["staple-top-left"] },
];

test("a job is offered its own values and the printers', but no printer's only tray or bin", () => {
  assert.deepEqual(listOptionChoices({ scaling: "fit" }, printers), [
    { name: "paperType", value: "auto", values: ["auto", "labels"] },
    { name: "tray", value: "auto", values: ["auto", "tray-1", "tray-2"] },
    { name: "staple", value: "none", values: ["none", "staple", "staple-top-left"] },
    { name: "scaling", value: "fit", values: ["auto", "fit"] },
  ]);
});

test("a value that no printer has is refused with those that they have", () => {
  assert.equal(
    checkOptionValues({ paperType: "stationery", tray: "main", punch: "none" }, printers),
    undefined,
  );
  assert.deepEqual(
    checkOptionValues({ paperType: "cardstock" }, printers),
    badInput("paperType", "options", { options: "auto, labels" }),
  );
});

test("choosing a default clears an option, and options that are not named stay", () => {
  const ticket: PrintOptions = { tray: "main", paperType: "labels", uncollated: true };
  assert.deepEqual(
    withOptionValues(ticket, { tray: "auto", paperType: "stationery", collation: "collated" }),
    {},
  );
  assert.deepEqual(withOptionValues(ticket, { tray: "tray-2" }), { ...ticket, tray: "tray-2" });
  assert.equal(optionValue(withOptionValues({}, { collation: "uncollated" }), "collation"), "uncollated");
});

test("removing the staple keeps the holes", () => {
  const ticket = withOptionValues(withOptionValues({}, { staple: "staple-top-left", punch: "punch" }), {
    staple: "none",
  });
  assert.deepEqual([optionValue(ticket, "staple"), optionValue(ticket, "punch")], ["none", "punch"]);
});
