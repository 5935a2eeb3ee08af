// Lays several pages on a side with Ghostscript: it draws each where a line of PostScript puts it, and outputs a side once it is full.
// Pure. The PostScript is Ghostscript's own: given a PDF it clears the side before each page, and its n-up device leaves half of the paper
// white.
import type { ConversionOrder } from "../../../domain/conversion.ts";
import { assert } from "../../../domain/bug.ts";

/** Columns and rows of a side held so that its pages are upright; of pages that lie across, the other way round. */
const grids: Readonly<Record<number, readonly [columns: number, rows: number]>> = {
  2: [2, 1],
  4: [2, 2],
  6: [3, 2],
  9: [3, 3],
  16: [4, 4],
};

type Matrix = readonly [number, number, number, number, number, number];

/**
 * Place of each page on an upright sheet of this size, from left to right and down as a reader holds it. Each is as large as fits; one that
 * lies `across` is turned to the left for that.
 */
export function placesOf(
  numberUp: number,
  [width, height]: readonly [number, number],
  across = false,
): readonly Matrix[] {
  const [more, fewer] = grids[numberUp] ?? [1, 1];
  const [columns, rows] = across ? [fewer, more] : [more, fewer];
  const isHeldTurned = (columns !== rows) !== across;
  const [sideWidth, sideHeight] = isHeldTurned ? [height, width] : [width, height];
  const [pageWidth, pageHeight] = across ? [height, width] : [width, height];
  const scale = Math.min(sideWidth / columns / pageWidth, sideHeight / rows / pageHeight);
  return Array.from({ length: columns * rows }, (_, i): Matrix => {
    const x = ((i % columns) + 0.5) * (sideWidth / columns) - (pageWidth * scale) / 2;
    const y = sideHeight - (Math.floor(i / columns) + 0.5) * (sideHeight / rows) - (pageHeight * scale) / 2;
    if (across)
      return isHeldTurned
        ? [scale, 0, 0, scale, width - y - width * scale, x]
        : [0, -scale, scale, 0, x, y + width * scale];
    return isHeldTurned ? [0, scale, -scale, 0, width - y, x] : [scale, 0, 0, scale, x, y];
  });
}

/**
 * PostScript that puts each page of a document in its place. The document is Ghostscript's own (ps2write): its pages set no paper and begin
 * with a save, so counters are in global memory, which no restore resets. `done`: printed for each side.
 */
export function layoutLine({ layout, sheet }: ConversionOrder, done: string): string {
  assert(layout !== undefined && sheet !== undefined, "pages are laid on a sheet");
  const { numberUp, pages, across } = layout;
  const places = placesOf(numberUp, sheet, across).map(
    (matrix) => `[${matrix.map((number) => number.toFixed(4)).join(" ")}]`,
  );
  return [
    "currentglobal true setglobal /Drawn 2 dict dup /n 0 put dup /fresh true put def setglobal",
    `/Places [${places.join(" ")}] def`,
    `/save { systemdict /save get exec Drawn /fresh get { Drawn /fresh false put Places Drawn /n get ${numberUp} mod get concat } if } def`,
    "<< /EndPage { exch pop 2 eq { false } {",
    "Drawn /fresh true put Drawn /n get 1 add dup Drawn /n 3 -1 roll put",
    `dup ${numberUp} mod 0 eq exch ${pages} eq or dup { (${done}\\n) print flush } if } ifelse } >> setpagedevice`,
  ].join(" ");
}
