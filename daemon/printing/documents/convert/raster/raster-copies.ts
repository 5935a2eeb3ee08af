// Makes the whole raster file from the pages of one copy, for a printer that cannot make copies itself.
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import type { RasterFormat } from "#domain/printers/raster.ts";
import { Fault } from "#runtime/faults.ts";
import { writeFileHeader } from "./write-raster.ts";

/** Follows the last bytes of each page in a stream of raster pages. */
export const endOfPage = new Uint8Array(0);

/** A copy of up to this size is repeated from memory. A larger one is made again. */
const maxKeptCopyBytes = 32 * 1024 * 1024;
/** Uncollated sheets are always repeated from memory. Both sides of an A4 photograph at 600 dpi take 210 MB. */
const maxSheetBytes = 256 * 1024 * 1024;

/** `openCopy` makes the pages of one copy, without the file header. */
export async function* repeatRasterCopies(
  openCopy: () => AsyncIterable<Uint8Array>,
  { target, copies, uncollated, sides, impressions }: ConversionSpec,
): AsyncGenerator<Uint8Array> {
  yield writeFileHeader(target as RasterFormat, impressions);
  const pagesInPart = uncollated ? (sides === "one-sided" ? 1 : 2) : impressions / copies;
  const maxKeptBytes = copies === 1 ? 0 : uncollated ? maxSheetBytes : maxKeptCopyBytes;
  let kept: Uint8Array[] | undefined = [];
  let keptBytes = 0;
  let pages = 0;
  for await (const chunk of openCopy()) {
    keptBytes += chunk.length;
    if (keptBytes > maxKeptBytes) kept = undefined;
    if (uncollated && !kept)
      throw new Fault("engine-failed", "a sheet is too large to repeat", { retry: "never" });
    if (chunk !== endOfPage) {
      kept?.push(chunk);
      yield chunk;
    } else if (++pages % pagesInPart === 0 && kept) {
      for (let copy = 1; copy < copies; copy++) yield* kept;
      [kept, keptBytes] = [[], 0];
    }
  }
  for (let copy = 1; !kept && copy < copies; copy++)
    for await (const chunk of openCopy()) if (chunk !== endOfPage) yield chunk;
}
