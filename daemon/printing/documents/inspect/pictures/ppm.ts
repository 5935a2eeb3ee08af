// Reads the stream of binary PPM images (netpbm P6, 8 bits) that pdftoppm writes, one per page, and counts
// their coloured pixels.
import type { ColorRule } from "../inspection-limits.ts";

export interface PpmPicture {
  readonly width: number;
  readonly height: number;
  readonly color: boolean;
  readonly isBlank: boolean;
}

const whiteBytes = Buffer.alloc(64 * 1024, 255);

/**
 * Says whether all bytes are 255. Uses a native buffer comparison, which on most pages stops at the first
 * line of text.
 */
export function isAllWhite(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length; at += whiteBytes.length) {
    const piece = bytes.subarray(at, at + whiteBytes.length);
    if (whiteBytes.compare(piece, 0, piece.length, 0, piece.length) !== 0) return false;
  }
  return true;
}

export interface PpmReader {
  /** Adds a chunk. Returns false if the input is not PPM, or has more or larger pictures than allowed. */
  push(chunk: Uint8Array): boolean;
  readonly pictures: readonly PpmPicture[];
  /** True if the input so far ends exactly after a picture. */
  readonly complete: boolean;
}

/** Room for a header such as "P6 99999 99999 255 ", with some to spare. */
const maxHeaderLength = 64;

/**
 * Creates a reader that notes each picture's size, and whether it is coloured or blank, without keeping its
 * pixels.
 */
export function createPpmReader(rule: ColorRule, limits: { pictures: number; pixels: number }): PpmReader {
  const pictures: PpmPicture[] = [];
  let header = "";
  let size: { width: number; height: number } | undefined;
  let bytesLeft = 0; // bytes of this picture still to come
  let phase = 0; // bytes of the current pixel already seen
  let first = 0;
  let second = 0;
  let coloured = 0;
  let isBlank = true;

  const countColoured = (bytes: Uint8Array, from: number, until: number): void => {
    const { colorThreshold, colorPixels } = rule;
    let at = from;
    // First finish the pixel that the previous chunk cut off.
    for (; phase > 0 && at < until; at++) {
      const byte = bytes[at] ?? 0;
      if (phase === 1) second = byte;
      else if (Math.max(first, second, byte) - Math.min(first, second, byte) > colorThreshold) coloured += 1;
      phase = (phase + 1) % 3;
    }
    if (phase > 0) return;
    const whole = until - ((until - at) % 3);
    if (coloured > colorPixels || isAllWhite(bytes.subarray(at, whole))) at = whole;
    for (; at < whole; at += 3) {
      const r = bytes[at] as number;
      const g = bytes[at + 1] as number;
      const b = bytes[at + 2] as number;
      if (r === g && g === b) continue;
      const rg = r - g;
      const gb = g - b;
      const rb = rg + gb;
      if (
        rg > colorThreshold ||
        -rg > colorThreshold ||
        gb > colorThreshold ||
        -gb > colorThreshold ||
        rb > colorThreshold ||
        -rb > colorThreshold
      ) {
        if (++coloured > colorPixels) at = whole - 3;
      }
    }
    phase = until - whole;
    if (phase > 0) first = bytes[whole] ?? 0;
    if (phase > 1) second = bytes[whole + 1] ?? 0;
  };

  /**
   * Reads header bytes, up to the single white space before the pixels. Returns the new offset, or false if
   * the header is invalid or over the limits.
   */
  const readHeader = (bytes: Uint8Array, from: number): number | false => {
    let at = from;
    while (at < bytes.length) {
      header += String.fromCharCode(bytes[at++] ?? 0);
      const match = /^P6\s+(\d{1,6})\s+(\d{1,6})\s+255\s$/.exec(header);
      if (match) {
        size = { width: Number(match[1]), height: Number(match[2]) };
        bytesLeft = size.width * size.height * 3;
        phase = 0;
        coloured = 0;
        isBlank = true;
        header = "";
        return bytesLeft > 0 && bytesLeft <= limits.pixels * 3 && pictures.length < limits.pictures
          ? at
          : false;
      }
      if (header.length > maxHeaderLength) return false;
    }
    return at;
  };

  return {
    push(chunk) {
      let at = 0;
      while (at < chunk.length) {
        if (size === undefined) {
          const next = readHeader(chunk, at);
          if (next === false) return false;
          at = next;
          continue;
        }
        const until = Math.min(chunk.length, at + bytesLeft);
        countColoured(chunk, at, until);
        isBlank &&= isAllWhite(chunk.subarray(at, until));
        bytesLeft -= until - at;
        at = until;
        if (bytesLeft > 0) continue;
        pictures.push({ ...size, color: coloured > rule.colorPixels, isBlank });
        size = undefined;
      }
      return true;
    },
    pictures,
    get complete() {
      return size === undefined && header === "";
    },
  };
}
