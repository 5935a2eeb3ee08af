// Draws the demo school's crest: a blue shield with three white waves.
import { encodePng } from "#printing/documents/inspect/pictures/png.ts";

const size = 192;
const blue = [0x1f, 0x35, 0x5c];

/** Says whether a point is blue. Both coordinates go from -1 to 1, and `y` grows downwards. */
function isBlue(x: number, y: number): boolean {
  const halfWidth = y < 0.1 ? 0.8 : 0.8 * (1 - ((y - 0.1) / 0.88) ** 2.4);
  const isInWave = [-0.45, -0.1, 0.25].some((wave) => Math.abs(y - wave - 0.07 * Math.sin(x * 11)) < 0.06);
  return y > -0.9 && Math.abs(x) < halfWidth && !(isInWave && Math.abs(x) < 0.52);
}

export function drawCrestPng(): Uint8Array {
  const pixels = new Uint8Array(size * size * 3).fill(255);
  for (let row = 0; row < size; row++)
    for (let column = 0; column < size; column++)
      if (isBlue((2 * column) / size - 1, (2 * row) / size - 1)) pixels.set(blue, (row * size + column) * 3);
  return encodePng(pixels, size, size, 3);
}
