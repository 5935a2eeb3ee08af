// Inspects a JPEG as one page, to find its colour and size. It is decoded only at the resolution needed for that.
import type { DocumentFacts } from "#domain/jobs/document.ts";
import { paperSizes } from "#domain/jobs/paper/paper-size.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type Pixels, shrinkPicture } from "#printing/documents/convert/pictures/decode-picture.ts";
import {
  findJpegPaper,
  listJpegSegments,
  readJpegPicture,
} from "#printing/documents/convert/pictures/jpeg-header.ts";
import { writePicturePdf } from "#printing/documents/convert/pictures/picture-pdf.ts";
import { measureJpegCoefficients } from "#runtime/formats/picture-size.ts";
import { ColorSurvey } from "../color-survey.ts";
import type { ColorRule } from "../inspection-limits.ts";
import { maxPictureBytes } from "../pdf/pdf-pictures.ts";

/** 20 000 × 15 000 is more than any office camera or scanner produces. */
const maxPixels = 300_000_000;
/** A4 in inches. */
const paperInches = [8.27, 11.69] as const;
const endOfImage = Buffer.of(0xff, 0xd9);

export interface InspectedJpeg {
  readonly facts: DocumentFacts;
  /** The picture at the inspection's resolution. */
  readonly pixels: Pixels;
  readonly pdf: Iterable<Uint8Array>;
  /** Has `pixels` instead of the JPEG, which PDFium would unpack whole. */
  readonly thumbnailPdf: Iterable<Uint8Array>;
}

export async function inspectJpeg(bytes: Uint8Array, rule: ColorRule): Promise<InspectedJpeg | Refusal> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (measureJpegCoefficients(file) > maxPictureBytes)
    return refuse("document-too-large", { unpacked: maxPictureBytes });
  const picture = readJpegPicture(file);
  const inches = picture && picture.width > picture.height ? paperInches.toReversed() : paperInches;
  const [width = 1, height = 1] = inches.map((each) => Math.round(each * rule.dpi));
  // Viewers tolerate a missing end marker if the scans are complete.
  const isStrict = !file.includes(endOfImage, [...listJpegSegments(file)].at(-1)?.end);
  const whole = isStrict ? Buffer.concat([file, endOfImage]) : file;
  const pixels = await shrinkPicture(whole, { width, height, maxPixels, isStrict }, picture?.storesInk);
  if (isRefusal(pixels)) return pixels;
  if (!picture) return refuse("document-unreadable");
  const { rgb, ...smallSize } = pixels;
  const color = new ColorSurvey(rule, pixels.width).addPixels(rgb, pixels.width).hasColor();
  const size = findJpegPaper(picture);
  const small = { ...picture, ...smallSize, stream: { about: "/ColorSpace/DeviceRGB", bytes: rgb } };
  return {
    facts: { pages: [{ color, size }], copiesInside: 1, engine: "jpeg" },
    pixels,
    pdf: writePicturePdf(picture, paperSizes[size]),
    thumbnailPdf: writePicturePdf(small, paperSizes[size]),
  };
}
