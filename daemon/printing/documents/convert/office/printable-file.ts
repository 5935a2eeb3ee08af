// LibreOffice's export differs from what a document's own program prints. This prepares a file and the settings
// with which the two agree. docs/printing.md lists the differences.
import { detectOfficeFormat } from "#printing/documents/office-archive.ts";
import { openCompoundFile } from "./compound-file.ts";
import { prepareBinaryWorkbook, prepareWorkbook } from "./excel-printing.ts";
import { OfficePackage } from "./office-package.ts";
import type { PrintHabits } from "./office-profile.ts";
import {
  binaryWordPrintsBlankPages,
  dropFieldFolders,
  prepareWordFields,
  rtfPrintsBlankPages,
  wordPrintsBlankPages,
} from "./word-printing.ts";

interface PrintableFile extends PrintHabits {
  readonly bytes: Uint8Array;
  /** Without its extension, LibreOffice takes a binary workbook for a template, and calls it "Untitled". */
  readonly extension?: string;
}

export function preparePrintableFile(bytes: Uint8Array): PrintableFile {
  // Word leaves out the colour of the page, unless its user has changed an option that no file records.
  const usual = { bytes, printsBlankPages: false, printsPageColor: false };
  try {
    const file = openCompoundFile(bytes);
    if (file) {
      const workbook = prepareBinaryWorkbook(bytes, file);
      if (workbook) return { ...usual, bytes: workbook, extension: ".xls" };
      const printsBlankPages = binaryWordPrintsBlankPages(file, bytes.length);
      return { ...usual, bytes: dropFieldFolders(bytes), printsBlankPages };
    }
    const format = detectOfficeFormat(bytes);
    if (format === undefined)
      return { ...usual, bytes: dropFieldFolders(bytes), printsBlankPages: rtfPrintsBlankPages(bytes) };
    const parts = new OfficePackage(bytes);
    const prepare = format.includes("opendocument") ? prepareOpenDocument : prepareOpenXml;
    return { ...usual, ...prepare(parts), bytes: parts.pack() ?? bytes };
  } catch {
    return usual; // the file is damaged, but LibreOffice may still open it
  }
}

function prepareOpenXml(parts: OfficePackage): Partial<PrintHabits> {
  prepareWorkbook(parts);
  prepareWordFields(parts);
  return { printsBlankPages: wordPrintsBlankPages(parts) };
}

function prepareOpenDocument(parts: OfficePackage): PrintHabits {
  parts.edit("content.xml", (xml) => dropFolder(dropHiddenPrintRanges(xml)));
  parts.edit("styles.xml", dropFolder);
  const printsBlankPages = !/"PrintEmptyPages"[^<>]*>false/.test(parts.read("settings.xml"));
  return { printsBlankPages, printsPageColor: true };
}

const dropFolder = (xml: string): string =>
  xml.replace(/(<text:file-name [^<>]*display=")(?:full|path)/g, "$1name-and-extension");

/** A sheet is hidden by its style. */
function dropHiddenPrintRanges(xml: string): string {
  const styles = xml.matchAll(
    /style:name="([^"]*)"[^<>]*>\s*<style:table-properties [^<>]*table:display="false"/g,
  );
  const hidden = new Set(styles.map(([, name]) => name));
  return xml.replace(/<table:table [^<>]*/g, (sheet) =>
    hidden.has(/table:style-name="([^"]*)"/.exec(sheet)?.[1])
      ? sheet.replace(/table:print-ranges="[^"]*"/, "")
      : sheet,
  );
}
