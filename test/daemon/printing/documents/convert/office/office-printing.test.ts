// Tests that office documents come out as their own programs print them, where LibreOffice's export differs.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import sharp from "sharp";
import { isRefusal } from "#domain/refusal.ts";
import { CompoundFile } from "#printing/documents/convert/office/compound-file.ts";
import { openOfficeFile } from "#printing/documents/convert/office/office-file.ts";
import { preparePrintableFile } from "#printing/documents/convert/office/printable-file.ts";
import { findFontsFor } from "#printing/documents/convert/text/system-fonts.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { quietLog } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import {
  compoundFile,
  type Entries,
  excelNamespaces,
  excelWorkbook,
  flatOffice,
  letterEntries,
  noise,
  relationships,
  wordChart,
  wordDocument,
  wordLine,
} from "#test/fixtures/office-bytes.ts";
import { zipFile } from "#test/fixtures/zip-bytes.ts";
import { machineSandbox } from "#test/setup/sandbox.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { asSingleChunk, run } from "../assert-blocks.ts";

const skip =
  needs("soffice", "localc", "loimpress", "pdftotext", "truetype/crosextra/Carlito-Regular.ttf") ||
  ((await machineSandbox()).bubblewrap ? false : "needs a machine where bubblewrap works");

const inspection = createInspection({ clock: systemClock, log: quietLog });
const folder = await mkdtemp(join(tmpdir(), "quoin-office-"));
after(() => Promise.all([inspection.close(), rm(folder, { recursive: true })]));

/** Returns the text of each page, whether each is in colour, and the notice. */
async function print(document: Uint8Array, title = "Untitled") {
  let text = "";
  const facts = await inspection.inspect(
    "application/msword",
    () => asSingleChunk(document),
    document.length,
    undefined,
    undefined,
    undefined,
    async (pdf) => {
      text = execFileSync("pdftotext", ["-layout", "-", "-"], {
        input: pdf.slice(0, pdf.length),
        encoding: "utf8",
      });
    },
    title,
  );
  assert.ok(!isRefusal(facts), JSON.stringify(facts));
  const pages = text
    .split("\f")
    .slice(0, -1)
    .map((page) => page.replaceAll("\u200b", "").replace(/\s+/g, " ").trim());
  return { pages, colors: facts.pages.map(({ color }) => color), reflow: facts.reflow };
}

/** Has LibreOffice save a document in another format. */
async function saveAs(kind: string, name: string, document: Uint8Array | string): Promise<Buffer> {
  await writeFile(join(folder, name), document);
  const profile = `-env:UserInstallation=file://${join(folder, "profile")}`;
  const args = ["--headless", profile, "--convert-to", kind, "--outdir", folder, join(folder, name)];
  await run(toolPath("soffice") as string, args);
  return readFile(join(folder, name.replace(/\w+$/, kind)));
}

/** Changes the content of every record of a type in a binary workbook, for settings that LibreOffice does not save. */
function editRecords(
  workbook: Buffer,
  type: number,
  change: (content: Buffer, n: number) => void,
): Uint8Array {
  const stream = new CompoundFile(workbook).read("Workbook");
  for (let at = 0, n = 0; at + 4 <= stream.length; at += 4 + stream.readUInt16LE(at + 2))
    if (stream.readUInt16LE(at) === type) change(stream.subarray(at + 4), n++);
  return compoundFile({ Workbook: stream });
}

/** Sets flags in the page setup of a binary workbook's first sheet ([MS-XLS] §2.4.257). */
const withSetup = (workbook: Buffer, flags: number): Uint8Array =>
  editRecords(
    workbook,
    0xa1,
    (setup, n) => n === 0 && setup.writeUInt16LE(setup.readUInt16LE(10) | flags, 10),
  );
const [fNoColor, fNotes] = [0x08, 0x20];

const cell = (text: string): string =>
  `<sheetData><row r="1"><c r="A1" t="inlineStr"><is><t>${text}</t></is></c></row></sheetData>`;

const rota = excelWorkbook({
  sheets: [
    {
      xml: cell("Rota").replace("</sheetData>", '<row r="9"><c r="A9"><v>9</v></c></row>$&'),
      printArea: "$A$1:$C$3",
    },
    { xml: cell("Salaries"), state: "hidden", printArea: "$A$1:$C$3" },
    { xml: cell("Keys"), state: "veryHidden", printArea: "$A$1:$C$3" },
  ],
});

for (const kind of ["xlsx", "xls", "ods", "fods"])
  test(`${kind}: hidden sheets stay off the paper although they have print areas`, { skip }, async () => {
    const { pages } = await print(kind === "xlsx" ? rota : await saveAs(kind, "rota.xlsx", rota));
    assert.deepEqual(pages, ["Rota"]);
  });

test("a hidden sheet stays off the paper although it is the active one", { skip }, async () => {
  const sheets = [{ xml: cell("Salaries"), state: "hidden" }, { xml: cell("Rota") }];
  assert.deepEqual((await print(excelWorkbook({ sheets }))).pages, ["Rota"]);
});

test("a workbook whose ZIP headers disagree hides its sheet too, and one that is cut short is refused", {
  skip,
}, async () => {
  const sheets = [{ xml: cell("Salaries"), state: "hidden" }, { xml: cell("Rota") }];
  const workbook = Buffer.from(excelWorkbook({ sheets }));
  assert.throws(() => openOfficeFile(workbook.subarray(0, -30)));
  workbook.writeUInt32LE(0, 22); // some programs leave the unpacked size out of an entry's own header
  assert.deepEqual((await print(workbook)).pages, ["Rota"]);
});

test("Excel 2003's XML keeps its hidden sheet off the paper, and its black sheet black", {
  skip,
}, async () => {
  const sheet = (name: string, options: string): string =>
    `<Worksheet ss:Name="${name}"><Table><Row><Cell ss:StyleID="red"><Data ss:Type="String">${name}</Data></Cell></Row></Table><WorksheetOptions xmlns="urn:schemas-microsoft-com:office:excel">${options}</WorksheetOptions></Worksheet>`;
  const space = "urn:schemas-microsoft-com:office:spreadsheet";
  const workbook = `<?xml version="1.0"?><?mso-application progid="Excel.Sheet"?><Workbook xmlns="${space}" xmlns:ss="${space}">
    <Styles><Style ss:ID="Default" ss:Name="Normal"/><Style ss:ID="red"><Interior ss:Color="#FF0000" ss:Pattern="Solid"/></Style></Styles>
    ${sheet("Rota", "<Print><BlackAndWhite/></Print>")}${sheet("Salaries", "<Visible>SheetHidden</Visible>")}${sheet("Menu", "")}</Workbook>`;
  const { pages, colors } = await print(Buffer.from(workbook));
  assert.match(pages.join("|"), /^Rota[^|]*\|Menu[^|]*$/);
  assert.deepEqual(colors, [false, true]);
});

const int32 = (...values: number[]): Buffer => Buffer.from(Int32Array.from(values).buffer);
const wide = (text: string): Buffer => Buffer.concat([int32(text.length), Buffer.from(text, "utf16le")]);

/** A record of XLSB, of less than 128 bytes ([MS-XLSB] §2.1.4). */
function record(type: number, ...fields: Buffer[]): Buffer {
  const content = Buffer.concat(fields);
  const head = type < 128 ? [type] : [128 + (type % 128), type >> 7];
  return Buffer.concat([Buffer.of(...head, content.length), content]);
}

test("xlsb: a hidden active sheet, unprinted objects, the folder and a black sheet's colours stay off the paper", {
  skip,
}, async () => {
  const tabs = [1, 0, 0].map((state, n) => record(156, int32(state, n + 1), wide(`r${n}`), wide(`S${n}`)));
  const sheet = (flags: number): Buffer =>
    Buffer.concat([
      record(129),
      record(535, Buffer.alloc(2, 1), int32(...Array(16).fill(1))),
      record(478, int32(9, 100, 600, 600, 1, 1, 1, 1), Buffer.of(flags, 0), int32(-1)),
      record(479, Buffer.alloc(2), wide("&Z&F"), int32(-1, -1, -1, -1, -1)),
      record(480),
      record(550, wide("r0")),
      record(130),
    ]);
  const workbook = zipFile([
    [
      "[Content_Types].xml",
      '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="bin" ContentType="application/vnd.ms-excel.sheet.binary.macroEnabled.main"/></Types>',
    ],
    ["_rels/.rels", relationships([["officeDocument", "xl/workbook.bin"]])],
    ["xl/workbook.bin", Buffer.concat([record(131), record(143), ...tabs, record(144), record(132)])],
    ["xl/_rels/workbook.bin.rels", relationships(tabs.map((_, n) => ["worksheet", `s${n}.bin`]))],
    ...[0, fNoColor, 0].flatMap(
      (flags, n): Entries => [
        [`xl/s${n}.bin`, sheet(flags)],
        [`xl/_rels/s${n}.bin.rels`, relationships([["drawing", "drawings/drawing1.xml"]])],
      ],
    ),
    drawingPart(anchor(2, shape("Arrow")) + anchor(9, shape("Help"), 0)),
  ]);
  const { pages, colors } = await print(workbook, "Rota.xlsb");
  assert.deepEqual(
    { pages, colors },
    { pages: ["Rota.xlsb Arrow", "Rota.xlsb Arrow"], colors: [false, true] },
  );
});

const button = (text: string, row: number, mark: string): string =>
  `<v:shape id="_x0000_s103${row}" type="#_x0000_t201" style="position:absolute;margin-left:60pt;margin-top:${15 * row}pt;width:108pt;height:30pt"><v:textbox><div><font face="Calibri" size="220">${text}</font></div></v:textbox><x:ClientData ObjectType="Button"><x:Anchor>1,0,${row},0,3,0,${row + 2},0</x:Anchor>${mark}</x:ClientData></v:shape>`;
const withButtons = excelWorkbook({
  sheets: [{ xml: `${cell("Rota")}<legacyDrawing r:id="r0"/>` }],
  parts: [
    ["xl/worksheets/_rels/s0.xml.rels", relationships([["vmlDrawing", "../drawings/buttons.vml"]])],
    [
      "xl/drawings/buttons.vml",
      `<xml xmlns:v="urn:schemas-microsoft-com:vml" xmlns:x="urn:schemas-microsoft-com:office:excel" xmlns:o="urn:schemas-microsoft-com:office:office"><v:shapetype id="_x0000_t201" coordsize="21600,21600" o:spt="201"/>${button("Send", 2, "")}${button("Reset", 6, "<x:PrintObject>False</x:PrintObject>")}</xml>`,
    ],
  ],
});

for (const kind of ["xlsx", "xls", "ods"])
  test(`${kind}: a form's control prints only if it is to be printed`, { skip }, async () => {
    const { pages } = await print(
      kind === "xlsx" ? withButtons : await saveAs(kind, "form.xlsx", withButtons),
    );
    assert.deepEqual(pages, ["Rota Send"]);
  });

test("a compound file whose directory is a loop is refused as damaged", { skip }, async () => {
  const file = compoundFile({ WordDocument: Buffer.alloc(12) });
  // The first entry after the root becomes its own left sibling ([MS-CFB] §2.6.1).
  file.writeInt32LE(1, (file.readInt32LE(48) + 1) * 512 + 128 + 68);
  const facts = await inspection.inspect("application/msword", () => asSingleChunk(file), file.length);
  assert.deepEqual(facts, { refused: "document-damaged" });
});

test("a workbook whose sectors are chained backwards is read whole", () => {
  const file = compoundFile({ Workbook: noise(64 * 512) });
  const sector = (n: number): Buffer => file.subarray((n + 1) * 512, (n + 2) * 512);
  // Its 64 sectors change places, and the table and the directory follow ([MS-CFB] §2.3, §2.6.1).
  const entry = sector(file.readInt32LE(48)).subarray(
    sector(file.readInt32LE(48)).indexOf("Workbook", "utf16le"),
  );
  const first = entry.readInt32LE(116);
  for (let n = 0; n < 64; n++) {
    sector(first + 63 - n).set(noise(64 * 512).subarray(n * 512, (n + 1) * 512));
    sector(file.readInt32LE(76)).writeInt32LE(n === 0 ? -2 : first + n - 1, 4 * (first + n));
  }
  entry.writeInt32LE(first + 63, 116);
  assert.deepEqual(new CompoundFile(file).read("Workbook"), noise(64 * 512));
});

const footer = "<headerFooter><oddFooter>&amp;L&amp;9&amp;Z&amp;F, R&amp;&amp;Z</oddFooter></headerFooter>";
const footed = excelWorkbook({ sheets: [{ xml: cell("Rota") + footer }] });

for (const kind of ["xlsx", "xls", "ods"])
  test(`${kind}: a footer shows the job's title as the file's name, and no folder`, { skip }, async () => {
    const title = `2027 été <Q&A> $HOME (1).${kind}`;
    const { pages } = await print(
      kind === "xlsx" ? footed : await saveAs(kind, "footer.xlsx", footed),
      title,
    );
    assert.deepEqual(pages, [`Rota ${title}, R&Z`]);
  });

const rtfField = (instruction: string): string =>
  String.raw`{\field{\*\fldinst ${instruction}}{\fldrslt\plain Old}}`;
const minutes = Buffer.from(
  String.raw`{\rtf1{\footer ${rtfField(String.raw`FILENAME \\* MERGEFORMAT \\p`)}\par}${rtfField("FILENAME")}\par}`,
);

for (const kind of ["rtf", "doc", "odt"])
  test(`${kind}: fields show the job's title as the file's name, and no folder`, { skip }, async () => {
    const file = kind === "rtf" ? minutes : await saveAs(kind, "minutes.rtf", minutes);
    assert.deepEqual((await print(file, `Minutes.${kind}`)).pages, [`Minutes.${kind} Minutes.${kind}`]);
  });

test("a title that is a path, too long or of another format still names the file", { skip }, async () => {
  const names = {
    "C:\\Users\\ann\\Minutes.csv": "Minutes.csv",
    "../1/2#%41?\n": "..-1-2#%41?-",
    ["é".repeat(255)]: "é".repeat(120),
  };
  for (const [title, name] of Object.entries(names))
    assert.equal((await print(minutes, title)).pages.join().replaceAll(" ", ""), name + name);
});

const drawingMl = "http://schemas.openxmlformats.org/drawingml/2006";
const corner = (column: number, row: number): string =>
  `<col>${column}</col><colOff>0</colOff><row>${row}</row><rowOff>0</rowOff>`;
const anchor = (row: number, object: string, prints = 1): string =>
  `<twoCellAnchor><from>${corner(1, row)}</from><to>${corner(2, row + 4)}</to>${object}<clientData fPrintsWithSheet="${prints}"/></twoCellAnchor>`;
const redFill = '<a:solidFill><a:srgbClr val="FF0000"/></a:solidFill>';
const shape = (text: string): string =>
  `<sp><nvSpPr><cNvPr id="${text.length}" name="${text}"/><cNvSpPr/></nvSpPr><spPr><a:prstGeom prst="rect"/>${redFill}<a:ln>${redFill}</a:ln></spPr><txBody><a:bodyPr/><a:p><a:r><a:rPr>${redFill}</a:rPr><a:t>${text}</a:t></a:r></a:p></txBody></sp>`;
const drawingPart = (objects: string): Entries[number] => [
  "xl/drawings/drawing1.xml",
  `<wsDr xmlns="${drawingMl}/spreadsheetDrawing" xmlns:a="${drawingMl}/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">${objects}</wsDr>`,
];

/** A workbook of two sheets with red in every place. The first is protected, has this page setup, and has drawings. */
async function redWorkbook(setup: string): Promise<Buffer> {
  const red = '<color rgb="FFFF0000"/>';
  const fill =
    '<fill><patternFill patternType="solid"><fgColor rgb="FF0000FF"/><bgColor rgb="FF0000FF"/></patternFill></fill>';
  const styles = `<numFmts><numFmt numFmtId="164" formatCode="[Red]0.0"/></numFmts>
    <fonts><font><sz val="24"/></font><font><sz val="24"/>${red}</font></fonts>
    <fills><fill><patternFill patternType="none"/></fill>${fill}</fills>
    <borders><border/><border><bottom style="thick">${red}</bottom></border></borders>
    <cellStyleXfs><xf/></cellStyleXfs>
    <cellXfs><xf fontId="0" xfId="0"/><xf numFmtId="164" fontId="1" fillId="1" borderId="1" xfId="0"/></cellXfs>
    <dxfs><dxf><font>${red}</font>${fill}</dxf></dxfs>`;
  const cells = `<sheetData><row r="1"><c r="A1" s="1"><v>7</v></c><c r="B1"><v>8</v></c><c r="C1" t="s"><v>0</v></c></row></sheetData>`;
  const rule = `<conditionalFormatting sqref="B1"><cfRule type="expression" dxfId="0" priority="1"><formula>1</formula></cfRule>
    <cfRule type="colorScale" priority="2"><colorScale><cfvo type="num" val="0"/><cfvo type="num" val="9"/>${red}${red}</colorScale></cfRule></conditionalFormatting>`;
  const picture = `<pic><nvPicPr><cNvPr id="1" name="Logo"/><cNvPicPr/></nvPicPr><blipFill><a:blip r:embed="r0"/></blipFill><spPr><a:prstGeom prst="rect"/></spPr></pic>`;
  const chart = `<graphicFrame><nvGraphicFramePr><cNvPr id="2" name="Chart"/></nvGraphicFramePr><a:graphic><a:graphicData uri="${drawingMl}/chart"><chart xmlns="${drawingMl}/chart" r:id="r1"/></a:graphicData></a:graphic></graphicFrame>`;
  const logo = sharp({ create: { width: 8, height: 8, channels: 3, background: "red" } });
  return excelWorkbook({
    styles,
    strings: `<si><r><rPr><sz val="24"/>${red}</rPr><t>la</t></r><r><rPr><b/><sz val="24"/>${red}</rPr><t>te</t></r></si>`,
    sheets: [
      {
        xml: `${cells}<sheetProtection password="CC3D" sheet="1" objects="1"/>${rule}${setup}<drawing r:id="r0"/>`,
      },
      { xml: cells + rule },
    ],
    parts: [
      ["xl/worksheets/_rels/s0.xml.rels", relationships([["drawing", "../drawings/drawing1.xml"]])],
      drawingPart(anchor(2, shape("Arrow")) + anchor(7, picture) + anchor(12, chart)),
      [
        "xl/drawings/_rels/drawing1.xml.rels",
        relationships([
          ["image", "../logo.png"],
          ["chart", "../chart.xml"],
        ]),
      ],
      ["xl/logo.png", await logo.png().toBuffer()],
      ["xl/chart.xml", openOfficeFile(wordChart()).parts.read("word/chart.xml")],
    ],
  });
}

for (const kind of ["xlsx", "xls"])
  test(`${kind}: only the sheet with the page setting "Black and white" loses its colours`, {
    skip,
  }, async () => {
    const workbook = await redWorkbook(
      '<pageSetup blackAndWhite="1"/><headerFooter><oddFooter>&amp;24&amp;KFF0000Draft</oddFooter></headerFooter>',
    );
    const { pages, colors } = await print(
      kind === "xlsx" ? workbook : withSetup(await saveAs(kind, "red.xlsx", workbook), fNoColor),
    );
    assert.match(pages.join("|"), /^7\.0 8 late Arrow[^|]*\|7\.0 8 late$/);
    assert.deepEqual(colors, [false, true]);
  });

test('"Black and white" does not reveal a value that an icon stands in for', { skip }, async () => {
  const steps = [0, 5, 9].map((value) => `<cfvo type="num" val="${value}"/>`).join("");
  const xml = `${cell("Grade").replace("</row>", '<c r="B1"><v>7</v></c>$&')}<conditionalFormatting sqref="B1">
    <cfRule type="iconSet" priority="1"><iconSet iconSet="3Arrows" showValue="0">${steps}</iconSet></cfRule>
    </conditionalFormatting><pageSetup blackAndWhite="1"/>`;
  assert.deepEqual((await print(excelWorkbook({ sheets: [{ xml }] }))).pages, ["Grade"]);
});

/** A workbook of two sheets that share an open note, a closed one and two shapes. The first has this page setup. */
function annotatedWorkbook(setup: string): Buffer {
  const note = (row: number, visibility: string, mark: string): string =>
    `<v:shape id="_x0000_s102${row}" style="position:absolute;margin-left:200pt;margin-top:2pt;width:108pt;height:59pt;visibility:${visibility}"><v:textbox/><x:ClientData ObjectType="Note"><x:Anchor>4,15,0,2,6,15,4,16</x:Anchor><x:Row>${row}</x:Row><x:Column>0</x:Column>${mark}</x:ClientData></v:shape>`;
  const notes = `<xml xmlns:v="urn:schemas-microsoft-com:vml" xmlns:x="urn:schemas-microsoft-com:office:excel">${note(0, "visible", "<x:Visible/>")}${note(1, "hidden", "")}</xml>`;
  const comment = (at: string, text: string): string =>
    `<comment ref="${at}" authorId="0"><text><t>${text}</t></text></comment>`;
  const links = relationships([
    ["drawing", "../drawings/drawing1.xml"],
    ["vmlDrawing", "../drawings/notes.vml"],
    ["comments", "../comments1.xml"],
  ]);
  return excelWorkbook({
    sheets: [setup, ""].map((own) => ({
      xml: `${cell("Rota")}${own}<drawing r:id="r0"/><legacyDrawing r:id="r1"/>`,
    })),
    parts: [
      ["xl/worksheets/_rels/s0.xml.rels", links],
      ["xl/worksheets/_rels/s1.xml.rels", links],
      drawingPart(anchor(5, shape("Arrow")) + anchor(15, shape("Help"), 0)),
      ["xl/drawings/notes.vml", notes],
      [
        "xl/comments1.xml",
        `<comments ${excelNamespaces}><authors><author>Ann</author></authors><commentList>${comment("A1", "Note") + comment("A2", "Closed")}</commentList></comments>`,
      ],
    ],
  });
}

test("xlsx: open notes print only on the sheet that asks, and a shape only if it is to be printed", {
  skip,
}, async () => {
  const { pages } = await print(annotatedWorkbook('<pageSetup cellComments="asDisplayed"/>'));
  assert.deepEqual(pages, ["Rota Note Arrow", "Rota Arrow"]);
});

test("xls: open notes print only on the sheet that asks, and a shape only if it is to be printed", {
  skip,
}, async () => {
  const saved = Buffer.from(withSetup(await saveAs("xls", "notes.xlsx", annotatedWorkbook("")), fNotes));
  // The fourth object of the first sheet, "Help", loses its flag fPrint ([MS-XLS] §2.5.143).
  const workbook = editRecords(
    saved,
    0x5d,
    (object, n) => n === 3 && object.writeUInt8(object.readUInt8(8) & ~0x10, 8),
  );
  assert.deepEqual((await print(workbook)).pages, ["Rota Note Arrow", "Rota Arrow Help"]);
});

const box = (text: string, y: number, attributes = ""): string =>
  `<draw:rect ${attributes} svg:y="${y}cm" svg:width="5cm" svg:height="1cm"><text:p>${text}</text:p></draw:rect>`;
const onScreen = 'draw:display="screen"';
const boxes = `${box("Help", 1, onScreen)}<draw:g>${box("Quiz", 3)}${box("Answer", 5, onScreen)}</draw:g>`;
const withBoxes = {
  text: `<text:p>${boxes}</text:p>`,
  spreadsheet: `<table:table><table:shapes>${boxes}</table:shapes></table:table>`,
  presentation: `<draw:page>${boxes}</draw:page>`,
};

for (const kind of ["text", "spreadsheet", "presentation"] as const)
  test(`OpenDocument ${kind}: a shape that is only for the screen stays off the paper`, {
    skip,
  }, async () => {
    assert.deepEqual((await print(Buffer.from(flatOffice(kind, "", withBoxes[kind])))).pages, ["Quiz"]);
  });

test("a document's own macro does not run", { skip }, async () => {
  const scripts = `<office:scripts xmlns:script="urn:oasis:names:tc:opendocument:xmlns:script:1.0" xmlns:ooo="http://openoffice.org/2004/office">
    <office:script script:language="ooo:Basic"><ooo:libraries><ooo:library-embedded ooo:name="Standard"><ooo:module ooo:name="Functions"><ooo:source-code>Function Own
    Own = "Ran"
    End Function</ooo:source-code></ooo:module></ooo:library-embedded></ooo:libraries></office:script></office:scripts>`;
  const formula = '<table:table-cell table:formula="=IFERROR(OWN();&quot;Refused&quot;)"/>';
  const sheet = flatOffice(
    "spreadsheet",
    "",
    `<table:table><table:table-row>${formula}</table:table-row></table:table>`,
  );
  assert.deepEqual(
    (await print(Buffer.from(sheet.replace("<office:automatic-styles>", `${scripts}$&`)))).pages,
    ["Refused"],
  );
});

const printDate = Buffer.from(
  String.raw`{\rtf1{\info{\printim\yr1999\mo1\dy1}}${rtfField(String.raw`PRINTDATE \\@ "yyyy"`)}\par}`,
);

for (const kind of ["rtf", "doc", "odt"])
  test(`${kind}: the print date is that of the conversion`, { skip }, async () => {
    const { pages } = await print(kind === "rtf" ? printDate : await saveAs(kind, "date.rtf", printDate));
    assert.match(pages.join(), /^2\d{3}$/);
  });

const wordNamespaces =
  'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"';
const text = (words: string): string => `<w:r><w:t xml:space="preserve">${words}</w:t></w:r>`;
const section = (words: string, properties: string): string =>
  `<w:p><w:pPr><w:sectPr>${properties}</w:sectPr></w:pPr>${text(words)}</w:p>`;

/** A Word document with this content, and with parts that are given by their kind. The first has the id r0. */
const wordWith = (content: string, parts: Readonly<Record<string, string>>): Buffer =>
  zipFile([
    ...letterEntries("").slice(0, 2),
    ["word/document.xml", `<w:document ${wordNamespaces}>${content}</w:document>`],
    ["word/_rels/document.xml.rels", relationships(Object.keys(parts).map((kind) => [kind, `${kind}.xml`]))],
    ...Object.entries(parts).map(
      ([kind, xml]) => [`word/${kind}.xml`, xml.replace(">", ` ${wordNamespaces}>`)] as const,
    ),
  ]);

const onOddPage = '<w:type w:val="oddPage"/>';
const reports = wordWith(
  `<w:body>${section("Ada", onOddPage)}${section("Ben", onOddPage)}<w:p>${text("Cleo")}</w:p><w:sectPr>${onOddPage}</w:sectPr></w:body>`,
  {},
);

/** LibreOffice does not save the start of an RTF file's sections. */
const ready: Readonly<Record<string, Buffer>> = {
  docx: reports,
  rtf: Buffer.from(String.raw`{\rtf1\sectd\sbkodd Ada\par\sect\sectd\sbkodd Ben\par}`),
};

for (const kind of ["docx", "doc", "rtf", "odt"])
  test(`${kind}: a section that begins on an odd page has a blank page before it`, { skip }, async () => {
    const { pages } = await print(ready[kind] ?? (await saveAs(kind, "reports.docx", reports)));
    assert.deepEqual(pages.slice(0, 3), ["Ada", "", "Ben"]);
  });

test("page numbers that start again after a cover add no blank page", { skip }, async () => {
  const body = `<w:body>${section("Cover", "")}<w:p>${text("Essay")}</w:p><w:sectPr><w:pgNumType w:start="1"/></w:sectPr></w:body>`;
  assert.deepEqual((await print(wordWith(body, {}))).pages, ["Cover", "Essay"]);
});

test("Word's fields show the file's name, today's date and their stored references", { skip }, async () => {
  const mark = (type: string): string => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`;
  const field = (instruction: string, stored: string): string =>
    `<w:p>${mark("begin")}<w:r><w:instrText> ${instruction} </w:instrText></w:r>${mark("separate")}${text(stored)}${mark("end")}</w:p>`;
  const fields = [
    field("REF gone \\h", "Table 2"),
    field('PRINTDATE \\@ "yyyy"', "1999"),
    field('DATE \\@ "yyyy"', "1999"),
  ];
  const body = `<w:body>${fields.join("")}<w:sectPr><w:footerReference w:type="default" r:id="r0"/></w:sectPr></w:body>`;
  const footer = `<w:ftr>${field("FILENAME \\p", "H:\\Old.docx")}<w:p><w:fldSimple w:instr=" FILENAME ">${text("Document1")}</w:fldSimple></w:p></w:ftr>`;
  const { pages, reflow } = await print(wordWith(body, { footer }), "Procès-verbal.docx");
  assert.equal(reflow, undefined);
  assert.match(pages.join(), /^Table 2 (2\d{3}) \1 Procès-verbal\.docx Procès-verbal\.docx$/);
});

test("tracked changes print in black unless hidden; hidden text, comments and the page's colour do not print", {
  skip,
}, async () => {
  const by = 'w:author="Ann" w:date="2026-01-01T00:00:00Z"';
  const content = `<w:background w:color="FFC000"/><w:body><w:p>${text("Pay ")}<w:ins w:id="1" ${by}>${text("twenty ")}</w:ins><w:del w:id="2" ${by}><w:r><w:delText>thirty</w:delText></w:r></w:del>
    <w:r><w:rPr><w:vanish/></w:rPr><w:t>Answer</w:t></w:r><w:r><w:commentReference w:id="0"/></w:r></w:p></w:body>`;
  const comments = `<w:comments><w:comment w:id="0" ${by}><w:p>${text("Sure?")}</w:p></w:comment></w:comments>`;
  const printWith = (view: string) =>
    print(
      wordWith(content, {
        comments,
        settings: `<w:settings><w:displayBackgroundShape/>${view}</w:settings>`,
      }),
    );
  assert.deepEqual(await printWith(""), { pages: ["Pay twenty thirty"], colors: [false], reflow: undefined });
  assert.deepEqual((await printWith('<w:revisionView w:markup="0"/>')).pages, ["Pay twenty"]);
});

test("a hidden slide is not printed", { skip }, async () => {
  const style =
    '<style:style style:name="hidden" style:family="drawing-page"><style:drawing-page-properties presentation:visibility="hidden"/></style:style>';
  const slide = (words: string, attributes: string): string =>
    `<draw:page ${attributes}><draw:frame svg:width="20cm" svg:height="5cm"><draw:text-box><text:p>${words}</text:p></draw:text-box></draw:frame></draw:page>`;
  const slides = flatOffice(
    "presentation",
    style,
    slide("Quiz", "") + slide("Answers", 'draw:style-name="hidden"'),
  );
  assert.deepEqual((await print(await saveAs("pptx", "quiz.fodp", slides))).pages, ["Quiz"]);
});

test("a character that no font has raises the notice, and ticks and arrows stay black without one", {
  skip,
}, async () => {
  const printLine = (line: string) => print(wordDocument(wordLine(line, "Calibri"), 1));
  // A pictograph that Unicode has not assigned.
  assert.deepEqual((await printLine("Count \u{1FAFF}")).reflow, { replacedFont: true });
  assert.deepEqual(await printLine("Ωμέγα ✔ ➡ ☺"), {
    pages: ["Ωμέγα ✔ ➡ ☺"],
    colors: [false],
    reflow: undefined,
  });
});

const skipEmoji = skip || needs("truetype/noto/NotoColorEmoji.ttf");

test("emoji print in colour, or raise the notice where LibreOffice is too old for that", {
  skip: skipEmoji,
}, async () => {
  const version = execFileSync(toolPath("soffice") as string, ["--version"], { encoding: "utf8" });
  const isOld = / (?:6\.\d|7\.[0-4])\./.test(version);
  const { colors, reflow } = await print(wordDocument(wordLine("🍎🍌", "Segoe UI Emoji"), 1));
  assert.deepEqual(
    { colors, reflow },
    { colors: [!isOld], reflow: isOld ? { replacedFont: true } : undefined },
  );
});

test("plain text is not set in the emoji font, which has no outlines", { skip: skipEmoji }, () => {
  assert.ok(findFontsFor({}, 0x1f34e, "en").every(({ path }) => !path.includes("ColorEmoji")));
});

test("a file that needs no change reaches LibreOffice as it is", () => {
  for (const file of [reports, Buffer.alloc(0)])
    assert.equal(preparePrintableFile(openOfficeFile(file)).bytes, file);
});
