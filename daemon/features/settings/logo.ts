// Turns an uploaded PNG into the logo that the cluster stores. The box keeps only the pixels and encodes them
// anew, so nothing else of the uploaded file reaches a browser, a mail or a PDF.
import { createHash } from "node:crypto";
import { type Logo, maxLogoBytes } from "#domain/boxes/establishment.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { encodePng } from "#printing/documents/inspect/pictures/png.ts";

const frame = { width: 640, height: 256, maxPixels: 2_000 * 2_000 };
/** A PNG's signature, followed by the length and the name of its header. */
const pngStart = Buffer.from("89504e470d0a1a0a0000000d49484452", "hex");

export async function buildLogo(file: Buffer, shrink: Inspection["shrink"]): Promise<Logo | Refusal> {
  if (!file.subarray(0, pngStart.length).equals(pngStart)) return refuse("logo-unreadable");
  let { width, height } = frame;
  // A photo compresses badly, so it loses some shades first, and then pixels until it fits.
  for (let attempt = 0; ; attempt++) {
    const pixels = await shrink(file, { ...frame, width, height });
    if (isRefusal(pixels))
      return refuse(pixels.refused === "document-too-large" ? "logo-too-large" : "logo-unreadable");
    if (pixels.rgb.every((value) => value > 245)) return refuse("logo-blank");
    const rgb = attempt === 0 ? pixels.rgb : pixels.rgb.map((value) => Math.round(value / 5) * 5);
    const png = Buffer.from(encodePng(rgb, pixels.width, pixels.height, 3));
    if (png.length <= maxLogoBytes) {
      const hash = createHash("sha256").update(png).digest("hex").slice(0, 12);
      return { png: png.toString("base64"), hash, width: pixels.width, height: pixels.height };
    }
    if (attempt > 0) [width, height] = [Math.ceil(pixels.width * 0.85), Math.ceil(pixels.height * 0.85)];
  }
}
