// Tests decoding pictures onto white, and refusing those that are damaged.
import assert from "node:assert/strict";
import { test } from "node:test";
import sharp from "sharp";
import { isRefusal } from "#domain/refusal.ts";
import { shrinkPicture } from "#printing/documents/convert/pictures/decode-picture.ts";
import { type PngToWrite, pngFile } from "#test/fixtures/png-bytes.ts";

const decode = (file: Uint8Array) => shrinkPicture(file, { width: 200, height: 200, maxPixels: 1e6 });

const pixelOf = async (drawn: PngToWrite, x: number, y: number): Promise<number[]> => {
  const picture = await decode(pngFile(drawn));
  assert.ok(!isRefusal(picture));
  const at = (y * picture.width + x) * 3;
  return [...picture.rgb.subarray(at, at + 3)];
};

test("colour, grey and palette PNGs decode with any filter and interlacing", async () => {
  const pixel = (x: number, y: number) => [x, (x * y) % 256, 255 - y];
  for (const interlaced of [false, true]) {
    for (let i = 0; i < 25; i++) {
      const x = (i * 37) % 200;
      const y = (i * 73) % 200;
      assert.deepEqual(
        await pixelOf({ type: "rgb", pixel, interlaced }, x, y),
        pixel(x, y),
        `${x}, ${y}, ${interlaced}`,
      );
    }
    assert.deepEqual(await pixelOf({ type: "gray", pixel: (x) => [x], interlaced }, 77, 3), [77, 77, 77]);
    assert.deepEqual(
      await pixelOf({ type: "palette", pixel: (x) => [x % 2], interlaced }, 77, 3),
      [255, 0, 0],
    );
  }
});

test("transparent PNG pixels are composited onto white", async () => {
  assert.deepEqual(await pixelOf({ type: "rgba", pixel: () => [255, 0, 0, 0] }, 5, 5), [255, 255, 255]);
  const cut = (pixel: readonly number[]) =>
    pixelOf({ type: "rgb", pixel: () => pixel, unseen: [9, 8, 7] }, 5, 5);
  assert.deepEqual(
    [await cut([9, 8, 7]), await cut([9, 8, 6])],
    [
      [255, 255, 255],
      [9, 8, 6],
    ],
  );
  assert.deepEqual(await pixelOf({ type: "rgba", pixel: () => [0, 0, 0, 51] }, 5, 5), [204, 204, 204]);
});

test("a picture that is cut short is refused as damaged, in every format", async () => {
  const png = pngFile({ type: "rgb", pixel: (x, y) => [x, y, x ^ y] });
  for (const format of ["png", "jpeg", "gif", "webp"] as const) {
    const file = await sharp(png).toFormat(format).toBuffer();
    assert.partialDeepStrictEqual(await decode(file), { width: 200, height: 200 }, format);
    assert.deepEqual(
      await decode(file.subarray(0, file.length / 2)),
      { refused: "document-damaged" },
      format,
    );
  }
});

test("an SVG is not decoded, although libvips can", async () => {
  const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>');
  assert.deepEqual(await decode(svg), { refused: "document-damaged" });
});
