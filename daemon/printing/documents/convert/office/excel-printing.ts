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
  const [index = ""] = workbook.list(/^xl\/_rels\/workbook\./);
  const links = workbook.read(index).match(matchElements("Relationship")) ?? [];
  const targets = new Map(links.map((link) => [readAttribute(link, "Id"), readAttribute(link, "Target")]));
  const findPart = (id: string): string => posix.resolve("/xl", targets.get(id) ?? "").slice(1);
  return [...prepareXlsx(workbook, findPart), ...prepareXlsb(workbook, findPart)];
}

// In each format, a black sheet loses its protection, which would keep the macro from changing its colours.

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

/** Reads the setups of a workbook in Excel 2003's XML. */
export const readXmlSetups = (workbook: string): SheetSetup[] =>
  (workbook.match(matchElements("Worksheet")) ?? []).map((sheet) => ({
    hidden: /Visible>Sheet(?:Very)?Hidden</.test(sheet),
    black: /<(?:\w+:)?BlackAndWhite\b/.test(sheet),
  }));

type BinaryRecord = [type: number, content: Buffer];

/** Types of record, and where a page setup has its flags ([MS-XLS] §2.3, [MS-XLSB] §2.3). */
const xls = { sheet: 0x85, protect: 0x12, setup: 0xa1, flagsAt: 10, fEndNotes: 0x200 };
const xlsb = { sheet: 156, protect: 535, setup: 478, flagsAt: 32, fEndNotes: 0x100 };
const [begin, end, object] = [0x809, 0x0a, 0x5d];
const [hsState, fNoColor, fNotes, fPrint] = [0x03, 0x08, 0x20, 0x10];

function prepareBinarySheet(records: Iterable<BinaryRecord>, format: typeof xls, state: number): SheetSetup {
  let flags = 0;
  let protection: Buffer | undefined;
  for (const [type, content] of records) {
    if (type === format.setup) flags = content.readUInt16LE(format.flagsAt);
    if (type === format.protect) protection = content;
  }
  const [black, notes] = [(flags & fNoColor) !== 0, flags & (fNotes | format.fEndNotes)];
  if (black) protection?.fill(0);
  return {
    hidden: (state & hsState) !== 0,
    black,
    openNotes: notes === fNotes,
    notesAtEnd: notes > format.fEndNotes,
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
    const name = findPart(tab.toString("utf16le", 12, 12 + 2 * tab.readUInt32LE(8)));
    const sheet = Buffer.from(workbook.read(name), "latin1");
    const setup = prepareBinarySheet(readXlsbRecords(sheet), xlsb, tab.readUInt8(0));
    if (setup.black) workbook.edit(name, () => sheet.toString("latin1"));
    yield setup;
  }
}

/** Yields the records of the substream at an offset, without those of its embedded charts. */
export function* readXlsRecords(stream: Buffer, start = 0): Generator<BinaryRecord> {
  let depth = 0;
  for (let at = start + 4; at <= stream.length; at += 4 + stream.readUInt16LE(at - 2)) {
    const type = stream.readUInt16LE(at - 4);
    if (type === begin) depth++;
    if (type === end && --depth <= 0) return;
    if (depth === 1) yield [type, stream.subarray(at, at + stream.readUInt16LE(at - 2))];
  }
}

/** Kinds of object ([MS-XLS] §2.5.143). LibreOffice leaves out one whose kind it does not know. */
const objectKinds = { note: 0x19, unknown: 0xff };

/** Edits the bytes of the workbook's main stream. */
export function* prepareXls(stream: Buffer): Generator<SheetSetup> {
  for (const [kind, tab] of readXlsRecords(stream)) {
    if (kind !== xls.sheet) continue;
    const records = () => readXlsRecords(stream, tab.readUInt32LE(0));
    for (const [type, content] of records())
      if (type === object && content[4] !== objectKinds.note && !(content.readUInt16LE(8) & fPrint))
        content[4] = objectKinds.unknown;
    yield prepareBinarySheet(records(), xls, tab.readUInt8(4));
  }
}
