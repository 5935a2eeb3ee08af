// Checks a PDF that the box made from pictures for pages that render blank although their picture is not
// blank. Such a page means that the renderer cannot read the PDF, so the printer probably cannot either.
import { inflateSync } from "node:zlib";
import { isRefusal } from "#domain/refusal.ts";
import type { ColorRule } from "./inspection-limits.ts";
import { PdfFile } from "./pdf/pdf-file.ts";
import {
  type ByteSource,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfTooLarge,
} from "./pdf/pdf-syntax.ts";
import { inspectJpeg } from "./pictures/jpeg.ts";

/**
 * The most blank pages that are checked. The backs of scanned sheets are often blank, and checking more of
 * them adds nothing.
 */
const maxPages = 20;

/**
 * A sample counts as white from this brightness up, because scanned paper is slightly dark. A picture still counts as
 * blank if at most one in every `samplesPerSpeck` is darker. Such dust specks can vanish in rendering.
 */
const whiteLevel = 240;
const samplesPerSpeck = 1_000;

/** Size limit of a decompressed picture, enough for A4 in colour at 1200 dpi. */
const maxPixelBytes = 420_000_000;

/**
 * Says whether any of `pages`, which all rendered blank, contains a picture that is not blank. Pages are
 * numbered from 1. The PDF must be one that the box made from pictures, so that its page tree is a flat list.
 */
export async function hasUnrenderedPicture(
  pdf: ByteSource,
  pages: readonly number[],
  rule: ColorRule,
): Promise<boolean> {
  if (pages.length === 0) return false;
  const file = new PdfFile(pdf);
  const pictures = [file.lookUp(file.pages(), "Kids")].flat().map((page) => {
    const images = file.lookUp(page, "Resources", "XObject");
    return isDict(images) ? [...images.values()].find(isRef)?.ref : undefined;
  });
  // A picture that is cut over several pages may be blank on some of them.
  const rendered = new Set(pictures.filter((_, i) => !pages.includes(i + 1)));
  for (const ref of [...new Set(pictures).difference(rendered)].slice(0, maxPages))
    if (ref !== undefined && !(await isWhite(file, ref, rule))) return true;
  return false;
}

/** Says whether a picture is blank. Also true when that cannot be determined, as for fax-coded pictures. */
async function isWhite(file: PdfFile, ref: number, rule: ColorRule): Promise<boolean> {
  const picture = file.resolve({ ref, gen: 0 });
  if (!isDict(picture)) return true;
  const filter = file.resolve(picture.get("Filter"));
  try {
    if (isName(filter, "DCTDecode")) {
      const jpeg = await inspectJpeg(file.readEncodedStream(ref), rule);
      return !isRefusal(jpeg) && areWhite(jpeg.pixels.rgb);
    }
    if (!isName(filter, "FlateDecode") || !hasBrightnessSamples(file, picture)) return true;
    const samples = inflateSync(file.readEncodedStream(ref), { maxOutputLength: maxPixelBytes });
    // Each line of a PNG begins with a zero that is no sample.
    return areWhite(samples, picture.has("DecodeParms") ? Number(picture.get("Height")) : 0);
  } catch (error) {
    if (error instanceof PdfDamage || error instanceof PdfTooLarge) return true;
    // a zlib error: the picture cannot even be decompressed
    if (error instanceof Error && "code" in error) return false;
    throw error;
  }
}

function areWhite(samples: Uint8Array, otherZeros = 0): boolean {
  let dark = -otherZeros;
  for (const sample of samples) if (sample < whiteLevel) dark += 1;
  return dark * samplesPerSpeck <= samples.length;
}

/** Says whether the picture's samples are plain 8-bit brightness values. */
function hasBrightnessSamples(file: PdfFile, picture: PdfDict): boolean {
  const space = file.resolve(picture.get("ColorSpace"));
  return (
    file.resolve(picture.get("BitsPerComponent")) === 8 &&
    !picture.has("Decode") &&
    (isName(space, "DeviceRGB") || isName(space, "DeviceGray"))
  );
}
