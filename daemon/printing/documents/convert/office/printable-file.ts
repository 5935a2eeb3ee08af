// LibreOffice's export differs from what a document's own program prints. This prepares a file and the settings
// with which the two agree. docs/printing.md lists the differences.
import { detectOfficeFormat } from "#printing/documents/office-archive.ts";
import { openCompoundFile } from "./compound-file.ts";
import { prepareBinaryWorkbook, prepareWorkbook } from "./excel-printing.ts";
import { escapeXml, matchElements, OfficePackage } from "./office-package.ts";
import type { PrintHabits } from "./office-profile.ts";
import {
  binaryWordPrintsBlankPages,
  prepareWordFields,
  rtfPrintsBlankPages,
  wordPrintsBlankPages,
} from "./word-printing.ts";

interface PrintableFile extends PrintHabits {
  readonly bytes: Uint8Array;
}

/** `title` is what a field with the file's name shows. */
export function preparePrintableFile(bytes: Uint8Array, title: string): PrintableFile {
  // Word leaves out the colour of the page, unless its user has changed an option that no file records.
  const usual = { bytes, printsBlankPages: false, printsPageColor: false };
  try {
    const file = openCompoundFile(bytes);
    if (file) {
      const printsBlankPages = binaryWordPrintsBlankPages(file, bytes.length);
      return { ...usual, bytes: prepareBinaryWorkbook(bytes, file) ?? bytes, printsBlankPages };
    }
    const format = detectOfficeFormat(bytes);
    if (format === undefined) return { ...usual, printsBlankPages: rtfPrintsBlankPages(bytes) };
    const parts = new OfficePackage(bytes);
    const prepare = format.includes("opendocument") ? prepareOpenDocument : prepareOpenXml;
    return { ...usual, ...prepare(parts, title), bytes: parts.pack() ?? bytes };
  } catch {
    return usual; // the file is damaged, but LibreOffice may still open it
  }
}

function prepareOpenXml(parts: OfficePackage, title: string): Partial<PrintHabits> {
  prepareWorkbook(parts, title);
  prepareWordFields(parts, title);
  return { printsBlankPages: wordPrintsBlankPages(parts) };
}

function prepareOpenDocument(parts: OfficePackage, title: string): PrintHabits {
  for (const name of ["content.xml", "styles.xml"])
    parts.edit(name, (xml) =>
      dropHiddenPrintRanges(xml).replace(matchElements("file-name"), (field) =>
        field.includes('display="path"') ? "" : escapeXml(title),
      ),
    );
  const printsBlankPages = !/"PrintEmptyPages"[^<>]*>false/.test(parts.read("settings.xml"));
  return { printsBlankPages, printsPageColor: true };
}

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
