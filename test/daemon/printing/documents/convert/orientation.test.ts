// Tests how a photo is turned by its Exif orientation.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildPlacementMatrix, isOnItsSide } from "#printing/documents/convert/orientation.ts";

test("a picture's first row runs between the corners that its orientation names", () => {
  const [topLeft, topRight, bottomLeft, bottomRight] = [
    [1, 22],
    [11, 22],
    [1, 2],
    [11, 2],
  ];
  for (const [orientation, start, end] of [
    [1, topLeft, topRight],
    [2, topRight, topLeft],
    [3, bottomRight, bottomLeft],
    [4, bottomLeft, bottomRight],
    [5, topLeft, bottomLeft],
    [6, topRight, bottomRight],
    [7, bottomRight, topRight],
    [8, bottomLeft, topLeft],
    [9, topLeft, topRight],
  ] as const) {
    const matrix = buildPlacementMatrix(orientation, { left: 1, bottom: 2, width: 10, height: 20 });
    const [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0] = matrix.split(" ").map(Number);
    // In PDF the first row runs from (0, 1) to (1, 1).
    assert.deepEqual([c + e, d + f], start, `start of ${orientation}`);
    assert.deepEqual([a + c + e, b + d + f], end, `end of ${orientation}`);
  }
});

test("orientations 5 to 8 swap width and height", () => {
  assert.deepEqual([4, 5, 8, 9].filter(isOnItsSide), [5, 8]);
});
