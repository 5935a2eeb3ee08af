// Converts PWG and Apple raster to PDF, for printers that accept neither. Each page becomes one image,
// compressed while it is decoded so that only compressed data is in memory.
import type {
  LineSinkFactory,
  RasterColor,
  RasterDecoder,
  RasterPage,
} from "#printing/documents/inspect/raster/raster.ts";
import { type PicturePage, writePicturesPdf } from "../pictures/pictures-pdf.ts";
import type { PdfStream } from "../write-pdf.ts";
import { PackedLines } from "./packed-lines.ts";
import { LineAssembler } from "./raster-lines.ts";

/** Size of the pieces fed to the decoder. A blank page takes at most a thousand bytes. */
const pieceBytes = 64 * 1024;

interface Source {
  readonly length: number;
  slice(start: number, end: number): Uint8Array;
}

/**
 * Converts a raster. A page that cannot be decoded ends the document, and the caller notices the missing
 * pages.
 */
export const convertRasterToPdf = (
  document: Source,
  createDecoder: (drawing: LineSinkFactory) => RasterDecoder,
): Generator<Uint8Array> => writePicturesPdf(decodePages(document, createDecoder));

function* decodePages(
  document: Source,
  createDecoder: (drawing: LineSinkFactory) => RasterDecoder,
): Generator<PicturePage> {
  const finishedPages: PicturePage[] = [];
  const decoder = createDecoder((page) => {
    const packed = new PackedLines(page.unitsPerLine * page.unitBytes);
    return new LineAssembler(page, (line, repeat, isLast) => {
      packed.add(line, repeat);
      if (isLast) finishedPages.push(placePicture(page, packed.end()));
    });
  });
  for (let at = 0; at < document.length; at += pieceBytes) {
    const canContinue = decoder.push(document.slice(at, at + pieceBytes));
    yield* finishedPages.splice(0);
    if (!canContinue) break;
  }
}

const colorSpaces: Readonly<Record<RasterColor, { name: string; samples: number }>> = {
  gray: { name: "DeviceGray", samples: 1 },
  rgb: { name: "DeviceRGB", samples: 3 },
  cmy: { name: "DeviceRGB", samples: 3 },
  cmyk: { name: "DeviceCMYK", samples: 4 },
};

/**
 * Builds a PDF page from a raster page's compressed lines, undoing any flip that the client applied to a back
 * side.
 */
function placePicture(page: RasterPage, bytes: PdfStream["bytes"]): PicturePage {
  const { name, samples } = colorSpaces[page.color];
  const decode = page.isInk && page.color !== "cmyk" ? `/Decode[${"1 0 ".repeat(samples)}]` : "";
  const dictionary = `/Type/XObject/Subtype/Image/Width ${page.width}/Height ${page.height}/ColorSpace/${name}/BitsPerComponent ${page.bits}${decode}/Filter/FlateDecode`;
  const width = (page.width * 72) / page.dpiX;
  const height = (page.height * 72) / page.dpiY;
  if (!page.transform) return { picture: { about: dictionary, bytes }, width, height };
  const [across, down] = page.transform;
  const matrix = [across * width, 0, 0, down * height, across < 0 ? width : 0, down < 0 ? height : 0].map(
    (each) => each.toFixed(3),
  );
  return { picture: { about: dictionary, bytes }, width, height, matrix: matrix.join(" ") };
}
