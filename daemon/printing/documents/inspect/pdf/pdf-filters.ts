// Decodes the filters used on PDF content streams (ISO 32000-1 §7.4).
import { constants, inflateRawSync, inflateSync } from "node:zlib";
import { PdfDamage, PdfTooLarge, toLatin1 } from "./pdf-syntax.ts";

type Filter = (bytes: Uint8Array, maxBytes: number) => Uint8Array;

/** The filters by full and abbreviated name. Image filters are not supported. */
const filters: Readonly<Record<string, Filter>> = {
  FlateDecode: decodeFlate,
  Fl: decodeFlate,
  ASCII85Decode: decodeAscii85,
  A85: decodeAscii85,
  ASCIIHexDecode: decodeHex,
  AHx: decodeHex,
  LZWDecode: decodeLzw,
  LZW: decodeLzw,
  RunLengthDecode: decodeRunLength,
  RL: decodeRunLength,
};

/**
 * Decodes a stream through its filters in order. Throws PdfDamage for an unsupported filter, and PdfTooLarge
 * beyond `maxBytes`.
 */
export function decodeStreamFilters(
  bytes: Uint8Array,
  names: readonly string[],
  maxBytes: number,
): Uint8Array {
  return names.reduce((encoded, name) => {
    const filter = filters[name];
    if (filter === undefined) throw new PdfDamage("stream filter");
    return filter(encoded, maxBytes);
  }, bytes);
}

/** Like PDF readers, this ignores the checksum, and so skips the two bytes of the header too. */
function decodeFlate(bytes: Uint8Array, maxBytes: number): Uint8Array {
  return inflate(bytes.subarray(2), maxBytes, inflateRawSync);
}

/** A truncated stream yields what it has instead of failing. */
export function inflate(bytes: Uint8Array, maxBytes: number, unpack = inflateSync): Uint8Array {
  try {
    return unpack(bytes, { maxOutputLength: Math.max(1, maxBytes), finishFlush: constants.Z_SYNC_FLUSH });
  } catch (error) {
    if (error instanceof RangeError) throw new PdfTooLarge("unpacks without end");
    throw new PdfDamage("stream does not unpack");
  }
}

function decodeHex(bytes: Uint8Array): Uint8Array {
  const [digits = ""] = toLatin1(bytes).replace(/\s/g, "").split(">");
  return Buffer.from(digits.length % 2 === 0 ? digits : `${digits}0`, "hex");
}

function decodeAscii85(bytes: Uint8Array): Uint8Array {
  const [text = ""] = toLatin1(bytes).replace(/\s/g, "").split("~");
  const out: number[] = [];
  for (let at = 0; at < text.length;) {
    if (text[at] === "z") {
      out.push(0, 0, 0, 0);
      at += 1;
      continue;
    }
    const group = text.slice(at, at + 5);
    let value = 0;
    for (const digit of group.padEnd(5, "u")) value = value * 85 + digit.charCodeAt(0) - 33;
    for (let i = 0; i < group.length - 1; i++) out.push(Math.floor(value / 256 ** (3 - i)) & 255);
    at += 5;
  }
  return Uint8Array.from(out);
}

/**
 * RunLengthDecode (§7.4.5): a code up to 127 copies that many bytes plus one, a code above 128 repeats one
 * byte, and 128 ends the data.
 */
function decodeRunLength(bytes: Uint8Array, maxBytes: number): Uint8Array {
  const out: number[] = [];
  for (let at = 0; at < bytes.length && bytes[at] !== 128;) {
    const code = bytes[at++] ?? 128;
    if (out.length > maxBytes) throw new PdfTooLarge("unpacks without end");
    if (code < 128) out.push(...bytes.subarray(at, at + code + 1));
    else out.push(...Array(257 - code).fill(bytes[at] ?? 0));
    at += code < 128 ? code + 1 : 1;
  }
  return Uint8Array.from(out);
}

const clearCode = 256;
const endCode = 257;
const firstCode = 258;
const maxCodes = 4096;

/** LZWDecode (§7.4.4.2), assuming the default that code lengths grow one code early. */
function decodeLzw(bytes: Uint8Array, maxBytes: number): Uint8Array {
  const out: number[] = [];
  let words: number[][] = [];
  let width: number = 9;
  let bitBuffer: number = 0;
  let bits: number = 0;
  let last: number[] | undefined;
  for (const byte of bytes) {
    bitBuffer = ((bitBuffer << 8) | byte) & 0xff_ffff;
    bits += 8;
    if (bits < width) continue;
    bits -= width;
    const code = (bitBuffer >> bits) & ((1 << width) - 1);
    if (code === endCode) break;
    if (code === clearCode) {
      words = [];
      width = 9;
      last = undefined;
      continue;
    }
    const known = code < clearCode ? [code] : words[code - firstCode];
    const word: number[] | undefined = known ?? (last && [...last, last[0] as number]);
    if (!word) throw new PdfDamage("stream does not unpack");
    for (const each of word) out.push(each);
    if (out.length > maxBytes) throw new PdfTooLarge("unpacks without end");
    if (last && words.length + firstCode < maxCodes) words.push([...last, word[0] as number]);
    last = word;
    width = Math.min(12, Math.max(9, (words.length + firstCode + 1).toString(2).length));
  }
  return Uint8Array.from(out);
}
