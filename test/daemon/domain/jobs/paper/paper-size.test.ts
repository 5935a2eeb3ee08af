// Tests the paper chosen for a document, its price, and that the whole page fits on it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import { quoteDocument } from "#domain/jobs/charges/price.ts";
import { planPrint } from "#domain/jobs/conversion-plan.ts";
import { type PackedFacts, plainTicket } from "#domain/jobs/document.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import { mediaSize, sizeClass } from "#domain/jobs/paper/paper-size.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";

const [a5, a4, a3, a2, a1] = [
  "iso_a5_148x210mm",
  "iso_a4_210x297mm",
  "iso_a3_297x420mm",
  "iso_a2_420x594mm",
  "iso_a1_594x841mm",
] as [string, string, string, string, string];
const letter = "na_letter_8.5x11in";
const tabloid = "na_ledger_11x17in";
const envelope = "iso_dl_110x220mm";
const withMedia = (...media: string[]): Capabilities => ({
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: true,
  copies: 99,
  media,
  askedAt: 0,
});
const pages = (word: string, odd?: PackedFacts["odd"]): PackedFacts => ({
  pages: word,
  copiesInside: 1,
  engine: "any",
  ...(odd ? { odd } : {}),
});
const prices = { name: "p" as PriceName, mono: money(500), color: money(500), sizes: { a3: 2000, a5: 500 } };

const dl = [311.8, 623.6] as const;
const slide = [540, 960] as const;
const legal = "na_legal_8.5x14in";
/**
 * Cases with the paper that replaces the document's, as reported to the user, and the price in A4 pages. `own` is
 * the paper that the printer is told if none replaces it.
 */
const table: readonly (readonly [
  what: string,
  facts: PackedFacts,
  has: string[],
  substitute: string | undefined,
  expected: string[],
  price: number,
  own?: string,
])[] = [
  ["A4 on a printer with A4", pages("a"), [a4, a3], undefined, [], 1, a4],
  ["A4 on a printer that lists RA4 first", pages("a"), ["iso_ra4_215x305mm", a4], undefined, [], 1, a4],
  ["Legal on a printer with Legal", pages("gg"), [letter, legal], undefined, [], 2, legal],
  ["Letter and Legal on a printer with both", pages("lg"), [letter, legal], undefined, [], 2],
  ["Letter on a printer with only A4", pages("l"), [a4], a4, ["on-a4"], 1],
  ["A4 on a printer with only Letter", pages("a"), [letter, tabloid], letter, ["on-letter"], 1],
  ["A5 on a printer without A5", pages("c"), [a4, a3], a4, ["on-a4"], 1],
  ["A5 on a printer with A5", pages("c"), [a5, a4], undefined, [], 0.5, a5],
  ["Legal on a printer without Legal", pages("g"), [a4, a3], a4, ["on-a4"], 1],
  ["A3 on a printer without A3", pages("b"), [a4], a4, ["a3"], 1],
  ["A3 on a printer with Tabloid", pages("b"), [letter, tabloid], tabloid, ["a3"], 2],
  ["an A2 poster on an A3 printer", pages("d"), [a4, a3], a3, ["on-a3"], 2],
  ["an A2 poster on an office printer", pages("d"), [a4], a4, ["on-a4"], 1],
  ["an A2 poster on a plotter without A2", pages("d"), [a4, a3, a1], a1, ["on-other"], 2],
  ["an A1 poster on a plotter", pages("e"), [a4, a3, a2, a1], undefined, [], 2, a1],
  ["a poster on a printer with unknown paper", pages("e"), [], undefined, [], 2],
  ["slides", pages("o", slide), [a4, a3], a4, ["on-a4"], 1],
  ["an envelope on a printer with envelopes", pages("o", dl), [a4, envelope], undefined, [], 1, envelope],
  ["one Letter page among A4 pages", pages("aal"), [a4, a3], a4, ["on-a4"], 3],
];
for (const [what, facts, has, media, expectedPaper, price, own] of table) {
  test(`the right paper is chosen and priced for ${what}`, () => {
    const way = planPrint(plainTicket, facts, "application/pdf", withMedia(...has), [
      "rasters",
      "ghostscript",
    ]);
    assert.ok(!("lacks" in way), JSON.stringify(way));
    assert.deepEqual([way.printerTicket.media, way.ticket.media], [media ?? own, media]);
    assert.deepEqual(listOmittedOptions(plainTicket, facts, withMedia(...has)), expectedPaper);
    assert.equal(quoteDocument(facts, way.ticket, prices).total, price * 500);
    assert.equal(
      way.making?.sheet === undefined,
      media === undefined,
      "made to fit where it comes out on other paper",
    );
  });
}

test("without a converter, a Letter PDF goes unchanged to an A4-only printer, with A4 as the requested paper", () => {
  assert.deepEqual(planPrint(plainTicket, pages("l"), "application/pdf", withMedia(a4)), {
    ticket: { ...plainTicket, media: a4 },
    printerTicket: { ...plainTicket, media: a4 },
    format: "application/pdf",
  });
});

test("paper sizes are recognised in either orientation, and larger paper never costs less", () => {
  assert.deepEqual(
    [
      sizeClass(1684, 2384),
      sizeClass(1191, 842),
      sizeClass(595, 842),
      sizeClass(612, 792),
      sizeClass(729, 1032),
      sizeClass(100, 100),
    ],
    ["a1", "a3", "a4", "letter", "large", "other"],
  );
  assert.deepEqual([a2, letter, tabloid, "om_small-photo_100x150mm", "auto"].map(mediaSize), [
    "a2",
    "letter",
    "ledger",
    "other",
    "other",
  ]);
  const cost = (word: string, sizes: object): number =>
    quoteDocument(pages(word), plainTicket, { ...prices, sizes }).total;
  for (const sizes of [{ a3: 2000 }, { a3: 2000, a2: 4000 }, {}]) {
    const all = [..."abdef"].map((word) => cost(word, sizes));
    assert.deepEqual(
      all,
      all.toSorted((one, other) => one - other),
    );
  }
  assert.equal(
    cost("x", { a3: 2000, other: 5000 }),
    2500,
    "what was set for sizes without a name holds for posters",
  );
});
