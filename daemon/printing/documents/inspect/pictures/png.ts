// Encodes pixels as PNG (ISO/IEC 15948): 8-bit grey or RGB, with unfiltered rows. Pure except for zlib.
import { crc32, deflateSync } from "node:zlib";

const signature = Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a);
const colorTypes = { 1: 0, 3: 2 } as const;

/** `pixels` holds the rows from the top, with `channels` bytes for each pixel. */
export function encodePng(pixels: Uint8Array, columns: number, rows: number, channels: 1 | 3): Uint8Array {
  const header = Buffer.alloc(13);
  header.writeUInt32BE(columns, 0);
  header.writeUInt32BE(rows, 4);
  header.set([8, colorTypes[channels], 0, 0, 0], 8);
  const rowBytes = columns * channels;
  // Each row begins with a 0, which says that it is not filtered.
  const lines = Buffer.alloc(rows * (1 + rowBytes));
  for (let row = 0; row < rows; row++)
    lines.set(pixels.subarray(row * rowBytes, (row + 1) * rowBytes), row * (1 + rowBytes) + 1);
  return Buffer.concat([
    signature,
    buildChunk("IHDR", header),
    buildChunk("IDAT", deflateSync(lines)),
    buildChunk("IEND", Buffer.alloc(0)),
  ]);
}

function buildChunk(type: string, data: Buffer): Buffer {
  const typeAndData = Buffer.concat([Buffer.from(type, "latin1"), data]);
  const whole = Buffer.alloc(typeAndData.length + 8);
  whole.writeUInt32BE(data.length, 0);
  whole.set(typeAndData, 4);
  whole.writeUInt32BE(crc32(typeAndData), typeAndData.length + 4);
  return whole;
}
