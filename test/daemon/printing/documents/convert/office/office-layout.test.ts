// Tests what is on the pages of office documents: equations, charts, fonts, dates, numbers and paper.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, test } from "node:test";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { openOfficeFile } from "#printing/documents/convert/office/office-file.ts";
import { hasLinkedPicture } from "#printing/documents/convert/office/office-flaw.ts";
import { officeLocale } from "#printing/documents/convert/office/office-locale.ts";
import { convertOfficeToPdf } from "#printing/documents/convert/office/office-pdf.ts";
import { readStatedPages } from "#printing/documents/convert/office/stated-pages.ts";
import { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { quietLog } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import {
  compoundFile,
  regionalWorkbook,
  wordChart,
  wordDocument,
  wordLine,
} from "#test/fixtures/office-bytes.ts";
import { zipFile } from "#test/fixtures/zip-bytes.ts";
import { machineSandbox } from "#test/setup/sandbox.ts";
import { needs } from "#test/setup/tools.ts";
import { setPlaceUsage } from "#words/place-usage.ts";
import { asSingleChunk, renderPages } from "../assert-blocks.ts";

const skip =
  needs(
    "soffice",
    "localc",
    "lomath",
    "gs",
    "pdftotext",
    "truetype/crosextra/Caladea-Regular.ttf",
    "truetype/crosextra/Carlito-Regular.ttf",
    "truetype/liberation/LiberationSans-Regular.ttf",
  ) || ((await machineSandbox()).bubblewrap ? false : "needs a machine where bubblewrap works");

const place = () => ({ locale: "fr-FR", zone: "Europe/Paris" });
const inspection = createInspection({ clock: systemClock, log: quietLog, place });
after(() => inspection.close());

/** Converts a document, and reads each word with its box, in points. */
async function print(document: Uint8Array) {
  const made = await inspection.toPdf("application/msword", () => asSingleChunk(document), document.length);
  assert.ok(!isRefusal(made), JSON.stringify(made));
  const pdf = made.pdf.slice(0, made.pdf.length).slice();
  made.pdf.close();
  const boxes = execFileSync("pdftotext", ["-bbox", "-", "-"], { input: pdf, encoding: "utf8" });
  const words = [...boxes.matchAll(/xMin="(.+?)" yMin="(.+?)" xMax="(.+?)" yMax="(.+?)">(.*?)</g)].map(
    ([, left, top, right, bottom, text]) => ({
      text,
      left: Number(left),
      top: Number(top),
      right: Number(right),
      bottom: Number(bottom),
    }),
  );
  return { facts: made.facts, pdf, words };
}

const fraction =
  "<w:p><m:oMath><m:f><m:num><m:r><m:t>4872</m:t></m:r></m:num><m:den><m:r><m:t>9135</m:t></m:r></m:den></m:f></m:oMath></w:p>";

test("a fraction from Word's equation editor is drawn, its numerator above its denominator", {
  skip,
}, async () => {
  const { facts, pdf, words } = await print(wordDocument(fraction, 1));
  const [above, below] = words;
  assert.ok(above && below);
  assert.deepEqual([above.text, below.text, facts.reflow], ["4872", "9135", undefined]);
  assert.ok(above.top < below.top && Math.abs(above.left - below.left) < 1);
  const [page] = await renderPages(pdf);
  assert.ok(page);
  // The page is drawn at half a pixel a point.
  for (const { left, right, top, bottom } of words) {
    const row = Math.round((top + bottom) / 4) * page.width;
    const pixels = page.rgb.subarray(3 * (row + Math.floor(left / 2)), 3 * (row + Math.ceil(right / 2)));
    assert.ok(Math.min(...pixels) < 200);
  }
});

test("a chart is drawn with its labels, and its bars in proportion", { skip }, async () => {
  const { pdf, words } = await print(wordChart());
  assert.deepEqual(
    words.map(({ text }) => text),
    ["Mai", "Juin"],
  );
  const [{ width, height, rgb } = assert.fail()] = await renderPages(pdf);
  const [may = 0, june = 0] = words.map(({ left, right }) => {
    const column = Array.from({ length: height }, (_, y) => 3 * (y * width + Math.round((left + right) / 4)));
    return column.filter((at) => rgb[at] === 255 && rgb[at + 1] === 0).length;
  });
  assert.ok(may > 20 && Math.abs(june - 2 * may) <= 3, `${may} and ${june} pixels`);
});

test("where LibreOffice lacks Math, a document with an equation is refused", async () => {
  const document = new HeldDocument(undefined);
  document.append(wordDocument(fraction, 1));
  const limits = { maxBytes: 1024, maxPages: 1, cpuSeconds: 1 };
  const made = await convertOfficeToPdf(document, "soffice", {}, limits, {
    sandbox: {},
    found: {},
    lacksMath: true,
  });
  document.close();
  assert.deepEqual(made, refuse("document-format-not-supported"));
});

/** The width of the word "recording" and the height of a line in each of Microsoft's fonts, in ems. */
const measures = {
  Aptos: [4.107, 1.221],
  Arial: [4.168, 1.15],
  Calibri: [3.896, 1.221],
  Cambria: [4.173, 1.172],
  "Courier New": [5.401, 1.133],
  "Times New Roman": [3.832, 1.15],
} as const;

test("Word's default fonts keep their widths and the height of their lines, without a notice", {
  skip,
}, async () => {
  const fonts = [...Object.keys(measures), "Aptos Display", "Aptos Narrow", "Calibri Light"];
  const lines = fonts.map((font) => wordLine("recording", font).repeat(2));
  const { facts, words } = await print(wordDocument(lines.join(""), 1));
  assert.equal(facts.reflow, undefined);
  for (const [n, [font, [width, height]]] of Object.entries(measures).entries()) {
    const [first, second] = words.slice(2 * n);
    assert.ok(first && second);
    const found = { font, width: (first.right - first.left) / 12, height: (second.top - first.top) / 12 };
    assert.ok(Math.abs(found.width / width - 1) < 0.03, JSON.stringify(found));
    assert.ok(Math.abs(found.height / height - 1) < 0.005, JSON.stringify(found));
  }
});

test("a font without a substitute and a picture that is only linked are noticed", { skip }, async () => {
  const header = '<a:blip r:link="rId1"/>';
  const { facts } = await print(
    wordDocument(wordLine("Hello", "Segoe Script"), 1, [["word/header1.xml", header]]),
  );
  assert.deepEqual(facts.reflow, { replacedFont: true, linkedPicture: true });
});

test("a picture counts as linked only if the file has no copy of it", () => {
  const parts = [
    ["ppt/slides/slide2.xml", '<a:blip r:link="rId1"/>', true],
    ["word/document.xml", '<a:blip r:embed="rId2" r:link="rId1"/>', false],
    ["content.xml", '<draw:image xlink:href="../logo.png"/>', true],
    ["content.xml", '<draw:image xlink:href="Pictures/logo.png"/>', false],
  ] as const;
  for (const [name, xml, isLinked] of parts)
    assert.equal(hasLinkedPicture(openOfficeFile(zipFile([[name, xml]])).parts), isLinked, xml);
});

test("in France a sheet has French dates and numbers, and is on A4 unless it names its paper", {
  skip,
}, async () => {
  const setups = ["", '<pageSetup orientation="landscape"/>', '<pageSetup paperSize="1"/>'];
  const { facts, words } = await print(regionalWorkbook(setups));
  assert.equal(
    words
      .map(({ text }) => text)
      .join("")
      .replace(/\s/g, ""),
    "03/12/20261250,75".repeat(3),
  );
  assert.deepEqual(
    facts.pages.map(({ size }) => size),
    ["a4", "a4", "letter"],
  );
  assert.equal(facts.reflow, undefined);
});

test("documents are laid out for the place's region, in the box's language where that is written", (t) => {
  t.after(() => setPlaceUsage());
  const localesOf = (usage: Parameters<typeof setPlaceUsage>[0]): string => {
    setPlaceUsage(usage);
    return `${officeLocale("fr")} ${officeLocale("en")}`;
  };
  assert.equal(localesOf({}), "fr-FR en-GB");
  assert.equal(localesOf({ paper: "letter" }), "fr-CA en-US");
  assert.equal(localesOf({ region: "CA" }), "fr-CA en-CA");
  assert.equal(localesOf({ region: "US" }), "en-US en-US");
  assert.equal(localesOf({ region: "DE" }), "de-DE de-DE");
  assert.equal(localesOf({ region: "SG" }), "en-GB en-GB");
  assert.equal(localesOf({ region: "PY" }), "fr-FR en-GB");
});

test("the stated number of pages is read from Word's two formats, OpenDocument and RTF", () => {
  const summary = Buffer.alloc(72);
  // One property set at 48, whose only property is number 14, an integer.
  for (const [n, value] of [48, 24, 1, 14, 16, 3, 7].entries()) summary.writeUInt32LE(value, 44 + 4 * n);
  const files = [
    wordDocument("", 7),
    compoundFile({ WordDocument: Buffer.alloc(12), "\x05SummaryInformation": summary }),
    zipFile([["meta.xml", '<meta:document-statistic meta:page-count="7"/>']]),
    Buffer.from("{\\rtf1{\\info{\\nofpages7}}}"),
    wordDocument("", 0),
    regionalWorkbook([""]),
  ];
  assert.deepEqual(files.map(openOfficeFile).map(readStatedPages), [7, 7, 7, 7, undefined, undefined]);
});
