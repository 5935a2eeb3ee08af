// LibreOffice's export differs from what a document's own program prints. This prepares a file and the settings
// with which the two agree.
//
// These differences remain:
// - All visible sheets print, while Excel and Calc print only the selected ones.
// - Excel 2003's XML prints no notes. Excel 95's page settings are not read.
// - In a Word file with sections that begin on odd or even pages, a restart of the page numbers can add a blank page.
//   The page count then differs from the stated one, which raises the notice.
// - In a sheet's header or footer, LibreOffice 7.4 writes `#`, `%`, `?`, `;` and square brackets of the file's name
//   as in a URL.
// - Word's cross-references keep their stored text only in DOCX.
// - Under "Black and white", icons or bars that stand in for a value keep their colours.
// - With tracked changes, moved text stays green, and changed rows of a table tinted.
import { prepareWorkbook, prepareXls, readXmlSetups } from "./excel-printing.ts";
import type { OfficeFile } from "./office-file.ts";
import type { PrintHabits } from "./office-profile.ts";
import { prepareWordFields, wordPrintsBlankPages } from "./word-printing.ts";

export function preparePrintableFile(file: OfficeFile): PrintHabits & { readonly bytes: Uint8Array } {
  const { bytes, streams, parts, text } = file;
  const isOpenDocument = parts.list().includes("content.xml");
  const workbook = streams.read("Workbook");
  prepareWordFields(parts);
  for (const name of ["content.xml", "styles.xml"]) parts.edit(name, dropFolder);
  return {
    sheets: [...prepareWorkbook(parts), ...prepareXls(workbook), ...readXmlSetups(text)],
    printsBlankPages: isOpenDocument
      ? !/"PrintEmptyPages"[^<>]*>false/.test(parts.read("settings.xml"))
      : wordPrintsBlankPages(file),
    // Word leaves out the colour of the page, unless its user has changed an option that no file records.
    printsPageColor: isOpenDocument,
    bytes: workbook.length > 0 ? streams.packWith("Workbook", workbook) : (parts.pack() ?? bytes),
  };
}

/** The macro does this too, but cannot list the fields of slides. */
const dropFolder = (xml: string): string =>
  xml.replace(/(<text:file-name [^<>]*display=")(?:full|path)/g, "$1name-and-extension");
