// Tests that a page that really is blank is charged. A page with a picture that no rendering engine can read
// must not be mistaken for a blank page and charged as one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { writePicturePdf } from "#printing/documents/convert/pictures/picture-pdf.ts";
import { compressStream } from "#printing/documents/convert/write-pdf.ts";
import { hasUnrenderedPicture } from "#printing/documents/inspect/blank-pages.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { jpegOf, photo, picture } from "#test/fixtures/images.ts";

const side = 64;
const jpeg = "/ColorSpace/DeviceRGB/Filter/DCTDecode";
const white = jpegOf(
  picture(side, side, () => [255, 255, 255]),
  80,
);

test("a page with an unreadable image is not mistaken for a blank page", async () => {
  const hides = (about: string, bytes: Uint8Array): Promise<boolean> => {
    const pdf = Buffer.concat([...writePicturePdf({ width: side, height: side, stream: { about, bytes } })]);
    return hasUnrenderedPicture(
      { length: pdf.length, slice: (start, end) => pdf.subarray(start, end) },
      [1],
      inspectDefaults,
    );
  };
  const colours = "/ColorSpace/DeviceRGB/Filter/FlateDecode";
  const samples = Buffer.alloc(side * side * 3, 255);
  assert.equal(await hides(jpeg, white), false);
  assert.equal(await hides(jpeg, jpegOf(photo(), 80)), true);
  assert.equal(await hides(jpeg, white.subarray(0, 100)), true, "damaged: nobody can say that it is white");
  assert.equal(await hides(colours, compressStream(samples).bytes), false);
  assert.equal(
    await hides(colours, compressStream(Buffer.from(samples).fill(0, 0, 3)).bytes),
    false,
    "a speck of dust",
  );
  assert.equal(await hides(colours, compressStream(samples.fill(0, 0, 300)).bytes), true);
});
