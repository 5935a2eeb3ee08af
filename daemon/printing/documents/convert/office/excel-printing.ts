// Edits an Excel workbook so that LibreOffice exports what Excel would print.
import { usualPaper } from "#words/place-usage.ts";
import { addBlackStyles } from "./black-sheets.ts";
import type { CompoundFile } from "./compound-file.ts";
import { matchElements, type OfficePackage } from "./office-package.ts";

const setupWithoutPaper = /<(?:\w+:)?pageSetup(?=[\s/>])(?![^>]{0,999}\bpaper(?:Size|Width)=)/;
/** ECMA-376 part 1 §18.3.1.63. */
const a4 = 9;

/** Excel prints a sheet that names no paper on the printer's, but LibreOffice on Letter. */
const setPaper = (sheet: string): string =>
  usualPaper() === "letter" ? sheet : sheet.replace(setupWithoutPaper, `$& paperSize="${a4}"`);

/** In a header or footer, `&Z` stands for the file's folder, a temporary one, and `&&` for an ampersand. */
const dropFolder = (sheet: string): string =>
  sheet.replace(matchElements("headerFooter"), (texts) => texts.replace(/(&amp;&amp;)|&amp;Z/g, "$1"));

/** LibreOffice leaves out a hidden sheet only if it has no print area, and is not the active one. */
function hideSheets(workbook: string): string {
  const hidden = (workbook.match(matchElements("sheet")) ?? []).map((sheet) =>
    /\sstate=["'](?:hidden|veryHidden)/.test(sheet),
  );
  if (!hidden.includes(true)) return workbook;
  const view = `<$1bookViews><$1workbookView activeTab="${hidden.indexOf(false)}"/></$1bookViews>$&`;
  return workbook
    .replace(matchElements("bookViews"), "")
    .replace(/<(\w+:)?sheets>/, view)
    .replace(matchElements("definedName"), (definition) => {
      const isHidden = hidden[Number(/\blocalSheetId=["'](\d+)/.exec(definition)?.[1])];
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

export function prepareWorkbook(workbook: OfficePackage): void {
  let blacken: ((sheet: string) => string) | undefined;
  let printsNotes = false;
  for (const name of workbook.list(/^xl\/\w+sheets\/[^/]+\.xml$/))
    workbook.edit(name, (original) => {
      const setup = original.match(matchElements("pageSetup"))?.at(-1) ?? "";
      const sheet = dropFolder(setPaper(original)).replace(notesAsDisplayed, "");
      printsNotes ||= notesAsDisplayed.test(setup);
      if (!/\bblackAndWhite=["'](?:1|true)/.test(setup)) return sheet;
      blacken ??= addBlackStyles(workbook);
      return blacken(sheet);
    });
  workbook.edit("xl/workbook.xml", hideSheets);
  for (const name of workbook.list(/^xl\/drawings\/[^/]+\.xml$/)) workbook.edit(name, dropUnprintedObjects);
  if (!printsNotes)
    for (const name of workbook.list(/^xl\/drawings\/.+\.vml$/)) workbook.edit(name, hideNotes);
}

/** Records of a binary workbook ([MS-XLS] §2.3). */
const records = { header: 0x14, footer: 0x15, name: 0x18, note: 0x1c, sheet: 0x85, setup: 0xa1 };
/** Built-in names ([MS-XLS] §2.4.150). The second has no effect on printing. */
const builtInNames = { printArea: 0x06, consolidateArea: 0x00 };

/** Does the same for a binary workbook's hidden sheets, notes and folder. Undefined for other files. */
export function prepareBinaryWorkbook(bytes: Uint8Array, file: CompoundFile): Uint8Array | undefined {
  const stream = file.read("Workbook", bytes.length);
  if (stream.length === 0) return undefined;
  const copy = Uint8Array.from(bytes);
  const locate = file.locate("Workbook", stream.length);
  const hiddenSheets: boolean[] = [];
  let printsNotes = false;
  for (let at = 4; at + 16 <= stream.length; at += 4 + stream.readUInt16LE(at - 2)) {
    const type = stream.readUInt16LE(at - 4);
    const read = (offset: number): number => stream.readUInt16LE(at + offset);
    const write = (offset: number, byte: number) => copy.set([byte], locate(at + offset));
    if (type === records.sheet) hiddenSheets.push((read(4) & 3) !== 0);
    if (type === records.setup) printsNotes = (read(10) & 0x220) === 0x20; // fNotes, but not fEndNotes
    if (type === records.note && !printsNotes && read(4) & 2) write(4, 0); // fShow
    const isPrintArea = type === records.name && read(0) & 0x20 && stream[at + 15] === builtInNames.printArea;
    if (isPrintArea && hiddenSheets[read(8) - 1]) write(15, builtInNames.consolidateArea);
    if (type === records.header || type === records.footer)
      for (const code of stream.toString("latin1", at, at + read(-2)).matchAll(/&\0?([&Z])/g))
        if (code[1] === "Z") write(code.index + code[0].length - 1, 0x48); // &H has no effect
  }
  return copy;
}
