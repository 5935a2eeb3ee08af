// Tests the user codes that people type at a copier: the list of codes that a copier imports, and the files
// of page counts per code that three vendors' copiers export.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import type { CodeReset } from "#domain/printers/copier.ts";
import { readCounterFile } from "#features/copiers/codes/counter-export-parser.ts";
import { applyCodeReading } from "#features/copiers/codes/readings.ts";
import { codeMakers, findCodeMaker } from "#features/copiers/codes/registry.ts";
import type { CopierRecord } from "#features/copiers/copier-state-file.ts";
import type { Counts } from "#features/copiers/counts.ts";

const amelie = { login: "amelie", name: "Amélie Martin", code: "41234567", id: "4123456", pin: "7000001" };

/** Sample export of each vendor, with lines about the machine before the column headings. */
const files: Readonly<Record<string, readonly (readonly string[])[]>> = {
  ricoh: [
    ["Machine", "RICOH IM C3000"],
    [
      "User",
      "Name",
      "Total Prints",
      "Copier Black & White",
      "Copier Full Color",
      "Scanner Black & White",
      "Scanner Full Color",
      "Fax Transmission",
    ],
    ['="41234567"', "Amélie Martin", "120", "1,012", "3", "4", "1", "2"],
  ],
  "konica-minolta": [
    ["Serial", "A5C0021"],
    [
      "No.",
      "Account Name",
      "Copy Black",
      "Copy Full Color",
      "Copy Single Color",
      "Print Black",
      "Scan Black",
      "Scan Full Color",
      "Fax TX",
    ],
    ["1", "amelie", "1012", "2", "1", "9", "4", "1", "2"],
  ],
  canon: [
    [
      "Department ID",
      "Total Prints",
      "Black & White Copies",
      "Color Copies",
      "Black & White Scans",
      "Color Scans",
      "Fax",
    ],
    ["4123456", "9999", "1012", "3", "4", "1", "2"],
  ],
};

function readLines(maker: string, ...lines: readonly string[]) {
  const rows = lines.map((line, i) => ({ row: i + 1, cells: line.split(";") }));
  const file = finishAtOnce(readCounterFile(rows, findCodeMaker(maker)));
  return file && { rows: file.rows, unreadCodes: file.unreadCodes, unreadColumns: file.unreadColumns };
}

for (const maker of codeMakers)
  test(`${maker.title}: a counter file's row is matched to its user by the exported code`, () => {
    const [heads, line] = maker.list([amelie]);
    assert.equal(heads?.length, line?.length);
    assert.deepEqual(
      readLines(maker.name, ...(files[maker.name] ?? []).map((cells) => cells.join(";")))?.rows,
      [{ code: maker.keyOf(amelie), counts: { copy: 1012, "copy-color": 3, scan: 5, fax: 2 } }],
    );
  });

test("a copier's exported counter file without user codes is rejected", () => {
  assert.equal(readLines("ricoh", "Name;Pages", "Amélie;3"), undefined);
});

/** Reads a series of files, each with the copy counts of two users, and returns the outcome of each. */
function outcomes(
  listed: boolean,
  ...readings: readonly (readonly [number, number, CodeReset?])[]
): readonly unknown[] {
  const users = ["u1", "u2"] as UserId[];
  let record: CopierRecord = {
    visits: [],
    unbooked: [],
    codes: Object.fromEntries(listed ? users.map((user) => [user, {}]) : []),
  };
  return readings.map(([first, second, reset]) => {
    const rows = users.map((user, i) => ({ code: user, user, counts: { copy: i === 0 ? first : second } }));
    const read = finishAtOnce(
      applyCodeReading({ ...record, unbooked: [] }, { rows, ...(reset ? { reset } : {}) }, 1),
    );
    record = read.record;
    const pages = record.unbooked.reduce((sum, { mono }) => sum + mono, 0);
    assert.equal(pages, typeof read.outcome === "number" ? read.outcome : 0);
    return read.outcome;
  });
}

test("a copier's counter export charges only pages since the last one, and a user with no baseline pays nothing at first", () => {
  assert.deepEqual(outcomes(true, [12, 1], [12, 1], [15, 1]), [13, 0, 3]);
  assert.deepEqual(outcomes(false, [500, 20], [501, 20]), [0, 1]);
});

test("importing an older export of a copier's per-user counters never charges a user again", () => {
  assert.deepEqual(outcomes(true, [100, 40], [130, 45], [100, 40], [131, 45]), [140, 35, "repeat", 1]);
  assert.deepEqual(outcomes(true, [130, 45], [100, 45], [131, 45]), [175, "backwards", 1]);
  assert.deepEqual(outcomes(true, [130, 45], [140, 900_000], [140, 45]), [175, "other", 10]);
});

test("after an operator declares a copier's counters reset, the next imported counts are charged from zero, only once", () => {
  assert.deepEqual(outcomes(true, [130, 5], [4, 20, "all"], [4, 20, "all"], [130, 5, "all"]), [
    135,
    24,
    0,
    "repeat",
  ]);
  assert.deepEqual(outcomes(true, [130, 5], [4, 20, "lower"], [6, 20]), [135, 19, 2]);
  assert.deepEqual(outcomes(true, [0, 0], [9, 9], [0, 0, "all"], [3, 0]), [0, 18, 0, 3]);
});

test("Ricoh's counter file is parsed without double-counting totals, subtotals and prints", () => {
  const copier = (head: string): string => `${head}(Copier/Document Server)`;
  const columns = [
    ["User", "[0042]"],
    ["Name", "[Amélie Martin]"],
    ["B & W:Result(Total Prints)", "900"],
    [copier("Black & WhiteTotal"), "40"],
    [copier("Black & White(Small size)"), "34"],
    [copier("Black & White(Large size)"), "6"],
    [copier("Single ColorTotal"), "-"],
    [copier("Two-colorTotal"), "1"],
    [copier("Full ColorTotal"), "5"],
    [copier("Full Color(Large size)"), "2"],
    ["Black & WhiteTotal(Printer)", "860"],
    ["ColorTotal(Printer)", "70"],
    ["ScannerTotal(Scanner)", "12"],
    ["Black & WhiteTotal(Scanner)", "8"],
    ["Full ColorTotal(Scanner)", "4"],
    ["Black & WhiteTotal(Fax)", "30"],
    ["Transmission Pages(Fax)", "3"],
    ["Transmission Charge(Fax)", "1.50"],
    ["Last Reset Date(Print Volume Use Limitation)", "2025/09/01"],
    ["Color (YMC)(Development)", "210"],
    [copier("2 sided Sheets"), "9"],
  ];
  assert.deepEqual(
    readLines("ricoh", ...[0, 1].map((place) => columns.map((column) => column[place]).join(";"))),
    {
      rows: [
        {
          code: "0042",
          counts: { copy: 40, "copy-color": 6, scan: 12, fax: 3, "copy:a3": 6, "copy-color:a3": 2 },
        },
      ],
      unreadCodes: [],
      unreadColumns: [],
    },
  );
});

test("unknown columns and rows of a copier's counter export are reported, and large paper is counted once", () => {
  const heads = "Account Name;Copy Black Total;Copy Black Small;Copy Black Large Size;Copy Gold;Kopien";
  assert.deepEqual(
    readLines("konica-minolta", heads, "ann;10;6;4;1;1", "bob;14;6;4;1;1", "eve;1.5;0;0;0;0", "joe;7"),
    {
      rows: ["ann", "bob"].map((code) => ({ code, counts: { copy: 10, "copy:a3": 4 } })),
      unreadCodes: ["eve", "joe"],
      unreadColumns: ["Copy Gold", "Kopien"],
    },
  );
  assert.equal(readLines("ricoh", "User;Name;Total Prints;Kopien", "1;Ann;4;4"), undefined);
});

test("copier counter columns that version 2 of the product misread cause no extra charge after an upgrade", () => {
  const user = "u1" as UserId;
  const after = (stored: Counts, counts: Counts) => {
    const { record, outcome } = finishAtOnce(
      applyCodeReading(
        { visits: [], unbooked: [], codes: { [user]: stored } },
        { rows: [{ code: "1", user, counts }] },
        1,
      ),
    );
    assert.deepEqual(record.codes?.[user], counts);
    return [
      outcome,
      ...record.unbooked.map(({ service, mono, user, review }) => `${service} ${mono} ${user ?? review}`),
    ];
  };
  assert.deepEqual(after({ scan: 10 }, { copy: 4_000, scan: 12, "copy:a3": 9 }), [
    2,
    "scan 2 u1",
    "copy 4000 copied-unchecked",
  ]);
  assert.deepEqual(after({ copy: 140 }, { copy: 101, "copy:a3": 40 }), [0]);
});

test("an imported copier counter file gets the same duplicate-detection hash as in the product's second release", () => {
  const rows = ["é", "b", "A"].map((code, copy) => ({ code, counts: { copy } }));
  const text = JSON.stringify(rows.map(({ code, counts }) => JSON.stringify([code, counts])).sort());
  const { record } = finishAtOnce(applyCodeReading({ visits: [], unbooked: [] }, { rows }, 1));
  assert.deepEqual(record.files, [hash("sha256", text, "base64url")]);
});
