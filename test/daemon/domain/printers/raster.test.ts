// Tests printing to raster printers: whether the box or the printer makes the copies, and when a client's
// raster is rewritten.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type ConversionEngine,
  isRasterRewrite,
  type PrintPlan,
  planPrint,
} from "#domain/jobs/conversion-plan.ts";
import {
  type DocumentFormat,
  mergeDocumentSettings,
  type PackedFacts,
  plainTicket,
  type RasterFacts,
  type Ticket,
} from "#domain/jobs/document.ts";
import { trustedCapabilities } from "#domain/printers/format-support.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";

const urf = "image/urf";
const pwg = "image/pwg-raster";
const pdf = "application/pdf";
const longEdge = "two-sided-long-edge";

/** Older stored capabilities of an inkjet: 99 copies, and no per-format details. */
const inkjet: Capabilities = {
  makeModel: "",
  formats: [urf, "image/jpeg"],
  color: true,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm"],
  colorModes: ["auto", "monochrome", "color"],
  numberUp: [1, 2],
  pageRanges: true,
  finishes: ["staple"],
  urfDpi: [300],
  askedAt: 1,
};

const document = (pages: number): PackedFacts => ({
  pages: "A".repeat(pages),
  copiesInside: 1,
  engine: "any",
});
const rasterFacts = (more: Partial<RasterFacts> = {}, pages = 2): PackedFacts => ({
  ...document(pages),
  raster: { dpi: 300, types: ["srgb_8"], sides: "one-sided", copies: 1, ...more },
});

function plan(
  ticket: Partial<Ticket>,
  facts: PackedFacts,
  format: DocumentFormat,
  printer: Partial<Capabilities> = {},
  engines: readonly ConversionEngine[] = ["rasters", "ghostscript"],
): PrintPlan {
  const way = planPrint({ ...plainTicket, ...ticket }, facts, format, { ...inkjet, ...printer }, engines);
  assert.ok(!("lacks" in way), JSON.stringify(way));
  return way;
}

/**
 * Returns two numbers: the copies that the box builds into the document, and the copies made by the printer
 * or by sending the job repeatedly.
 */
const copiesIn = ({ making, printerTicket }: PrintPlan): number[] => [
  making?.copies ?? 1,
  printerTicket.copies,
];

test("the box duplicates raster pages unless the printer supports copies for that format", () => {
  assert.deepEqual(copiesIn(plan({ copies: 3 }, document(2), pdf)), [3, 1]);
  assert.deepEqual(copiesIn(plan({ copies: 999 }, document(20), pdf)), [999, 1]);
  assert.deepEqual(
    copiesIn(plan({ copies: 3 }, document(2), pdf, { formats: ["application/PCLm"] })),
    [3, 1],
  );
  assert.deepEqual(
    copiesIn(plan({ copies: 3 }, document(2), pdf, { byFormat: { [urf]: { copies: 99 } } })),
    [1, 3],
  );
  assert.deepEqual(
    plan({ copies: 3 }, document(1), "image/jpeg").making,
    undefined,
    "a photograph goes as it came",
  );
});

test("raster copies that would share a sheet or a staple are sent as separate jobs", () => {
  assert.deepEqual(copiesIn(plan({ copies: 3, sides: longEdge }, document(3), pdf)), [1, 3]);
  assert.deepEqual(copiesIn(plan({ copies: 3, finishing: "staple" }, document(2), pdf)), [1, 3]);
  const single = plan({ copies: 30, sides: longEdge }, document(1), pdf);
  assert.deepEqual(
    [copiesIn(single), single.printerTicket.sides, single.making?.sides],
    [[30, 1], "one-sided", "one-sided"],
  );
  const twoUp = plan({ copies: 2, numberUp: 2 }, document(3), pdf, { formats: [pdf], copies: 1 });
  assert.deepEqual(
    [twoUp.making?.impressions, twoUp.printerTicket.numberUp],
    [4, 1],
    "the printer would make three sides of six pages",
  );
});

test("uncollated copies are made sheet by sheet, or refused if each copy needs its own job", () => {
  assert.equal(plan({ copies: 3, uncollated: true }, document(2), pdf).making?.uncollated, true);
  const ticket: Ticket = { ...plainTicket, copies: 3, uncollated: true, sides: longEdge };
  const printer: Capabilities = { ...inkjet, collations: ["collated", "uncollated"] };
  assert.deepEqual(planPrint(ticket, document(3), pdf, printer, ["rasters", "ghostscript"]), {
    lacks: ["multiple-document-handling"],
  });
});

test("a phone's raster is passed through if the printer supports it, else rewritten without Ghostscript", () => {
  const rewritten = (ticket: Partial<Ticket>, facts: PackedFacts, printer: Partial<Capabilities> = {}) => {
    const { making } = plan(ticket, facts, urf, printer, ["rasters"]);
    if (making) assert.ok(isRasterRewrite(making, urf));
    return making;
  };
  const twoSided = rasterFacts({ sides: longEdge });
  assert.equal(rewritten({ sides: longEdge }, twoSided), undefined);
  assert.equal(rewritten({ sides: longEdge }, twoSided, { backs: { [urf]: "manual-tumble" } }), undefined);
  assert.equal(rewritten({ sides: longEdge }, twoSided, { backs: { [urf]: "rotated" } })?.back, "rotated");
  assert.equal(
    rewritten({ sides: longEdge }, rasterFacts())?.sides,
    longEdge,
    "its owner chose both sides afterwards",
  );
  assert.equal(rewritten({}, rasterFacts(), { urfDpi: [360, 600] })?.dpi, 600);
  assert.equal(rewritten({}, rasterFacts(), { color: false, urfTypes: ["sgray_8"] })?.rasterType, "sgray_8");
  assert.equal(rewritten({ color: "monochrome" }, rasterFacts())?.rasterType, "sgray_8");
  assert.equal(rewritten({}, rasterFacts(), { formats: [pwg] })?.target, pwg);
  assert.equal(rewritten({ pageRanges: [[2, 2]] }, rasterFacts())?.impressions, 1);
  assert.equal(
    rewritten({}, rasterFacts({ copies: 3 }))?.copies,
    1,
    "its headers ask for copies that the ticket does not",
  );
  assert.equal(rewritten({}, document(2))?.target, urf, "an older record does not say how it was drawn");
});

test("a printer gets a raster in a format and type that it advertises", () => {
  const both = { formats: [pwg, urf], backs: { [urf]: "rotated" } } as const;
  const raster = { types: ["Sgray_8", "Srgb_8"], dpi: [360] };
  assert.equal(plan({}, document(2), pdf, both).format, urf);
  assert.partialDeepStrictEqual(plan({}, document(2), pdf, { ...both, raster }).making, {
    target: pwg,
    rasterType: "srgb_8",
    dpi: 360,
  });
  assert.equal(
    plan({ sides: longEdge }, rasterFacts({ sides: longEdge }), pwg, { ...both, raster }).format,
    urf,
  );
  const laser = { formats: [pwg], color: false, raster: { types: ["black_1", "black_8"], dpi: [300] } };
  assert.equal(plan({}, document(2), pdf, laser).making?.rasterType, "black_8");
  const oneSidedPdf = { formats: [pdf, urf], byFormat: { [pdf]: { duplex: false } } };
  assert.equal(plan({ sides: longEdge }, document(2), pdf, oneSidedPdf).format, urf);
});

test("copies that the client already put into a raster are not multiplied again", () => {
  const copies = (requested: number, facts: PackedFacts): number =>
    mergeDocumentSettings({ ...plainTicket, copies: requested }, urf, facts).ticket.copies;
  assert.deepEqual(
    [copies(3, rasterFacts({ repeats: 3 }, 6)), copies(3, rasterFacts({ repeats: 6 }, 6))],
    [1, 1],
  );
  assert.deepEqual([copies(3, rasterFacts()), copies(3, rasterFacts({ repeats: 2 }))], [3, 3]);
  assert.equal(copies(2, { ...rasterFacts({ copies: 2, repeats: 2 }), copiesInside: 2 }), 2);
});

test("a printer that ignored the copy count in calibration is not asked to make copies", () => {
  const copiesAfter = (more: object): number[] => {
    const evidence = { perCopy: false, countsBlankBacks: false, calibratedAt: 1, ...more };
    return copiesIn(
      plan(
        { copies: 3 },
        document(2),
        pdf,
        trustedCapabilities({ capabilities: { ...inkjet, formats: [pdf] }, evidence }),
      ),
    );
  };
  assert.deepEqual(
    [copiesAfter({ singleCopies: true }), copiesAfter({ perCopy: true })],
    [
      [3, 1],
      [3, 1],
    ],
  );
  assert.deepEqual(
    [copiesAfter({}), copiesAfter({ perCopy: true, copiesProven: true })],
    [
      [1, 3],
      [1, 3],
    ],
  );
});
