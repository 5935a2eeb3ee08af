// Converts PWG and Apple raster to PDF, for printers that accept neither. Each page becomes one image,
// compressed while it is decoded so that only compressed data is in memory.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import type {
  LineSinkFactory,
  RasterColor,
  RasterDecoder,
  RasterPage,
} from "#printing/documents/inspect/raster/raster.ts";
import { placePicture } from "../pictures/picture-pdf.ts";
import { type PicturePage, writePicturesPdf } from "../pictures/pictures-pdf.ts";
import { PackedLines } from "./packed-lines.ts";
import { LineAssembler } from "./raster-lines.ts";

/** Size of the pieces fed to the decoder. A blank page takes at most a thousand bytes. */
const pieceBytes = 64 * 1024;

/**
 * Converts a raster. A page that cannot be decoded ends the document, and the caller notices the missing
 * pages.
 */
export const convertRasterToPdf = (
  document: ByteSource,
  createDecoder: (drawing: LineSinkFactory) => RasterDecoder,
): Generator<Uint8Array> => writePicturesPdf(decodePages(document, createDecoder));

function* decodePages(
  document: ByteSource,
  createDecoder: (drawing: LineSinkFactory) => RasterDecoder,
): Generator<PicturePage> {
  const finishedPages: PicturePage[] = [];
  const decoder = createDecoder((page) => {
    const packed = new PackedLines(page.unitsPerLine * page.unitBytes);
    return new LineAssembler(page, (line, repeat, isLast) => {
      packed.add(line, repeat);
      if (isLast) finishedPages.push(toPage(page, packed.end()));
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
function toPage(page: RasterPage, bytes: Uint8Array): PicturePage {
  const { name, samples } = colorSpaces[page.color];
  const decode = page.isInk && page.color !== "cmyk" ? `/Decode[${"1 0 ".repeat(samples)}]` : "";
  const { width, height, bits, dpiX, dpiY, transform: [across, down] = [1, 1] } = page;
  const stream = { about: `/ColorSpace/${name}${decode}/Filter/FlateDecode`, bytes };
  const orientation = down < 0 ? (across < 0 ? 3 : 4) : across < 0 ? 2 : 1;
  const size = { width: (width * 72) / dpiX, height: (height * 72) / dpiY };
  return placePicture({ width, height, bits, stream, orientation }, size);
}
