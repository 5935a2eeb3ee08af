// Finds out why LibreOffice cannot open an office document: it has a password, or is damaged. LibreOffice itself reports both alike.
import type { DocumentFormat } from "../../../domain/document.ts";
import type { RefusalCode } from "../../../domain/refusal.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import { isLockedArchive, officeFormat } from "../office-archive.ts";
import { type CompoundFile, openCompoundFile } from "./compound-file.ts";

/** Says whether a document is locked, in the formats until 2003 and in those since, without starting LibreOffice. */
export function isLockedOffice(document: HeldDocument): boolean {
  const file = openCompoundFile(document);
  return file !== undefined && isLocked(file);
}

/** Refusal for a document that LibreOffice did not convert. `reads`: whether its part for a format is installed. */
export function flawOfOffice(
  document: HeldDocument,
  reads: (format: DocumentFormat) => boolean,
): RefusalCode {
  const file = openCompoundFile(document);
  if (file) {
    const like = streams.find(([name]) => file.names.includes(name))?.[1];
    // Without such a stream it is a mail of Outlook's, or an installer.
    return like !== undefined && reads(like) ? "document-damaged" : "document-format-not-supported";
  }
  const bytes = document.slice(0, document.length);
  if (Buffer.from(bytes.subarray(0, 2)).toString("latin1") !== "PK") return "document-damaged";
  if (isLockedArchive(bytes)) return "document-locked";
  return officeFormat(bytes) === undefined ? "document-format-not-supported" : "document-damaged";
}

/** The main stream of each kind, and the format of today that the same part of LibreOffice reads. */
const streams = [
  ["WordDocument", "application/vnd.oasis.opendocument.text"],
  ["Workbook", "application/vnd.oasis.opendocument.spreadsheet"],
  ["Book", "application/vnd.oasis.opendocument.spreadsheet"],
  ["PowerPoint Document", "application/vnd.oasis.opendocument.presentation"],
] as const satisfies readonly (readonly [string, DocumentFormat])[];

function isLocked(file: CompoundFile): boolean {
  // Since 2007 a document with a password is an archive in a file of the older kind ([MS-OFFCRYPTO] §2.3.4.4).
  if (file.names.includes("EncryptedPackage")) return true;
  const word = file.read("WordDocument", 12);
  if (word.length === 12 && (word.readUInt16LE(10) & 0x100) !== 0) return true; // [MS-DOC] §2.5.2, fEncrypted
  // [MS-PPT] §2.3.2, headerToken
  const slides = file.read("Current User", 16);
  if (slides.length === 16 && slides.readUInt32LE(12) === 0xf3d1c4df) return true;
  return ["Workbook", "Book"].some((name) => hasFilePass(file.read(name, 4096)));
}

/** [MS-XLS] §2.4.117: among the first records, whose heads are never encrypted. */
function hasFilePass(table: Buffer): boolean {
  const filePass = 0x2f;
  for (let at = 0; at + 4 <= table.length; at += 4 + table.readUInt16LE(at + 2))
    if (table.readUInt16LE(at) === filePass) return true;
  return false;
}
