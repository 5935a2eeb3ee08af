// Places a picture on a page: as large as the paper allows, its long side along the paper's. A long screenshot is cut
// over several pages.
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import { usualPaperPoints } from "#words/place-usage.ts";
import { buildPlacementMatrix, isOnItsSide } from "../orientation.ts";
import { formatNumbers, type PdfStream } from "../write-pdf.ts";
import { type PicturePage, writePicturesPdf } from "./pictures-pdf.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Picture extends Size {
  /** The picture's bytes, and the entries of its PDF dictionary for their colours and coding. */
  readonly stream: PdfStream;
  /** Bits a sample. Default: 8. */
  readonly bits?: number;
  /** The Exif orientation, 1 to 8; 1 is upright. */
  readonly orientation?: number;
}

/** In points. Most printers cannot print on the outer 4 mm. */
const margin = 12;
/** A longer picture would be narrower on one A4 sheet than on a phone. */
const maxHeightToWidth = 4;
/** A picture that is cut is not enlarged beyond 150 dpi, at which a phone's text is already large. */
const maxCutScale = 72 / 150;
/** So many points are repeated on the next page, so that a line of text at the cut is whole on one of them. */
const overlap = 24;

/** Returns the size of a picture once it is turned upright. */
export const turnUpright = ({ width, height, orientation = 1 }: Omit<Picture, "stream">): Size =>
  isOnItsSide(orientation) ? { width: height, height: width } : { width, height };

export const isLong = ({ width, height }: Size): boolean => height > maxHeightToWidth * width;

const toImageObject = ({ width, height, bits = 8, stream }: Picture): PdfStream => ({
  ...stream,
  about: `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/BitsPerComponent ${bits}${stream.about}`,
});

/** Puts a picture of `size` points in the middle of a page, which by default it fills. */
export function placePicture(picture: Picture, size: Size, page = size): PicturePage {
  const box = { left: (page.width - size.width) / 2, bottom: (page.height - size.height) / 2, ...size };
  return {
    ...page,
    picture: toImageObject(picture),
    matrix: buildPlacementMatrix(picture.orientation ?? 1, box),
  };
}

/** Scales a picture of these proportions to the sheet, which is turned to match it. */
export function fitPicture(
  picture: Picture,
  { width, height }: Size,
  sheet = usualPaperPoints(),
): PicturePage {
  const page = width > height ? { width: sheet[1], height: sheet[0] } : { width: sheet[0], height: sheet[1] };
  const scale = Math.min((page.width - 2 * margin) / width, (page.height - 2 * margin) / height);
  return placePicture(picture, { width: width * scale, height: height * scale }, page);
}

/** Each page shows its part of the whole picture, which is scaled so that it fills the last page too. */
function* placeOnPages(picture: Picture, sheet: PaperSize): Generator<PicturePage> {
  const size = turnUpright(picture);
  const [width, height] = sheet;
  const room = height - 2 * margin;
  const step = room - overlap;
  const maxScale = Math.min(maxCutScale, (width - 2 * margin) / size.width);
  const pages = Math.floor((size.height * maxScale - overlap) / step);
  if (!isLong(size) || pages < 2) return yield fitPicture(picture, size, sheet);
  const length = pages * step + overlap;
  const across = (length * size.width) / size.height;
  const image = toImageObject(picture);
  for (let page = 1; page <= pages; page++) {
    const box = {
      left: (width - across) / 2,
      bottom: margin - (pages - page) * step,
      width: across,
      height: length,
    };
    const matrix = buildPlacementMatrix(picture.orientation ?? 1, box);
    yield { picture: image, width, height, matrix, clip: formatNumbers(0, margin, width, room) };
  }
}

/** Writes a PDF with this picture, turned by its orientation. `sheet` is upright, in points. */
export const writePicturePdf = (
  picture: Picture,
  sheet: PaperSize = usualPaperPoints(),
): Generator<Uint8Array> => writePicturesPdf(placeOnPages(picture, sheet));
