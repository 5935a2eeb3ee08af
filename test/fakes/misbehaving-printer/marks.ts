// Makes documents whose pages can be told apart on paper, and reads such a page back from a small picture of it.
// A mark is a black bar with two rows of 16 squares under it: the document's number, then the page's and a
// checksum. The bar gives the scale, so the mark survives rasterising, scaling and turning.

/** A page at a low resolution, in rows of red, green and blue. */
export interface Picture {
  readonly width: number;
  readonly height: number;
  readonly rgb: Uint8Array;
}

/** The width in pixels that is enough to read a mark. */
export const pictureWidth = 200;

export interface Page {
  /** The number given to `markedDocument`, or undefined for a page without a mark. */
  readonly document: number | undefined;
  /** From 1: the mark's page, or else the position in the document that the printer received. */
  readonly page: number;
  readonly isColor: boolean;
  readonly isBlank: boolean;
}

const columns = 16;
const squarePoints = 28;

const checksum = (document: number, page: number): number => (document * 31 + page * 7 + 90) % 251;

function drawPage(document: number, page: number, color: boolean): string {
  const [left, top] = [74, 700];
  const squares = [document, (page << 8) | checksum(document, page)].flatMap((bits, row) =>
    Array.from({ length: columns }, (_, column) => column)
      .filter((column) => (bits >> (columns - 1 - column)) & 1)
      .map(
        (column) => `${left + column * squarePoints + 3} ${top - (row + 1) * squarePoints + 3} 22 22 re f`,
      ),
  );
  const bar = `0 g ${left} ${top} ${columns * squarePoints} ${squarePoints} re f`;
  return [bar, ...squares, ...(color ? [`1 0.5 0 rg ${left} 300 200 200 re f`] : [])].join("\n");
}

/** Returns an A4 PDF. `id` is from 0 to 65,535, and `pages` at most 255. `color` adds an orange square. */
export function markedDocument(id: number, pages: number, { color = false } = {}): Buffer {
  if (id !== (id & 0xffff) || pages > 255)
    throw new RangeError(`no mark for document ${id} of ${pages} pages`);
  const drawings = Array.from({ length: pages }, (_, index) => drawPage(id, index + 1, color));
  const objects = [
    "<< /Type /Catalog /Pages 2 0 R >>",
    `<< /Type /Pages /Count ${pages} /Kids [${drawings.map((_, index) => `${3 + 2 * index} 0 R`).join(" ")}] >>`,
    ...drawings.flatMap((drawing, index) => [
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595.28 841.89] /Resources << >> /Contents ${4 + 2 * index} 0 R >>`,
      `<< /Length ${drawing.length} >>\nstream\n${drawing}\nendstream`,
    ]),
  ];
  let body = "%PDF-1.4\n";
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [index, object] of objects.entries()) {
    table += `${String(body.length).padStart(10, "0")} 00000 n \n`;
    body += `${index + 1} 0 obj\n${object}\nendobj\n`;
  }
  const trailer = `trailer\n<< /Size ${objects.length + 1} /Root 1 0 R >>\nstartxref\n${body.length}\n%%EOF\n`;
  return Buffer.from(body + table + trailer);
}

type IsDark = (x: number, y: number) => boolean;

/** Reads the mark under the first long bar from the top. */
function readMark(
  width: number,
  height: number,
  isDark: IsDark,
): Pick<Page, "document" | "page"> | undefined {
  for (let y = 0; y < height; y++) {
    for (let x = 0, run = 0; x <= width; x++) {
      if (x < width && isDark(x, y)) run += 1;
      else if (run < width / 4) run = 0;
      else return readSquares(x - run, y, run / columns, isDark);
    }
  }
  return undefined;
}

function readSquares(left: number, top: number, size: number, isDark: IsDark): ReturnType<typeof readMark> {
  const readRow = (row: number): number => {
    let bits = 0;
    for (let column = 0; column < columns; column++)
      bits =
        bits * 2 +
        Number(isDark(Math.floor(left + (column + 0.5) * size), Math.floor(top + (row + 0.5) * size)));
    return bits;
  };
  const [document, rest] = [readRow(1), readRow(2)];
  const page = rest >> 8;
  return page > 0 && (rest & 0xff) === checksum(document, page) ? { document, page } : undefined;
}

/** Says what the page at `position` (from 1) of a document shows. */
export function readPage({ width, height, rgb }: Picture, position: number): Page {
  let [isColor, isBlank] = [false, true];
  const dark = new Uint8Array(width * height);
  for (let pixel = 0; pixel < dark.length; pixel++) {
    const [red, green, blue] = [rgb[3 * pixel]!, rgb[3 * pixel + 1]!, rgb[3 * pixel + 2]!];
    const [most, least] = [Math.max(red, green, blue), Math.min(red, green, blue)];
    isColor ||= most - least > 48;
    isBlank &&= least > 240;
    dark[pixel] = Number(most < 96);
  }
  const isDark: IsDark = (x, y) => dark[y * width + x] === 1;
  const mark =
    readMark(width, height, isDark) ??
    readMark(width, height, (x, y) => isDark(width - 1 - x, height - 1 - y)) ??
    readMark(height, width, (x, y) => isDark(y, height - 1 - x)) ??
    readMark(height, width, (x, y) => isDark(width - 1 - y, x));
  return { document: undefined, page: position, ...mark, isColor, isBlank };
}
