// Tests how devices are sorted into places.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sortIntoPlaces } from "#features/terminals/site/places.ts";

test("each printer and copier stands in one place, and a box in each place that it serves", () => {
  const terminal = { version: 1, screens: 0, devices: [], box: "one" };
  const box = (id: string) => ({ id, name: id, here: false, state: "reached" as const });
  const places = sortIntoPlaces({
    printers: ["a", "b", "attic"].map((name) => ({ name, title: name })),
    terminals: [
      { ...terminal, name: "hall", printers: ["a", "b", "attic"] },
      { ...terminal, name: "reading-room", printers: ["b", "a"] },
    ],
    copiers: [
      { name: "same", title: "Same", state: "locked", printer: "b", terminal: "hall" },
      { name: "beside", title: "Beside", state: "locked", terminal: "hall" },
      { name: "lone", title: "Lone", state: "none" },
    ],
    boxes: [box("one"), box("spare"), { ...box("two"), place: "Attic" }],
  });
  assert.deepEqual(
    places.map(({ title, printers, copiers, boxes }) => [
      title,
      ...printers,
      ...[...copiers, ...boxes].map(({ name }) => name),
    ]),
    [
      ["attic", "attic", "two"],
      ["Hall", "a", "beside", "one"],
      ["Lone", "lone"],
      ["Reading room", "b", "same", "one"],
      ["", "spare"],
    ],
  );
});

test("printers of one site that name the same place share its row, which takes that name", () => {
  const places = sortIntoPlaces({
    printers: [
      { name: "a", title: "Laser", place: "Entrée" },
      { name: "b", title: "Colour", place: "entree" },
      { name: "c", title: "Laser", place: "Entrée", site: "Annexe" },
    ],
    terminals: [{ name: "hall", printers: ["a"], version: 1, screens: 0, devices: [] }],
    copiers: [],
    boxes: [],
  });
  assert.deepEqual(
    places.map(({ title, terminal, printers }) => [title, terminal?.name, printers]),
    [
      ["Entrée", "hall", ["a", "b"]],
      ["Entrée", undefined, ["c"]],
    ],
  );
});
