// Makes LibreOffice export what Word would print: its fields, and its blank pages before sections.
import type { CompoundFile } from "./compound-file.ts";
import { escapeXml, type OfficePackage } from "./office-package.ts";

/** Matches the name of a field, at the start of its instruction. */
const matchFields = (names: string): RegExp =>
  new RegExp(`(<w:instrText\\b[^<>]*>\\s*|\\bw:instr="\\s*)(?:${names})\\b`, "gi");

/** LibreOffice shows the stored result of a field whose name it does not know. */
const keepResults = (xml: string, names: string): string => xml.replace(matchFields(names), "$1STORED");

const fileNameField = new RegExp(
  `${matchFields("FILENAME").source}[^]*?(?:w:fldCharType="end"|</w:fldSimple>)`,
  "gi",
);

/** Replaces the stored name, which is that of the field's last update. A stored path is kept: the box knows none. */
const fillFileName = (xml: string, title: string): string =>
  xml.replace(fileNameField, (field) => {
    if (/\\p/i.test(field) || !/\.do[ct][xm]?$/i.test(title)) return field;
    const texts = [escapeXml(title)];
    return field.replace(/(<w:t(?:\s[^<>]*)?>)[^<]*/g, (_, start) => start + (texts.pop() ?? ""));
  });

/**
 * When it prints, Word updates the date of printing and the fields of headers and footers. LibreOffice keeps the date
 * of the last print, names its temporary file, and replaces a reference whose bookmark is gone with an error.
 */
export function prepareWordFields(document: OfficePackage, title: string): void {
  for (const name of document.list(/^word\/(?:document|header|footer|footnotes|endnotes)\d*\.xml$/))
    document.edit(name, (original) => {
      const xml = original.replace(matchFields("PRINTDATE"), "$1DATE");
      return /header|footer/.test(name)
        ? keepResults(fillFileName(xml, title), "FILENAME")
        : keepResults(xml, "FILENAME|REF");
    });
}

// LibreOffice inserts a blank page wherever a page's number does not suit its side, as after a cover when the numbers
// start again at 1. Word does so only if a section begins on an odd or even page, or if odd and even pages differ.

export const wordPrintsBlankPages = (document: OfficePackage): boolean =>
  /<w:(?:evenAndOddHeaders|mirrorMargins)\b(?![^<>]*"(?:0|false|off)")/.test(
    document.read("word/settings.xml"),
  ) || /<w:type w:val="(?:odd|even)Page"/.test(document.read("word/document.xml"));

export const rtfPrintsBlankPages = (bytes: Uint8Array): boolean => {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return ["\\sbkodd", "\\sbkeven", "\\facingp", "\\margmirror"].some((word) => text.includes(word));
};

/** The property sprmSBkc with the values for an even and an odd page ([MS-DOC] §2.6.4). */
const sidedSectionBreaks = [Buffer.of(0x09, 0x30, 3), Buffer.of(0x09, 0x30, 4)];

/** Searches the properties of each section, which the table PlcfSed locates ([MS-DOC] §2.8.26). */
export function binaryWordPrintsBlankPages(file: CompoundFile, maxBytes: number): boolean {
  const main = file.read("WordDocument", maxBytes);
  if (main.length === 0) return false;
  const [from, length] = [main.readUInt32LE(0xca), main.readUInt32LE(0xce)];
  const table = file.read(main.readUInt16LE(10) & 0x200 ? "1Table" : "0Table", from + length);
  const sections = Math.floor((length - 4) / 16);
  for (let at = from + 4 * (sections + 1); at + 12 <= table.length; at += 12) {
    const start = table.readInt32LE(at + 2);
    if (start < 0) continue;
    const properties = main.subarray(start + 2, start + 2 + main.readUInt16LE(start));
    if (sidedSectionBreaks.some((property) => properties.includes(property))) return true;
  }
  return false;
}
