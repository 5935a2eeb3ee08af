// Handles the print settings of an Excel workbook that LibreOffice does not load, and so the export macro cannot see.
import { posix } from "node:path";
import { usualPaper } from "#words/place-usage.ts";
import { matchElements, type OfficePackage } from "./office-package.ts";

export interface SheetSetup {
  /** LibreOffice loads a hidden sheet as a visible one if it is the active one. */
  readonly hidden: boolean;
  readonly black: boolean;
  readonly openNotes?: boolean;
  readonly notesAtEnd?: boolean;
}

const setupWithoutPaper = /<(?:\w+:)?pageSetup(?=[\s/>])(?![^>]{0,999}\bpaper(?:Size|Width)=)/;
/** ECMA-376 part 1 §18.3.1.63. */
const a4 = 9;

/** Excel prints a sheet that names no paper on the printer's, but LibreOffice on Letter. */
const setPaper = (sheet: string): string =>
  usualPaper() === "letter" ? sheet : sheet.replace(setupWithoutPaper, `$& paperSize="${a4}"`);

/** Drops the objects whose "Print object" is off. Controls and embedded files are shapes of VML. */
const dropUnprintedObjects = (drawing: string): string =>
  drawing.replace(matchElements("(?:(?:twoCell|oneCell|absolute)Anchor|shape)"), (object) =>
    /\bfPrintsWithSheet=["'](?:0|false)|PrintObject>\s*f/i.test(object) ? "" : object,
  );

/** Drops the colour scales, bars and icons, unless they hide the cell's value. */
const dropColoredRules = (sheet: string): string =>
  sheet.replace(matchElements("cfRule"), (rule) =>
    /\stype=["'](?:colorScale|dataBar|iconSet)/.test(rule) && !/\sshowValue=["'](?:0|false)/.test(rule)
      ? ""
      : rule,
  );

const readAttribute = (element: string, name: string): string =>
  new RegExp(`\\s${name}=["']([^"']*)`).exec(element)?.[1] ?? "";

/** Edits an XLSX or XLSB workbook, and returns the setups of its sheets in the order of their tabs. */
export function prepareWorkbook(workbook: OfficePackage): SheetSetup[] {
  for (const name of workbook.list(/^xl\/drawings\/[^/]+\.[xv]ml$/))
    workbook.edit(name, dropUnprintedObjects);
  const links = ["xml", "bin"].flatMap(
    (kind) => workbook.read(`xl/_rels/workbook.${kind}.rels`).match(matchElements("Relationship")) ?? [],
  );
  const targets = new Map(links.map((link) => [readAttribute(link, "Id"), readAttribute(link, "Target")]));
  const findPart = (id: string): string => posix.resolve("/xl", targets.get(id) ?? "").slice(1);
  return [...prepareXlsx(workbook, findPart), ...prepareXlsb(workbook, findPart)];
}

// Each format loses the protection of its sheets, which would keep the macro from making them black.

function* prepareXlsx(workbook: OfficePackage, findPart: (id: string) => string): Generator<SheetSetup> {
  for (const tab of workbook.read("xl/workbook.xml").match(matchElements("sheet")) ?? []) {
    let setup = "";
    const isBlack = (): boolean => ["1", "true"].includes(readAttribute(setup, "blackAndWhite"));
    workbook.edit(findPart(readAttribute(tab, "\\w+:id")), (sheet) => {
      setup = sheet.match(matchElements("pageSetup"))?.at(-1) ?? "";
      return setPaper(
        isBlack() ? dropColoredRules(sheet).replace(matchElements("sheetProtection"), "") : sheet,
      );
    });
    const notes = readAttribute(setup, "cellComments");
    yield {
      hidden: /hidden/i.test(readAttribute(tab, "state")),
      black: isBlack(),
      openNotes: notes === "asDisplayed",
      notesAtEnd: notes === "atEnd",
    };
  }
}

/** Reads the setups of a workbook in Excel 2003's XML. LibreOffice does not load its notes. */
export const readXmlSetups = (workbook: string): SheetSetup[] =>
  (workbook.match(matchElements("Worksheet")) ?? []).map((sheet) => ({
    hidden: /Visible>Sheet(?:Very)?Hidden</.test(sheet),
    black: /<(?:\w+:)?BlackAndWhite\b/.test(sheet),
  }));

type BinaryRecord = [type: number, content: Buffer];

/** [MS-XLS] §2.3 and [MS-XLSB] §2.3. */
const xls = { protect: 0x12, object: 0x5d, sheet: 0x85, setup: 0xa1, begin: 0x809, end: 0x0a };
const xlsb = { protect: 535, sheet: 156, setup: 478 };
const [hsState, fNoColor, fNotes, fPrint] = [0x03, 0x08, 0x20, 0x10];

/** The two binary formats have the same flags, except for that of notes at the end. */
function decodeSetup(state: number, flags: number, fEndNotes: number): SheetSetup {
  const notes = flags & (fNotes | fEndNotes);
  return {
    hidden: (state & hsState) !== 0,
    black: (flags & fNoColor) !== 0,
    openNotes: notes === fNotes,
    notesAtEnd: notes > fEndNotes,
  };
}

/** A record begins with its type and its length, each in groups of seven bits ([MS-XLSB] §2.1.4). */
function* readXlsbRecords(part: Buffer): Generator<BinaryRecord> {
  let at = 0;
  const readNumber = (): number => {
    const byte = part.readUInt8(at++);
    return byte < 128 ? byte : byte - 128 + 128 * readNumber();
  };
  while (at < part.length) {
    const [type, length] = [readNumber(), readNumber()];
    yield [type, part.subarray(at, at + length)];
    at += length;
  }
}

function* prepareXlsb(workbook: OfficePackage, findPart: (id: string) => string): Generator<SheetSetup> {
  for (const [kind, tab] of readXlsbRecords(Buffer.from(workbook.read("xl/workbook.bin"), "latin1"))) {
    if (kind !== xlsb.sheet) continue;
    let flags = 0;
    workbook.edit(findPart(tab.toString("utf16le", 12, 12 + 2 * tab.readUInt32LE(8))), (text) => {
      const sheet = Buffer.from(text, "latin1");
      for (const [type, content] of readXlsbRecords(sheet)) {
        if (type === xlsb.setup) flags = content.readUInt16LE(32);
        if (type === xlsb.protect) content.fill(0);
      }
      return flags & fNoColor ? sheet.toString("latin1") : text;
    });
    yield decodeSetup(tab.readUInt8(0), flags, 0x100);
  }
}

/** Yields the records of the substream at an offset, without those of its embedded charts. */
export function* readXlsRecords(stream: Buffer, start = 0): Generator<BinaryRecord> {
  let depth = 0;
  for (let at = start + 4; at <= stream.length; at += 4 + stream.readUInt16LE(at - 2)) {
    const type = stream.readUInt16LE(at - 4);
    if (type === xls.begin) depth++;
    if (type === xls.end && --depth <= 0) return;
    if (depth === 1) yield [type, stream.subarray(at, at + stream.readUInt16LE(at - 2))];
  }
}

/** Kinds of object ([MS-XLS] §2.5.143). LibreOffice leaves out one whose kind it does not know. */
const objectKinds = { note: 0x19, unknown: 0xff };

/** Edits the bytes of the workbook's main stream. */
export function* prepareXls(stream: Buffer): Generator<SheetSetup> {
  for (const [kind, tab] of readXlsRecords(stream)) {
    if (kind !== xls.sheet) continue;
    let flags = 0;
    for (const [type, content] of readXlsRecords(stream, tab.readUInt32LE(0))) {
      if (type === xls.setup) flags = content.readUInt16LE(10);
      if (type === xls.protect) content.fill(0);
      if (type === xls.object && content[4] !== objectKinds.note && !(content.readUInt16LE(8) & fPrint))
        content[4] = objectKinds.unknown;
    }
    yield decodeSetup(tab.readUInt8(4), flags, 0x200);
  }
}
