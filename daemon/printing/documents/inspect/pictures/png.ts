// Encodes pixels as PNG (ISO/IEC 15948): 8-bit RGB, with unfiltered rows. Pure except for zlib.
import { crc32, deflateSync } from "node:zlib";

const signature = Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a);
const trueColour = 2;

/**
 * Encodes a picture as PNG. `pixels` holds rows of BGRx (blue, green, red, unused), as PDFium renders them.
 */
export function encodePng(pixels: Uint8Array, columns: number, rows: number): Uint8Array {
  const header = Buffer.alloc(13);
  header.writeUInt32BE(columns, 0);
  header.writeUInt32BE(rows, 4);
  header.set([8, trueColour, 0, 0, 0], 8);
  const lines = Buffer.alloc(rows * (1 + columns * 3));
  let to = 0;
  for (let row = 0, from = 0; row < rows; row++) {
    to++; // the row's filter: none
    for (let column = 0; column < columns; column++, from += 4) {
      lines[to++] = pixels[from + 2] as number;
      lines[to++] = pixels[from + 1] as number;
      lines[to++] = pixels[from] as number;
    }
  }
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
