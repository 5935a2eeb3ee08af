// Decodes text files of any encoding: by their mark, by their bytes, or by the language that results.
import { isUtf8 } from "node:buffer";

const western = "windows-1252";

/** The encoding a mark names, or that of 16-bit letters by their zeros: every space and line end has one. */
export function wideEncoding(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  const looked = Math.min(bytes.length, evidenceBytes) & ~1;
  const zeros = [0, 0];
  for (let at = 0; at < looked; at++) if (bytes[at] === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  if (Math.min(even, odd) > 0 || Math.max(even, odd) * oneZeroIn * 2 < looked) return undefined;
  return odd > 0 ? "utf-16le" : even > 0 ? "utf-16be" : undefined;
}

/** Least share of zeros in text whose letters have two bytes: one in so many. */
const oneZeroIn = 12;

/** Decodes a text file: as UTF-16, as UTF-8, also with stray bytes, or in the older encoding that fits best. */
export async function decodeText(bytes: Uint8Array): Promise<string> {
  const wide = wideEncoding(bytes);
  if (wide) return new TextDecoder(wide).decode(bytes);
  if (isUtf8(bytes)) return new TextDecoder().decode(bytes);
  const { text, whole, stray } = decodeMixed(bytes);
  return whole > stray ? text : decodeAs(await legacyEncoding(bytes), bytes);
}

/**
 * UTF-8 in which some bytes are none, as after pasting files together: each of them is one Western letter. `whole`: letters of several bytes, which other
 * encodings make by accident only.
 */
function decodeMixed(bytes: Uint8Array): {
  readonly text: string;
  readonly whole: number;
  readonly stray: number;
} {
  const parts: string[] = [];
  const counts = { whole: 0, stray: 0 };
  let from = 0;
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  for (let at = 0; at < bytes.length; ) {
    const length = letterBytes(bytes, at);
    if (length > 1) counts.whole++;
    if (length > 0) {
      at += length;
      continue;
    }
    counts.stray++;
    if (counts.stray > counts.whole + mostStrayAhead) break;
    parts.push(decoder.decode(bytes.subarray(from, at)), decodeAs(western, bytes.subarray(at, at + 1)));
    from = ++at;
  }
  parts.push(decoder.decode(bytes.subarray(from)));
  return { text: parts.join("").replace(/^\ufeff/, ""), ...counts };
}

/** A text in another encoding is given up here soon, not after a string for each of its letters. */
const mostStrayAhead = 1_000;

/** Number of bytes of the UTF-8 letter at this place; 0: there is none. */
function letterBytes(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? 0;
  if (first < 0x80) return 1;
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  return isUtf8(bytes.subarray(at, at + length)) && at + length <= bytes.length ? length : 0;
}

/** Encodings of one byte, or of two in East Asia, by the name under which they are found; `latin`: they differ in accented letters only; `old`: of DOS and Macs. */
const encodings: Readonly<
  Record<string, { readonly name: string; readonly latin?: true; readonly old?: true }>
> = {
  "Windows-1252": { name: western, latin: true },
  "Windows-1250": { name: "windows-1250", latin: true },
  "Windows-1254": { name: "windows-1254", latin: true },
  "Windows-1257": { name: "windows-1257", latin: true },
  "ISO-8859-2": { name: "iso-8859-2", latin: true },
  MacRoman: { name: "macintosh", latin: true, old: true },
  cp850: { name: "cp850", latin: true, old: true },
  cp852: { name: "cp852", latin: true, old: true },
  "Windows-1251": { name: "windows-1251" },
  "Windows-1253": { name: "windows-1253" },
  "Windows-1255": { name: "windows-1255" },
  "Windows-1256": { name: "windows-1256" },
  "KOI8-R": { name: "koi8-r" },
  IBM866: { name: "ibm866" },
  CP932: { name: "shift_jis" },
  "EUC-JP": { name: "euc-jp" },
  GB18030: { name: "gb18030" },
  Big5: { name: "big5" },
  CP949: { name: "euc-kr" },
};

/** Enough to know a language by. */
const evidenceBytes = 64 * 1024;

/** Western letters are the most common by far: another encoding is taken only where its text is so much more of a language. */
const clearly = 1.5;

/** Signs within words: accented letters of DOS and old Macs look like that in the Western encoding. */
const signInWord = /\p{L}[\x81\x8d\x8f\x90\x9d‚ƒ„…†‡ˆ‰‹•˜“”™]\p{L}|\p{Ll}[ŠŒŽŸ]/u;

const order = Object.keys(encodings);
const asWell = 0.99;

async function legacyEncoding(bytes: Uint8Array): Promise<string> {
  const evidence = linesWithLetters(bytes);
  // Accented letters and signs come singly between others; whole words of such bytes are another script.
  const together = evidence.filter((byte, at) => byte >= 0x80 && (evidence[at + 1] ?? 0) >= 0x80).length;
  const isLatin = evidence.filter(isLetter).length >= together;
  const isOld = signInWord.test(decodeAs(western, evidence));
  const possible = Object.entries(encodings).filter(
    ([, { latin, old }]) => (latin || !isLatin) && (isOld || !old),
  );
  const { detectAll } = await import("jschardet");
  const found = detectAll(evidence, { detectEncodings: possible.map(([name]) => name), minimumThreshold: 0 });
  const most = found[0]?.confidence ?? 0;
  // The encoding of Windows comes first in the list, and wins among equals.
  const best = found
    .filter(({ confidence }) => confidence >= most * asWell)
    .toSorted((a, b) => order.indexOf(a.encoding ?? "") - order.indexOf(b.encoding ?? ""))[0];
  const usual = signInWord.test(decodeAs(western, evidence))
    ? 0
    : (found.find(({ encoding }) => encoding === "Windows-1252")?.confidence ?? 0);
  return (best && best.confidence > usual * clearly && encodings[best.encoding ?? ""]?.name) || western;
}

const isLetter = (byte: number): boolean => (byte | 0x20) >= 0x61 && (byte | 0x20) <= 0x7a;

/** The first lines that tell anything: a long list may have its only accents at the end. */
function linesWithLetters(bytes: Uint8Array): Uint8Array {
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const lines: Buffer[] = [];
  for (let at = 0, length = 0; at < all.length && length < evidenceBytes; ) {
    const end = all.indexOf("\n", at) + 1 || all.length;
    const line = all.subarray(at, Math.min(end, at + evidenceBytes));
    if (line.some((byte) => byte >= 0x80)) length += lines[lines.push(line) - 1]?.length ?? 0;
    at = end;
  }
  return Buffer.concat(lines);
}

/** Upper halves of the encodings of DOS, which TextDecoder lacks. */
const dos: Readonly<Record<string, string>> = {
  cp850:
    "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0",
  cp852:
    "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0",
};

function decodeAs(encoding: string, bytes: Uint8Array): string {
  const upper = dos[encoding];
  if (upper === undefined) return new TextDecoder(encoding).decode(bytes);
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
  return text.replaceAll(/[\x80-\xff]/g, (sign) => upper.charAt(sign.charCodeAt(0) - 0x80));
}
