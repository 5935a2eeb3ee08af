// Tests that the sides which are charged as black use black ink only, as Ghostscript measures it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { Readable } from "node:stream";
import { test } from "node:test";
import { planPrint } from "#domain/jobs/conversion-plan.ts";
import { listColorPages, packFacts, plainTicket } from "#domain/jobs/document.ts";
import { type Capabilities, defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import type { Pixels } from "#test/fixtures/blocks.ts";
import { pwgFile, type RasterPageToWrite } from "#test/fixtures/raster-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";
import { renderPages } from "./assert-blocks.ts";
import {
  createTestConversion,
  decodeRasterPage,
  plainConversion,
  readConverted,
} from "./conversion-fixture.ts";

const runGhostscript = (device: string, input: string | Buffer): Buffer =>
  execFileSync("gs", ["-q", "-o", "-", "-r72", `-sDEVICE=${device}`, "-"], { input });

const fillWith = (ink: string): string =>
  `[${ink} /DeviceCMYK {0 exch 0 0}] setcolorspace 1 setcolor 0 0 400 400 rectfill`;

for (const [name, target, drawing] of [
  ["an annotation", "application/pdf", "[/Subtype/Square/F 4/Rect[0 0 400 400]/IC[1 0 0]/ANN pdfmark"],
  ["a named ink", "application/pdf", fillWith("/Separation /Magenta")],
  ["a list of inks", "application/postscript", fillWith("/DeviceN [/Magenta]")],
] as const)
  test(`${name} comes out grey in ${target}`, { skip: needs("gs") }, async (t) => {
    const pdf = runGhostscript("pdfwrite", `showpage ${drawing} showpage`);
    const conversion = await createTestConversion(t);
    const converted = await conversion.make(
      {
        ...plainConversion,
        target,
        gray: true,
        isStrictlyGray: true,
        pageRanges: [[2, 2]],
        copies: 2,
        impressions: 2,
      },
      { document: () => Readable.from([pdf]) },
      t.signal,
    );
    const coverage = runGhostscript("inkcov", await readConverted(converted)).toString();
    assert.match(coverage, /^(?:(?: +0\.0+){3} +0\.3\d+ CMYK OK\n){2}$/);
  });

const yellowed = [244, 241, 231] as const;
const colorPrinter: Capabilities = {
  ...defaultCapabilities,
  color: true,
  colorModes: ["auto", "monochrome"],
};
const scanPages = [yellowed, [255, 0, 0] as const, yellowed].map(
  (color): RasterPageToWrite => ({ width: 207, height: 292, dpi: 25, kind: "srgb", pixel: () => color }),
);

for (const target of ["application/pdf", "application/postscript", "image/pwg-raster"] as const)
  test(`beside a colour page, a scan's yellowed paper costs black and comes out grey in ${target}`, {
    skip: needs("gs", "pdftoppm"),
  }, async (t) => {
    const inspection = createInspection({ clock: systemClock, log: quietLog });
    t.after(() => inspection.close());
    const conversion = await createTestConversion(t);
    const raster = pwgFile(scanPages);
    const made = await inspection.toPdf("image/pwg-raster", () => Readable.from([raster]), raster.length);
    assert.ok(!isRefusal(made));
    using pdf = made.pdf;
    const [format, bytes] =
      target === "image/pwg-raster"
        ? [target, raster]
        : (["application/pdf", pdf.slice(0, pdf.length)] as const);
    const document = () => Readable.from([bytes]);
    const found = await inspection.inspect(format, document, bytes.length);
    assert.ok(!isRefusal(found));
    const facts = packFacts(found);
    assert.equal(facts.pages, "aAa");
    const printer = { ...colorPrinter, formats: [target] };
    const plan = planPrint(plainTicket, facts, format, printer, ["rasters", "ghostscript"]);
    assert.ok(!("lacks" in plan) && plan.making);
    const source = { format, document, colorPages: listColorPages(facts) };
    const sent = await readConverted(await conversion.make(plan.making, source, t.signal));
    const sides =
      target === "image/pwg-raster"
        ? [0, 1, 2].map((page) => decodeRasterPage(sent, page))
        : await renderPages(sent, "gs");
    const hasColor = ({ rgb }: Pixels): boolean => rgb.some((value, at) => value !== rgb[at - (at % 3)]);
    assert.deepEqual(sides.map(hasColor), [false, true, false]);
  });
