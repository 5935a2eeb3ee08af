// Draws a QR code as a PNG picture. In a PDF that is much smaller than its squares as shapes.
import { crc32, deflateSync } from "node:zlib";
import { encode } from "uqr";

/** Some viewers blur a picture of one pixel a square. Eight make each square one byte. */
const pixelsPerSquare = 8;
const signature = Buffer.from("89504e470d0a1a0a", "hex");

function buildChunk(type: string, data: Uint8Array): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)]);
  chunk.writeUInt32BE(data.length);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

export function drawQrPicture(text: string): Buffer {
  // Trying all eight masks takes most of the time, and gains little on random text.
  const { data, size } = encode(text, { ecc: "M", border: 0, maskPattern: 2 });
  const lines = data.flatMap((row) =>
    Array<Buffer>(pixelsPerSquare).fill(Buffer.from([0, ...row.map((isDark) => (isDark ? 0 : 255))])),
  );
  const header = Buffer.alloc(13);
  header.writeUInt32BE(size * pixelsPerSquare, 0);
  header.writeUInt32BE(size * pixelsPerSquare, 4);
  header[8] = 1; // one bit a pixel, grey
  return Buffer.concat([
    signature,
    buildChunk("IHDR", header),
    buildChunk("IDAT", deflateSync(Buffer.concat(lines))),
    buildChunk("IEND", Buffer.alloc(0)),
  ]);
}
