// Converts PWG and Apple raster to PDF, for printers that take neither: each page is one picture, packed while it is decoded, so that only
// the packed one is in memory.
import type { Drawing, RasterColor, RasterDecoder, RasterPage } from "../inspect/raster.ts";
import { PackedLines } from "./packed-lines.ts";
import { type PicturePage, picturesPdf } from "./pictures-pdf.ts";
import { LineAssembler } from "./raster-lines.ts";
import type { PdfStream } from "./write-pdf.ts";

/** Size of the pieces for a decoder: a white page takes no more than a thousand bytes. */
const pieceBytes = 64 * 1024;

interface Source {
  readonly length: number;
  slice(start: number, end: number): Uint8Array;
}

/** Converts a raster. A page that cannot be decoded ends the document, and the caller notices the missing pages. */
export const rasterPdf = (
  document: Source,
  open: (drawing: Drawing) => RasterDecoder,
): Generator<Uint8Array> => picturesPdf(pagesOf(document, open));

function* pagesOf(document: Source, open: (drawing: Drawing) => RasterDecoder): Generator<PicturePage> {
  const drawn: PicturePage[] = [];
  const decoder = open((page) => {
    const packed = new PackedLines(page.unitsPerLine * page.unitBytes);
    return new LineAssembler(page, (line, repeat, isLast) => {
      packed.add(line, repeat);
      if (isLast) drawn.push(placePicture(page, packed.end()));
    });
  });
  for (let at = 0; at < document.length; at += pieceBytes) {
    const goesOn = decoder.push(document.slice(at, at + pieceBytes));
    yield* drawn.splice(0);
    if (!goesOn) break;
  }
}

const spaces: Readonly<Record<RasterColor, { name: string; samples: number }>> = {
  gray: { name: "DeviceGray", samples: 1 },
  rgb: { name: "DeviceRGB", samples: 3 },
  cmy: { name: "DeviceRGB", samples: 3 },
  cmyk: { name: "DeviceCMYK", samples: 4 },
};

/** Lays the packed lines of a page over a page of their size, upright also where the client turned a back. */
function placePicture(page: RasterPage, bytes: PdfStream["bytes"]): PicturePage {
  const { name, samples } = spaces[page.color];
  const decode = page.isInk && page.color !== "cmyk" ? `/Decode[${"1 0 ".repeat(samples)}]` : "";
  const about = `/Type/XObject/Subtype/Image/Width ${page.width}/Height ${page.height}/ColorSpace/${name}/BitsPerComponent ${page.bits}${decode}/Filter/FlateDecode`;
  const width = (page.width * 72) / page.dpiX;
  const height = (page.height * 72) / page.dpiY;
  if (!page.transform) return { picture: { about, bytes }, width, height };
  const [across, down] = page.transform;
  const matrix = [across * width, 0, 0, down * height, across < 0 ? width : 0, down < 0 ? height : 0].map(
    (each) => each.toFixed(3),
  );
  return { picture: { about, bytes }, width, height, matrix: matrix.join(" ") };
}
