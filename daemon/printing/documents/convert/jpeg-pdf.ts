// Wraps a JPEG in a PDF: its bytes as they are, on the paper they were priced for.
import { sheets } from "../../../domain/paper.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { inspectJpeg } from "../inspect/jpeg.ts";
import { inspectDefaults } from "../inspect/settings.ts";
import { type PlacedPicture, picturePdf } from "./picture-pdf.ts";
import { tags, tiffPages } from "./tiff-pages.ts";

/** Makes a PDF of one page from a JPEG, or refuses one that cannot be read. */
export function jpegPdf(bytes: Uint8Array): Iterable<Uint8Array> | Refusal {
  const found = inspectJpeg(bytes, inspectDefaults);
  if (isRefusal(found)) return found;
  const picture = jpegPicture(bytes);
  const sheet = sheets[found.pages[0]?.size ?? "other"];
  return picture ? picturePdf({ ...picture, ...(sheet ? { sheet } : {}) }) : refuse("document-unreadable");
}

const spaces: Readonly<Record<number, string>> = {
  1: "/ColorSpace/DeviceGray",
  3: "/ColorSpace/DeviceRGB",
  4: "/ColorSpace/DeviceCMYK",
};

/** Programs that write Adobe's segment write four colours upside down: 255 is no ink. */
const upsideDown = "/Decode[1 0 1 0 1 0 1 0]";

const exif = 0xe1;
const adobe = 0xee;
const firstFrame = 0xc0;
const lastFrame = 0xc2;
const exifStart = "Exif\0\0";

/** Reads a JPEG as a picture for a PDF: by its frame header (ITU T.81 §B.2.2), turned as its camera was held (Exif 2.32 §4.5.4). */
export function jpegPicture(jpeg: Uint8Array): PlacedPicture | undefined {
  const bytes = Buffer.from(jpeg.buffer, jpeg.byteOffset, jpeg.length);
  let orientation = 1;
  let isAdobe = false;
  for (let at = 2; at + 10 < bytes.length; at += 2 + bytes.readUInt16BE(at + 2)) {
    const marker = bytes[at + 1] ?? 0;
    if (marker === exif)
      orientation = orientationIn(bytes.subarray(at + 4, at + 2 + bytes.readUInt16BE(at + 2))) ?? orientation;
    if (marker === adobe) isAdobe = bytes.toString("latin1", at + 4, at + 9) === "Adobe";
    if (marker < firstFrame || marker > lastFrame) continue;
    const colours = bytes[at + 9] ?? 0;
    const space = spaces[colours];
    const stream = { about: `${space}${isAdobe && colours === 4 ? upsideDown : ""}/Filter/DCTDecode`, bytes };
    return space === undefined
      ? undefined
      : { height: bytes.readUInt16BE(at + 5), width: bytes.readUInt16BE(at + 7), stream, orientation };
  }
  return undefined;
}

/** Exif is a TIFF without a picture. */
function orientationIn(segment: Buffer): number | undefined {
  if (segment.toString("latin1", 0, exifStart.length) !== exifStart) return undefined;
  const [about] = tiffPages(segment.subarray(exifStart.length), 1) ?? [];
  return about?.numbers(tags.orientation)[0];
}
