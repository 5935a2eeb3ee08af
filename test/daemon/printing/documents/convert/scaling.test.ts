// Measures the ink of pages that a real Ghostscript puts on paper of another size.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { grayscale, PDFDocument } from "@cantoo/pdf-lib";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { createPwgDecoder } from "#printing/documents/inspect/raster/pwg.ts";
import { needs } from "#test/setup/tools.ts";
import {
  createTestConversion,
  decodeRasterPage,
  plainConversion,
  readConverted,
} from "./conversion-fixture.ts";

/** Makes three black pages of this size in points: two upright, then one on its side. */
async function makeBlackPages(short: number, long: number): Promise<Buffer> {
  const pdf = await PDFDocument.create();
  for (const [width, height] of [
    [short, long],
    [short, long],
    [long, short],
  ] as const)
    pdf.addPage([width, height]).drawRectangle({ width, height, color: grayscale(0) });
  return Buffer.from(await pdf.save());
}

/** Returns the left, top, width and height of the black rectangle on a page. */
function measureInk(raster: Buffer, page: number): readonly number[] {
  const { width, rgb } = decodeRasterPage(raster, page);
  const first = Math.floor(rgb.indexOf(0) / 3);
  const span = Math.floor(rgb.lastIndexOf(0) / 3) - first;
  return [first % width, first / width, span % width, span / width].map(Math.floor);
}

const cases = [
  ["enlarged", [200, 421], {}, [98, 0, 400, 842]],
  ["reduced", [1200, 3368], {}, [148, 0, 300, 842]],
  ["kept at their size", [200, 421], { zoom: 0.5 }, [198, 210, 200, 421]],
] as const;
for (const [what, [short, long], zoom, expected] of cases)
  test(`pages are ${what} in the centre of the sheet, as a raster and as a PDF`, {
    skip: needs("gs"),
  }, async (t) => {
    const conversion = await createTestConversion(t);
    const convert = async (pdf: Buffer, changes: Partial<ConversionSpec>): Promise<Buffer> => {
      const spec = { ...plainConversion, dpi: 72, impressions: 3, ...changes };
      return readConverted(await conversion.make(spec, { document: () => Readable.from([pdf]) }, t.signal));
    };
    const pdf = await makeBlackPages(short, long);
    const fittedPdf = await convert(pdf, { ...zoom, target: "application/pdf" });
    for (const raster of [await convert(pdf, zoom), await convert(fittedPdf, {})])
      for (const page of [0, 1, 2]) {
        const ink = measureInk(raster, page);
        assert.ok(
          expected.every((points, n) => Math.abs(points - (ink[n] ?? 0)) <= 2),
          `page ${page}: ${ink}`,
        );
      }
  });

const { sheet: _, ...atOwnSizes } = { ...plainConversion, impressions: 3 };

test("pages of several sizes are turned whole where the roll is too narrow", {
  skip: needs("gs"),
}, async (t) => {
  const conversion = await createTestConversion(t);
  const pdf = await makeBlackPages(1440, 2880);
  for (const target of ["image/pwg-raster", "image/urf"] as const) {
    const spec = { ...atOwnSizes, target, dpi: 10, maxWidth: 2600 };
    const raster = await readConverted(
      await conversion.make(spec, { document: () => Readable.from([pdf]) }, t.signal),
    );
    for (const page of [0, 1, 2]) assert.deepEqual(measureInk(raster, page), [0, 0, 199, 399]);
  }
});

test("a banner of 4 m² becomes a raster, which is accepted from a client too", {
  skip: needs("gs"),
}, async (t) => {
  const conversion = await createTestConversion(t);
  const pdf = await makeBlackPages(2520, 12_960);
  const spec = { ...atOwnSizes, gray: true, dpi: 50, pageRanges: [[3, 3]], impressions: 1 } as const;
  const decoder = createPwgDecoder(inspectDefaults);
  decoder.push(
    await readConverted(await conversion.make(spec, { document: () => Readable.from([pdf]) }, t.signal)),
  );
  assert.partialDeepStrictEqual(decoder.finish(), {
    odd: [2520, 12_960],
    raster: { landscapeWidth: 12_960 },
  });
});
