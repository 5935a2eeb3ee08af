// Compresses a decoded picture for a PDF, without loss. libvips does so line by line, so that the picture is never
// in memory unpacked.
import type { Metadata, Sharp } from "sharp";
import { freeBuffer } from "#runtime/memory.ts";
import { compressStream } from "../write-pdf.ts";
import { readPixels } from "./decode-picture.ts";
import type { Picture } from "./picture-pdf.ts";
import { readTiffPages } from "./tiff-pages.ts";

export async function packPicture(picture: Sharp, header: Metadata): Promise<Picture> {
  if (header.space === "cmyk") {
    const { rgb, ...size } = await readPixels(picture, header);
    return { ...size, stream: compressStream(rgb, "/ColorSpace/DeviceRGB") };
  }
  if (header.channels < 3) picture.toColourspace("b-w");
  return header.channels === 1 && header.bitsPerSample === 1 ? packBits(picture) : packBytes(picture);
}

/** The strips of an uncompressed TIFF are the lines that a PDF needs, at one bit a pixel. */
async function packBits(picture: Sharp): Promise<Picture> {
  const { data, info } = await picture
    .tiff({ compression: "none", predictor: "none", bitdepth: 1 })
    .toBuffer({ resolveWithObject: true });
  const { width, height } = info;
  const start = readTiffPages(data, 1)?.[0]?.numbers("stripOffsets")[0] ?? 0;
  const lines = data.subarray(start, start + Math.ceil(width / 8) * height);
  return { width, height, bits: 1, stream: compressStream(lines, "/ColorSpace/DeviceGray") };
}

/** A PDF reads the data chunks of a PNG as they are (ISO 32000-1 §7.4.4.4). */
async function packBytes(picture: Sharp): Promise<Picture> {
  const { data, info } = await picture.png({ compressionLevel: 3 }).toBuffer({ resolveWithObject: true });
  const { width, height, channels } = info;
  let length = 0;
  for (let at = 8, end = 0; at < data.length; at = end + 4) {
    end = at + 8 + data.readUInt32BE(at);
    if (data.toString("latin1", at + 4, at + 8) === "IDAT") length += data.copy(data, length, at + 8, end);
  }
  const coding = `/Filter/FlateDecode/DecodeParms<</Predictor 15/Colors ${channels}/Columns ${width}>>`;
  const about = `/ColorSpace/Device${channels === 1 ? "Gray" : "RGB"}${coding}`;
  return { width, height, stream: { about, bytes: data.subarray(0, length), free: () => freeBuffer(data) } };
}
