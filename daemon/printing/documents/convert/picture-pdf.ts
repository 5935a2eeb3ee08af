// Places a picture on a page: as large as the paper allows, its long side along the paper's.
import { isOnItsSide, placement } from "./orientation.ts";
import { picturesPdf } from "./pictures-pdf.ts";
import { paper, type PdfStream } from "./write-pdf.ts";

export interface PlacedPicture {
  readonly width: number;
  readonly height: number;
  /** The picture's bytes, with what PDF must know of them but their size. */
  readonly stream: PdfStream;
  /** Width and height of the paper in points, upright. Default: A4. */
  readonly sheet?: readonly [number, number];
  /** Orientation of Exif, 1 to 8; 1: not turned. */
  readonly orientation?: number;
}

/** Most printers leave 4 mm white. */
const margin = 12;

/** A0, the long way, in points. */
export const largestPaper = 3371;

/** The paper, turned as the picture lies, and the place on it of a picture of this shape. */
export function pictureBox(
  width: number,
  height: number,
  sheet: readonly [number, number] = [paper.width, paper.height],
) {
  const [across, up] = width > height ? [sheet[1], sheet[0]] : sheet;
  const scale = Math.min((across - 2 * margin) / width, (up - 2 * margin) / height);
  const wide = width * scale;
  const high = height * scale;
  return {
    sheet: [across, up],
    box: { left: (across - wide) / 2, bottom: (up - high) / 2, width: wide, height: high },
  } as const;
}

/** Writes a PDF of one page with this picture, turned by its orientation. */
export function picturePdf({
  width,
  height,
  stream,
  sheet,
  orientation = 1,
}: PlacedPicture): Generator<Uint8Array> {
  const turned = isOnItsSide(orientation) ? ([height, width] as const) : ([width, height] as const);
  const place = pictureBox(...turned, sheet);
  const about = `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/BitsPerComponent 8${stream.about}`;
  return picturesPdf([
    {
      picture: { about, bytes: stream.bytes },
      width: place.sheet[0],
      height: place.sheet[1],
      matrix: placement(orientation, place.box),
    },
  ]);
}
