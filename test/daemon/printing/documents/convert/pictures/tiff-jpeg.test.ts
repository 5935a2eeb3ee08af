// Tests extracting JPEG strips from scanners' TIFF files, both intact and corrupted.
import assert from "node:assert/strict";
import { test } from "node:test";
import jpeg from "jpeg-js";
import { readJpegPage } from "#printing/documents/convert/pictures/tiff-jpeg.ts";
import { readTiffPages } from "#printing/documents/convert/pictures/tiff-pages.ts";
import { blocks, readBlocks } from "#test/fixtures/blocks.ts";
import { tiffKinds } from "#test/fixtures/tiff-kinds.ts";
import { fc } from "#test/runner/properties.ts";

const scan = (): Buffer => (tiffKinds["JPEG in BigTIFF"] as { bytes: () => Buffer }).bytes();

const extractJpegs = (tiff: Buffer): readonly (Uint8Array | undefined)[] => {
  const document = { length: tiff.length, slice: (start: number, end: number) => tiff.subarray(start, end) };
  return (readTiffPages(document, 10) ?? []).map((page) => readJpegPage(page, document)?.stream.bytes);
};

test("a TIFF's fourteen JPEG strips are joined into one standard JPEG", () => {
  const [bytes] = extractJpegs(scan());
  assert.ok(bytes);
  const { width, height, data } = jpeg.decode(bytes, { useTArray: true });
  assert.deepEqual([width, height], [192, 224]);
  assert.deepEqual(readBlocks({ width, height, rgb: data.filter((_, i) => i % 4 < 3) }), blocks);
});

test("extracting JPEG images from a corrupt or truncated TIFF never throws", async () => {
  const whole = scan();
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(), fc.integer({ min: 0, max: 255 })), { minLength: 1, maxLength: 8 }),
      fc.boolean(),
      fc.nat(),
      (changes, atEnd, cut) => {
        const bytes = Buffer.from(whole);
        // Corrupt the end of the TIFF file too, because its image directories are there. The JPEG tables are
        // at the start of each strip.
        for (const [at, to] of changes) bytes[atEnd ? bytes.length - 1 - (at % 600) : at % bytes.length] = to;
        for (const each of extractJpegs(cut % 5 === 0 ? bytes.subarray(0, cut % bytes.length) : bytes))
          assert.ok(!each || each.length > 20);
      },
    ),
    { numRuns: 1_000 },
  );
});
