// Tests that the memory which a picture asks for follows from its header.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { writePicturePdf } from "#printing/documents/convert/pictures/picture-pdf.ts";
import { estimateConversion, estimatePixels, isLongOfficeWork } from "#printing/documents/memory-needs.ts";
import { excelWorkbook, noise, wordDocument } from "#test/fixtures/office-bytes.ts";
import { asSingleChunk } from "./convert/assert-blocks.ts";

/** The start of a JPEG of 8,000 by 6,000 pixels in three colours. */
const beginJpeg = (frame: "c0" | "c2", sampling: "11" | "22"): Buffer =>
  Buffer.from(`ffd8ffe100040000ff${frame}00110817701f400301${sampling}00021101031101`, "hex");

test("only a progressive JPEG asks for memory by its pixels, and twice as much with full colour", async () => {
  const estimate = (jpeg: Buffer) => estimatePixels("image/jpeg", () => asSingleChunk(jpeg));
  assert.equal(await estimate(beginJpeg("c0", "22")), 0);
  assert.equal(await estimate(beginJpeg("c2", "22")), 144e6);
  assert.equal(await estimate(beginJpeg("c2", "11")), 288e6);
  for (let length = 0; length < 20; length++)
    assert.equal(await estimate(beginJpeg("c2", "11").subarray(0, length)), 0);
});

test("a small workbook of many cells is long work, and a larger letter with a photo is not", async () => {
  const isLong = (file: Buffer) =>
    isLongOfficeWork("application/msword", () => asSingleChunk(file), file.length);
  const workbook = excelWorkbook({ sheets: [{ xml: "<row><c><v>1</v></c></row>".repeat(100_000) }] });
  const letter = wordDocument("", 1, [["word/media/image1.jpeg", noise(3_000_000)]]);
  assert.ok(workbook.length < letter.length);
  assert.deepEqual([await isLong(workbook), await isLong(letter)], [true, false]);
});

test("a progressive photo asks for the same memory again when its PDF is converted", async () => {
  const spec: ConversionSpec = {
    target: "image/urf",
    gray: false,
    copies: 1,
    sides: "one-sided",
    back: "normal",
    dpi: 600,
    impressions: 1,
  };
  const estimate = (bytes: Buffer) => {
    const pdf = Buffer.concat([
      ...writePicturePdf({ width: 8_000, height: 6_000, stream: { about: "", bytes } }),
    ]);
    return estimateConversion(spec, 5e6, () => asSingleChunk(pdf));
  };
  assert.equal((await estimate(beginJpeg("c2", "22"))) - (await estimate(beginJpeg("c0", "22"))), 144e6);
});

test("a GIF asks for memory by its pixels, however short its file is", async () => {
  const gif = Buffer.from("GIF89a".padEnd(32));
  gif.writeUInt16LE(6_000, 6);
  gif.writeUInt16LE(4_000, 8);
  assert.ok((await estimatePixels("image/gif", () => asSingleChunk(gif))) > 140e6);
});
