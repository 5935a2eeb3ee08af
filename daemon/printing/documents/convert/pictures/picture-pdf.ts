// Places a picture on a page: as large as the paper allows, its long side along the paper's.

import { usualPaperPoints } from "#words/place-usage.ts";
import { buildPlacementMatrix, isOnItsSide } from "../orientation.ts";
import type { PdfStream } from "../write-pdf.ts";
import { writePicturesPdf } from "./pictures-pdf.ts";

export interface PlacedPicture {
  readonly width: number;
  readonly height: number;
  /** The picture's bytes and its PDF image dictionary entries, except for the size. */
  readonly stream: PdfStream;
  /** Width and height of the paper in points, upright. Default: the usual paper. */
  readonly sheet?: readonly [number, number];
  /** The Exif orientation, 1 to 8; 1 is upright. */
  readonly orientation?: number;
}

/** In points. Most printers cannot print on the outer 4 mm. */
const margin = 12;

/** The long side of A0, in points. */
export const maxPaperPoints = 3371;

/** Returns the sheet, rotated to match the picture, and the box on it that a picture of this size fills. */
export function fitPictureOnSheet(
  width: number,
  height: number,
  sheet: readonly [number, number] = usualPaperPoints(),
) {
  const [sheetWidth, sheetHeight] = width > height ? [sheet[1], sheet[0]] : sheet;
  const scale = Math.min((sheetWidth - 2 * margin) / width, (sheetHeight - 2 * margin) / height);
  const boxWidth = width * scale;
  const boxHeight = height * scale;
  return {
    sheet: [sheetWidth, sheetHeight],
    box: {
      left: (sheetWidth - boxWidth) / 2,
      bottom: (sheetHeight - boxHeight) / 2,
      width: boxWidth,
      height: boxHeight,
    },
  } as const;
}

/** Writes a PDF of one page with this picture, turned by its orientation. */
export function writePicturePdf({
  width,
  height,
  stream,
  sheet,
  orientation = 1,
}: PlacedPicture): Generator<Uint8Array> {
  const turned = isOnItsSide(orientation) ? ([height, width] as const) : ([width, height] as const);
  const place = fitPictureOnSheet(...turned, sheet);
  const dictionary = `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/BitsPerComponent 8${stream.about}`;
  return writePicturesPdf([
    {
      picture: { about: dictionary, bytes: stream.bytes },
      width: place.sheet[0],
      height: place.sheet[1],
      matrix: buildPlacementMatrix(orientation, place.box),
    },
  ]);
}
