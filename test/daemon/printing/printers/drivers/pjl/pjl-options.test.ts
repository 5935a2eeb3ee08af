// Tests how print options are read from a PJL printer and sent to it.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  buildOptionCommands,
  readPjlOptions,
  toOptionCapabilities,
} from "#printing/printers/drivers/pjl/pjl-options.ts";

const variables = {
  MEDIASOURCE: ["AUTO", " tray2 ", "MPTRAY", "BYPASS", "TWO WORDS"],
  MEDIATYPE: ["PLAIN", "THICK"],
  OUTBIN: ["UPPER"],
  ORIENTATION: ["LANDSCAPE", "SIDEWAYS"],
  STAPLE: ["NONE", "LEFTTOP", "SLANT"],
  PUNCH: ["OFF", "ON"],
};
const printer = readPjlOptions(
  new Map(Object.entries(variables).map(([name, options]) => [name, { options }])),
);

test("a PJL printer offers the values that it lists, by IPP's names", () => {
  assert.deepEqual(toOptionCapabilities(printer), {
    trays: ["tray-2", "by-pass-tray"],
    paperTypes: ["stationery", "stationery-heavyweight"],
    outputBins: ["top"],
    orientations: ["landscape"],
    finishes: ["staple-top-left", "punch"],
  });
  assert.deepEqual(toOptionCapabilities(readPjlOptions(new Map())), {});
});

test("a job sets its options and switches off the finishers that it did not order", () => {
  assert.deepEqual(buildOptionCommands({}, printer), ["SET STAPLE=NONE", "SET PUNCH=OFF"]);
  const ticket = {
    tray: "by-pass-tray",
    paperType: "stationery-heavyweight",
    outputBin: "top",
    orientation: "landscape",
    finishing: "staple",
  } as const;
  assert.deepEqual(buildOptionCommands(ticket, printer), [
    "SET PUNCH=OFF",
    "SET MEDIASOURCE=MPTRAY",
    "SET MEDIATYPE=THICK",
    "SET OUTBIN=UPPER",
    "SET ORIENTATION=LANDSCAPE",
    "SET STAPLE=LEFTTOP",
  ]);
});
