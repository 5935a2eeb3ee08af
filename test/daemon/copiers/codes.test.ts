// Tests user codes: the list that a copier loads, and its counters by code out of the files that three makers' pages save.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countersIn } from "../../../daemon/copiers/codes/counters.ts";
import { afterCodes } from "../../../daemon/copiers/codes/readings.ts";
import { codeMakerNamed, codeMakers } from "../../../daemon/copiers/codes/registry.ts";
import type { CopierRecord } from "../../../daemon/copiers/record.ts";
import type { CodeReset } from "../../../daemon/domain/copier.ts";
import type { UserId } from "../../../daemon/domain/ids.ts";

const amelie = { login: "amelie", name: "Amélie Martin", code: "41234567", id: "4123456", pin: "7000001" };

/** Files as each page saves them, with lines about the machine before the heads. */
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
    ["No.", "Account Name", "Copy Black", "Copy Full Color", "Copy Single Color", "Print Black", "Scan Black", "Scan Full Color", "Fax TX"],
    ["1", "amelie", "1012", "2", "1", "9", "4", "1", "2"],
  ],
  canon: [
    ["Department ID", "Total Prints", "Black & White Copies", "Color Copies", "Black & White Scans", "Color Scans", "Fax"],
    ["4123456", "9999", "1012", "3", "4", "1", "2"],
  ],
};

for (const maker of codeMakers)
  test(`${maker.title}: a person's line is found by what the list gave them`, () => {
    const [heads, line] = maker.list([amelie]);
    assert.equal(heads?.length, line?.length);
    assert.deepEqual(countersIn(files[maker.name] ?? [], maker), [
      { code: maker.keyOf(amelie), counts: { copy: 1012, "copy-color": 3, scan: 5, fax: 2 } },
    ]);
  });

test("a file without codes is none", () => {
  assert.equal(
    countersIn(
      [
        ["Name", "Pages"],
        ["Amélie", "3"],
      ],
      codeMakerNamed("ricoh"),
    ),
    undefined,
  );
});

/** Reads files one after the other, each with the copies of two users, and answers what came of each. */
function outcomes(listed: boolean, ...readings: readonly (readonly [number, number, CodeReset?])[]): readonly unknown[] {
  const users = ["u1", "u2"] as UserId[];
  let record: CopierRecord = { visits: [], unbooked: [], codes: Object.fromEntries(listed ? users.map((user) => [user, {}]) : []) };
  return readings.map(([first, second, reset]) => {
    const rows = users.map((user, i) => ({ code: user, user, counts: { copy: i === 0 ? first : second } }));
    const read = afterCodes({ ...record, unbooked: [] }, { rows, ...(reset ? { reset } : {}) }, 1);
    record = read.record;
    const pages = record.unbooked.reduce((sum, { mono }) => sum + mono, 0);
    assert.equal(pages, typeof read.outcome === "number" ? read.outcome : 0);
    return read.outcome;
  });
}

test("what is new since the last file is charged once; users who were on no list begin with their first file", () => {
  assert.deepEqual(outcomes(true, [12, 1], [12, 1], [15, 1]), [13, 0, 3]);
  assert.deepEqual(outcomes(false, [500, 20], [501, 20]), [0, 1]);
});

test("an older file charges no user again, whether it was read before or not", () => {
  assert.deepEqual(outcomes(true, [100, 40], [130, 45], [100, 40], [131, 45]), [140, 35, "repeat", 1]);
  assert.deepEqual(outcomes(true, [130, 45], [100, 45], [131, 45]), [175, "backwards", 1]);
  assert.deepEqual(outcomes(true, [130, 45], [140, 900_000], [140, 45]), [175, "other", 10]);
});

test("counters that the operator has reset count from 0, once", () => {
  assert.deepEqual(outcomes(true, [130, 5], [4, 20, "all"], [4, 20, "all"], [130, 5, "all"]), [135, 24, 0, "repeat"]);
  assert.deepEqual(outcomes(true, [130, 5], [4, 20, "lower"], [6, 20]), [135, 19, 2]);
  assert.deepEqual(outcomes(true, [0, 0], [9, 9], [0, 0, "all"], [3, 0]), [0, 18, 0, 3]);
});
