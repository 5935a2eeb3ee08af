// Makes the copies of a raster for a printer that makes none: the pages of one copy are read again for each, so that 999 take no more room.
import type { ConversionOrder } from "../../../domain/conversion.ts";
import type { RasterFormat } from "../../../domain/raster.ts";
import type { Scratch } from "./scratch.ts";
import { writeFileHeader } from "./write-raster.ts";

/** Returns the whole file. `pages` holds one copy without the file's header; `pageEnds` are the offsets at which its pages end. */
export function rasterCopies(
  pages: Scratch,
  pageEnds: readonly number[],
  { target, copies, uncollated, sides, impressions }: ConversionOrder,
): Pick<Scratch, "bytes" | "read" | "close"> {
  const header = writeFileHeader(target as RasterFormat, impressions);
  const sheetEnds = sides === "one-sided" ? pageEnds : pageEnds.filter((_, i) => i % 2 === 1);
  const partEnds = uncollated ? sheetEnds : [pages.bytes];
  return {
    bytes: header.length + pages.bytes * copies,
    async *read() {
      yield header;
      for (const [i, end] of partEnds.entries())
        for (let copy = 0; copy < copies; copy++) yield* pages.read(partEnds[i - 1] ?? 0, end);
    },
    close: () => pages.close(),
  };
}
