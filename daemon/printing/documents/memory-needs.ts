// Estimates the memory that work on a document takes, with its programs and its files in memory. The estimates only
// decide what runs side by side: no document is refused for them.
import type { ConversionSpec } from "../../domain/jobs/conversion-plan.ts";
import { type DocumentFormat, officeFormats, xpsFormat } from "../../domain/jobs/document.ts";
import { mebibyte } from "../../runtime/free-memory.ts";

const inspectorBytes = 80 * mebibyte;
const ghostscriptBytes = 40 * mebibyte;
const a4SquareInches = 97;

/** Their programs hold a whole document or picture unpacked, however small its file is. */
const unpackedFormats: readonly DocumentFormat[] = [
  ...officeFormats,
  xpsFormat,
  "image/bmp",
  "image/gif",
  "image/heic",
  "image/tiff",
  "image/webp",
];
const unpackedBytes = 200 * mebibyte;

/** The file, what is made of it, and the pictures of one page. */
const estimateContent = (fileBytes: number): number =>
  2 * fileBytes + Math.min(4 * fileBytes, 128 * mebibyte);

export const estimateInspection = (format: DocumentFormat, heldBytes: number): number =>
  inspectorBytes + estimateContent(heldBytes) + (unpackedFormats.includes(format) ? unpackedBytes : 0);

export function estimateConversion({ dpi, gray }: ConversionSpec, fileBytes: number): number {
  // Ghostscript renders finer pages in bands.
  const pageBytes = a4SquareInches * Math.min(dpi, 600) ** 2 * (gray ? 1 : 3);
  // An inspector may add a watermark between two runs of Ghostscript.
  return Math.max(ghostscriptBytes + pageBytes, inspectorBytes) + estimateContent(fileBytes);
}

/** For recognising a scan's text, and for joining its files. */
export const estimateScanWork = (fileBytes: number): number => inspectorBytes + unpackedBytes + 2 * fileBytes;
