// Makes LibreOffice export what Word would print: its fields, and its blank pages before sections.
import type { CompoundFile } from "./compound-file.ts";
import type { OfficeFile } from "./office-file.ts";
import type { OfficePackage } from "./office-package.ts";

/**
 * LibreOffice replaces a reference whose bookmark is gone with an error. It shows the stored result of a field whose
 * name it does not know.
 */
export function prepareWordFields(document: OfficePackage): void {
  for (const name of document.list(/^word\/(?:document|header|footer|footnotes|endnotes)\d*\.xml$/))
    document.edit(name, (xml) => xml.replace(referenceField, "$1STORED"));
}

const referenceField = /(<w:instrText\b[^<>]*>\s*|\bw:instr="\s*)REF\b/gi;

// LibreOffice inserts a blank page wherever a page's number does not suit its side, as after a cover when the numbers
// start again at 1. Word does so only if a section begins on an odd or even page, or if odd and even pages differ.

export const wordPrintsBlankPages = ({ parts, streams, text }: OfficeFile): boolean =>
  /<w:(?:evenAndOddHeaders|mirrorMargins)\b(?![^<>]*"(?:0|false|off)")/.test(
    parts.read("word/settings.xml"),
  ) ||
  /<w:type w:val="(?:odd|even)Page"/.test(parts.read("word/document.xml")) ||
  /\\(?:sbkodd|sbkeven|facingp|margmirror)/.test(text) ||
  hasSidedSection(streams);

/** The property sprmSBkc with the values for an even and an odd page ([MS-DOC] §2.6.4). */
const sidedSectionBreaks = [Buffer.of(0x09, 0x30, 3), Buffer.of(0x09, 0x30, 4)];

/** Searches the properties of each section, which the table PlcfSed locates ([MS-DOC] §2.8.26). */
function hasSidedSection(file: CompoundFile): boolean {
  const main = file.read("WordDocument");
  if (main.length === 0) return false;
  const [from, length] = [main.readUInt32LE(0xca), main.readUInt32LE(0xce)];
  const table = file.read(main.readUInt16LE(10) & 0x200 ? "1Table" : "0Table").subarray(0, from + length);
  const sections = Math.floor((length - 4) / 16);
  for (let at = from + 4 * (sections + 1); at + 12 <= table.length; at += 12) {
    const start = table.readInt32LE(at + 2);
    if (start < 0) continue;
    const properties = main.subarray(start + 2, start + 2 + main.readUInt16LE(start));
    if (sidedSectionBreaks.some((property) => properties.includes(property))) return true;
  }
  return false;
}
