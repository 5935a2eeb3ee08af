// Parses PCL XL (HP, PCL XL Feature Reference Protocol Class 2.0): a header line that gives the byte order,
// then values, attribute ids and operators.
import type { SizeClass } from "#domain/jobs/document.ts";
import { largeSheets, type PaperSize, paperSizes } from "#domain/jobs/paper/paper-size.ts";
import type { PclPages, PclReader } from "./pcl-pages.ts";

/** Size in bytes of a number, by the low bits of its tag: ubyte, uint16, uint32, sint16, sint32, real32. */
const widths = [1, 2, 4, 2, 4, 4] as const;
const real32 = 5;

export const attributes = {
  colorSpace: 3,
  patternSelectId: 8,
  rgbColor: 11,
  mediaSize: 37,
  customMediaSize: 47,
  customMediaSizeUnits: 48,
  pageCopies: 49,
  simplex: 52,
  duplex: 53,
} as const;
const operators = {
  beginPage: 0x43,
  endPage: 0x44,
  popState: 0x60,
  pushState: 0x61,
  beginImage: 0xb0,
  beginPattern: 0xb3,
} as const;
export const oneByteAttribute = 0xf8;
const twoByteAttribute = 0xf9;
const data = 0xfa;
const shortData = 0xfb;

export const isValue = (tag = 0): boolean => tag >= 0xc0 && tag < 0xf0;

const gray = 1;
const sizes: Readonly<Record<string, SizeClass>> = {
  0: "letter",
  1: "legal",
  2: "a4",
  4: "ledger",
  5: "a3",
  16: "a5",
  LETTER: "letter",
  LEGAL: "legal",
  LEDGER: "ledger",
  A3: "a3",
  A4: "a4",
  A5: "a5",
};

/** Of the papers without a class, only JIS B4 is large enough to cost more than A4. */
const jisB4 = /^(?:10|J(?:IS)? ?B4)$/;
/** Points in an inch, a millimetre and a tenth of one, by the value of CustomMediaSizeUnits. */
const pointsPerUnit = [72, 72 / 25.4, 7.2 / 25.4] as const;

type AttributeValue = number | Buffer | [x: number, y: number];

/** Reads the paper that a page names, if any. An unknown paper has the dimensions 0. */
function readPaper(values: ReadonlyMap<number, AttributeValue>): PaperSize | undefined {
  const custom = values.get(attributes.customMediaSize);
  const points = pointsPerUnit[Number(values.get(attributes.customMediaSizeUnits))] ?? 0;
  if (Array.isArray(custom)) return [custom[0] * points, custom[1] * points];
  const name = values.get(attributes.mediaSize)?.toString().toUpperCase();
  if (name === undefined) return undefined;
  return jisB4.test(name) ? largeSheets["jis-b4"] : (paperSizes[sizes[name] ?? "other"] ?? [0, 0]);
}

/** The MediaSize number for a paper size; undefined if PCL XL has none. */
export function toPclXlMediaNumber(size: SizeClass): number | undefined {
  // `sizes` has both numbers and names as keys. `Object.entries` lists the numbers first, so a number is
  // found before a name.
  const [number] = Object.entries(sizes).find(([, each]) => each === size) ?? [];
  return number === undefined ? undefined : Number(number);
}

/** Creates a reader of PCL XL that reports each page, with its size and colour, to `pages`. */
export function createPclXlReader(pages: PclPages): PclReader {
  let littleEndian: boolean | undefined;
  let value: AttributeValue = 0;
  let attributeValues = new Map<number, AttributeValue>();
  let size: PaperSize | undefined;
  let color = false;
  let inColor = false;
  /** True if a colour space was saved on this page, so that restoring a state may bring it back. */
  let hasSavedColor = false;
  let hasColorPattern = false;
  let isPageOpen = false;

  const readNumber = (bytes: Buffer, at: number, width: number): number =>
    littleEndian ? bytes.readUIntLE(at, width) : bytes.readUIntBE(at, width);

  const readSide = (bytes: Buffer, at: number, tag: number): number =>
    (tag & 7) === real32
      ? bytes[littleEndian ? "readFloatLE" : "readFloatBE"](at)
      : readNumber(bytes, at, widths[tag & 7] ?? 1);

  const endPage = (): void => {
    if (isPageOpen) pages.add({ color, size: pages.classOf(...(size ?? pages.paper)) });
    isPageOpen = false;
  };

  const applyOperator = (operator: number): void => {
    const space = attributeValues.get(attributes.colorSpace);
    if (typeof space === "number") inColor = space !== gray;
    const ink = attributeValues.get(attributes.rgbColor);
    if (ink instanceof Buffer && !isGray(ink)) color = true;
    if (operator === operators.beginPage) {
      endPage();
      isPageOpen = true;
      color = false;
      hasSavedColor = false;
      size = readPaper(attributeValues) ?? size;
      const duplexMode = attributeValues.get(attributes.duplex);
      if (duplexMode !== undefined)
        pages.sides(duplexMode === 0 ? "two-sided-short-edge" : "two-sided-long-edge");
      else if (attributeValues.has(attributes.simplex)) pages.sides("one-sided");
    }
    if (operator === operators.pushState) hasSavedColor ||= inColor;
    if (operator === operators.popState) inColor ||= hasSavedColor;
    if (operator === operators.beginPattern) hasColorPattern ||= inColor;
    if (hasColorPattern && attributeValues.has(attributes.patternSelectId)) color = true;
    if (operator === operators.beginImage && inColor) color = true;
    if (operator === operators.endPage) {
      const copies = attributeValues.get(attributes.pageCopies);
      if (typeof copies === "number") pages.copies(copies);
      endPage();
    }
    attributeValues = new Map();
  };

  /** Reads one value and returns its length; undefined if it is incomplete. */
  const takeValue = (bytes: Buffer, at: number, tag: number): number | undefined => {
    const width = widths[tag & 7] ?? 1;
    const count = { 192: 1, 208: 2, 224: 4 }[tag & 0xf0] ?? 1;
    if ((tag & 0xf8) !== 0xc8) {
      if (at + 1 + width * count > bytes.length) return undefined;
      value =
        count === 1
          ? readNumber(bytes, at + 1, width)
          : [readSide(bytes, at + 1, tag), readSide(bytes, at + 1 + width, tag)];
      return 1 + width * count;
    }
    const head = bytes[at + 1] === 0xc1 ? 4 : 3; // the array's length is itself a tagged number
    if (at + head > bytes.length) return undefined;
    const length = readNumber(bytes, at + 2, head - 2) * width;
    if (at + head + length > bytes.length) return undefined;
    value = Buffer.from(bytes.subarray(at + head, at + head + length));
    return head + length;
  };

  const take = (bytes: Buffer, at: number): number => {
    const tag = bytes[at] ?? 0;
    if (littleEndian === undefined) {
      const line = bytes.indexOf("\n", at);
      if (line < 0) return 0;
      littleEndian = tag === 0x29; // ")" is little-endian, "(" big-endian
      return line - at + 1;
    }
    if (isValue(tag)) return takeValue(bytes, at, tag) ?? 0;
    const head = { [oneByteAttribute]: 2, [twoByteAttribute]: 3, [data]: 5, [shortData]: 2 }[tag] ?? 1;
    if (at + head > bytes.length) return 0;
    if (tag === oneByteAttribute || tag === twoByteAttribute)
      attributeValues.set(readNumber(bytes, at + 1, head - 1), value);
    else if (tag === data || tag === shortData) return head + readNumber(bytes, at + 1, head - 1);
    else if (tag > 0x40) applyOperator(tag);
    return head;
  };

  return { take, end: endPage };
}

/** Says whether the three components of an RGB colour are equal. */
function isGray(ink: Buffer): boolean {
  const width = Math.trunc(ink.length / 3);
  const [red, green, blue] = [0, 1, 2].map((i) => ink.subarray(i * width, (i + 1) * width));
  return (
    red !== undefined && green !== undefined && blue !== undefined && red.equals(green) && green.equals(blue)
  );
}
