// Tests decoding every pixel of a PNG, composited onto white.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isRefusal } from "../../../../../daemon/domain/refusal.ts";
import { readPng } from "../../../../../daemon/printing/documents/convert/read-png.ts";
import { type PngToWrite, pngFile } from "../../../../fixtures/png-bytes.ts";

const pixelOf = (drawn: PngToWrite, x: number, y: number): number[] => {
  const picture = readPng(pngFile(drawn));
  assert.ok(!isRefusal(picture));
  const at = (y * picture.width + x) * 3;
  return [...picture.rgb.subarray(at, at + 3)];
};

test("colour, grey and palette PNGs decode with any filter and interlacing", () => {
  const pixel = (x: number, y: number) => [x, (x * y) % 256, 255 - y];
  for (const interlaced of [false, true]) {
    for (let i = 0; i < 25; i++) {
      const x = (i * 37) % 200;
      const y = (i * 73) % 200;
      assert.deepEqual(
        pixelOf({ type: "rgb", pixel, interlaced }, x, y),
        pixel(x, y),
        `${x}, ${y}, ${interlaced}`,
      );
    }
    assert.deepEqual(pixelOf({ type: "gray", pixel: (x) => [x], interlaced }, 77, 3), [77, 77, 77]);
    assert.deepEqual(pixelOf({ type: "palette", pixel: (x) => [x % 2], interlaced }, 77, 3), [255, 0, 0]);
  }
});

test("transparent PNG pixels are composited onto white", () => {
  assert.deepEqual(pixelOf({ type: "rgba", pixel: () => [255, 0, 0, 0] }, 5, 5), [255, 255, 255]);
  const cut = (pixel: readonly number[]) =>
    pixelOf({ type: "rgb", pixel: () => pixel, unseen: [9, 8, 7] }, 5, 5);
  assert.deepEqual(
    [cut([9, 8, 7]), cut([9, 8, 6])],
    [
      [255, 255, 255],
      [9, 8, 6],
    ],
  );
  assert.deepEqual(pixelOf({ type: "rgba", pixel: () => [0, 0, 0, 51] }, 5, 5), [204, 204, 204]);
});
