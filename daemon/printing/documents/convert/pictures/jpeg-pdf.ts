// Wraps a JPEG in a PDF without re-encoding it, on the paper size that it was priced for.
import type { DocumentFacts } from "#domain/jobs/document.ts";
import { paperSizes } from "#domain/jobs/paper/paper-size.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { inspectJpeg } from "#printing/documents/inspect/pictures/jpeg.ts";
import { type PlacedPicture, writePicturePdf } from "./picture-pdf.ts";
import type { Pixels } from "./read-png.ts";
import { readTiffPages, tiffTags } from "./tiff-pages.ts";

/** Makes a PDF of one page from a JPEG, or refuses one that cannot be read. */
export function convertJpegToPdf(bytes: Uint8Array): Iterable<Uint8Array> | Refusal {
  const found = inspectJpeg(bytes, inspectDefaults);
  return isRefusal(found) ? found : placeJpeg(readJpegPicture(bytes), found);
}

/** PDFium unpacks a whole picture to draw it, however small the result is. */
const maxThumbnailSourcePixels = 4_000_000;

/** Makes the PDF from which a JPEG's thumbnail is drawn. A large photo is replaced by the pixels of its inspection. */
export function buildThumbnailPdf(
  bytes: Uint8Array,
  found: DocumentFacts,
  readPixels: () => Pixels,
): Iterable<Uint8Array> | Refusal {
  const picture = readJpegPicture(bytes);
  if (!picture || picture.width * picture.height <= maxThumbnailSourcePixels)
    return placeJpeg(picture, found);
  const { rgb, ...size } = readPixels();
  return placeJpeg({ ...picture, ...size, stream: { about: "/ColorSpace/DeviceRGB", bytes: rgb } }, found);
}

function placeJpeg(picture: PlacedPicture | undefined, found: DocumentFacts): Iterable<Uint8Array> | Refusal {
  const sheet = paperSizes[found.pages[0]?.size ?? "other"];
  return picture
    ? writePicturePdf({ ...picture, ...(sheet ? { sheet } : {}) })
    : refuse("document-unreadable");
}

const colorSpaces: Readonly<Record<number, string>> = {
  1: "/ColorSpace/DeviceGray",
  3: "/ColorSpace/DeviceRGB",
  4: "/ColorSpace/DeviceCMYK",
};

/** JPEGs with an Adobe segment store CMYK inverted: 255 means no ink. */
const invertedCmyk = "/Decode[1 0 1 0 1 0 1 0]";

const exif = 0xe1;
const adobe = 0xee;
const firstFrame = 0xc0;
const lastFrame = 0xc2;
const exifStart = "Exif\0\0";

/**
 * Reads a JPEG's size and colour space from its frame header (ITU T.81 §B.2.2), and its orientation from Exif
 * (Exif 2.32 §4.5.4).
 */
export function readJpegPicture(jpeg: Uint8Array): PlacedPicture | undefined {
  const bytes = Buffer.from(jpeg.buffer, jpeg.byteOffset, jpeg.length);
  let orientation = 1;
  let isAdobe = false;
  for (let at = 2; at + 10 < bytes.length; at += 2 + bytes.readUInt16BE(at + 2)) {
    const marker = bytes[at + 1] ?? 0;
    if (marker === exif)
      orientation =
        readExifOrientation(bytes.subarray(at + 4, at + 2 + bytes.readUInt16BE(at + 2))) ?? orientation;
    if (marker === adobe) isAdobe = bytes.toString("latin1", at + 4, at + 9) === "Adobe";
    if (marker < firstFrame || marker > lastFrame) continue;
    const colours = bytes[at + 9] ?? 0;
    const space = colorSpaces[colours];
    const stream = {
      about: `${space}${isAdobe && colours === 4 ? invertedCmyk : ""}/Filter/DCTDecode`,
      bytes,
    };
    return space === undefined
      ? undefined
      : { height: bytes.readUInt16BE(at + 5), width: bytes.readUInt16BE(at + 7), stream, orientation };
  }
  return undefined;
}

/** Reads the orientation from an Exif segment, which has the structure of a TIFF file without an image. */
function readExifOrientation(segment: Buffer): number | undefined {
  if (segment.toString("latin1", 0, exifStart.length) !== exifStart) return undefined;
  const [directory] = readTiffPages(segment.subarray(exifStart.length), 1) ?? [];
  return directory?.numbers(tiffTags.orientation)[0];
}
