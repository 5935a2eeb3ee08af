// Tests which paper a counter of several sizes stands for.

import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeMixedRows, type MachinePapers, mixedRows } from "#domain/printers/size-rows.ts";

const [a4, a3, b4] = [
  [595, 842],
  [842, 1191],
  [729, 1032],
] as const;
const [letter, legal, ledger] = [
  [612, 792],
  [612, 1008],
  [792, 1224],
] as const;

const machines: readonly (readonly [string, MachinePapers, string])[] = [
  ["tells nothing", { loaded: [] }, "a3 a3 legal a4"],
  ["offers only A4 as a printer", { loaded: [], offered: [a4] }, "a3 a3 legal a4"],
  ["takes no more than A4", { loaded: [a4], maxWidth: 649 }, "legal a3 legal a4"],
  ["takes A3", { loaded: [a4], maxWidth: 842 }, "a3 a3 large a4"],
  ["takes A3 and holds Letter", { loaded: [letter], maxWidth: 842 }, "ledger ledger legal letter"],
  ["holds B4 beside Letter", { loaded: [letter, b4] }, "ledger ledger large letter"],
  ["holds every paper", { loaded: [a4, a3, b4, letter, legal, ledger] }, "a3 a3 legal a4"],
  ["holds wider paper than it states", { loaded: [ledger], maxWidth: 612 }, "ledger ledger legal letter"],
];

for (const [name, papers, expected] of machines)
  test(`mixed rows get their paper at a machine that ${name}`, () => {
    assert.equal(mixedRows.map((row) => judgeMixedRows(papers)[row]).join(" "), expected);
  });
