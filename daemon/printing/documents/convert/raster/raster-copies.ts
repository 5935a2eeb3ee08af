// Produces several copies of a raster document for a printer that cannot make copies itself. One copy is
// stored and read again for each further copy, so 999 copies take no extra disk space.
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import type { RasterFormat } from "#domain/printers/raster.ts";
import type { Scratch } from "../encrypted-temp-file.ts";
import { writeFileHeader } from "./write-raster.ts";

/**
 * Returns the complete raster file with all copies. `pages` holds the pages of one copy, without the file
 * header. `pageEnds` are the offsets in `pages` at which each page ends.
 */
export function repeatRasterCopies(
  pages: Scratch,
  pageEnds: readonly number[],
  { target, copies, uncollated, sides, impressions }: ConversionSpec,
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
