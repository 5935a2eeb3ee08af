// Inspects a JPEG (ITU T.81, JFIF 1.02) as one page, to find its colour and size. It is decoded only at the
// resolution needed for that.
import { assert } from "#domain/bug.ts";
import type { DocumentFacts, SizeClass } from "#domain/jobs/document.ts";
import { sizeClass } from "#domain/jobs/paper/paper-size.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Pixels } from "#printing/documents/convert/pictures/read-png.ts";
import { usualPaper } from "#words/place-usage.ts";
import { ColorSurvey } from "../color-survey.ts";
import type { ColorRule } from "../inspection-limits.ts";
import { clampToByte, createJpegPlanes, type JpegComponent } from "./jpeg-planes.ts";
import { buildHuffmanTable, createScanDecoder, type HuffmanTable, JpegDamage } from "./jpeg-scan.ts";

/**
 * The most pixels that a JPEG may have. 20 000 × 15 000 is more than any office camera or scanner produces.
 */
export const maxJpegPixels = 300_000_000;

/** A4 in inches. An image without a stated size is scaled to fit this paper. */
const paperInches = { short: 8.27, long: 11.69 };

/** Finds the colour and size of a JPEG's page, or refuses it as damaged or unreadable. */
export function inspectJpeg(bytes: Uint8Array, rule: ColorRule): DocumentFacts | Refusal {
  const decoded = decodeJpegSmall(bytes, rule);
  return isRefusal(decoded) ? decoded : decoded.facts;
}

/** Like `inspectJpeg`. `readPixels` gives the picture at the inspection's resolution, without decoding it again. */
export function decodeJpegSmall(
  bytes: Uint8Array,
  rule: ColorRule,
): { readonly facts: DocumentFacts; readPixels(): Pixels } | Refusal {
  try {
    const reader = new JpegReader(bytes, rule);
    const facts = reader.read();
    return isRefusal(facts) ? facts : { facts, readPixels: () => reader.readPixels() };
  } catch (error) {
    if (error instanceof JpegDamage) return refuse(error.known ? "document-unreadable" : "document-damaged");
    throw error;
  }
}

/** Says whether the JPEG would print as a blank page. */
export function isWhiteJpeg(bytes: Uint8Array, rule: ColorRule): boolean | Refusal {
  try {
    return new JpegReader(bytes, rule).isWhite();
  } catch (error) {
    if (error instanceof JpegDamage) return refuse("document-damaged");
    throw error;
  }
}

/**
 * A pixel counts as white from this brightness up, because scanned paper is slightly dark. A page still
 * counts as blank if at most one pixel in every `pixelsPerSpeck` is darker than this. Such dust specks can
 * vanish in rendering.
 */
export const whiteLevel = 240;
export const pixelsPerSpeck = 1_000;

interface Frame {
  readonly width: number;
  readonly height: number;
  readonly progressive: boolean;
  readonly components: JpegComponent[];
}

class JpegReader {
  readonly #bytes: Uint8Array;
  readonly #rule: ColorRule;
  #at = 2;
  readonly #quantization: Uint16Array[] = [];
  readonly #dc: HuffmanTable[] = [];
  readonly #ac: HuffmanTable[] = [];
  #restartInterval = 0;
  #adobeTransform: number | undefined;
  #density: { x: number; y: number } | undefined;
  #frame: Frame | undefined;
  #refusal: Refusal | undefined;

  constructor(bytes: Uint8Array, rule: ColorRule) {
    this.#bytes = bytes;
    this.#rule = rule;
  }

  read(): DocumentFacts | Refusal {
    if (this.#bytes[0] !== 0xff || this.#bytes[1] !== 0xd8) return refuse("document-damaged");
    let scans = 0;
    for (;;) {
      const marker = this.#nextMarker();
      // Tolerate a missing end-of-image marker, as viewers do, if the scans so far are complete.
      if (marker === 0xd9 || (marker === undefined && scans > 0)) break;
      if (marker === undefined) throw new JpegDamage("no picture");
      const segment = this.#readSegment();
      if (marker === 0xda) {
        scans += 1;
        this.#readScan(segment);
      } else this.#readMetadata(marker, segment);
      if (this.#refusal) return this.#refusal;
    }
    if (this.#frame === undefined || scans === 0) return refuse("document-empty");
    return {
      pages: [{ color: this.#hasColor(this.#frame), size: this.#sizeClassOf(this.#frame) }],
      copiesInside: 1,
      engine: "jpeg",
    };
  }

  isWhite(): boolean | Refusal {
    const found = this.read();
    if (isRefusal(found) || this.#frame === undefined) return found as Refusal;
    const { length, at } = this.#pixels(this.#frame);
    let dark = 0;
    for (let i = 0; i < length; i++) if (Math.min(...at(i)) < whiteLevel) dark += 1;
    return dark * pixelsPerSpeck <= length;
  }

  readPixels(): Pixels {
    assert(this.#frame !== undefined, "the picture has been read");
    const { length, at } = this.#pixels(this.#frame);
    const rgb = new Uint8Array(length * 3);
    for (let i = 0; i < length; i++) rgb.set(at(i), i * 3);
    return { ...this.#grid(this.#frame.width, this.#frame.height), rgb };
  }

  /** Returns the next marker code, skipping fill bytes and any leftovers of the previous scan. */
  #nextMarker(): number | undefined {
    const bytes = this.#bytes;
    for (; this.#at + 1 < bytes.length; this.#at++) {
      const code = bytes[this.#at + 1] ?? 0;
      if (bytes[this.#at] !== 0xff || code === 0 || code === 0xff || (code >= 0xd0 && code <= 0xd7)) continue;
      this.#at += 2;
      return code;
    }
    return undefined;
  }

  #readSegment(): Uint8Array {
    const length = ((this.#bytes[this.#at] ?? 0) << 8) | (this.#bytes[this.#at + 1] ?? 0);
    if (length < 2 || this.#at + length > this.#bytes.length)
      throw new JpegDamage("segment runs past the end");
    const segment = this.#bytes.subarray(this.#at + 2, this.#at + length);
    this.#at += length;
    return segment;
  }

  #readMetadata(marker: number, segment: Uint8Array): void {
    if (marker === 0xdb) this.#readQuantizationTables(segment);
    else if (marker === 0xc4) this.#readHuffmanTables(segment);
    else if (marker === 0xdd) this.#restartInterval = ((segment[0] ?? 0) << 8) | (segment[1] ?? 0);
    else if (marker === 0xe0 && startsWithAscii(segment, "JFIF\0")) this.#readJfif(segment);
    else if (marker === 0xee && startsWithAscii(segment, "Adobe") && segment.length >= 12)
      this.#adobeTransform = segment[11] ?? 0;
    else if (marker === 0xc0 || marker === 0xc1 || marker === 0xc2)
      this.#readFrameHeader(segment, marker === 0xc2);
    // Lossless, hierarchical and arithmetic-coded frames are unsupported; no printer accepts them either.
    else if (marker > 0xc2 && marker <= 0xcf && marker !== 0xc8 && marker !== 0xcc)
      throw new JpegDamage("frame type", true);
  }

  #readQuantizationTables(segment: Uint8Array): void {
    for (let at = 0; at < segment.length;) {
      const spec = segment[at++] ?? 0;
      const wide = spec >> 4 !== 0;
      if (at + (wide ? 128 : 64) > segment.length) throw new JpegDamage("quantization table");
      const table = new Uint16Array(64);
      for (let i = 0; i < 64; i++) {
        table[i] = wide ? ((segment[at] ?? 0) << 8) | (segment[at + 1] ?? 0) : (segment[at] ?? 0);
        at += wide ? 2 : 1;
      }
      this.#quantization[spec & 3] = table;
    }
  }

  #readHuffmanTables(segment: Uint8Array): void {
    for (let at = 0; at + 17 <= segment.length;) {
      const spec = segment[at] ?? 0;
      const counts = segment.subarray(at + 1, at + 17);
      const total = counts.reduce((sum, count) => sum + count, 0);
      if (at + 17 + total > segment.length) throw new JpegDamage("huffman table");
      const table = buildHuffmanTable(counts, segment.subarray(at + 17, at + 17 + total));
      (spec >> 4 === 0 ? this.#dc : this.#ac)[spec & 3] = table;
      at += 17 + total;
    }
  }

  #readJfif(segment: Uint8Array): void {
    const unit = segment[7] ?? 0;
    const x = ((segment[8] ?? 0) << 8) | (segment[9] ?? 0);
    const y = ((segment[10] ?? 0) << 8) | (segment[11] ?? 0);
    const perInch = unit === 1 ? 1 : unit === 2 ? 2.54 : 0;
    if (perInch > 0 && x > 0 && y > 0) this.#density = { x: x * perInch, y: y * perInch };
  }

  #readFrameHeader(segment: Uint8Array, progressive: boolean): void {
    if (this.#frame) throw new JpegDamage("second frame");
    const [precision = 0, h1 = 0, h0 = 0, w1 = 0, w0 = 0, count = 0] = segment;
    if (precision !== 8) throw new JpegDamage("precision", true);
    const height = (h1 << 8) | h0;
    const width = (w1 << 8) | w0;
    if (segment.length < 6 + count * 3 || count === 0 || count > 4 || width === 0 || height === 0)
      throw new JpegDamage("frame header");
    if (width * height > maxJpegPixels) {
      this.#refusal = refuse("document-too-large", { megapixels: maxJpegPixels / 1e6 });
      return;
    }
    const declared = Array.from({ length: count }, (_, i) => ({
      id: segment[6 + i * 3] ?? 0,
      h: (segment[7 + i * 3] ?? 0) >> 4,
      v: (segment[7 + i * 3] ?? 0) & 15,
      table: (segment[8 + i * 3] ?? 0) & 3,
    }));
    if (declared.some(({ h, v }) => h < 1 || h > 4 || v < 1 || v > 4)) throw new JpegDamage("sampling");
    this.#frame = {
      width,
      height,
      progressive,
      components: createJpegPlanes(width, height, progressive, declared, this.#grid(width, height)),
    };
  }

  /** The picture's size in pixels when fitted to A4 at the inspection resolution. It is never scaled up. */
  #grid(width: number, height: number): { width: number; height: number } {
    const { dpi } = this.#rule;
    const portrait = width <= height;
    const across = (portrait ? paperInches.short : paperInches.long) * dpi;
    const down = (portrait ? paperInches.long : paperInches.short) * dpi;
    const scale = Math.min(1, Math.min(across / width, down / height));
    return { width: Math.max(1, Math.round(width * scale)), height: Math.max(1, Math.round(height * scale)) };
  }

  #readScan(header: Uint8Array): void {
    const frame = this.#frame;
    if (frame === undefined) throw new JpegDamage("scan before frame");
    const count = header[0] ?? 0;
    if (count < 1 || count > 4 || header.length < 4 + count * 2) throw new JpegDamage("scan header");
    const chosen = Array.from({ length: count }, (_, i) => {
      const component = frame.components.find(({ id }) => id === header[1 + i * 2]);
      if (component === undefined) throw new JpegDamage("scan of an unknown component");
      const tables = header[2 + i * 2] ?? 0;
      component.quantization ??= this.#quantization[component.table];
      return { component, dc: this.#dc[(tables >> 4) & 3], ac: this.#ac[tables & 3] };
    });
    const [from = 0, until = 63, approximation = 0] = header.subarray(1 + count * 2);
    this.#at = createScanDecoder(this.#bytes, this.#at, {
      frame,
      chosen,
      restartInterval: this.#restartInterval,
      from,
      until: frame.progressive ? until : 63,
      high: approximation >> 4,
      low: approximation & 15,
    }).decode();
  }

  #hasColor(frame: Frame): boolean {
    if (frame.components.length < 3) return false;
    const { rgb, width } = this.readPixels();
    return new ColorSurvey(this.#rule, width).addPixels(rgb, width).hasColor();
  }

  /** Gives access to the picture's pixels as RGB, at the inspection resolution. */
  #pixels(frame: Frame): { readonly length: number; at(i: number): readonly [number, number, number] } {
    const planes = frame.components;
    const ids = planes.map(({ id }) => String.fromCharCode(id)).join("");
    const isYCbCr =
      planes.length === 4
        ? this.#adobeTransform === 2
        : this.#adobeTransform === undefined
          ? ids !== "RGB"
          : this.#adobeTransform !== 0;
    const grid = this.#grid(frame.width, frame.height);
    const [a, b, c, k] = planes.map((plane) => plane.downsample(grid, frame.width, frame.height));
    return {
      length: a?.length ?? 0,
      at: (i) => {
        const first = a?.[i] ?? 0;
        if (!b || !c) return [first, first, first];
        const rgb = isYCbCr
          ? yCbCrToRgb(first, b[i] ?? 0, c[i] ?? 0)
          : ([first, b[i] ?? 0, c[i] ?? 0] as const);
        if (!k) return rgb;
        // Adobe stores CMYK inverted (255 is no ink), so multiplying a colour channel by the black channel
        // gives the brightness directly. Other programs store ink amounts.
        const ink = k[i] ?? 0;
        return this.#adobeTransform === undefined
          ? mapThree(rgb, (v) => ((255 - v) * (255 - ink)) / 255)
          : mapThree(rgb, (v) => (v * ink) / 255);
      },
    };
  }

  #sizeClassOf(frame: Frame): SizeClass {
    if (this.#density === undefined) return usualPaper();
    const statedSize = sizeClass((frame.width / this.#density.x) * 72, (frame.height / this.#density.y) * 72);
    return plausibleSizes.includes(statedSize) ? statedSize : usualPaper();
  }
}

/**
 * The only paper sizes that may be inferred from the dpi that a JPEG states. Cameras always state 72 dpi,
 * which would turn a photo into a poster.
 */
const plausibleSizes: readonly SizeClass[] = ["a5", "letter", "a4", "a3"];

const startsWithAscii = (bytes: Uint8Array, text: string): boolean =>
  [...text].every((char, i) => bytes[i] === char.charCodeAt(0));

const mapThree = (
  [a, b, c]: readonly [number, number, number],
  f: (v: number) => number,
): readonly [number, number, number] => [f(a), f(b), f(c)];

/** Converts YCbCr to RGB (JFIF 1.02 §7). */
const yCbCrToRgb = (y: number, cb: number, cr: number): readonly [number, number, number] => [
  clampToByte(y + 1.402 * (cr - 128)),
  clampToByte(y - 0.344136 * (cb - 128) - 0.714136 * (cr - 128)),
  clampToByte(y + 1.772 * (cb - 128)),
];
