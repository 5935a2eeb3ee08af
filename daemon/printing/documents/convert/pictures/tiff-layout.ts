// Says which directories of a TIFF are pages, and gives each the size and orientation that it states.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";
import { fitPicture, type Picture, placePicture, turnUpright } from "./picture-pdf.ts";
import type { PicturePage } from "./pictures-pdf.ts";
import type { TiffPage, TiffTag } from "./tiff-pages.ts";

/** The resolution assumed for a TIFF that states none. Such a picture is taken to be a scan. */
export const defaultDpi = 300;
/** The long side of A0, in points. */
const maxPaperPoints = 3371;

/** The NewSubfileType bits for thumbnails and masks, which are not pages (TIFF 6.0 §8). */
const thumbnail = 1;
const mask = 4;
export const isPage = (page: TiffPage): boolean => (page.first("subfile", 0) & (thumbnail | mask)) === 0;

/** Says whether all of a page's strips lie within the file. A missing strip would print white. */
export function isWithinFile(page: TiffPage, document: ByteSource): boolean {
  const lengths = page.numbers("stripBytes");
  return page.numbers("stripOffsets").every((offset, i) => offset + (lengths[i] ?? 0) <= document.length);
}

export function placeOnPage(page: TiffPage, stored: Picture): PicturePage {
  const picture = { ...stored, orientation: page.first("orientation", 1) };
  const size = turnUpright({
    ...picture,
    width: (picture.width * 72) / dpiOf(page, "resolutionAcross", "resolutionDown"),
    height: (picture.height * 72) / dpiOf(page, "resolutionDown", "resolutionAcross"),
  });
  // Cameras state 72 dpi, which would make a photo two metres wide.
  return Math.max(size.width, size.height) > maxPaperPoints
    ? fitPicture(picture, size)
    : placePicture(picture, size);
}

/** Converts a resolution to dots per inch, by ResolutionUnit: 2 is inch, 3 is cm, and 1 gives only a pixel's shape. */
const perInch: Readonly<Record<number, number>> = { 2: 1, 3: 2.54 };

function dpiOf(page: TiffPage, tag: TiffTag, other: TiffTag): number {
  const dots =
    (page.numbers(tag)[0] || page.numbers(other)[0] || 0) * (perInch[page.first("resolutionUnit", 2)] ?? 0);
  return dots >= 1 && Number.isFinite(dots) ? dots : defaultDpi;
}
