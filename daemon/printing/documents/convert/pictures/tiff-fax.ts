// Takes over the bytes of a TIFF page that is one strip of CCITT Group 4, which PDF knows too.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import type { Picture } from "./picture-pdf.ts";
import type { TiffPage } from "./tiff-pages.ts";

const group4 = 4;

/** Returns undefined for any other page. */
export function readFaxPage(page: TiffPage, document: ByteSource): Picture | undefined {
  const [start, ...otherStrips] = page.numbers("stripOffsets");
  const isPlain =
    page.first("compression", 0) === group4 &&
    page.first("fillOrder", 1) === 1 &&
    page.first("group4Options", 0) === 0 &&
    page.first("photometric", 0) <= 1;
  if (!isPlain || start === undefined || otherStrips.length > 0 || page.first("stripBytes", 0) === 0)
    return undefined;
  const [width, height] = [page.first("width", 0), page.first("height", 0)];
  const parameters = `/K -1/Columns ${width}/Rows ${height}/BlackIs1 ${page.first("photometric", 0) === 1}`;
  const about = `/ColorSpace/DeviceGray/Filter/CCITTFaxDecode/DecodeParms<<${parameters}>>`;
  return {
    width,
    height,
    bits: 1,
    stream: { about, bytes: document.slice(start, start + page.first("stripBytes", 0)) },
  };
}
