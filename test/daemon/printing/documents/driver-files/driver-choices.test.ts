// Tests what the makers' names for options and choices mean.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  finishOfOption,
  isDefaultChoice,
  paperTypeOf,
} from "#printing/documents/driver-files/driver-choices.ts";

test("a choice that is off or left to the printer orders nothing", () => {
  for (const choice of ["", "0", "NOT INSTALLED", "STAPLE_OFF", "NONE", "AUTOSELECT", "PRINTER-DEFAULT"])
    assert.equal(isDefaultChoice(choice), true, choice);
  for (const choice of ["ON", "1", "TRAY10", "OFFSET"]) assert.equal(isDefaultChoice(choice), false, choice);
});

test("a driver's option orders a finish, unless it only describes the hardware", () => {
  for (const [name, choice, finish] of [
    ["STAPLE", "SADDLE", "saddle-stitch"],
    ["STAPLELOCATION", "UPPERLEFT", "staple-top-left"],
    ["STPL", "TOPRIGHT", "staple-top-right"],
    ["STAPLE", "LEFTW", "staple-dual-left"],
    ["STAPLE", "RIGHT2PORT", "staple-dual-right"],
    ["STAPLE", "UPPERW", "staple-dual-top"],
    ["FINISH", "STAPLE", "staple"],
    ["FINISH", "JOG", undefined],
    ["RIPUNCH", "LEFT2", "punch"],
    ["FOLD", "HALF", "fold"],
    ["OPTSTAPLER", "TRUE", undefined],
    ["KOPUNCH", "TRUE", undefined],
  ] as const)
    assert.equal(finishOfOption(name, choice), finish, `${name}=${choice}`);
});

test("a paper's name that fits two types gets the more special one", () => {
  assert.deepEqual(["HEAVYGLOSSY", "THICKCARD", "THICK2", "COLOUR", "RECYCLED"].map(paperTypeOf), [
    "photographic-glossy",
    "cardstock",
    "stationery-heavyweight",
    "stationery-colored",
    undefined,
  ]);
});
