// A page as grey pixels: read from and written as PGM, turned, and judged to be blank or not.

export interface GrayPage {
  readonly width: number;
  readonly height: number;
  readonly dpi: number;
  /** One byte a pixel, row by row; 255 is white. */
  readonly pixels: Uint8Array;
}

/** Reads a PGM as pdftoppm writes it. Throws if it is incomplete. */
export function readPgm(bytes: Uint8Array, dpi: number): GrayPage {
  const [header = "", wide, high] =
    /^P5\s(\d+) (\d+)\s255\s/.exec(Buffer.from(bytes.subarray(0, 32)).toString("latin1")) ?? [];
  const page = { width: Number(wide), height: Number(high), dpi, pixels: bytes.subarray(header.length) };
  if (page.pixels.length !== page.width * page.height) throw new Error("a page was not rendered");
  return page;
}

/** Reads the red, green and blue of a PPM as pdftoppm writes it. Throws if it is incomplete. */
export function readPpmChannels(bytes: Uint8Array, { width, height, dpi }: GrayPage): readonly GrayPage[] {
  const samples = bytes.subarray(`P6\n${width} ${height}\n255\n`.length);
  if (samples.length !== 3 * width * height) throw new Error("a page was not rendered in colour");
  return [0, 1, 2].map((channel) => {
    const pixels = new Uint8Array(width * height);
    for (let at = 0; at < pixels.length; at++) pixels[at] = samples[3 * at + channel] as number;
    return { width, height, dpi, pixels };
  });
}

export const writePgm = ({ width, height, pixels }: GrayPage): readonly Uint8Array[] => [
  Buffer.from(`P5\n${width} ${height}\n255\n`),
  pixels,
];

/** Turns a page clockwise by a multiple of 90 degrees. */
export function turnPage(page: GrayPage, degrees: number): GrayPage {
  if (degrees === 0) return page;
  if (degrees >= 180) return turnPage({ ...page, pixels: page.pixels.toReversed() }, degrees - 180);
  const { width, height, pixels } = page;
  const turned = new Uint8Array(pixels.length);
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) turned[x * height + height - 1 - y] = pixels[y * width + x] as number;
  return { ...page, width: height, height: width, pixels: turned };
}

/** Pixels are averaged in cells of a third of a millimetre, which removes the sensor's noise. */
const cellsPerInch = 75;
/** 4 mm at each edge are ignored, where the sheet casts its shadow. */
const edgeCells = 12;
/** Pencil differs from the paper by more; print that shows through it, mostly by less. */
const inkContrast = 24;
/** A mark of more cells may be writing: a “1” of 8 points is six cells high. */
const maxSpeckCells = 5;
/** More specks than fit in these cells are a dotted line or faint writing. */
const maxDustCells = 80;
const darkestPaper = 160;

/** Says whether a page holds nothing but dust. In doubt it is not blank, because blank pages may be dropped. */
export function isBlankPage(page: GrayPage): boolean {
  const { width, pixels: cells } = averageCells(page);
  const paper = cells.toSorted()[cells.length >> 1] ?? 0;
  if (paper < darkestPaper) return false;
  const inked = new Set<number>();
  for (let at = 0; at < cells.length; at++)
    if (Math.abs((cells[at] as number) - paper) > inkContrast && inked.add(at).size > maxDustCells)
      return false;
  const steps = [-width, 0, width].flatMap((row) => [row - 1, row, row + 1]);
  for (const first of inked) {
    const mark = new Set([first]);
    for (const at of mark) for (const step of steps) if (inked.delete(at + step)) mark.add(at + step);
    if (mark.size > maxSpeckCells) return false;
  }
  return true;
}

function averageCells(page: GrayPage): Pick<GrayPage, "width" | "pixels"> {
  const side = Math.max(1, Math.round(page.dpi / cellsPerInch));
  const width = Math.max(0, Math.floor(page.width / side) - 2 * edgeCells);
  const height = Math.max(0, Math.floor(page.height / side) - 2 * edgeCells);
  const pixels = new Uint8Array(width * height);
  for (let at = 0; at < pixels.length; at++) {
    const corner = ((Math.floor(at / width) + edgeCells) * page.width + (at % width) + edgeCells) * side;
    let sum = 0;
    for (let y = 0; y < side; y++)
      for (let x = 0; x < side; x++) sum += page.pixels[corner + y * page.width + x] as number;
    pixels[at] = sum / (side * side);
  }
  return { width, pixels };
}
