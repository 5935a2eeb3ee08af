// Turns an uploaded PNG into the logo that the cluster stores. The box keeps only the pixels and encodes them
// anew, so nothing else of the uploaded file reaches a browser, a mail or a PDF.
import { createHash } from "node:crypto";
import { fitLogo, type Logo, maxLogoBytes } from "#domain/boxes/establishment.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type Pixels, readPng } from "#printing/documents/convert/pictures/read-png.ts";
import { encodePng } from "#printing/documents/inspect/pictures/png.ts";

/** The picture is decoded on the main thread, which a larger one would block for too long. */
const maxUploadedPixels = 2_000 * 2_000;
const frame = { width: 640, height: 256 };
/** A PNG's signature, followed by the length and the name of its header. */
const pngStart = Buffer.from("89504e470d0a1a0a0000000d49484452", "hex");

export async function buildLogo(file: Buffer): Promise<Logo | Refusal> {
  if (!file.subarray(0, pngStart.length).equals(pngStart)) return refuse("logo-unreadable");
  const pixels = await readPng(file, maxUploadedPixels);
  if (isRefusal(pixels))
    return refuse(pixels.refused === "document-too-large" ? "logo-too-large" : "logo-unreadable");
  if (pixels.rgb.every((value) => value > 245)) return refuse("logo-blank");
  const fitted = fitLogo(pixels, Math.min(frame.width, pixels.width), Math.min(frame.height, pixels.height));
  // A photo compresses badly, so it loses some shades first, and then pixels until it fits.
  for (let attempt = 0; ; attempt++) {
    const scale = 0.85 ** Math.max(0, attempt - 1);
    const width = Math.max(1, Math.round(fitted.width * scale));
    const height = Math.max(1, Math.round(fitted.height * scale));
    const png = Buffer.from(
      encodePng(shrink(pixels, width, height, attempt === 0 ? 1 : 5), width, height, 3),
    );
    if (png.length > maxLogoBytes) continue;
    const hash = createHash("sha256").update(png).digest("hex").slice(0, 12);
    return { png: png.toString("base64"), hash, width, height };
  }
}

/** Averages the pixels into a smaller RGB picture, whose values are multiples of `shadeStep`. */
function shrink(source: Pixels, width: number, height: number, shadeStep: number): Uint8Array {
  const sums = new Uint32Array(width * height * 4);
  for (let y = 0, from = 0; y < source.height; y++) {
    const row = Math.floor((y * height) / source.height) * width;
    for (let x = 0; x < source.width; x++, from += 3) {
      const to = (row + Math.floor((x * width) / source.width)) * 4;
      for (let i = 0; i < 3; i++) sums[to + i] = (sums[to + i] ?? 0) + (source.rgb[from + i] ?? 0);
      // The fourth value counts the pixels.
      sums[to + 3] = (sums[to + 3] ?? 0) + 1;
    }
  }
  const means = Uint8Array.from(
    sums,
    (sum, i) => Math.round(sum / (sums[i | 3] ?? 1) / shadeStep) * shadeStep,
  );
  return means.filter((_, i) => i % 4 < 3);
}
