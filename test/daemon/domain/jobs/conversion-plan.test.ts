// Tests the choice between sending, converting and refusing a document.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ConversionEngine, type ConversionSpec, planPrint } from "#domain/jobs/conversion-plan.ts";
import {
  isTintedPage,
  type PackedFacts,
  type Page,
  packFacts,
  plainTicket,
  type Ticket,
} from "#domain/jobs/document.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";

const pages = (word: string, more: Partial<PackedFacts> = {}): PackedFacts => ({
  pages: word,
  copiesInside: 1,
  engine: "any",
  ...more,
});
const all: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm"],
  colorModes: ["auto", "monochrome", "color"],
  numberUp: [1, 2],
  pageRanges: true,
  askedAt: 0,
};
const pwgOnly: Capabilities = { ...all, formats: ["image/pwg-raster"] };
const gs = ["rasters", "ghostscript"] as const;
const ask = (
  ticket: Partial<Ticket>,
  capabilities: Capabilities,
  facts = pages("aAa"),
  engines: readonly ConversionEngine[] = gs,
) => planPrint({ ...plainTicket, ...ticket }, facts, "application/pdf", capabilities, engines);

function planConversion(...args: Parameters<typeof ask>): {
  making: ConversionSpec;
  printerTicket: Ticket;
  ticket: Ticket;
  format: string;
} {
  const way = ask(...args);
  assert.ok(!("lacks" in way), JSON.stringify(way));
  assert.ok(way.making, "nothing is made");
  return { ...way, making: way.making };
}

test("a printer that supports the requested options gets the document unconverted", () => {
  const ticket: Ticket = {
    ...plainTicket,
    copies: 3,
    color: "monochrome",
    pageRanges: [[1, 2]],
    sides: "two-sided-long-edge",
  };
  assert.deepEqual(ask(ticket, all), {
    ticket,
    printerTicket: { ...ticket, media: all.media[0] },
    format: "application/pdf",
  });
});

test("a PDF for a printer that cannot read PDF is converted to a format that it can, with copies and page ranges applied", () => {
  const { making, printerTicket, ticket } = planConversion(
    { copies: 2, sides: "two-sided-long-edge", pageRanges: [[2, 3]] },
    pwgOnly,
  );
  assert.deepEqual(
    [making.target, making.impressions, making.copies, making.sides],
    ["image/pwg-raster", 4, 2, "two-sided-long-edge"],
  );
  assert.deepEqual(making.sheet?.map(Math.round), [595, 842]);
  assert.deepEqual(
    printerTicket,
    { ...plainTicket, sides: "two-sided-long-edge", media: all.media[0] },
    "range and copies are in the document by now",
  );
  assert.deepEqual(ticket.pageRanges, [[2, 3]], "and is paid for as a range");
  assert.equal(
    planConversion({}, { ...all, formats: ["image/jpeg", "application/vnd.hp-pclxl"] }).format,
    "application/vnd.hp-pclxl",
  );
});

test("a format that the box cannot convert goes only to a printer that supports it", () => {
  const facts = pages("aa", { estimated: true });
  const of = (capabilities: Capabilities, ticket: Partial<Ticket> = {}) =>
    planPrint({ ...plainTicket, ...ticket }, facts, "application/vnd.hp-PCL", capabilities, gs);
  const old: Capabilities = { ...all, formats: ["application/vnd.hp-PCL"] };
  assert.deepEqual(of(all), { lacks: ["document-format"] });
  assert.deepEqual(of(old), {
    ticket: plainTicket,
    printerTicket: plainTicket,
    format: "application/vnd.hp-PCL",
  });
  assert.deepEqual(of({ ...old, pageRanges: false }, { pageRanges: [[1, 1]] }), { lacks: ["page-ranges"] });
});

test("the box converts to greyscale, and prices it so, if the printer has no such option", () => {
  const deaf: Capabilities = { ...all, colorModes: ["auto", "color"] };
  const { making, printerTicket, ticket } = planConversion({ color: "monochrome" }, deaf);
  assert.deepEqual(
    [making.target, making.gray, printerTicket.color, ticket.color],
    ["application/pdf", true, "auto", "monochrome"],
  );
});

test("the box lays out n-up pages, and counts the printed sides", () => {
  const { making, printerTicket } = planConversion(
    {
      numberUp: 4,
      pageRanges: [
        [3, 9],
        [1, 2],
      ],
    },
    all,
    pages("aaaaaaaa"),
  );
  assert.deepEqual(
    [making.layout, making.impressions, printerTicket.numberUp],
    [{ numberUp: 4, pages: 8 }, 2, 1],
  );
  assert.deepEqual(making.pageRanges, [
    [1, 2],
    [3, 8],
  ]);
});

test("n-up slides and mixed page sizes are printed and priced on paper that the printer has", () => {
  const a4 = "iso_a4_210x297mm";
  const a3 = "iso_a3_297x420mm";
  const both: Capabilities = { ...all, media: [a4, a3] };
  const laid = (word: string, capabilities = both, ticket: Partial<Ticket> = { numberUp: 4 }) => {
    const {
      making,
      printerTicket,
      ticket: paid,
    } = planConversion(ticket, capabilities, pages(word, { across: true }));
    assert.equal(printerTicket.media, paid.media);
    return [paid.media, making.sheet?.map(Math.round), making.layout?.across];
  };
  const onA4 = [a4, [595, 842], true];
  const onA4Upright = [a4, [595, 842], undefined];
  assert.deepEqual(laid("OOOO"), onA4);
  assert.deepEqual(laid("alac"), onA4, "most are");
  assert.deepEqual(laid("bbao"), [a3, [842, 1191], true]);
  assert.deepEqual(laid("oooo", { ...all, media: ["na_letter_8.5x11in"] }), [
    "na_letter_8.5x11in",
    [612, 792],
    true,
  ]);
  assert.deepEqual(
    laid("oooo", { ...both, media: ["na_letter_8.5x11in", a4] }),
    onA4,
    "whatever it names first",
  );
  const raster: Capabilities = { ...both, formats: ["image/pwg-raster"] };
  const american = "na_letter_8.5x11in";
  assert.deepEqual(
    laid("ll", { ...raster, media: [american, a4], mediaDefault: a4 }, {}),
    [a4, [595, 842], undefined],
    "it would wait for Letter",
  );
  assert.deepEqual(laid("aa", { ...raster, media: [american, a4], mediaDefault: american }, {}), [
    american,
    [612, 792],
    undefined,
  ]);
  assert.deepEqual(laid("ll", raster, {}), onA4Upright, "it has no Letter");
  assert.deepEqual(
    laid("oaoo", raster, {}),
    [a4, [595, 842], undefined],
    "it would wait for paper of a slide's size",
  );
  assert.deepEqual(laid("ab", raster, {}), [undefined, undefined, undefined], "each on its own paper");
});

test("copies are concatenated into one document only if each starts on a new sheet", () => {
  const single: Capabilities = { ...all, copies: 1 };
  const { making, printerTicket } = planConversion({ copies: 3 }, single);
  assert.deepEqual([making.copies, making.impressions, printerTicket.copies], [3, 9, 1]);
  const severally = (ticket: Partial<Ticket>, capabilities: Capabilities, facts?: PackedFacts) => {
    const way = ask(ticket, capabilities, facts);
    assert.ok(!("lacks" in way), "more than it makes are several jobs");
    return [way.making?.copies, way.printerTicket.copies];
  };
  assert.deepEqual(severally({ copies: 3, sides: "two-sided-long-edge" }, single), [undefined, 3]);
  assert.equal(
    planConversion({ copies: 3, sides: "two-sided-long-edge" }, single, pages("aa")).making.impressions,
    6,
  );
  assert.deepEqual(
    severally({ copies: 30 }, { ...all, copies: 10 }),
    [undefined, 30],
    "its count might be one copy's",
  );
  const stapler: Capabilities = { ...single, finishings: { staple: 4 } };
  assert.deepEqual(
    severally({ copies: 3, finishing: "staple" }, stapler),
    [undefined, 3],
    "one staple would hold all three",
  );
  assert.deepEqual(
    severally({ copies: 999 }, single, pages("a".repeat(50))),
    [undefined, 999],
    "50 000 sides in one document",
  );
  assert.deepEqual(
    severally({ copies: 30 }, { ...all, formats: ["application/postscript"], copies: 10 }),
    [1, 30],
    "also of what is made for it",
  );
});

test("a job is unprintable if it needs duplex, colour, A3 or staples that the printer lacks, or an unavailable conversion", () => {
  assert.deepEqual(ask({}, pwgOnly, undefined, []), { lacks: ["document-format"] });
  assert.deepEqual(ask({}, { ...all, formats: ["image/x-strange"] }), { lacks: ["document-format"] });
  assert.deepEqual(ask({ sides: "two-sided-long-edge" }, { ...pwgOnly, duplex: false }), {
    lacks: ["sides"],
  });
  assert.deepEqual(ask({ color: "color" }, { ...pwgOnly, color: false }), { lacks: ["print-color-mode"] });
  assert.deepEqual(ask({ media: "iso_a3_297x420mm" }, pwgOnly), { lacks: ["media"] });
  assert.deepEqual(ask({ finishing: "staple" }, pwgOnly), { lacks: ["finishings"] });
});

test("the raster resolution is high enough for text, within the printer's limits", () => {
  const dpi = (...capabilities: number[]) =>
    planConversion(
      {},
      { ...pwgOnly, raster: { types: [], dpi: capabilities }, backs: { "image/pwg-raster": "rotated" } },
    ).making;
  assert.deepEqual(
    [dpi(150, 300, 600).dpi, dpi(1200, 600).dpi, dpi(150).dpi, dpi(300).back],
    [300, 600, 150, "rotated"],
  );
});

test("an image is converted to PDF without Ghostscript, keeping its copies and duplex options", () => {
  const facts = pages("aa", { copiesInside: 2, sidesInside: "two-sided-long-edge" });
  const way = (
    capabilities: Capabilities,
    engines: readonly ConversionEngine[],
    more: Partial<Ticket> = {},
  ) => planPrint({ ...plainTicket, copies: 3, ...more }, facts, "image/pwg-raster", capabilities, engines);
  const made = way(all, ["rasters"]);
  assert.ok("printerTicket" in made && made.making);
  assert.deepEqual(
    [made.format, made.printerTicket.copies, made.printerTicket.sides],
    ["application/pdf", 6, "two-sided-long-edge"],
  );
  assert.partialDeepStrictEqual(
    way({ ...all, copies: 1 }, ["rasters"]),
    { making: { copies: 6 }, printerTicket: { copies: 1 } },
    "the document holds the copies",
  );
  assert.partialDeepStrictEqual(way({ ...all, pageRanges: false }, ["rasters"], { pageRanges: [[1, 1]] }), {
    making: { target: "application/pdf", pageRanges: [[1, 1]] },
  });
});

test("at a printer that may have colour, a colour page is made grey or charged as colour", () => {
  const formats = ["application/pdf", "image/jpeg", "application/vnd.hp-PCL"] as const;
  const unknown: Capabilities = { ...all, formats, color: false, colorUnknown: true, colorModes: [] };
  const outcomes = (ticket: Ticket, engines: readonly ConversionEngine[], letters = "aA") =>
    formats.map((format) => {
      const plan = planPrint(ticket, pages(letters), format, unknown, engines);
      if ("lacks" in plan) return "refused";
      return plan.ticket.color !== "monochrome" ? "colour" : plan.making?.gray ? "made grey" : "black";
    });
  const engines = ["rasters", "ghostscript"] as const;
  assert.deepEqual(outcomes(plainTicket, engines), ["made grey", "made grey", "colour"]);
  assert.deepEqual(outcomes(plainTicket, []), ["colour", "colour", "colour"]);
  assert.deepEqual(outcomes({ ...plainTicket, color: "monochrome" }, engines), [
    "made grey",
    "made grey",
    "refused",
  ]);
  assert.deepEqual(outcomes(plainTicket, engines, "aa"), ["black", "black", "black"]);
});

test("a folder and a print server get a grey document, not only the request for one", () => {
  for (const kind of [{ storesFiles: true }, { passesOn: true }] as const)
    assert.equal(planConversion({ color: "monochrome" }, { ...all, ...kind }).making.isStrictlyGray, true);
});

test("tinted pages are made grey, unless the whole job goes to a printer's grey mode", () => {
  const tints = (word: string, ticket: Partial<Ticket>, printer = all) => {
    const plan = ask(ticket, printer, pages(word, { tintedPages: "1" }));
    return "lacks" in plan ? plan : plan.making?.tintedPages;
  };
  assert.equal(tints("aA", {}), "1");
  assert.equal(tints("aa", {}, { ...all, passesOn: true }), "1");
  assert.equal(tints("aa", {}), undefined);
  assert.equal(tints("aA", { color: "monochrome" }), undefined);
  assert.equal(tints("aA", {}, { ...all, color: false }), undefined);
});

test("each tinted page is found again in the packed facts", () => {
  const tinted = [1, 4, 5, 12, 70];
  const numbers = Array.from({ length: 80 }, (_, i) => i + 1);
  const all = numbers.map(
    (n): Page => ({ color: false, size: "a4", ...(tinted.includes(n) ? { tinted: true } : {}) }),
  );
  const facts = packFacts({ pages: all, copiesInside: 1, engine: "any" });
  assert.deepEqual(
    numbers.filter((n) => isTintedPage(facts, n)),
    tinted,
  );
});

test("the box places several pages on a side itself, as its preview shows them, even if the printer could", () => {
  const { making, printerTicket } = planConversion({ numberUp: 2 }, all);
  assert.deepEqual([making.layout?.numberUp, printerTicket.numberUp], [2, 1]);
});
