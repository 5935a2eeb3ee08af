// Tests which of a job's requested print options a printer lacks, and what is used instead.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import { type DocumentFormat, type PackedFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { adaptTicketToPrinter } from "#domain/jobs/options/ticket-adaptation.ts";
import { type Capabilities, listUnsupportedFeatures } from "#domain/printers/printer-capabilities.ts";

const everything: Capabilities = {
  makeModel: "",
  formats: ["application/pdf", "image/urf"],
  color: true,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm"],
  colorModes: ["auto", "color", "monochrome"],
  numberUp: [1, 2, 4],
  pageRanges: true,
  askedAt: 0,
};
const old: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: false,
  copies: 1,
  media: [],
  askedAt: 0,
};
const mono: Capabilities = { ...old, color: false };
const finisher: Capabilities = { ...old, finishings: { staple: 20, punch: 5 } };
const all: Partial<Ticket> = {
  copies: 2,
  sides: "two-sided-long-edge",
  color: "monochrome",
  numberUp: 2,
  pageRanges: [[1, 2]],
  media: "iso_a4_210x297mm",
};

const table: readonly [string, Partial<Ticket>, DocumentFormat, Capabilities | undefined, string[]][] = [
  ["a plain job", {}, "application/pdf", old, []],
  ["a raster job", {}, "image/urf", old, ["document-format"]],
  ["all options on a capable printer", all, "application/pdf", everything, []],
  [
    "all options on a basic printer",
    all,
    "application/pdf",
    old,
    ["copies", "sides", "print-color-mode", "number-up", "page-ranges", "media"],
  ],
  ["too many copies", { copies: 100 }, "application/pdf", everything, ["copies"]],
  ["an unsupported layout", { numberUp: 9 }, "application/pdf", everything, ["number-up"]],
  ["a monochrome job on a monochrome printer", { color: "monochrome" }, "application/pdf", mono, []],
  ["a colour job on a monochrome printer", { color: "color" }, "application/pdf", mono, ["print-color-mode"]],
  [
    "staples and holes on a printer with both",
    { finishing: "staple-punch" },
    "application/pdf",
    finisher,
    [],
  ],
  [
    "holes on a printer that only staples",
    { finishing: "staple-punch" },
    "application/pdf",
    { ...old, finishings: { staple: 4 } },
    ["finishings"],
  ],
  [
    "a staple on a printer with no known stapler",
    { finishing: "staple" },
    "application/pdf",
    everything,
    ["finishings"],
  ],
  ["a plain job on a printer never queried", {}, "application/pdf", undefined, []],
  [
    "copies and duplex on a printer never queried",
    { copies: 2, sides: "two-sided-long-edge" },
    "application/pdf",
    undefined,
    [],
  ],
  [
    "options that could be ignored, on a printer never queried",
    all,
    "application/pdf",
    undefined,
    ["print-color-mode", "number-up", "page-ranges", "media"],
  ],
];
for (const [what, ticket, format, capabilities, lacks] of table) {
  test(`for ${what}, the check of options reports as unsupported: ${lacks.join(", ") || "nothing"}`, () =>
    assert.deepEqual(listUnsupportedFeatures({ ...plainTicket, ...ticket }, format, capabilities), lacks));
}

const factsOfPages = (pages: string): PackedFacts => ({ pages, copiesInside: 1, engine: "test" });
const a4: Ticket = { ...plainTicket, media: "iso_a4_210x297mm" };

test("a paper size that the printer does not list is dropped from a job's options, unless that would change the price", () => {
  assert.deepEqual(adaptTicketToPrinter(a4, factsOfPages("aaA"), old), plainTicket);
  assert.deepEqual(adaptTicketToPrinter(a4, factsOfPages("ab"), old), a4);
  assert.deepEqual(adaptTicketToPrinter({ ...a4, pageRanges: [[1, 1]] }, factsOfPages("ab"), old), {
    ...plainTicket,
    pageRanges: [[1, 1]],
  });
  assert.deepEqual(adaptTicketToPrinter(a4, factsOfPages("ab"), everything), a4);
});

test("a printer without A3 prints and charges A3 pages on its own paper, unless A3 was requested", () => {
  const a3 = { ...plainTicket, media: "iso_a3_297x420mm" };
  const letter = { ...old, media: ["na_letter_8.5x11in"] };
  const large = { ...old, media: ["iso_a4_210x297mm", "jis_b4_257x364mm", "iso_a3_297x420mm"] };
  assert.deepEqual(adaptTicketToPrinter(plainTicket, factsOfPages("ab"), everything), a4);
  assert.equal(adaptTicketToPrinter(plainTicket, factsOfPages("ab"), letter).media, "na_letter_8.5x11in");
  for (const able of [old, large])
    assert.deepEqual(adaptTicketToPrinter(plainTicket, factsOfPages("ab"), able), plainTicket);
  assert.deepEqual(
    listUnsupportedFeatures(
      adaptTicketToPrinter(a3, factsOfPages("bb"), everything),
      "application/pdf",
      everything,
    ),
    ["media"],
  );
  assert.deepEqual(
    listUnsupportedFeatures(adaptTicketToPrinter(a3, factsOfPages("bb"), large), "application/pdf", large),
    [],
  );
  assert.deepEqual(adaptTicketToPrinter(a3, factsOfPages("bb"), old), plainTicket);
});

test("a Letter job goes on A4 if only A4 is loaded, and the reverse, but an A3 job stays on A3", () => {
  const letter = "na_letter_8.5x11in";
  const a3 = "iso_a3_297x420mm";
  const stocked = { ...everything, media: [a4.media ?? "", letter, a3], mediaReady: [a4.media ?? ""] };
  const mediaFor = (media: string | undefined, pages: string, able = stocked) =>
    adaptTicketToPrinter({ ...plainTicket, ...defined({ media }) }, factsOfPages(pages), able).media;
  assert.equal(mediaFor(letter, "aa"), a4.media);
  assert.equal(mediaFor(letter, "aa", { ...stocked, mediaReady: [a4.media ?? "", letter] }), letter);
  assert.equal(
    mediaFor(letter, "aa", { ...stocked, mediaReady: [a3] }),
    letter,
    "nothing that could stand in for it lies there",
  );
  assert.equal(mediaFor(undefined, "ll"), a4.media, "pages of Letter that ask for nothing");
  assert.equal(mediaFor(undefined, "aa"), undefined);
  assert.equal(mediaFor(a4.media, "aa", { ...stocked, mediaReady: [letter] }), letter);
  assert.equal(mediaFor(a3, "aa"), a3);
});

test("a monochrome printer prints in black unless colour was explicitly requested", () => {
  assert.equal(adaptTicketToPrinter(plainTicket, factsOfPages("A"), mono).color, "monochrome");
  assert.equal(
    adaptTicketToPrinter({ ...plainTicket, color: "color" }, factsOfPages("A"), mono).color,
    "color",
  );
  assert.equal(
    adaptTicketToPrinter({ ...plainTicket, color: "color" }, factsOfPages("a"), mono).color,
    "monochrome",
    "of pages that have some",
  );
  assert.equal(adaptTicketToPrinter(plainTicket, factsOfPages("A"), old).color, "auto");
});

test("duplex needs a duplex printer only for more than one page", () => {
  const ticket = { ...plainTicket, sides: "two-sided-long-edge" } as const;
  const simplex = { ...everything, duplex: false };
  const sides = ["a", "aa"].map((pages) => adaptTicketToPrinter(ticket, factsOfPages(pages), simplex).sides);
  assert.deepEqual(sides, ["one-sided", "two-sided-long-edge"]);
  assert.equal(
    adaptTicketToPrinter({ ...ticket, numberUp: 2 }, factsOfPages("aa"), simplex).sides,
    "one-sided",
  );
});
