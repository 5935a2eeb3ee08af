// Renders the first page of the box's PCL output, because no Debian program can. Follows HP's references, and
// draws raster rows for PCL 5 and filled shapes for PCL XL. Commands that the box never generates are
// skipped.
import type { Pixels } from "#test/fixtures/blocks.ts";

type Dots = readonly Uint8Array[];

/** Printer dots per pixel in each direction. Dots are averaged, because grey is printed as a dot pattern. */
const cell = 16;

/**
 * Renders PCL 5 on A4. Each row has one plane for black, or one each for cyan, magenta and yellow. Dots
 * outside the paper are clipped.
 */
export function renderPcl5(document: Buffer): Pixels {
  const rows: Dots[] = [];
  let planes = 1;
  let method = 0;
  let dpi = 300;
  let orientation = 0;
  let row: Uint8Array[] = [];
  let seed: readonly Uint8Array[] = [];
  for (let at = document.indexOf(0x1b); at >= 0 && at < document.length; at = document.indexOf(0x1b, at)) {
    const group = /^\x1b([%(*&][a-z]?|E)/.exec(document.toString("latin1", at, at + 3))?.[0] ?? "\x1b";
    at += group.length;
    for (let isLast = group === "\x1bE"; !isLast;) {
      const [text = " ", number = "", letter = ""] =
        /^([-+]?\d*)([@-~])/.exec(document.toString("latin1", at, at + 12)) ?? [];
      at += text.length;
      isLast = letter < "a" || letter > "z";
      const what = group.slice(1) + letter.toUpperCase();
      const value = Number(number);
      if (what === "*rU") planes = Math.abs(value);
      if (what === "*bM") method = value;
      if (what === "*tR") dpi = value;
      if (what === "&lO") orientation = value;
      if (what === "*bY") seed = [];
      if (what === "*bY" || (what === "*pY" && number.startsWith("+")))
        for (let i = 0; i < value; i++) rows.push([]);
      if (what !== "*bV" && what !== "*bW") continue;
      row.push(decompressRow(document.subarray(at, at + value), method, seed[row.length]));
      at += value;
      if (what === "*bV") continue;
      rows.push(row);
      seed = row;
      row = [];
    }
  }
  const width = Math.floor(8.27 * dpi);
  const height = Math.floor(11.69 * dpi);
  /**
   * Maps a point on the paper to the raster rows, by orientation: portrait, landscape, reverse portrait,
   * reverse landscape.
   */
  const places: readonly ((x: number, y: number) => readonly [x: number, y: number])[] = [
    (x, y) => [x, y],
    (x, y) => [height - 1 - y, x],
    (x, y) => [width - 1 - x, height - 1 - y],
    (x, y) => [y, width - 1 - x],
  ];
  return downsample(width, height, (paperX, paperY, ink) => {
    const [x, y] = places[orientation]?.(paperX, paperY) ?? [0, 0];
    return ((rows[y]?.[planes === 1 ? 0 : ink]?.[x >> 3] ?? 0) >> (7 - (x & 7))) & 1;
  });
}

/** Decompresses a row with method 0 (none), 2 (TIFF PackBits) or 3 (delta from the previous row). */
function decompressRow(bytes: Buffer, method: number, seed: Uint8Array = new Uint8Array()): Uint8Array {
  if (method === 0) return bytes;
  const row: number[] = method === 3 ? [...seed] : [];
  let to = 0;
  for (let at = 0; at < bytes.length;) {
    const head = bytes[at++] ?? 0;
    if (method === 3) {
      to += head & 31;
      if ((head & 31) === 31) for (let more = 255; more === 255; to += more) more = bytes[at++] ?? 0;
      for (let left = (head >> 5) + 1; left > 0; left--) row[to++] = bytes[at++] ?? 0;
    } else if (head < 128) for (let left = head + 1; left > 0; left--) row.push(bytes[at++] ?? 0);
    else if (head > 128) {
      row.push(...Array<number>(257 - head).fill(bytes[at] ?? 0));
      at++;
    }
  }
  return Uint8Array.from(row, (byte) => byte ?? 0);
}

function downsample(
  width: number,
  height: number,
  dot: (x: number, y: number, ink: number) => number,
): Pixels {
  const columns = Math.floor(width / cell);
  const lines = Math.floor(height / cell);
  const rgb = Uint8Array.from({ length: columns * lines * 3 }, (_, i) => {
    const x = Math.floor(i / 3) % columns;
    const y = Math.floor(i / 3 / columns);
    const ink = i % 3;
    let dots = 0;
    for (let k = 0; k < cell * cell; k++)
      dots += dot(x * cell + (k % cell), y * cell + Math.floor(k / cell), ink);
    return 255 * (1 - dots / cell ** 2);
  });
  return { width: columns, height: lines, rgb };
}

type Box = readonly [left: number, top: number, right: number, bottom: number];

const attributes = { grayLevel: 9, rgbColor: 11, boundingBox: 66, point: 76 } as const;
const operators = {
  setBrush: 0x63,
  setCursor: 0x6b,
  newPath: 0x85,
  paintPath: 0x86,
  linePath: 0x9b,
  lineRelPath: 0x9d,
  rectangle: 0xa0,
  text: 0xa8,
} as const;

/** Renders little-endian PCL XL at 600 dpi. Each shape is drawn as its filled bounding box, and each letter as a dot. */
export function renderPclXl(document: Buffer): Pixels {
  const width = Math.ceil(4960 / cell);
  const height = Math.ceil(7016 / cell); // A4
  const rgb = new Uint8Array(width * height * 3).fill(255);
  let brush: readonly number[] = [0];
  let path: (readonly [x: number, y: number])[] = [];

  const fill = ([left, top, right, bottom]: Box): void => {
    const [x, y, toX, toY] = [left, top, right, bottom].map((each) => Math.round(each / cell)) as [
      number,
      number,
      number,
      number,
    ];
    for (let line = Math.max(0, y); line < Math.min(toY, height); line++)
      for (let column = Math.max(0, x); column < Math.min(toX, width); column++)
        for (let i = 0; i < 3; i++) rgb[(line * width + column) * 3 + i] = brush[i] ?? brush[0] ?? 0;
  };
  for (const { operator, operands, data } of operationsOf(document)) {
    const points = Array.from(
      { length: data.length / 4 },
      (_, i) => [data.readInt16LE(4 * i), data.readInt16LE(4 * i + 2)] as const,
    );
    if (operator === operators.setBrush)
      brush = operands.get(attributes.rgbColor) ?? operands.get(attributes.grayLevel) ?? brush;
    else if (operator === operators.newPath) path = [];
    else if (operator === operators.setCursor)
      path.push((operands.get(attributes.point) ?? [0, 0]) as unknown as readonly [number, number]);
    else if (operator === operators.linePath) path.push(...points);
    else if (operator === operators.lineRelPath)
      for (const [x, y] of points) path.push([(path.at(-1)?.[0] ?? 0) + x, (path.at(-1)?.[1] ?? 0) + y]);
    else if (operator === operators.rectangle) fill(operands.get(attributes.boundingBox) as unknown as Box);
    else if (operator === operators.text) {
      const [x, y] = path.at(-1) ?? [0, 0];
      fill([x, y, x + cell, y + cell]);
    } else if (operator === operators.paintPath && path.length > 2) {
      const xs = path.map(([x]) => x);
      const ys = path.map(([, y]) => y);
      fill([Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)]);
    }
  }
  return { width, height, rgb };
}

interface Operation {
  readonly operator: number;
  /** The operation's arguments, by attribute id. */
  readonly operands: ReadonlyMap<number, readonly number[]>;
  readonly data: Buffer;
}

function* operationsOf(document: Buffer): Generator<Operation> {
  const readers = [
    "readUInt8",
    "readUInt16LE",
    "readUInt32LE",
    "readInt16LE",
    "readInt32LE",
    "readFloatLE",
  ] as const;
  const widths = [1, 2, 4, 2, 4, 4];
  let at = document.indexOf("\n", document.indexOf(") HP-PCL XL;")) + 1;
  let values: readonly number[] = [];
  let operands = new Map<number, readonly number[]>();
  while (at < document.length && document[at] !== 0x1b) {
    const tag = document[at++] ?? 0;
    if (tag >= 0xc0 && tag < 0xf0) {
      const read = readers[tag & 7] ?? "readUInt8";
      const width = widths[tag & 7] ?? 1;
      let many = tag >= 0xe0 ? 4 : tag >= 0xd0 ? 2 : 1;
      if ((tag & 0xf8) === 0xc8) {
        many = document[at] === 0xc0 ? document.readUInt8(at + 1) : document.readUInt16LE(at + 1);
        at += document[at] === 0xc0 ? 2 : 3;
      }
      values = Array.from({ length: many }, (_, i) => document[read](at + i * width));
      at += many * width;
    } else if (tag === 0xf8) operands.set(document[at++] ?? 0, values);
    else if (tag > 0x40) {
      const [head, length] =
        document[at] === 0xfb
          ? [2, document[at + 1] ?? 0]
          : document[at] === 0xfa
            ? [5, document.readUInt32LE(at + 1)]
            : [0, 0];
      yield { operator: tag, operands, data: document.subarray(at + head, at + head + length) };
      at += head + length;
      operands = new Map();
    }
  }
}
