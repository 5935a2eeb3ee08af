// Gives the place's paper to the sheets of an Excel workbook whose page setup names none. Excel prints those on the
// printer's paper, but LibreOffice on Letter.
import { unzipSync, zipSync } from "fflate";
import { usualPaper } from "#words/place-usage.ts";

const setupWithoutPaper = /<(?:\w+:)?pageSetup(?=[\s/>])(?![^>]{0,999}\bpaper(?:Size|Width)=)/;
/** ECMA-376 part 1 §18.3.1.63. */
const a4 = 9;
/** Larger workbooks are left unchanged, because rewriting one takes three times its size in memory. */
const maxUnpackedBytes = 64 * 1024 * 1024;

/** Returns the rewritten workbook; undefined if it needs no change, or is too large or damaged to get one. */
export function setWorkbookPaper(archive: Uint8Array): Uint8Array | undefined {
  if (usualPaper() === "letter") return undefined;
  let bytes = 0;
  try {
    const parts = unzipSync(archive, {
      filter: ({ size, originalSize }) => (bytes += Math.max(size, originalSize)) <= maxUnpackedBytes,
    });
    let isChanged = false;
    for (const [name, part] of Object.entries(parts)) {
      const sheet = /^xl\/\w+sheets\//.test(name) ? Buffer.from(part).toString("latin1") : "";
      if (!setupWithoutPaper.test(sheet)) continue;
      parts[name] = Buffer.from(sheet.replace(setupWithoutPaper, `$& paperSize="${a4}"`), "latin1");
      isChanged = true;
    }
    return isChanged && bytes <= maxUnpackedBytes
      ? zipSync(parts, { level: 0, mtime: "2000-01-01" })
      : undefined;
  } catch {
    return undefined;
  }
}
