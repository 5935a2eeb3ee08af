// Reads the header of a JPEG, with which a PDF can hold the file unchanged.
import { type SizeClass, sizeClass } from "#domain/jobs/paper/paper-size.ts";
import { usualPaper } from "#words/place-usage.ts";
import type { Picture } from "./picture-pdf.ts";
import { readTiffPages } from "./tiff-pages.ts";

export interface JpegPicture extends Picture {
  /** Set if its CMYK is the amount of ink. Adobe's programs store the opposite. */
  readonly storesInk: boolean;
  /** Dots per inch across and down, if it states them. */
  readonly dpi: readonly [number, number] | undefined;
}

const colorSpaces: Readonly<Record<number, string>> = { 1: "DeviceGray", 3: "DeviceRGB", 4: "DeviceCMYK" };
const invertedCmyk = "/Decode[1 0 1 0 1 0 1 0]";

/** Markers (ITU T.81, table B.1). The other kinds of frame are lossless or arithmetic, which no printer accepts. */
export const jpegMarkers = {
  baseline: 0xc0,
  extended: 0xc1,
  progressive: 0xc2,
  huffman: 0xc4,
  end: 0xd9,
  scan: 0xda,
  quantization: 0xdb,
  restart: 0xdd,
} as const;

/** Hardly any reader supports 12-bit JPEG. */
export const jpegBits = 8;

/** Lists a JPEG's segments up to the header of its first scan, each with its marker and length. */
export function* listJpegSegments(jpeg: Buffer): Generator<{ marker: number; segment: Buffer; end: number }> {
  for (let at = jpeg.indexOf(0xff, 2); at >= 0 && at + 4 <= jpeg.length; at = jpeg.indexOf(0xff, at)) {
    const marker = jpeg[++at] ?? 0;
    if (marker === 0 || marker === 0xff) continue; // stray and fill bytes
    if (marker === jpegMarkers.end) return;
    const end = at + 1 + jpeg.readUInt16BE(at + 1);
    yield { marker, segment: jpeg.subarray(at - 1, end), end };
    if (marker === jpegMarkers.scan) return;
    at = end;
  }
}

/**
 * Reads a JPEG's frame header (T.81 §B.2.2), its resolution (JFIF 1.02) and its orientation (Exif 2.32 §4.5.4).
 * Returns undefined if it has no frame that a PDF can hold.
 */
export function readJpegPicture(jpeg: Uint8Array): JpegPicture | undefined {
  const bytes = Buffer.from(jpeg.buffer, jpeg.byteOffset, jpeg.length);
  const segments = [...listJpegSegments(bytes)];
  const findSegment = (name: string): Buffer | undefined =>
    segments.find(({ segment }) => segment.toString("latin1", 4, 4 + name.length) === name)?.segment;
  const frame = segments.find(
    ({ marker }) => marker >= jpegMarkers.baseline && marker <= jpegMarkers.progressive,
  )?.segment;
  const colours = frame?.[9] ?? 0;
  if (frame?.[4] !== jpegBits || !colorSpaces[colours]) return undefined;
  const storesInk = !findSegment("Adobe");
  const about = `/ColorSpace/${colorSpaces[colours]}${colours === 4 && !storesInk ? invertedCmyk : ""}`;
  // Exif has the structure of a TIFF file without an image.
  const exif = findSegment("Exif\0\0")?.subarray(10);
  const jfif = findSegment("JFIF\0");
  const perInch = [0, 1, 2.54][jfif?.[11] ?? 0];
  return {
    width: frame.readUInt16BE(7),
    height: frame.readUInt16BE(5),
    stream: { about: `${about}/Filter/DCTDecode`, bytes },
    orientation: (exif && readTiffPages(exif, 1)?.[0]?.numbers("orientation")[0]) ?? 1,
    storesInk,
    dpi:
      perInch && jfif && jfif.length >= 16
        ? [jfif.readUInt16BE(12) * perInch, jfif.readUInt16BE(14) * perInch]
        : undefined,
  };
}

/**
 * The only paper sizes that may be inferred from the dpi that a JPEG states. Cameras always state 72 dpi,
 * which would turn a photo into a poster.
 */
const plausibleSizes: readonly SizeClass[] = ["a5", "letter", "a4", "a3"];

export function findJpegPaper({ width, height, dpi }: JpegPicture): SizeClass {
  const stated = dpi?.every(Boolean) && sizeClass((width / dpi[0]) * 72, (height / dpi[1]) * 72);
  return stated && plausibleSizes.includes(stated) ? stated : usualPaper();
}
