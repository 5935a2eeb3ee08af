// Rotates and mirrors a picture on a PDF page according to its TIFF 6.0 or Exif orientation (tag 274).

/** Says whether this orientation swaps the picture's width and height. */
export const isOnItsSide = (orientation: number): boolean => orientation >= 5 && orientation <= 8;

interface Box {
  readonly left: number;
  readonly bottom: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Returns the operands of `cm` that draw a picture's unit square into the box. An unknown orientation is
 * treated as upright.
 */
export function buildPlacementMatrix(orientation: number, { left, bottom, width, height }: Box): string {
  const right = left + width;
  const top = bottom + height;
  const matrices: Readonly<Record<number, readonly number[]>> = {
    2: [-width, 0, 0, height, right, bottom],
    3: [-width, 0, 0, -height, right, top],
    4: [width, 0, 0, -height, left, top],
    5: [0, -height, -width, 0, right, top],
    6: [0, -height, width, 0, left, top],
    7: [0, height, width, 0, left, bottom],
    8: [0, height, -width, 0, right, bottom],
  };
  return (matrices[orientation] ?? [width, 0, 0, height, left, bottom])
    .map((number) => number.toFixed(3))
    .join(" ");
}
