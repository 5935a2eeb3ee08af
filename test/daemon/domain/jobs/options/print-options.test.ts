// Tests which options of a job a printer lacks, and what paper a tray holds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listMissingOptions, paperInTray } from "#domain/jobs/options/print-options.ts";

test("a printer lacks only options that it does not list, and never plain paper", () => {
  const ticket = {
    copies: 1,
    finishing: "staple",
    tray: "main",
    paperType: "labels",
    outputBin: "top",
  } as const;
  assert.deepEqual(listMissingOptions(ticket, {}), [
    "finishings",
    "media-source",
    "media-type",
    "output-bin",
  ]);
  assert.deepEqual(
    listMissingOptions(ticket, {
      finishings: { staple: 4 },
      trays: ["main"],
      paperTypes: ["labels"],
      outputBins: ["top"],
    }),
    [],
  );
  assert.deepEqual(listMissingOptions({ copies: 1, paperType: "stationery" }, {}), []);
});

test("several uncollated copies need a printer that makes them all itself", () => {
  for (const [copies, collations, missing] of [
    [1, [], 0],
    [2, [], 1],
    [5, ["uncollated"], 0],
    [6, ["uncollated"], 1],
  ] as const)
    assert.equal(
      listMissingOptions({ copies, uncollated: true }, { copies: 5, collations }).length,
      missing,
      `${copies} copies`,
    );
});

test("a tray's paper is known if the printer reports one paper there and accepts it", () => {
  const printer = {
    media: ["a4"],
    paperTypes: ["stationery", "labels"],
    loaded: [
      { tray: "1", media: "a4", paperType: "labels" },
      { tray: "2", media: "a3", paperType: "stationery" },
      { tray: "3", media: "a4" },
      { tray: "3", media: "a3" },
    ],
  };
  assert.deepEqual(paperInTray({ tray: "1" }, printer), { media: "a4", paperType: "labels" });
  for (const tray of ["2", "3", "4"]) assert.deepEqual(paperInTray({ tray }, printer), {}, tray);
});
