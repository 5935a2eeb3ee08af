// Generates a page as a scanner sends it: a JPEG of marked white paper that states its resolution.
import jpeg from "jpeg-js";

/** Returns a portrait A4 page with `number` bars on it. */
export function scannedPage(number: number, dpi = 75): Buffer {
  const width = Math.round(8.27 * dpi);
  const height = Math.round(11.69 * dpi);
  const data = Buffer.alloc(width * height * 4, 255);
  const bar = Math.round(dpi / 10);
  for (let i = 0; i < number % 50; i++)
    for (let y = (2 * i + 2) * bar; y < Math.min(height, (2 * i + 3) * bar); y++)
      data.fill(40, (y * width + bar) * 4, (y * width + width - bar) * 4);
  const picture = Buffer.from(jpeg.encode({ data, width, height }, 80).data);
  // Set the JFIF density: the unit (dots per inch), then the horizontal and vertical resolution.
  picture.writeUInt8(1, 13);
  picture.writeUInt16BE(dpi, 14);
  picture.writeUInt16BE(dpi, 16);
  return picture;
}
