// Finds out why LibreOffice cannot open an office document: it has a password, or is cut short. LibreOffice
// itself reports these cases in the same way as a lack of memory.
import type { DocumentCode } from "#domain/refusal.ts";
import type { CompoundFile } from "./compound-file.ts";
import { readXlsRecords } from "./excel-printing.ts";
import type { OfficeFile } from "./office-file.ts";
import type { OfficePackage } from "./office-package.ts";

/**
 * The entries that rights management adds to a binary and to an XML document ([MS-OFFCRYPTO] §2.2). Beside them
 * may stand a readable page that only says that the document is protected.
 */
const rightsEntries = ["\tDRMContent", "\tDRMDataSpace", "DRMEncryptedDataSpace", "DRMEncryptedTransform"];

/** Finds what keeps a document from printing, without starting LibreOffice. */
export function detectOfficeFlaw(
  { streams, parts }: OfficeFile,
  lacksMath = false,
): DocumentCode | undefined {
  if (rightsEntries.some((name) => streams.names.includes(name))) return "document-protected";
  // The manifest of an OpenDocument file describes its encryption (ODF 1.3 part 2 §4.4).
  if (/<(?:\w+:)?encryption-data\b/.test(parts.read("META-INF/manifest.xml")) || isLocked(streams))
    return "document-locked";
  // Without Math, LibreOffice leaves equations out and reports nothing.
  return lacksMath && hasEquations(parts) ? "document-format-not-supported" : undefined;
}

/** Says whether a Word document has equations. Its table of fonts names theirs, wherever they stand. */
const hasEquations = (parts: OfficePackage): boolean =>
  ["word/fontTable.xml", "word/document.xml"].some((name) =>
    /:oMath\b|"Cambria Math"/.test(parts.read(name)),
  );

/**
 * Says whether a document names a picture that lies outside it, in Office Open XML or in OpenDocument. Such a picture
 * prints as a gap. RTF and the old binary formats are not searched, so their gaps raise no notice.
 */
export const hasLinkedPicture = (parts: OfficePackage): boolean =>
  parts
    .list(/^(?:content|(?:word|ppt\/slides|xl\/drawings)\/\w+)\.xml$/)
    .some((name) => linkedPicture.test(parts.read(name)));

const linkedPicture =
  /<a:blip (?![^<>]*r:embed="\w)[^<>]*r:link="\w|<draw:image [^<>]*xlink:href="(?:\w+:|\.\.|\/)/;

/** Matches a stream or part that an office document has. An Outlook mail or an installer has none. */
const mainContent = /^(?:WordDocument|Workbook|Book|PowerPoint Document|content\.xml)$|^(?:word|xl|ppt)\//;

/** Picks the refusal for the case that LibreOffice fails to convert a document. */
export function diagnoseOfficeFailure({ streams, parts, text }: OfficeFile): DocumentCode {
  if (text.startsWith("PK")) return "document-damaged"; // an archive that does not open
  const isOffice = text || [...streams.names, ...parts.list()].some((name) => mainContent.test(name));
  return isOffice ? "document-unreadable" : "document-format-not-supported";
}

function isLocked(file: CompoundFile): boolean {
  // Since Office 2007, a password-protected document is an encrypted archive inside a compound file
  // ([MS-OFFCRYPTO] §2.3.4.4).
  if (file.names.includes("EncryptedPackage")) return true;
  const word = file.read("WordDocument");
  // the fEncrypted bit ([MS-DOC] §2.5.2)
  if (word.length >= 12 && (word.readUInt16LE(10) & 0x100) !== 0) return true;
  // PowerPoint marks encryption in headerToken ([MS-PPT] §2.3.2).
  const slides = file.read("Current User");
  if (slides.length >= 16 && slides.readUInt32LE(12) === 0xf3d1c4df) return true;
  // Excel has the record FilePass, and never encrypts the type of a record ([MS-XLS] §2.4.117).
  return ["Workbook", "Book"].some((name) => readXlsRecords(file.read(name)).some(([type]) => type === 0x2f));
}
