// Measures the ink of pages that a real Ghostscript puts on paper of another size.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { grayscale, PDFDocument } from "@cantoo/pdf-lib";
import type { ConversionSpec } from "../../../../../daemon/domain/jobs/conversion-plan.ts";
import { needs } from "../../../../setup/tools.ts";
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
