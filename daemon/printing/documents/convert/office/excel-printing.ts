// Edits an Excel workbook so that LibreOffice exports what Excel would print.
import { usualPaper } from "#words/place-usage.ts";
import { addBlackStyles } from "./black-sheets.ts";
import type { CompoundFile } from "./compound-file.ts";
import { escapeXml, matchElements, type OfficePackage } from "./office-package.ts";

const setupWithoutPaper = /<(?:\w+:)?pageSetup(?=[\s/>])(?![^>]{0,999}\bpaper(?:Size|Width)=)/;
/** ECMA-376 part 1 §18.3.1.63. */
const a4 = 9;

/** Excel prints a sheet that names no paper on the printer's, but LibreOffice on Letter. */
const setPaper = (sheet: string): string =>
  usualPaper() === "letter" ? sheet : sheet.replace(setupWithoutPaper, `$& paperSize="${a4}"`);

/** In a header or footer, `&F` stands for the file's name, `&Z` for its folder, and `&&` for an ampersand. */
function fillFileName(sheet: string, title: string): string {
  const codes: Record<string, string> = { F: escapeXml(title.replaceAll("&", "&&")), Z: "" };
  // The name's first digits would continue a font size before it, so two switches of bold separate them.
  const fill = (code: string, letter: string): string =>
    codes[letter] === undefined ? code : `&amp;B&amp;B${codes[letter]}`;
  return sheet.replace(matchElements("headerFooter"), (texts) => texts.replace(/&amp;(&amp;|F|Z)/g, fill));
}

/** LibreOffice leaves out a hidden sheet only if it has no print area. */
function dropHiddenPrintAreas(workbook: string): string {
  const sheets = workbook.match(matchElements("sheet")) ?? [];
  return workbook.replace(matchElements("definedName"), (definition) => {
    const sheet = sheets[Number(/\blocalSheetId=["'](\d+)/.exec(definition)?.[1])] ?? "";
    const isHidden = /\sstate=["'](?:hidden|veryHidden)/.test(sheet);
    return isHidden && /\bname=["'](?:_xlnm\.)?Print_Area["']/i.test(definition) ? "" : definition;
  });
}

/** Drops the pictures and shapes whose "Print object" is off. */
const dropUnprintedObjects = (drawing: string): string =>
  drawing.replace(matchElements("(?:twoCell|oneCell|absolute)Anchor"), (object) =>
    /\bfPrintsWithSheet=["'](?:0|false)/.test(object) ? "" : object,
  );

/** Only with this setting does Excel print open notes. LibreOffice always does, and with it adds a page of all notes. */
const notesAsDisplayed = /\bcellComments=["']asDisplayed["']/;

const hideNotes = (drawing: string): string =>
  drawing.replace(matchElements("shape"), (shape) =>
    /ObjectType=["']Note/.test(shape)
      ? shape.replace(matchElements("Visible"), "").replace(/visibility:\s*visible/, "visibility:hidden")
      : shape,
  );

export function prepareWorkbook(workbook: OfficePackage, title: string): void {
  let blacken: ((sheet: string) => string) | undefined;
  let printsNotes = false;
  for (const name of workbook.list(/^xl\/\w+sheets\/[^/]+\.xml$/))
    workbook.edit(name, (original) => {
      const setup = original.match(matchElements("pageSetup"))?.at(-1) ?? "";
      const sheet = fillFileName(setPaper(original), title).replace(notesAsDisplayed, "");
      printsNotes ||= notesAsDisplayed.test(setup);
      if (!/\bblackAndWhite=["'](?:1|true)/.test(setup)) return sheet;
      blacken ??= addBlackStyles(workbook);
      return blacken(sheet);
    });
  workbook.edit("xl/workbook.xml", dropHiddenPrintAreas);
  for (const name of workbook.list(/^xl\/drawings\/[^/]+\.xml$/)) workbook.edit(name, dropUnprintedObjects);
  if (!printsNotes)
    for (const name of workbook.list(/^xl\/drawings\/.+\.vml$/)) workbook.edit(name, hideNotes);
}

/** Records of a binary workbook ([MS-XLS] §2.3). The first EOF ends those that concern all sheets. */
const records = { eof: 0x0a, name: 0x18, sheet: 0x85 };
/** Built-in names ([MS-XLS] §2.4.150). The second has no effect on printing. */
const builtInNames = { printArea: 0x06, consolidateArea: 0x00 };

/** Returns a copy of a binary workbook whose hidden sheets have no print area; undefined if none has one. */
export function prepareBinaryWorkbook(bytes: Uint8Array, file: CompoundFile): Uint8Array | undefined {
  const stream = file.read("Workbook", bytes.length);
  const hiddenSheets: boolean[] = [];
  let copy: Uint8Array | undefined;
  for (let at = 0; at + 20 <= stream.length; at += 4 + stream.readUInt16LE(at + 2)) {
    const type = stream.readUInt16LE(at);
    if (type === records.eof) break;
    if (type === records.sheet) hiddenSheets.push((stream.readUInt8(at + 8) & 3) !== 0);
    const isBuiltInName = type === records.name && (stream.readUInt8(at + 4) & 0x20) !== 0;
    if (!isBuiltInName || stream[at + 19] !== builtInNames.printArea) continue;
    if (!hiddenSheets[stream.readUInt16LE(at + 12) - 1]) continue;
    copy ??= Uint8Array.from(bytes);
    copy[file.locate("Workbook", at + 19)] = builtInNames.consolidateArea;
  }
  return copy;
}
