// Converts PNG, GIF, BMP and WebP pictures to PDF. GraphicsMagick turns the last three into PNG. Of an
// animation, the first picture prints.
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import {
  createHeldDocument,
  type HeldDocument,
  tmpfsDirectory,
} from "#printing/documents/inspect/held-document.ts";
import { readPictureSize } from "#runtime/formats/picture-size.ts";
import type { Converter } from "../converter-interface.ts";
import { runConverter } from "../converter-program.ts";
import { compressStream } from "../write-pdf.ts";
import { writePicturePdf } from "./picture-pdf.ts";
import { maxPagePixels, readPng } from "./read-png.ts";

/** GraphicsMagick takes eight bytes a pixel, and as many again to turn a picture upright. */
const addressBytes = 1280 * 1024 * 1024;
const programLimits = `-limit pixels ${maxPagePixels} -limit disk 0 -limit threads 1`.split(" ");
/** Quality 10 is PNG's quickest compression. */
const outputArguments = "-auto-orient -strip -depth 8 -quality 10 png32:-".split(" ");
const headerBytes = 32;

export async function convertPngToPdf(png: HeldDocument): Promise<Iterable<Uint8Array> | Refusal> {
  const pixels = await readPng(png);
  return isRefusal(pixels)
    ? pixels
    : writePicturePdf({ ...pixels, stream: compressStream(pixels.rgb, "/ColorSpace/DeviceRGB") });
}

/** The decoder is always named, so that a file's content cannot choose another of GraphicsMagick's many. */
export const createBitmapConverter =
  (decoder: "bmp" | "gif" | "webp"): Converter =>
  async (document, program, sandbox, limits) => {
    const size = readPictureSize(Buffer.from(document.slice(0, headerBytes)));
    if (size && size.width * size.height > maxPagePixels)
      return refuse("document-too-large", { megapixels: maxPagePixels / 1e6 });
    const frame = decoder === "webp" ? extractFirstFrame(document) : undefined;
    const args = ["convert", ...programLimits, `${decoder}:/proc/self/fd/3[0]`, ...outputArguments];
    const png = await runConverter(sandbox, program, args, frame ?? document, {
      ...limits,
      addressBytes,
    }).finally(() => frame?.close());
    if (isRefusal(png)) return png;
    try {
      return await convertPngToPdf(png);
    } finally {
      png.close();
    }
  };

/** Positions in an extended WebP file and in one of its frames (RFC 9649 §2.7). */
const webp = { flags: 20, size: 24, chunks: 30, frameSize: 14, frameData: 24 } as const;
const alphaFlag = 0x10;
/** Only a colour profile and the animation's settings come before the first frame. */
const maxChunksBeforeFrame = 8;

/** Makes a still picture of an animated WebP, which GraphicsMagick does not read; undefined if it is none. */
function extractFirstFrame(document: HeldDocument): HeldDocument | undefined {
  const header = Buffer.from(document.slice(0, webp.chunks));
  if (header.toString("latin1", 12, 16) !== "VP8X") return undefined;
  let at: number = webp.chunks;
  for (let n = 0; n < maxChunksBeforeFrame && at + webp.frameData <= document.length; n++) {
    const chunk = Buffer.from(document.slice(at, at + webp.frameData));
    const end = at + 8 + 2 * Math.ceil(chunk.readUInt32LE(4) / 2);
    if (chunk.toString("latin1", 0, 4) === "ANMF") {
      const data = document.slice(at + webp.frameData, end);
      header.writeUInt32LE(header.length - 8 + data.length, 4);
      header.writeUInt8(alphaFlag, webp.flags);
      chunk.copy(header, webp.size, webp.frameSize);
      const still = createHeldDocument(tmpfsDirectory);
      still.append(header);
      still.append(data);
      return still;
    }
    at = end;
  }
  return undefined;
}
