// Reads Apple raster (image/urf): "UNIRAST\0", a page count (ignored, because it may be 0), then a 32-byte
// header and the lines of each page. The layout follows cups_raster_read_header() for CUPS_RASTER_SYNC_APPLE
// in CUPS' cups/raster-stream.c.
import type { Sides } from "#domain/jobs/document.ts";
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

export const createUrfDecoder = (limits: RasterLimits, createSink?: LineSinkFactory): RasterDecoder =>
  createRasterDecoder(urfDialect, limits, createSink);

/** Colour spaces by their numbers in a page header. */
export const urfColorSpaces: ReadonlyMap<number, ColorSpace> = new Map([
  [0, { name: "sgray", color: "gray", samples: 1 }],
  [1, { name: "srgb", color: "rgb", samples: 3 }],
  [3, { name: "adobe-rgb", color: "rgb", samples: 3 }],
  [4, { name: "gray", color: "gray", samples: 1 }],
  [5, { name: "rgb", color: "rgb", samples: 3 }],
  [6, { name: "cmyk", color: "cmyk", samples: 4 }],
  [7, { name: "black", color: "gray", samples: 1 }],
]);

const urfDialect: RasterDialect = {
  engine: "urf",
  fileHeaderBytes: 12,
  magic: "UNIRAST\0",
  pageHeaderBytes: 32,
  readPage,
  fillsLines: true,
};

function readPage(header: Uint8Array): RasterPage | Refusal {
  const view = new DataView(header.buffer, header.byteOffset, header.byteLength);
  const bitsPerPixel = view.getUint8(0);
  const space = urfColorSpaces.get(view.getUint8(1));
  if (space === undefined) return refuse("document-unreadable", { colorSpace: view.getUint8(1) });
  const bits = bitsPerPixel / space.samples;
  if (bits !== 8 && bits !== 16) return refuse("document-unreadable", { bitsPerPixel });
  const width = view.getUint32(12);
  const height = view.getUint32(16);
  const dpi = view.getUint32(20);
  return {
    ...describePixels(space, bits, width),
    height,
    dpiX: dpi,
    dpiY: dpi,
    size: [(width * 72) / dpi, (height * 72) / dpi],
    sides: toSides(view.getUint8(2)),
    copies: 1,
  };
}

const toSides = (duplex: number): Sides =>
  duplex === 3 ? "two-sided-long-edge" : duplex === 2 ? "two-sided-short-edge" : "one-sided";
