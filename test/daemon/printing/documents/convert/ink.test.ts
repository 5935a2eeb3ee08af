// Tests that the content a user is charged for really reaches the paper. The same picture is written in every
// document format, converted to the printer's format, and read back.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { TargetFormat } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFormat, officeFormats } from "#domain/jobs/document.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { renderPcl5, renderPclXl } from "#test/daemon/printing/convert/pcl-renderer.ts";
import {
  blockAt,
  blocks,
  colourOf,
  grayBlocks,
  inkedBlocks,
  type Pixels,
  readBlocks,
  uprightPlace,
} from "#test/fixtures/blocks.ts";
import { jpegOf, picture } from "#test/fixtures/images.ts";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { pngFile } from "#test/fixtures/png-bytes.ts";
import { pwgFile, type RasterPageToWrite, urfFile } from "#test/fixtures/raster-bytes.ts";
import { heicBlocks } from "#test/fixtures/recorded-heic.ts";
import { inkBlocks, plainInkBlocks } from "#test/fixtures/recorded-jpegs.ts";
import { tiffKinds } from "#test/fixtures/tiff-kinds.ts";
import { needs } from "#test/setup/tools.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";
import { asSingleChunk, assertBlocks, type ExpectedPrint, renderPages } from "./assert-blocks.ts";
import {
  createTestConversion,
  decodeRasterPage,
  plainConversion,
  readConverted,
} from "./conversion-fixture.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

type OfficeFormat = (typeof officeFormats)[number];

interface Sample extends ExpectedPrint {
  readonly bytes: () => Uint8Array;
  readonly skip?: string | false;
}

const side = 140;
const pixel = (x: number, y: number): readonly [number, number, number] =>
  colourOf(blockAt((x + 0.5) / side, (y + 0.5) / side));
const raster: RasterPageToWrite = { width: side, height: side, dpi: 25, kind: "srgb", pixel };

/**
 * Builds one line of drawing code per block, from its colour and its position on a page of 600 × 700 points.
 */
const drawBlocks = (line: (colour: string, place: string) => string): string =>
  inkedBlocks
    .map(({ letter, x, y }) =>
      line(
        colourOf(letter)
          .map((value) => (value / 255).toFixed(3))
          .join(" "),
        `${x * 100} ${600 - y * 100} 100 100`,
      ),
    )
    .join("\n");

/**
 * Draws the test picture of coloured blocks as plain text. Each block is six characters wide and three lines
 * high.
 */
const text = (): Buffer =>
  Buffer.from(
    grayBlocks
      .flatMap((row) =>
        Array(3).fill(`${row.replace(/./g, (each) => (each === "K" ? "█" : " ").repeat(6))}\n`),
      )
      .join(""),
  );

/** Builds a JPEG whose Exif segment holds only an orientation (Exif 2.32 §4.5.4). */
function turnedJpeg(orientation: number): Buffer {
  const turn = uprightPlace[orientation] as (x: number, y: number) => readonly [number, number];
  const bytes = jpegOf(
    picture(side, side, (x, y) => [...colourOf(blockAt(...turn((x + 0.5) / side, (y + 0.5) / side)))]),
    90,
  );
  const exif = Buffer.from(`ffe100224578696600004d4d002a00000008000101120003000000010000000000000000`, "hex");
  exif[29] = orientation;
  return Buffer.concat([bytes.subarray(0, 2), exif, bytes.subarray(2)]);
}

const orientations = Object.keys(uprightPlace).map(Number);

/**
 * Sample documents by format and name. A format has no samples if it is sent to printers unconverted. Office
 * formats are tested in office-ink.test.ts.
 */
const documents: Readonly<Record<Exclude<DocumentFormat, OfficeFormat>, Readonly<Record<string, Sample>>>> = {
  "application/pdf": {},
  "application/PCLm": {},
  "application/vnd.hp-PCL": {},
  "application/vnd.hp-PCLXL": {},
  "application/octet-stream": {},
  // The sweep of pictures and XPS has the samples of these four.
  "application/vnd.ms-xpsdocument": {},
  "image/bmp": {},
  "image/gif": {},
  "image/webp": {},
  "application/postscript": {
    PostScript: {
      skip: needs("gs"),
      bytes: () =>
        Buffer.from(
          `%!\n${drawBlocks((colour, place) => `${colour} setrgbcolor ${place} rectfill`)}\nshowpage\n`,
        ),
    },
  },
  "image/heic": { HEIC: { skip: needs("heif-convert"), bytes: heicBlocks } },
  "image/jpeg": {
    ...Object.fromEntries(
      orientations.map((turn) => [`JPEG, orientation ${turn}`, { bytes: () => turnedJpeg(turn) }]),
    ),
    "JPEG in four inks": { bytes: inkBlocks },
    "JPEG in four inks, without Adobe's word": { bytes: plainInkBlocks },
  },
  "image/png": {
    PNG: {
      bytes: () =>
        pngFile({ type: "rgb", pixel: (x, y) => colourOf(blockAt((x + 0.5) / 200, (y + 0.5) / 200)) }),
    },
  },
  "image/pwg-raster": { "PWG raster": { pages: 2, bytes: () => pwgFile([raster, raster]) } },
  "image/urf": { "Apple raster": { pages: 2, bytes: () => urfFile([raster, raster]) } },
  "image/tiff": Object.fromEntries(Object.entries(tiffKinds).map(([name, kind]) => [`TIFF, ${name}`, kind])),
  "text/plain": { text: { bytes: text, gray: true } },
};

for (const [format, samples] of Object.entries(documents) as [
  DocumentFormat,
  Readonly<Record<string, Sample>>,
][]) {
  for (const [name, { bytes, skip = false, ...seen }] of Object.entries(samples))
    test(`${name}: the printed picture matches the original`, { skip: skip || needs("pdftoppm") }, async () =>
      assertBlocks(inspection, format, bytes(), seen),
    );
}

const drawnPdf = (content: string): Buffer =>
  pdfBytes({ objects: flatTree([content], { page: "/MediaBox [0 0 600 700]" }) });

/** Renderers that draw the first page of each target language as a printer would. */
const printers: Readonly<Record<TargetFormat, (document: Buffer) => Pixels | Promise<Pixels | undefined>>> = {
  "application/pdf": async (made) => (await renderPages(made))[0],
  "application/PCLm": async (made) => (await renderPages(made))[0],
  "application/postscript": async (made) => (await renderPages(made, "gs"))[0],
  "image/pwg-raster": (made) => decodeRasterPage(made, 0),
  "image/urf": (made) => decodeRasterPage(made, 0),
  "application/vnd.hp-PCL": renderPcl5,
  "application/vnd.hp-PCLXL": renderPclXl,
};

test("conversion for a printer without PDF preserves the image, in colour or grey", {
  skip: needs("gs", "pdftoppm"),
}, async (t) => {
  const conversion = await createTestConversion(t);
  const pdf = drawnPdf(drawBlocks((colour, place) => `${colour} rg ${place} re f`));
  for (const [target, paperOf] of Object.entries(printers) as [
    TargetFormat,
    (typeof printers)[TargetFormat],
  ][]) {
    for (const gray of [false, true]) {
      // test greyscale only for PCL: the other formats produce it the same way as colour
      if (gray && !target.includes("PCL")) continue;
      const making = { ...plainConversion, target, gray, dpi: 100, impressions: 1 };
      const made = await conversion.make(
        making,
        { document: () => asSingleChunk(pdf) },
        new AbortController().signal,
      );
      const page = await paperOf(await readConverted(made));
      assert.deepEqual(
        page && readBlocks(page, gray),
        gray ? grayBlocks : blocks,
        `${target}${gray ? " in grey" : ""}`,
      );
    }
  }
});
