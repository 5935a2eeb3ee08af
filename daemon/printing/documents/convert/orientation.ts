// Places a picture on a PDF page the way up that it was taken, by its orientation in TIFF 6.0 and Exif (tag 274).

/** Says whether the columns of the stored picture run down or up the page. */
export const isOnItsSide = (orientation: number): boolean => orientation >= 5 && orientation <= 8;

interface Box {
  readonly left: number;
  readonly bottom: number;
  readonly width: number;
  readonly height: number;
}

/** The matrix that draws the unit square of a picture into `box`, as the operands of `cm`. An unknown orientation is taken for upright. */
export function placement(orientation: number, { left, bottom, width, height }: Box): string {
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
