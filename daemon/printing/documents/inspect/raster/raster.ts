// A streaming decoder for the run-length coded lines that PWG raster and Apple raster share (PWG 5102.4
// §4.4). To detect colour, it divides the page into cells, each the size of one pixel at the inspection
// resolution. Only coloured pixels are added to their cell, so grey and white areas cost almost nothing.
import { crc32 } from "node:zlib";
import type { DocumentFacts, Page, Sides } from "#domain/jobs/document.ts";
import { OddSizes } from "#domain/jobs/paper/odd-sizes.ts";
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import type { Transform } from "#domain/printers/raster.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { ColorSurvey } from "../color-survey.ts";
import { type ColorRule, minBannerDpi, refuseLargePage } from "../inspection-limits.ts";
import { RasterSurvey } from "./raster-survey.ts";

export type RasterColor = "gray" | "rgb" | "cmy" | "cmyk";

export interface ColorSpace {
  /** The prefix of IPP's raster type keywords, such as `srgb` in `srgb_8`. */
  readonly name: string;
  readonly color: RasterColor;
  readonly samples: number;
}

export interface RasterPage {
  readonly width: number;
  readonly height: number;
  readonly dpiX: number;
  readonly dpiY: number;
  readonly color: RasterColor;
  /** IPP's raster type keyword, such as `srgb_8`. */
  readonly type: string;
  /** Bits of one sample. */
  readonly bits: number;
  /** True if samples measure ink (0 is white) instead of brightness. */
  readonly isInk: boolean;
  /** Size of the unit that a run repeats: one pixel, or one byte if pixels are smaller. */
  readonly unitBytes: number;
  readonly unitsPerLine: number;
  /** Width and height of the paper, in points. */
  readonly size: PaperSize;
  readonly sides: Sides;
  readonly copies: number;
  /**
   * How the page is flipped horizontally and vertically; absent if it is upright. Only back sides are
   * flipped.
   */
  readonly transform?: Transform;
}

/** Describes the lines of a page that is `width` pixels wide, with `bits` to a sample. */
export function describePixels({ name, color, samples }: ColorSpace, bits: number, width: number) {
  const unitBytes = Math.max(1, (bits * samples) / 8);
  return {
    width,
    color,
    type: `${name}_${bits}`,
    bits,
    isInk: ["black", "cmy", "cmyk"].includes(name),
    unitBytes,
    unitsPerLine: Math.ceil((width * bits * samples) / 8) / unitBytes,
  };
}

export interface RasterDialect {
  readonly engine: string;
  readonly fileHeaderBytes: number;
  /** The text with which the file header begins. */
  readonly magic: string;
  readonly pageHeaderBytes: number;
  readPage(header: Uint8Array, isEven: boolean): RasterPage | Refusal;
  /**
   * True if code 128 fills the rest of the line with white, as in Apple raster. In PWG raster that code is
   * invalid.
   */
  readonly fillsLines: boolean;
}

export type RasterLimits = ColorRule & { readonly maxPages: number; readonly maxPagePixels: number };

export interface RasterDecoder {
  /** Adds a chunk. Returns false once the document is refused and the rest need not be read. */
  push(chunk: Uint8Array): boolean;
  finish(): DocumentFacts | Refusal;
}

/** Enough for thirteen metres of 16-bit CMYK at 600 dpi; no printable page has a longer line. */
const maxLineBytes = 2_500_000;

/**
 * Creates the receiver of a page's decoded pixels, or returns undefined to skip the page. A decoder that is
 * given no such factory detects colour and repeated pages instead. `header` is valid only during the call.
 */
export type LineSinkFactory = (page: RasterPage, header: Uint8Array) => LineSink | undefined;

/**
 * Creates a streaming decoder for one raster format, which finds the pages, their colour, copies and sides.
 */
export function createRasterDecoder(
  dialect: RasterDialect,
  limits: RasterLimits,
  createSink?: LineSinkFactory,
): RasterDecoder {
  /** Its first `restBytes` bytes are an unfinished header or run, to which the next chunk is appended. */
  let input: Uint8Array = new Uint8Array(0);
  let restBytes = 0;
  let fileSeen = false;
  let lines: LineDecoder | undefined;
  let header: RasterPage | undefined;
  let refusal: Refusal | undefined;
  let checksum = 0;
  const survey = new RasterSurvey();
  const pages: Page[] = [];
  const sizes = new OddSizes();

  const openPage = (bytes: Uint8Array): Refusal | undefined => {
    if (pages.length >= limits.maxPages) return refuse("document-too-large", { maxPages: limits.maxPages });
    const page = dialect.readPage(bytes, pages.length % 2 === 1);
    if (isRefusal(page)) return page;
    const sizeRefusal = checkPage(page, limits);
    if (sizeRefusal) return sizeRefusal;
    header = page;
    checksum = 0;
    const sink = createSink
      ? createSink(page, bytes)
      : page.color === "gray"
        ? undefined
        : createColorDetector(page, limits);
    lines = createLineDecoder(page, dialect.fillsLines, sink);
    return undefined;
  };

  /** Decodes as much of `bytes` as possible, and returns how many were consumed. */
  const take = (bytes: Uint8Array): number => {
    let at = 0;
    while (refusal === undefined) {
      if (!fileSeen) {
        if (bytes.length < dialect.fileHeaderBytes) return at;
        if (String.fromCharCode(...bytes.subarray(0, dialect.magic.length)) !== dialect.magic)
          refusal = refuse("document-damaged");
        fileSeen = true;
        at = dialect.fileHeaderBytes;
      } else if (lines === undefined || header === undefined) {
        if (bytes.length - at < dialect.pageHeaderBytes) return at;
        refusal = openPage(bytes.subarray(at, at + dialect.pageHeaderBytes));
        at += dialect.pageHeaderBytes;
      } else {
        const from = at;
        at = lines.take(bytes, at);
        if (!createSink && at > from) checksum = crc32(bytes.subarray(from, at), checksum);
        if (lines.damaged) refusal = refuse("document-damaged", { page: pages.length + 1 });
        if (!lines.done) return at;
        const color = lines.colors?.hasColor() ?? false;
        const tinted = !color && lines.colors?.hasTrace ? { tinted: true as const } : {};
        pages.push({ color, size: sizes.classOf(...header.size), ...tinted });
        survey.add(header, checksum);
        lines = undefined;
      }
    }
    return at;
  };

  return {
    push(chunk) {
      const end = restBytes + chunk.length;
      if (end > input.length) input = enlarge(input, end);
      input.set(chunk, restBytes);
      const taken = take(input.subarray(0, end));
      input.copyWithin(0, taken, end);
      restBytes = end - taken;
      return refusal === undefined;
    },
    finish() {
      if (refusal) return refusal;
      if (!fileSeen || lines !== undefined || restBytes > 0)
        return refuse("document-damaged", { page: pages.length + 1 });
      if (pages.length === 0) return refuse("document-empty");
      const raster = survey.facts();
      return {
        pages,
        ...sizes.facts,
        copiesInside: raster.copies,
        sidesInside: raster.sides,
        raster,
        engine: dialect.engine,
      };
    },
  };
}

function enlarge(bytes: Uint8Array, length: number): Uint8Array {
  const larger = new Uint8Array(length);
  larger.set(bytes);
  return larger;
}

function checkPage(page: RasterPage, limits: RasterLimits): Refusal | undefined {
  if (page.width < 1 || page.height < 1 || page.dpiX < 1 || page.dpiY < 1) return refuse("document-damaged");
  // A raster is streamed, so its page may be as large as a banner in a PDF.
  const dpi = Math.min(minBannerDpi, limits.dpi);
  const pixels = (page.width / Math.max(1, page.dpiX / dpi)) * (page.height / Math.max(1, page.dpiY / dpi));
  if (pixels > limits.maxPagePixels || page.unitsPerLine * page.unitBytes > maxLineBytes)
    return refuseLargePage(limits.maxPagePixels, dpi);
  return undefined;
}

interface LineDecoder {
  /** Decodes complete runs starting at `at`, and returns the offset of the first unconsumed byte. */
  take(bytes: Uint8Array, at: number): number;
  readonly colors: ColorSurvey | undefined;
  readonly done: boolean;
  readonly damaged: boolean;
}

function createLineDecoder(page: RasterPage, fillsLines: boolean, sink: LineSink | undefined): LineDecoder {
  const { unitBytes, unitsPerLine, height } = page;
  const pixelSink = sink && "run" in sink ? sink : undefined;
  const codeSink = sink && "codes" in sink ? sink : undefined;
  let line = 0;
  let repeat = 0; // how often the current line repeats; 0 means its repeat byte comes next
  let unit = 0;
  let damaged = false;

  /** Takes the current line's complete runs, up to a code 128, and returns the offset after them. */
  const takeRuns = (bytes: Uint8Array, from: number): number => {
    let at = from;
    let x = unit;
    while (x < unitsPerLine && at < bytes.length) {
      const code = bytes[at] as number;
      const isRun = code < 128;
      const count = isRun ? code + 1 : 257 - code;
      const next = at + 1 + (isRun ? unitBytes : count * unitBytes);
      if (code === 128 || next > bytes.length) break;
      if (x + count > unitsPerLine) damaged = true;
      else if (isRun) pixelSink?.run(bytes, at + 1, x, count);
      else pixelSink?.literal(bytes, at + 1, x, count);
      at = next;
      x += count;
    }
    unit = x;
    if (!damaged) codeSink?.codes(bytes.subarray(from, at), x);
    return at;
  };

  return {
    take(bytes, from) {
      let at = from;
      while (line < height && !damaged && at < bytes.length) {
        if (repeat === 0) repeat = Math.min((bytes[at++] as number) + 1, height - line);
        at = takeRuns(bytes, at);
        if (unit < unitsPerLine) {
          if (bytes[at] !== 128) return at;
          damaged = !fillsLines;
          at += 1;
        }
        sink?.endLine(line, repeat);
        line += repeat;
        repeat = 0;
        unit = 0;
      }
      return at;
    },
    colors: pixelSink?.colors,
    get done() {
      return line >= height && !damaged;
    },
    get damaged() {
      return damaged;
    },
  };
}

export type LineSink = PixelSink | CodeSink;

/** Receives a page run by run. */
export interface PixelSink {
  /** Adds a run: the unit at `bytes[at]`, repeated `count` times from position `x` of the line. */
  run(bytes: Uint8Array, at: number, x: number, count: number): void;
  literal(bytes: Uint8Array, at: number, x: number, count: number): void;
  /** Ends a line, which repeats `repeat` times from row `line`. Any unfilled rest of it is white. */
  endLine(line: number, repeat: number): void;
  readonly colors?: ColorSurvey;
}

/** Receives a page's checked runs as they are coded, which costs nothing for each run. */
export interface CodeSink extends Pick<PixelSink, "endLine"> {
  /** Adds runs that fill the line up to position `x`. `coded` is valid only during the call. */
  codes(coded: Uint8Array, x: number): void;
}

/**
 * Creates the colour detector for a raster page. For each small cell of the page it sums the pixels'
 * red−green and green−blue differences. Grey pixels add nothing. A sum divided by the cell's area is the
 * cell's mean difference between channels.
 */
function createColorDetector(page: RasterPage, rule: ColorRule): PixelSink {
  const { unitBytes, bits, color: kind } = page;
  const step = bits >> 3;
  const perX = Math.min(1, rule.dpi / page.dpiX);
  const perY = Math.min(1, rule.dpi / page.dpiY);
  const columns = Math.floor((page.width - 1) * perX) + 1;
  const cellOf = new Uint32Array(page.width);
  const cellWidth = new Uint32Array(columns);
  for (let x = 0; x < page.width; x++) {
    const cell = Math.floor(x * perX);
    cellOf[x] = cell;
    cellWidth[cell] = (cellWidth[cell] ?? 0) + 1;
  }
  const lineSums = new Int32Array(columns * 2);
  const bandSums = new Float64Array(columns * 2);
  let lineDirty = false;
  let bandDirty = false;
  let bandLines = 0;
  const survey = new ColorSurvey(rule, columns);

  const add = (bytes: Uint8Array, at: number, x: number, count: number): void => {
    let r = bytes[at] ?? 0;
    let g = bytes[at + step] ?? 0;
    let b = bytes[at + 2 * step] ?? 0;
    if (r === g && g === b) return;
    if (kind === "cmy" || kind === "cmyk") {
      const light = kind === "cmyk" ? (255 - (bytes[at + 3 * step] ?? 0)) / 255 : 1;
      r = Math.round((255 - r) * light);
      g = Math.round((255 - g) * light);
      b = Math.round((255 - b) * light);
    }
    lineDirty = true;
    for (let i = x; i < x + count; i++) {
      const cell = (cellOf[i] ?? 0) * 2;
      lineSums[cell] = (lineSums[cell] ?? 0) + r - g;
      lineSums[cell + 1] = (lineSums[cell + 1] ?? 0) + g - b;
    }
  };

  const endBand = (): void => {
    if (bandDirty) {
      for (let cell = 0; cell < columns; cell++) {
        const area = (cellWidth[cell] ?? 1) * bandLines;
        survey.add(
          cell,
          Math.round((bandSums[cell * 2] ?? 0) / area),
          Math.round((bandSums[cell * 2 + 1] ?? 0) / area),
        );
      }
      bandSums.fill(0);
      bandDirty = false;
    }
    survey.endRow();
    bandLines = 0;
  };

  return {
    run(bytes, at, x, count) {
      if (!survey.isDecided) add(bytes, at, x, count);
    },
    literal(bytes, at, x, count) {
      if (survey.isDecided) return;
      for (let i = 0; i < count; i++) add(bytes, at + i * unitBytes, x + i, 1);
    },
    endLine(line, repeat) {
      let from = line;
      while (from < line + repeat) {
        // A band is one row of cells. Find the first line that belongs to the next band.
        const band = Math.floor(from * perY);
        let until = Math.max(from + 1, Math.ceil((band + 1) / perY));
        while (Math.floor((until - 1) * perY) > band) until -= 1;
        const bandEnd = Math.min(until, page.height);
        const lines = Math.min(bandEnd, line + repeat) - from;
        if (lineDirty) {
          for (let i = 0; i < bandSums.length; i++)
            bandSums[i] = (bandSums[i] ?? 0) + (lineSums[i] ?? 0) * lines;
          bandDirty = true;
        }
        bandLines += lines;
        from += lines;
        if (from >= bandEnd) endBand();
      }
      if (lineDirty) lineSums.fill(0);
      lineDirty = false;
    },
    colors: survey,
  };
}
