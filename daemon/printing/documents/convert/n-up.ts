// Generates the PostScript that makes Ghostscript print several pages on one side of a sheet (n-up). It
// positions each page, and outputs the side once it is full. Pure. The input must be PostScript that
// Ghostscript itself wrote, because with PDF input Ghostscript clears the side before each page.
// Ghostscript's own n-up device is not used, because it leaves half the paper blank.

import { assert } from "#domain/bug.ts";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";

/** Columns and rows for each n-up count, for portrait pages. For landscape pages they are swapped. */
const grids: Readonly<Record<number, readonly [columns: number, rows: number]>> = {
  2: [2, 1],
  4: [2, 2],
  6: [3, 2],
  9: [3, 3],
  16: [4, 4],
};

/** Whether a side is read with the sheet turned to the right. */
function isSideLandscape(numberUp: number, arePagesLandscape = false): boolean {
  const [columns, rows] = grids[numberUp] ?? [1, 1];
  return (columns !== rows) !== arePagesLandscape;
}

type Matrix = readonly [number, number, number, number, number, number];

/**
 * Returns the matrix that places each page on a portrait sheet of this size, in reading order and as large as
 * fits. If `isLandscape`, the pages are rotated to the left.
 */
export function computePagePlacements(
  numberUp: number,
  [width, height]: readonly [number, number],
  isLandscape = false,
): readonly Matrix[] {
  const [longCount, shortCount] = grids[numberUp] ?? [1, 1];
  const [columns, rows] = isLandscape ? [shortCount, longCount] : [longCount, shortCount];
  const isHeldTurned = isSideLandscape(numberUp, isLandscape);
  const [sideWidth, sideHeight] = isHeldTurned ? [height, width] : [width, height];
  const [pageWidth, pageHeight] = isLandscape ? [height, width] : [width, height];
  const scale = Math.min(sideWidth / columns / pageWidth, sideHeight / rows / pageHeight);
  return Array.from({ length: columns * rows }, (_, i): Matrix => {
    const x = ((i % columns) + 0.5) * (sideWidth / columns) - (pageWidth * scale) / 2;
    const y = sideHeight - (Math.floor(i / columns) + 0.5) * (sideHeight / rows) - (pageHeight * scale) / 2;
    if (isLandscape)
      return isHeldTurned
        ? [scale, 0, 0, scale, width - y - width * scale, x]
        : [0, -scale, scale, 0, x, y + width * scale];
    return isHeldTurned ? [0, scale, -scale, 0, width - y, x] : [scale, 0, 0, scale, x, y];
  });
}

/**
 * Builds the PostScript that positions each page for n-up printing. The pages come from Ghostscript's
 * ps2write device, set no paper size, and each start with `save`. The counters are therefore kept in global
 * memory, which `restore` does not reset. `doneMarker` is printed after each side of a sheet.
 */
export function buildLayoutProgram({ layout, sheet }: ConversionSpec, doneMarker: string): string {
  assert(layout !== undefined && sheet !== undefined, "pages are laid on a sheet");
  const { numberUp, pages, across } = layout;
  const places = computePagePlacements(numberUp, sheet, across).map(
    (matrix) => `[${matrix.map((number) => number.toFixed(4)).join(" ")}]`,
  );
  // A watermark needs to know how the side is read. The last run turns the side back onto its sheet.
  const rotation = `[ /Rotate ${isSideLandscape(numberUp, across) ? 90 : 0} /PAGE pdfmark`;
  return [
    "currentglobal true setglobal /Drawn 2 dict dup /n 0 put dup /fresh true put def setglobal",
    `/Places [${places.join(" ")}] def`,
    `/save { systemdict /save get exec Drawn /fresh get { Drawn /fresh false put Places Drawn /n get ${numberUp} mod get concat } if } def`,
    "<< /EndPage { exch pop 2 eq { false } {",
    "Drawn /fresh true put Drawn /n get 1 add dup Drawn /n 3 -1 roll put",
    `dup ${numberUp} mod 0 eq exch ${pages} eq or dup { ${rotation} (${doneMarker}\\n) print flush } if } ifelse } >> setpagedevice`,
  ].join(" ");
}
