// Finds out why LibreOffice cannot open an office document: it has a password, or is cut short. LibreOffice
// itself reports these cases in the same way as a lack of memory.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { DocumentCode } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { detectOfficeFormat, hasEntryText, isLockedArchive } from "#printing/documents/office-archive.ts";
import { type CompoundFile, openCompoundFile } from "./compound-file.ts";

/**
 * The entries that rights management adds to a binary and to an XML document ([MS-OFFCRYPTO] §2.2). Beside them
 * may stand a readable page that only says that the document is protected.
 */
const rightsEntries = ["\tDRMContent", "\tDRMDataSpace", "DRMEncryptedDataSpace", "DRMEncryptedTransform"];

/** Finds a password or rights management on a binary or XML Office document, without starting LibreOffice. */
export function detectOfficeProtection(document: HeldDocument): DocumentCode | undefined {
  const file = openCompoundFile(document);
  if (file === undefined) return undefined;
  if (rightsEntries.some((name) => file.names.includes(name))) return "document-protected";
  return isLocked(file) ? "document-locked" : undefined;
}

/** Says whether a Word document has equations. A long text is not unpacked, but its table of fonts names theirs. */
export const hasEquations = (archive: Uint8Array): boolean =>
  hasEntryText(archive, /^word\/(?:document|fontTable)\.xml$/, /:oMath\b|"Cambria Math"/);

/** Says whether a document names a picture that lies outside it, in Office Open XML or in OpenDocument. */
export const hasLinkedPicture = (archive: Uint8Array): boolean =>
  hasEntryText(
    archive,
    /^(?:content|(?:word|ppt\/slides|xl\/drawings)\/\w+)\.xml$/,
    /<a:blip (?![^<>]*r:embed="\w)[^<>]*r:link="\w|<draw:image [^<>]*xlink:href="(?:\w+:|\.\.|\/)/,
  );

/**
 * Picks the refusal for a document that LibreOffice failed to convert. `canRead` says whether the LibreOffice
 * component for a format is installed.
 */
export function diagnoseOfficeFailure(
  document: HeldDocument,
  canRead: (format: DocumentFormat) => boolean,
): DocumentCode {
  const file = openCompoundFile(document);
  if (file) {
    const modernFormat = mainStreams.find(([name]) => file.names.includes(name))?.[1];
    // A compound file without the main stream of an Office format is something else, such as an Outlook mail
    // or an installer.
    return modernFormat !== undefined && canRead(modernFormat)
      ? "document-unreadable"
      : "document-format-not-supported";
  }
  const bytes = document.slice(0, document.length);
  if (Buffer.from(bytes.subarray(0, 2)).toString("latin1") !== "PK") return "document-unreadable";
  if (isLockedArchive(bytes)) return "document-locked";
  if (detectOfficeFormat(bytes) === undefined) return "document-format-not-supported";
  const hasDirectory = Buffer.from(bytes.subarray(-maxZipEndBytes)).includes("PK\x05\x06");
  return hasDirectory ? "document-unreadable" : "document-damaged";
}

/** The record that ends a ZIP archive, with the longest comment. */
const maxZipEndBytes = 22 + 65_535;

/**
 * The name of the main stream in each old binary Office format, such as .doc or .xls. Each is paired with a
 * modern format that the same LibreOffice component reads, to check whether that component is installed.
 */
const mainStreams = [
  ["WordDocument", "application/vnd.oasis.opendocument.text"],
  ["Workbook", "application/vnd.oasis.opendocument.spreadsheet"],
  ["Book", "application/vnd.oasis.opendocument.spreadsheet"],
  ["PowerPoint Document", "application/vnd.oasis.opendocument.presentation"],
] as const satisfies readonly (readonly [string, DocumentFormat])[];

function isLocked(file: CompoundFile): boolean {
  // Since Office 2007, a password-protected document is an encrypted archive inside a compound file
  // ([MS-OFFCRYPTO] §2.3.4.4).
  if (file.names.includes("EncryptedPackage")) return true;
  const word = file.read("WordDocument", 12);
  // the fEncrypted bit ([MS-DOC] §2.5.2)
  if (word.length === 12 && (word.readUInt16LE(10) & 0x100) !== 0) return true;
  // PowerPoint marks encryption in headerToken ([MS-PPT] §2.3.2).
  const slides = file.read("Current User", 16);
  if (slides.length === 16 && slides.readUInt32LE(12) === 0xf3d1c4df) return true;
  return ["Workbook", "Book"].some((name) => hasFilePass(file.read(name, 4096)));
}

/**
 * Looks for Excel's FilePass record, which marks encryption ([MS-XLS] §2.4.117). It is among the first
 * records, and record headers are never encrypted.
 */
function hasFilePass(table: Buffer): boolean {
  const filePass = 0x2f;
  for (let at = 0; at + 4 <= table.length; at += 4 + table.readUInt16LE(at + 2))
    if (table.readUInt16LE(at) === filePass) return true;
  return false;
}
