// Finds out whether a PDF from LibreOffice shows an empty box or nothing in place of a character. LibreOffice does not
// report that, so the characters of the PDF are compared with those of the installed fonts.
import { inflateSync } from "node:zlib";
import type { Sandbox } from "#runtime/sandbox.ts";
import { runFontList } from "../text/system-fonts.ts";

/** Leaves out what every font has, what is invisible, and the private codes of symbol fonts such as Wingdings. */
const uncommonCharacter = /[^\0-\u017f\u2010-\u2026€\p{Default_Ignorable_Code_Point}\p{Co}]/gu;
const maxMapBytes = 1024 * 1024;

export function hasMissingGlyph(pdf: Buffer, sandbox: Sandbox): boolean {
  // Before version 7.5, LibreOffice embeds a colour font without its pictures.
  if (pdf.includes("+NotoColorEmoji") && !pdf.includes("/Type3")) return true;
  const characters = new Set(readCharacterMaps(pdf).flatMap(listUncommonCharacters));
  if (characters.size === 0) return false;
  const ranges = listInstalledRanges(sandbox);
  return characters
    .values()
    .some((code) => !ranges.some(([first = 0, last = first]) => first <= code && code <= last));
}

/** Reads the ToUnicode map of each font, which says what text its glyphs stand for (ISO 32000-1 §9.10.3). */
function* readCharacterMaps(pdf: Buffer): Generator<string> {
  const key = "/ToUnicode ";
  for (let at = pdf.indexOf(key); at >= 0; at = pdf.indexOf(key, at + 1)) {
    const number = Number.parseInt(pdf.toString("latin1", at + key.length, at + key.length + 10), 10);
    // A map is written shortly before its font.
    const object = pdf.lastIndexOf(`\n${number} 0 obj`, at);
    if (object < 0) continue;
    const packed = pdf.subarray(pdf.indexOf("stream\n", object) + "stream\n".length);
    try {
      yield inflateSync(packed, { maxOutputLength: maxMapBytes }).toString("latin1");
    } catch {
      // The key was part of a picture or a link.
    }
  }
}

function listUncommonCharacters(map: string): number[] {
  const entries = map.slice(map.indexOf("beginbfchar")).matchAll(/^<\w+> <((?:\w{4})+)>/gm);
  const text = [...entries]
    .map(([, hex = ""]) => Buffer.from(hex, "hex").swap16().toString("utf16le"))
    .join("");
  return (text.match(uncommonCharacter) ?? []).map((character) => character.codePointAt(0) ?? 0);
}

/** Lists the first and last code of each range that some font has. */
function listInstalledRanges(sandbox: Sandbox): number[][] {
  const ranges = new Set(runFontList(sandbox, "%{charset} ").match(/\S+/g));
  return [...ranges].map((range) => range.split("-").map((hex) => Number.parseInt(hex, 16)));
}
