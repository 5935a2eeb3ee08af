// Estimates the memory that work on a document takes, with its programs and its files in memory. The estimates only
// decide what runs side by side: no document is refused for them.
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { type DocumentFormat, officeFormats, xpsFormat } from "#domain/jobs/document.ts";
import { measureJpegCoefficients, readPictureSize } from "#runtime/formats/picture-size.ts";
import { mebibyte } from "#runtime/free-memory.ts";
import { isLargeNeed, type Need } from "#runtime/memory-queue.ts";
import { peek } from "./document-stream.ts";

const inspectorBytes = 80 * mebibyte;
/** Memory for one strip of a page that is being drawn, and for the output that the printer has not yet taken. */
const bandBytes = 48 * mebibyte;
/** Ghostscript with A4 in colour at 600 dpi. */
const ghostscriptBytes = 140 * mebibyte;

/** Their programs hold a whole document or picture unpacked, however small its file is. */
const unpackedFormats: readonly DocumentFormat[] = [...officeFormats, xpsFormat, "image/heic", "image/tiff"];
const unpackedBytes = 200 * mebibyte;

/** Bytes for each pixel of the formats whose first bytes state their size. */
const pixelBytes: Readonly<Partial<Record<DocumentFormat, number>>> = {
  "image/bmp": 8,
  "image/gif": 6,
  "image/png": 5,
  "image/webp": 6,
};
/** How much of a picture is read to find its width and height. In a JPEG, Exif data and a thumbnail come first. */
const headerBytes = 256 * 1024;
const jpegStart = Buffer.of(0xff, 0xd8, 0xff);

type Open = () => AsyncIterable<Uint8Array>;

async function readHeader(open: Open): Promise<Buffer> {
  const { start, close } = await peek(open(), headerBytes);
  close();
  return Buffer.from(start);
}

/** What a picture takes unpacked, which the length of its file does not show. It adds to `estimateInspection`. */
export async function estimatePixels(format: DocumentFormat, open: Open): Promise<number> {
  if (format === "image/jpeg") return estimateFirstJpeg(open);
  const bytes = pixelBytes[format];
  const size = bytes && readPictureSize(await readHeader(open));
  return size ? size.width * size.height * bytes : 0;
}

/** For a JPEG, or a PDF that begins with one. Only a progressive one is unpacked whole. */
async function estimateFirstJpeg(open: Open): Promise<number> {
  const header = await readHeader(open);
  const at = header.indexOf(jpegStart);
  return at < 0 ? 0 : measureJpegCoefficients(header.subarray(at));
}

/** The file, what is made of it, and the pictures of one page. */
const estimateContent = (fileBytes: number): number =>
  2 * fileBytes + Math.min(4 * fileBytes, 128 * mebibyte);

export const estimateInspection = (format: DocumentFormat, heldBytes: number): number =>
  inspectorBytes + estimateContent(heldBytes) + (unpackedFormats.includes(format) ? unpackedBytes : 0);

const isOffice = (format: DocumentFormat): boolean => officeFormats.some((each) => each === format);

/** Says whether an inspector has grown by its work. What LibreOffice takes is freed when that program ends. */
export const growsInspector = ({
  format,
  bytes,
  isLong,
}: Pick<Need, "bytes" | "isLong"> & { format: DocumentFormat }): boolean =>
  isLong === true || isLargeNeed({ bytes: bytes - (isOffice(format) ? unpackedBytes : 0) });

/** LibreOffice takes seconds for each mebibyte of text and cells, and much less for one of pictures. */
const maxShortXmlBytes = 2 * mebibyte;
const maxShortFileBytes = 16 * mebibyte;
/** A ZIP archive ends with its directory. This holds the entries of a thousand slides. */
const directoryBytes = 256 * 1024;
const directoryEntry = "PK\x01\x02";

/** Says whether an office document will keep LibreOffice busy for long, which a small ZIP archive can. */
export async function isLongOfficeWork(
  format: DocumentFormat,
  open: Open,
  fileBytes: number,
): Promise<boolean> {
  if (!isOffice(format)) return false;
  if (fileBytes > maxShortFileBytes) return true;
  let end = Buffer.alloc(0);
  for await (const piece of open()) end = Buffer.concat([end.subarray(-directoryBytes), piece]);
  let xmlBytes = 0;
  for (
    let at = end.indexOf(directoryEntry);
    at >= 0 && at + 46 < end.length;
    at = end.indexOf(directoryEntry, at + 46)
  ) {
    const nameEnd = at + 46 + end.readUInt16LE(at + 28);
    if (end.toString("latin1", nameEnd - 4, nameEnd) === ".xml") xmlBytes += end.readUInt32LE(at + 24);
  }
  return xmlBytes > maxShortXmlBytes;
}

/** A shorter PDF holds no photo that matters, and is not read for its estimate. */
const minPhotoBytes = mebibyte;

export async function estimateConversion(
  { target }: ConversionSpec,
  fileBytes: number,
  open: Open,
): Promise<number> {
  const photoBytes = fileBytes < minPhotoBytes ? 0 : await estimateFirstJpeg(open);
  const pageBytes = target.startsWith("application/vnd.hp-PCL") ? ghostscriptBytes : bandBytes;
  return inspectorBytes + pageBytes + photoBytes + estimateContent(fileBytes);
}

/** For recognising a scan's text, and for joining its files. */
export const estimateScanWork = (fileBytes: number): number => inspectorBytes + unpackedBytes + 2 * fileBytes;
