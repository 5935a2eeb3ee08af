// Undoes the filters that the instructions of a PDF page come with (ISO 32000-1 §7.4).
import { inflateSync } from "node:zlib";
import { PdfDamage, PdfTooLarge } from "./pdf-syntax.ts";

type Filter = (bytes: Uint8Array, mostBytes: number) => Uint8Array;

/** Filters by their names, the short ones too. Pictures have others. */
const filters: Readonly<Record<string, Filter>> = {
  FlateDecode: inflate,
  Fl: inflate,
  ASCII85Decode: fromAscii85,
  A85: fromAscii85,
  ASCIIHexDecode: fromHex,
  AHx: fromHex,
  LZWDecode: fromLzw,
  LZW: fromLzw,
  RunLengthDecode: fromRuns,
  RL: fromRuns,
};

/** Decodes a stream by its filters in turn. Throws PdfDamage for a filter that instructions do not have, PdfTooLarge beyond `mostBytes`. */
export function unfiltered(bytes: Uint8Array, names: readonly string[], mostBytes: number): Uint8Array {
  return names.reduce((encoded, name) => {
    const filter = filters[name];
    if (filter === undefined) throw new PdfDamage("stream filter");
    return filter(encoded, mostBytes);
  }, bytes);
}

/** Z_SYNC_FLUSH: a stream cut short gives what it has. */
const cutShort = 2;

function inflate(bytes: Uint8Array, mostBytes: number): Uint8Array {
  try {
    return inflateSync(bytes, { maxOutputLength: Math.max(1, mostBytes), finishFlush: cutShort });
  } catch (error) {
    if (error instanceof RangeError) throw new PdfTooLarge("unpacks without end");
    throw new PdfDamage("stream does not unpack");
  }
}

function fromHex(bytes: Uint8Array): Uint8Array {
  const [digits = ""] = Buffer.from(bytes).toString("latin1").replace(/\s/g, "").split(">");
  return Buffer.from(digits.length % 2 === 0 ? digits : `${digits}0`, "hex");
}

function fromAscii85(bytes: Uint8Array): Uint8Array {
  const [text = ""] = Buffer.from(bytes).toString("latin1").replace(/\s/g, "").split("~");
  const out: number[] = [];
  for (let at = 0; at < text.length; ) {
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

/** §7.4.5: up to 127 so many bytes and one follow, above 128 one byte is repeated, 128 is the end. */
function fromRuns(bytes: Uint8Array, mostBytes: number): Uint8Array {
  const out: number[] = [];
  for (let at = 0; at < bytes.length && bytes[at] !== 128; ) {
    const code = bytes[at++] ?? 128;
    if (out.length > mostBytes) throw new PdfTooLarge("unpacks without end");
    if (code < 128) out.push(...bytes.subarray(at, at + code + 1));
    else out.push(...Array(257 - code).fill(bytes[at] ?? 0));
    at += code < 128 ? code + 1 : 1;
  }
  return Uint8Array.from(out);
}

const clear = 256;
const end = 257;
const firstCode = 258;
const mostCodes = 4096;

/** §7.4.4.2, codes growing one early, as they do unless a document says otherwise. */
function fromLzw(bytes: Uint8Array, mostBytes: number): Uint8Array {
  const out: number[] = [];
  let words: number[][] = [];
  let width: number = 9;
  let held: number = 0;
  let bits: number = 0;
  let last: number[] | undefined;
  for (const byte of bytes) {
    held = ((held << 8) | byte) & 0xff_ffff;
    bits += 8;
    if (bits < width) continue;
    bits -= width;
    const code = (held >> bits) & ((1 << width) - 1);
    if (code === end) break;
    if (code === clear) {
      words = [];
      width = 9;
      last = undefined;
      continue;
    }
    const known = code < clear ? [code] : words[code - firstCode];
    const word: number[] | undefined = known ?? (last && [...last, last[0] as number]);
    if (!word) throw new PdfDamage("stream does not unpack");
    for (const each of word) out.push(each);
    if (out.length > mostBytes) throw new PdfTooLarge("unpacks without end");
    if (last && words.length + firstCode < mostCodes) words.push([...last, word[0] as number]);
    last = word;
    width = Math.min(12, Math.max(9, (words.length + firstCode + 1).toString(2).length));
  }
  return Uint8Array.from(out);
}
