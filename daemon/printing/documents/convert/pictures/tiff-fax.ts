// Takes over the bytes of a TIFF page that is one strip of CCITT Group 4, which PDF knows too.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import type { Picture } from "./picture-pdf.ts";
import { firstTagValue, type TiffPage, tiffTags } from "./tiff-pages.ts";

const group4 = 4;

/** Returns undefined for any other page. */
export function readFaxPage(page: TiffPage, document: ByteSource): Picture | undefined {
  const read = (tag: keyof typeof tiffTags, fallback = 0): number =>
    firstTagValue(page, tiffTags[tag], fallback);
  const [start, ...otherStrips] = page.numbers(tiffTags.stripOffsets);
  const isPlain =
    read("compression") === group4 &&
    read("fillOrder", 1) === 1 &&
    read("group4Options") === 0 &&
    read("photometric") <= 1;
  if (!isPlain || start === undefined || otherStrips.length > 0 || read("stripBytes") === 0) return undefined;
  const [width, height] = [read("width"), read("height")];
  const parameters = `/K -1/Columns ${width}/Rows ${height}/BlackIs1 ${read("photometric") === 1}`;
  const about = `/ColorSpace/DeviceGray/Filter/CCITTFaxDecode/DecodeParms<<${parameters}>>`;
  return {
    width,
    height,
    bits: 1,
    stream: { about, bytes: document.slice(start, start + read("stripBytes")) },
  };
}
