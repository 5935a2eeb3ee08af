// Tests where pages land when several share one side of a sheet.
import assert from "node:assert/strict";
import { test } from "node:test";
import { computePagePlacements } from "#printing/documents/convert/n-up.ts";

const [width, height] = [600, 840];

/** Returns the rectangle that each page covers, in points from the sheet's lower left corner. */
const placePages = (numberUp: number, isLandscape: boolean) =>
  computePagePlacements(numberUp, [width, height], isLandscape).map(([a, b, c, d, x, y]) => {
    const xs = [x, a * width + c * height + x].map(Math.round);
    const ys = [y, b * width + d * height + y].map(Math.round);
    return { left: Math.min(...xs), right: Math.max(...xs), bottom: Math.min(...ys), top: Math.max(...ys) };
  });

for (const isLandscape of [false, true])
  test(`${isLandscape ? "landscape" : "portrait"} pages that share a side stay on the sheet and do not overlap`, () => {
    for (const numberUp of [1, 2, 4, 6, 9, 16]) {
      const pages = placePages(numberUp, isLandscape);
      assert.equal(pages.length, numberUp);
      for (const [i, { left, right, bottom, top }] of pages.entries()) {
        const name = `page ${i + 1} of ${numberUp}`;
        assert.ok(left >= 0 && bottom >= 0 && right <= width && top <= height, name);
        for (const other of pages.slice(0, i))
          assert.ok(
            other.right <= left || other.left >= right || other.top <= bottom || other.bottom >= top,
            name,
          );
      }
    }
  });

test("pages that share a side are in reading order, centred and as large as fits", () => {
  assert.deepEqual(placePages(2, false), [
    { left: 6, right: 594, bottom: 0, top: 420 },
    { left: 6, right: 594, bottom: 420, top: 840 },
  ]);
  assert.deepEqual(placePages(4, false), [
    { left: 0, right: 300, bottom: 420, top: 840 },
    { left: 300, right: 600, bottom: 420, top: 840 },
    { left: 0, right: 300, bottom: 0, top: 420 },
    { left: 300, right: 600, bottom: 0, top: 420 },
  ]);
});
