// Reads PWG raster, image/pwg-raster (PWG 5102.4): "RaS2", then for each page a big-endian header of 1796
// bytes and its lines.
import { type Refusal, refuse } from "#domain/refusal.ts";
import {
  type ColorSpace,
  createRasterDecoder,
  describePixels,
  type LineSinkFactory,
  type RasterDecoder,
  type RasterDialect,
  type RasterLimits,
  type RasterPage,
} from "./raster.ts";

/** Creates a streaming decoder of PWG raster. */
export const createPwgDecoder = (limits: RasterLimits, drawing?: LineSinkFactory): RasterDecoder =>
  createRasterDecoder(pwgDialect, limits, drawing);

/** Offsets of the fields that are needed (PWG 5102.4 table 2). */
export const pwgOffsets = {
  duplex: 272,
  resolutionX: 276,
  resolutionY: 280,
  numCopies: 340,
  pageWidth: 352,
  pageHeight: 356,
  tumble: 368,
  width: 372,
  height: 376,
  bitsPerColor: 384,
  bitsPerPixel: 388,
  bytesPerLine: 392,
  colorOrder: 396,
  colorSpace: 400,
  numColors: 420,
  totalPageCount: 452,
  crossFeedTransform: 456,
  feedTransform: 460,
  imageBox: 464,
  alternatePrimary: 480,
} as const;

/** The same limit as on IPP's copies. A header with more is invalid. */
const maxHeaderCopies = 999;

/** Colour spaces by their numbers in a page header. */
export const pwgColorSpaces: ReadonlyMap<number, ColorSpace> = new Map([
  [0, { name: "gray", color: "gray", samples: 1 }],
  [1, { name: "rgb", color: "rgb", samples: 3 }],
  [3, { name: "black", color: "gray", samples: 1 }],
  [4, { name: "cmy", color: "cmy", samples: 3 }],
  [6, { name: "cmyk", color: "cmyk", samples: 4 }],
  [18, { name: "sgray", color: "gray", samples: 1 }],
  [19, { name: "srgb", color: "rgb", samples: 3 }],
  [20, { name: "adobe-rgb", color: "rgb", samples: 3 }],
]);

const pwgDialect: RasterDialect = {
  engine: "pwg-raster",
  fileHeaderBytes: 4,
  magic: "RaS2",
  pageHeaderBytes: 1796,
  readPage,
  fillsLines: false,
};

function readPage(header: Uint8Array, isEven: boolean): RasterPage | Refusal {
  const view = new DataView(header.buffer, header.byteOffset, header.byteLength);
  const readField = (offset: keyof typeof pwgOffsets): number => view.getUint32(pwgOffsets[offset]);
  const space = pwgColorSpaces.get(readField("colorSpace"));
  if (space === undefined) return refuse("document-unreadable", { colorSpace: readField("colorSpace") });
  if (readField("colorOrder") !== 0)
    return refuse("document-unreadable", { colorOrder: readField("colorOrder") });
  const bits = readField("bitsPerColor");
  const fits =
    readField("bitsPerPixel") === bits * space.samples &&
    (bits === 8 || bits === 16 || (space.color === "gray" && [1, 2, 4].includes(bits)));
  if (!fits) return refuse("document-unreadable", { bitsPerPixel: readField("bitsPerPixel") });
  const width = readField("width");
  const pixels = describePixels(space, bits, width);
  if (readField("bytesPerLine") !== pixels.unitsPerLine * pixels.unitBytes) return refuse("document-damaged");
  const dpiX = readField("resolutionX");
  const dpiY = readField("resolutionY");
  const hasPageSize = readField("pageWidth") > 0 && readField("pageHeight") > 0;
  const direction = (field: "crossFeedTransform" | "feedTransform"): 1 | -1 =>
    view.getInt32(pwgOffsets[field]) === -1 ? -1 : 1;
  const transform = [direction("crossFeedTransform"), direction("feedTransform")] as const;
  // Apply the flip only to back sides, because some programs also write it into the headers of front sides.
  const isTurned = isEven && readField("duplex") !== 0 && transform.includes(-1);
  return {
    ...pixels,
    height: readField("height"),
    dpiX,
    dpiY,
    size: hasPageSize
      ? [readField("pageWidth"), readField("pageHeight")]
      : [(width * 72) / dpiX, (readField("height") * 72) / dpiY],
    sides:
      readField("duplex") === 0
        ? "one-sided"
        : readField("tumble") === 0
          ? "two-sided-long-edge"
          : "two-sided-short-edge",
    copies: Math.min(Math.max(1, readField("numCopies")), maxHeaderCopies),
    ...(isTurned ? { transform } : {}),
  };
}
