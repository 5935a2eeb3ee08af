// Tests that generic toner and ink names are translated, and that names that may be part numbers are
// unchanged.
import assert from "node:assert/strict";
import { test } from "node:test";
import { supplyName } from "#words/printing/supplies.ts";

test("a generic toner name is translated", () => {
  const names = [
    "Black Toner",
    "yellow toner cartridge",
    "Cyan Ink",
    "Magenta Cartridge",
    "toner-black",
    " ",
  ];
  assert.deepEqual(
    names.map((name) => supplyName("fr", name)),
    ["toner noir", "toner jaune", "encre cyan", "cartouche magenta", "toner noir", "consommable"],
  );
  assert.equal(supplyName("en", "Black Toner"), "black toner");
});

test("a supply name that is not generic is shown as the printer reports it", () => {
  for (const name of [
    "Canon GPR-55 Black Toner",
    "Black",
    "Toner",
    "Black Drum",
    "TK-5240K",
    "Toner noir HP 415A",
    "Waste toner WX-103",
  ]) {
    assert.equal(supplyName("fr", name), name);
  }
});

test("a generic waste toner box name is translated", () => {
  for (const name of ["Waste Toner Box", "waste toner", "Waste Ink Tank", "Toner Collection Unit"])
    assert.equal(supplyName("fr", name), "bac de récupération");
});
