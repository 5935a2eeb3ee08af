// Decodes pictures with sharp (libvips). That is native code, so only a sandboxed inspector may call it, and it is
// loaded with the first picture.
import type { Metadata, Sharp, SharpOptions } from "sharp";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";

export interface Pixels {
  readonly width: number;
  readonly height: number;
  /** Three bytes a pixel. */
  readonly rgb: Uint8Array;
}

const loaders = ["Jpeg", "Png", "Nsgif", "Webp", "Tiff"].map((name) => `VipsForeignLoad${name}`);

/** libvips warns of these when pixels are missing or wrong. Its other warnings are about flaws that viewers ignore. */
const damage =
  /premature end|bad Huffman|instead of RST|not enough|read error|decoding error|not yet in table/i;

async function loadSharp(): Promise<(input: Uint8Array | string, options: SharpOptions) => Sharp> {
  const { default: sharp } = await import("sharp");
  // A file's content chooses the decoder, and must not reach the others, such as that for SVG.
  sharp.block({ operation: ["VipsForeignLoad"] });
  sharp.unblock({ operation: loaders });
  sharp.cache(false);
  sharp.concurrency(1);
  return sharp;
}

let library: ReturnType<typeof loadSharp> | undefined;

export interface DecodeOptions {
  /** A picture with more pixels is refused. */
  readonly maxPixels: number;
  /** Of a TIFF, counted from 0. Default: the first page, or the first frame of an animation. */
  readonly page?: number;
  /** Refuses a picture after any warning. libjpeg reports only its first, which may hide a later one. */
  readonly isStrict?: boolean;
}

/** Passes a picture to `read`, or refuses it. Its orientation and its colour profile are not applied. */
export async function decodePicture<T>(
  file: HeldDocument | Uint8Array,
  { maxPixels, page = 0, isStrict }: DecodeOptions,
  read: (picture: Sharp, header: Metadata) => Promise<T>,
): Promise<T | Refusal> {
  const sharp = await (library ??= loadSharp());
  const input = file instanceof Uint8Array ? file : toInput(file);
  const attempt = async (failOn: "warning" | "error"): Promise<T | Refusal> => {
    const picture = sharp(input, { page, failOn, ignoreIcc: true, limitInputPixels: false });
    try {
      const header = await picture.metadata();
      if (header.width * header.height > maxPixels) return refusePixels(maxPixels);
      return await read(picture, header);
    } catch (error) {
      const message = String(error);
      if (/out of memory|insufficient memory|allocat/i.test(message)) return refuse("document-out-of-memory");
      if (/not configured|unsupported(?! image format)|not supported/i.test(message))
        return refuse("document-unreadable");
      return isStrict || failOn === "error" || damage.test(message)
        ? refuse("document-damaged")
        : attempt("error");
    }
  };
  return attempt("warning");
}

/** libvips reads a file piece by piece, which saves a copy of it. */
const toInput = (document: HeldDocument): Uint8Array | string =>
  document.directory ? `/proc/self/fd/${document.file()}` : document.slice(0, document.length);

export const refusePixels = (maxPixels: number): Refusal =>
  refuse("document-too-large", { megapixels: maxPixels / 1e6 });

/** Returns the pixels, blended onto white. `isInverted` is for CMYK in which 255 means no ink. */
export async function readPixels(picture: Sharp, { space }: Metadata, isInverted = false): Promise<Pixels> {
  // The CMYK profile of libvips would turn black into a tinted grey.
  if (space === "cmyk") picture.pipelineColourspace("cmyk").toColourspace("cmyk");
  else picture.flatten({ background: "white" });
  const { data, info } = await picture.raw().toBuffer({ resolveWithObject: true });
  const { width, height, channels } = info;
  const readLight = (at: number): number => (isInverted ? (data[at] as number) : 255 - (data[at] as number));
  for (let from = 0, to = 0; space === "cmyk" && from < data.length; from += channels) {
    const light = readLight(from + 3) / 255;
    for (let i = 0; i < 3; i++) data[to++] = readLight(from + i) * light;
  }
  return { width, height, rgb: data.subarray(0, width * height * 3) };
}

/** Returns a picture's pixels, scaled down to fit the frame. */
export const shrinkPicture = (
  file: HeldDocument | Uint8Array,
  { width, height, ...limits }: ShrinkOrder,
  isInverted = false,
): Promise<Pixels | Refusal> =>
  decodePicture(file, limits, (picture, header) => {
    const options = { fit: "inside", kernel: "linear", withoutEnlargement: true } as const;
    return readPixels(picture.resize(width, height, options), header, isInverted);
  });

export type ShrinkOrder = DecodeOptions & Pick<Pixels, "width" | "height">;
