// Tests that charged ink is on the paper: the same picture in a document of every kind, and read back from the printer's format.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { Target } from "../../../../../daemon/domain/conversion.ts";
import type { DocumentFormat, officeFormats } from "../../../../../daemon/domain/document.ts";
import { createInspection } from "../../../../../daemon/printing/documents/inspect/inspection.ts";
import { systemClock } from "../../../../../daemon/runtime/clock.ts";
import {
  blockAt,
  blocks,
  colourOf,
  grayBlocks,
  inked,
  type Pixels,
  readBlocks,
  uprightPlace,
} from "../../../../fixtures/blocks.ts";
import { jpegOf, picture } from "../../../../fixtures/images.ts";
import { flatTree, pdfBytes } from "../../../../fixtures/pdf-bytes.ts";
import { pngFile } from "../../../../fixtures/png-bytes.ts";
import { pwgFile, type RasterPageToWrite, urfFile } from "../../../../fixtures/raster-bytes.ts";
import { heicBlocks } from "../../../../fixtures/recorded-heic.ts";
import { inkBlocks, plainInkBlocks } from "../../../../fixtures/recorded-jpegs.ts";
import { tiffKinds } from "../../../../fixtures/tiff-kinds.ts";
import { needs } from "../../../../setup/tools.ts";
import { quietLog } from "../inspect/looking.ts";
import { bytesOf, conversionFor, plain, rasterPage } from "./made.ts";
import { pcl5Paper, pclXlPaper } from "../../convert/pcl-paper.ts";
import { assertBlocks, pagesOf, type ExpectedPrint, whole } from "./printed.ts";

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

/** One after the other as lines of a program: the block's colour and place on a page of 600 × 700 points. */
const drawn = (line: (colour: string, place: string) => string): string =>
  inked
    .map(({ letter, x, y }) =>
      line(
        colourOf(letter)
          .map((value) => (value / 255).toFixed(3))
          .join(" "),
        `${x * 100} ${600 - y * 100} 100 100`,
      ),
    )
    .join("\n");

/** A column of text six signs wide and three lines high for each block. */
const text = (): Buffer =>
  Buffer.from(
    grayBlocks
      .flatMap((row) =>
        Array(3).fill(`${row.replace(/./g, (each) => (each === "K" ? "█" : " ").repeat(6))}\n`),
      )
      .join(""),
  );

/** Exif with nothing but an orientation (Exif 2.32 §4.5.4), behind the start of a JPEG. */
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

const turns = Object.keys(uprightPlace).map(Number);

/** By name. A format without one reaches printers as it came; office documents have a file of their own (office-ink.test.ts). */
const documents: Readonly<Record<Exclude<DocumentFormat, OfficeFormat>, Readonly<Record<string, Sample>>>> = {
  "application/pdf": {},
  "application/PCLm": {},
  "application/vnd.hp-PCL": {},
  "application/vnd.hp-PCLXL": {},
  "application/octet-stream": {},
  "application/postscript": {
    PostScript: {
      skip: needs("gs"),
      bytes: () =>
        Buffer.from(`%!\n${drawn((colour, place) => `${colour} setrgbcolor ${place} rectfill`)}\nshowpage\n`),
    },
  },
  "image/heic": { HEIC: { skip: needs("heif-convert"), bytes: heicBlocks } },
  "image/jpeg": {
    ...Object.fromEntries(
      turns.map((turn) => [`JPEG, orientation ${turn}`, { bytes: () => turnedJpeg(turn) }]),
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
  "image/tiff": Object.fromEntries(
    Object.entries(tiffKinds).map(([name, kind]) => [`TIFF, ${name}`, { ...kind, skip: needs("tiff2pdf") }]),
  ),
  "text/plain": { text: { bytes: text, gray: true } },
};

for (const [format, samples] of Object.entries(documents) as [
  DocumentFormat,
  Readonly<Record<string, Sample>>,
][]) {
  for (const [name, { bytes, skip = false, ...seen }] of Object.entries(samples))
    test(`${name}: on paper as it was drawn`, { skip: skip || needs("pdftoppm") }, async () =>
      assertBlocks(inspection, format, bytes(), seen),
    );
}

const drawnPdf = (content: string): Buffer =>
  pdfBytes({ objects: flatTree([content], { page: "/MediaBox [0 0 600 700]" }) });

/** The first page of each language that a PDF is made into, as a printer draws it. */
const printers: Readonly<Record<Target, (document: Buffer) => Pixels | Promise<Pixels | undefined>>> = {
  "application/pdf": async (made) => (await pagesOf(made))[0],
  "application/PCLm": async (made) => (await pagesOf(made))[0],
  "application/postscript": async (made) => (await pagesOf(made, "gs"))[0],
  "image/pwg-raster": (made) => rasterPage(made, 0),
  "image/urf": (made) => rasterPage(made, 0),
  "application/vnd.hp-PCL": pcl5Paper,
  "application/vnd.hp-PCLXL": pclXlPaper,
};

test("a printer without PDF gets the same picture, in colour or without", {
  skip: needs("gs", "pdftoppm"),
}, async (t) => {
  const conversion = await conversionFor(t);
  const pdf = drawnPdf(drawn((colour, place) => `${colour} rg ${place} re f`));
  for (const [target, paperOf] of Object.entries(printers) as [Target, (typeof printers)[Target]][]) {
    for (const gray of [false, true]) {
      if (gray && !target.includes("PCL")) continue; // the others are drawn in the same way
      const making = { ...plain, target, gray, dpi: 100, impressions: 1 };
      const made = await conversion.make(
        making,
        { document: () => whole(pdf) },
        new AbortController().signal,
      );
      const page = await paperOf(await bytesOf(made));
      assert.deepEqual(
        page && readBlocks(page, gray),
        gray ? grayBlocks : blocks,
        `${target}${gray ? " in grey" : ""}`,
      );
    }
  }
});
