// Tests which blank pages between a driver's copies are free.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type PackedFacts, packFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { findBlankBacks, toBilledFacts } from "#domain/jobs/options/blank-backs.ts";
import { buildDocumentFacts } from "#test/daemon/state/school.ts";

test("blank pages count as backs only if they end equal copies of an even length", () => {
  for (const [pages, blanks, length] of [
    ["aaaa", [2, 4], 2],
    ["aaaa", [4], 4],
    ["abcaabcb", [4, 8], 4],
    ["abcaabda", [4, 8], 8],
    ["aaaa", [2], undefined],
    ["aaa", [3], undefined],
    ["aaaaa", [2, 4], undefined],
    ["aa", [], undefined],
  ] as const)
    assert.equal(findBlankBacks(pages, blanks), length, `${pages} ${blanks}`);
});

test("blank backs are free only while the whole file prints two-sided, one page a side", () => {
  const plain = packFacts(buildDocumentFacts(8));
  const facts: PackedFacts = { ...plain, copiesInside: 3, driver: { blankBackEvery: 4 } };
  const duplex: Ticket = { ...plainTicket, sides: "two-sided-long-edge" };
  const billed = toBilledFacts(facts, duplex);
  assert.deepEqual([billed.pages.length, billed.copiesInside, billed.driver], [3, 6, {}]);
  assert.equal(toBilledFacts(plain, duplex), plain);
  for (const change of [{ sides: "one-sided" }, { numberUp: 2 }, { pageRanges: [[1, 4]] }] as const)
    assert.equal(toBilledFacts(facts, { ...duplex, ...change }), facts);
});
