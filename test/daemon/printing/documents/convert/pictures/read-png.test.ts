// Tests decoding every pixel of a PNG, composited onto white.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { isRefusal } from "#domain/refusal.ts";
import { readPng } from "#printing/documents/convert/pictures/read-png.ts";
import { type PngToWrite, pngFile } from "#test/fixtures/png-bytes.ts";

const pixelOf = async (drawn: PngToWrite, x: number, y: number): Promise<number[]> => {
  const picture = await readPng(pngFile(drawn));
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

/** A PNG of one bit a pixel whose columns are in turn white and black, without checksums. */
function drawStripes(width: number, height: number, lines = height): Buffer {
  const start = pngFile({ type: "gray", pixel: () => [0] }).subarray(0, 41);
  const line = Buffer.alloc(1 + Math.ceil(width / 8), 0b10101010).fill(0, 0, 1);
  const data = deflateSync(Buffer.alloc(line.length * lines, line));
  start.writeUInt32BE(width, 16);
  start.writeUInt32BE(height, 20);
  start.writeUInt8(1, 24);
  start.writeUInt32BE(data.length, 33);
  return Buffer.concat([start, data, Buffer.alloc(4)]);
}

test("a PNG of over 20 million pixels is decoded at half its size, with white beyond an odd edge", async () => {
  const picture = await readPng(drawStripes(5_001, 4_000));
  assert.ok(!isRefusal(picture));
  const { width, height, rgb } = picture;
  assert.deepEqual([width, height, rgb[0], rgb.at(-4), rgb.at(-1)], [2_501, 2_000, 127, 127, 255]);
});

test("a PNG that lacks lines is refused as damaged", async () => {
  assert.ok(!isRefusal(await readPng(drawStripes(8, 8))));
  assert.deepEqual(await readPng(drawStripes(8, 8, 7)), { refused: "document-damaged" });
});
