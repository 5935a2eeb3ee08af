// Converts PNG, GIF, WebP and BMP pictures to PDF. sharp cannot read BMP, so GraphicsMagick turns that into PNG.
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { readPictureSize } from "#runtime/formats/picture-size.ts";
import type { Converter } from "../converter-interface.ts";
import { runConverter } from "../converter-program.ts";
import { decodePicture, refusePixels } from "./decode-picture.ts";
import { packPicture } from "./pack-picture.ts";
import { isLong, writePicturePdf } from "./picture-pdf.ts";

/** A4 at 600 dpi is 35 million pixels. */
const maxPixels = 40_000_000;
/** A larger picture gets half its width and height, which still fills A4 at 235 dpi. */
const maxWholePixels = 20_000_000;

export const convertBitmapToPdf = (document: HeldDocument): Promise<Iterable<Uint8Array> | Refusal> =>
  decodePicture(document, { maxPixels }, async (picture, header) => {
    const { width, height, orientation = 1 } = header;
    if (width * height > maxWholePixels && !isLong(header.autoOrient)) picture.resize(Math.ceil(width / 2));
    const packed = await packPicture(picture.flatten({ background: "white" }), header);
    return writePicturePdf({ ...packed, orientation });
  });

/** GraphicsMagick takes eight bytes a pixel. */
const addressBytes = 1280 * 1024 * 1024;
/**
 * The decoder is named, so that a file's content cannot choose another of GraphicsMagick's many. Quality 10 is PNG's
 * quickest compression.
 */
const bmpArguments = `convert -limit pixels ${maxPixels} -limit disk 0 -limit threads 1 bmp:/proc/self/fd/3[0] -strip -depth 8 -quality 10 png32:-`;

export const convertBmpToPdf: Converter = async (document, program, sandbox, limits) => {
  const size = readPictureSize(Buffer.from(document.slice(0, 32)));
  if (size && size.width * size.height > maxPixels) return refusePixels(maxPixels);
  const png = await runConverter(sandbox, program, bmpArguments.split(" "), document, {
    ...limits,
    addressBytes,
  });
  if (isRefusal(png)) return png;
  using _ = png;
  return await convertBitmapToPdf(png);
};
