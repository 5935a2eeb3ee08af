// Tests the searchable PDF with the real Tesseract in the sandbox. Poppler reads the results. A sweep tries more
// kinds of scans, and has veraPDF judge each claim of PDF/A if `verapdf` is on the PATH.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { test } from "node:test";
import { degrees, PDFDocument, PDFName } from "@cantoo/pdf-lib";
import { isBlankPage } from "#features/scans/recognition/gray-page.ts";
import type { RecognitionOptions } from "#features/scans/recognition/protocol.ts";
import { findRecognizer } from "#features/scans/recognition/recognition-process.ts";
import { readTiffPages } from "#printing/documents/convert/pictures/tiff-pages.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import {
  extractText,
  joinSheets,
  letterLines,
  type SheetOptions,
  scanSheet,
} from "#test/fixtures/scanned-text.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

const skip = needs("tesseract", "tessdata/fra.traineddata", "gs", "pdftoppm", "tiff2pdf", "bwrap");
const validator = isSweep ? toolPath("verapdf") : undefined;

async function recognize(
  scan: Uint8Array,
  options: Partial<RecognitionOptions> = {},
  beforePage = async () => {},
) {
  const recognizer = await findRecognizer();
  const format = sniffFormat(scan);
  assert.ok(recognizer && format);
  const pieces: Uint8Array[] = [];
  const report = await recognizer({
    options: { format, dropsBlankPages: false, turnsPages: false, ...options },
    scan: Readable.from([scan]),
    write: async (piece) => pieces.push(piece),
    beforePage,
    signal: new AbortController().signal,
  });
  return { report, pdf: Buffer.concat(pieces) };
}

async function makeSearchable(scan: Uint8Array, options: Partial<RecognitionOptions> = {}) {
  const { report, pdf } = await recognize(scan, options);
  assert.ok("facts" in report, JSON.stringify(report));
  assert.equal(pdf.includes("pdfaid:part"), report.facts.pdfA);
  if (validator && report.facts.pdfA)
    assert.match(
      spawnSync(validator, ["--flavour", "2b"], { input: pdf, encoding: "utf8" }).stdout,
      /isCompliant="true"/,
    );
  return { pdf, ...report.facts };
}

async function findFailure(scan: Uint8Array): Promise<string | false> {
  const { report } = await recognize(scan, { dropsBlankPages: true });
  return "failure" in report && report.failure;
}

const render = (pdf: Uint8Array): Buffer => execFileSync("pdftoppm", ["-r", "50", "-"], { input: pdf });

/** Asserts that the letter's first word is selected where a viewer shows it on the upright page. */
function assertTextInPlace(pdf: Buffer, page = "1"): void {
  const [, left, bottom] =
    /xMin="([\d.]+)".*yMax="([\d.]+)">Le</.exec(
      extractText(pdf, "-bbox", "-cropbox", "-f", page, "-l", page),
    ) ?? [];
  assert.ok(
    Math.abs(Number(left) - 30) < 3 && Math.abs(Number(bottom) - 40) < 4,
    `page ${page}: ${left}, ${bottom}`,
  );
}

/** A PDF of another maker, with object streams, whose page is cropped and has a rotation of its own. */
async function buildCopierPdf(): Promise<PDFDocument> {
  const document = await PDFDocument.create();
  const page = document.addPage([200, 400]);
  const picture = await document.embedJpg(new Uint8Array(scanSheet(letterLines, { turn: 90 })));
  page.drawImage(picture, { x: 20, y: 50, width: 144, height: 288 });
  page.setCropBox(20, 50, 144, 288);
  page.setRotation(degrees(90));
  return document;
}

test("OCR keeps a scanned PDF's appearance and aligns the text with the image", { skip }, async () => {
  const scan = await (await buildCopierPdf()).save();
  const { pdf, pdfA } = await makeSearchable(scan);
  assert.ok(pdfA);
  assert.ok(render(pdf).equals(render(scan)));
  assert.match(extractText(pdf), /premier étage/);
  assertTextInPlace(pdf);
});

test("a scanned page with only dust counts as blank, but one with a page number, a pencil stroke or dark paper does not", {
  skip,
}, () => {
  const isBlank = (lines: readonly string[], options: SheetOptions): boolean => {
    const pixels = scanSheet(lines, { ...options, device: ["pgmraw"], dpi: 300 }).subarray(-1200 * 600);
    return isBlankPage({ width: 1200, height: 600, dpi: 300, pixels });
  };
  const dustAndShadow =
    ".9 setgray clippath fill 0 setgray 0 0 5 144 rectfill 50 50 1 1 rectfill 99 70 1 1 rectfill";
  assert.ok(isBlank(letterLines, { before: `${dustAndShadow} .85 setgray` }), "print that shows through");
  assert.ok(!isBlank(["1"], { points: 8 }));
  assert.ok(!isBlank([], { before: ".75 setgray 50 50 moveto 62 58 lineto stroke" }));
  assert.ok(!isBlank([], { before: ".2 setgray clippath fill" }));
});

test("a page with very light colour is not dropped as blank", { skip }, async () => {
  const paper = ".95 setgray clippath fill";
  const yellow = scanSheet(letterLines, { before: `${paper} 1 1 .2 setrgbcolor` });
  const scan = await joinSheets([scanSheet(letterLines), yellow, scanSheet([], { before: paper })]);
  const { pdf, droppedPages } = await makeSearchable(scan, { dropsBlankPages: true });
  assert.equal(droppedPages, 1);
  assert.ok(pdf.includes(yellow));
});

test("a picture that cannot be read is not taken for a blank page", { skip }, async () => {
  const sheet = scanSheet(letterLines);
  const scan = await joinSheets([sheet, sheet]);
  scan.fill(0, scan.indexOf(sheet), scan.indexOf(sheet) + sheet.length);
  assert.equal(await findFailure(scan), "failed");
});

if (isSweep) {
  test("OCR reads pages in any orientation, and rotates or drops pages only on request", {
    skip,
  }, async () => {
    const sheets = [0, 90, 180, 270].map((turn) => scanSheet(letterLines, { turn }));
    const scan = await joinSheets([scanSheet([]), ...sheets]);
    const tidied = await makeSearchable(scan, { turnsPages: true, dropsBlankPages: true });
    assert.deepEqual([tidied.turnedPages, tidied.droppedPages, tidied.pdfA], [3, 1, true]);
    for (const page of ["1", "2", "3", "4"]) assertTextInPlace(tidied.pdf, page);
    for (const sheet of sheets) assert.ok(tidied.pdf.includes(sheet));
    const { pdf } = await makeSearchable(scan);
    assert.ok(render(pdf).equals(render(scan)));
    assert.equal(extractText(pdf).match(/conseil/g)?.length, 4);
  });

  for (const device of [
    ["jpeggray"],
    ["tiffg4", "-dMaxStripSize=0"],
    ["tiffg4", "-dMaxStripSize=2000"],
    ["tiffg3"],
    ["tiffgray"],
    ["tiff24nc", "-sCompression=lzw"],
    ["pdfimage24"],
  ])
    test(`a scan as ${device.join(" ")} becomes a searchable PDF/A`, { skip }, async () => {
      const scan = scanSheet(letterLines, { device });
      const { pdf, pdfA } = await makeSearchable(scan);
      assert.ok(pdfA);
      assertTextInPlace(pdf);
      assert.ok(Number(render(pdf).at(-3_000)) > 250, "the paper is white");
      if (!device.includes("-dMaxStripSize=0")) return;
      const [page] = readTiffPages(scan, 1) ?? [];
      assert.ok(page);
      const strip = scan.subarray(page.first("stripOffsets", 0));
      assert.ok(pdf.includes(strip.subarray(0, page.first("stripBytes", 0))));
    });

  test("a 10 MB compact scan with a text mask and a colour profile becomes PDF/A", {
    skip,
  }, async () => {
    const document = await PDFDocument.create();
    const { context } = document;
    const page = document.addPage([288, 144]);
    const profile = readFileSync(new URL("data/sRGB_IEC61966_2_1.icc", import.meta.resolve("pdfkit")));
    const ColorSpace = ["ICCBased", context.register(context.flateStream(profile, { N: 3 }))];
    const paper = context.stream(Buffer.alloc(2600 * 1300 * 3, 240), {
      Subtype: "Image",
      Width: 2600,
      Height: 1300,
      BitsPerComponent: 8,
      ColorSpace,
    });
    const bits = scanSheet(letterLines, { device: ["pbmraw"] }).subarray(-100 * 400);
    const letters = context.flateStream(bits, {
      Subtype: "Image",
      Width: 800,
      Height: 400,
      ImageMask: true,
      Decode: [1, 0],
    });
    page.node.setXObject(PDFName.of("Paper"), context.register(paper));
    page.node.setXObject(PDFName.of("Text"), context.register(letters));
    page.node.addContentStream(
      context.register(context.stream("288 0 0 144 0 0 cm /Paper Do 0 0 .4 rg /Text Do")),
    );
    const scan = await document.save();
    const { pdf, pdfA } = await makeSearchable(scan);
    assert.ok(pdfA);
    assertTextInPlace(pdf);
    assert.ok(pdf.includes(Buffer.from(letters.contents)) && pdf.length > paper.contents.length);
  });

  test("blank-page removal keeps all pages of a scan that has only blank ones", { skip }, async () => {
    const { words, droppedPages } = await makeSearchable(scanSheet([]), { dropsBlankPages: true });
    assert.deepEqual([words, droppedPages], [0, 0]);
  });

  test("a scan with CMYK, a text stamp or an attachment becomes searchable without claiming PDF/A", {
    skip,
  }, async () => {
    const stamped = await buildCopierPdf();
    stamped.getPage(0).drawText("COPY", { x: 130, y: 70, size: 8 });
    const attached = await buildCopierPdf();
    await attached.attach(new Uint8Array([1]), "note.bin");
    for (const scan of [scanSheet(letterLines, { device: ["jpegcmyk"] }), await stamped.save()]) {
      const { pdf, pdfA } = await makeSearchable(scan);
      assert.deepEqual([pdfA, extractText(pdf).includes("conseil")], [false, true]);
    }
    const { pdf, pdfA } = await makeSearchable(await attached.save());
    assert.deepEqual([pdfA, pdf.includes("/EmbeddedFile")], [false, true]);
  });

  test("OCR leaves a scan unchanged if rewriting it would lose something or add nothing", {
    skip,
  }, async () => {
    const signed = await buildCopierPdf();
    signed.catalog.set(PDFName.of("AcroForm"), signed.context.obj({ Fields: [{ FT: "Sig" }] }));
    assert.equal(await findFailure(await signed.save()), "protected");
    for (const user of [[], ["-sUserPassword=b"]])
      assert.equal(
        await findFailure(scanSheet(letterLines, { device: ["pdfwrite", "-sOwnerPassword=a", ...user] })),
        "protected",
      );
    assert.equal(await findFailure(scanSheet(letterLines, { device: ["tiff48nc"] })), "format");
    const sheet = scanSheet(letterLines);
    assert.equal(await findFailure((await recognize(sheet)).pdf), "own-text");
    const text = (await joinSheets([sheet])).toString("latin1");
    const shortened = text.replace(`/Length ${sheet.length}`, `/Length ${sheet.length - 99}`);
    assert.equal(await findFailure(Buffer.from(shortened, "latin1")), "failed");
  });

  test("the OCR process exits when the box cancels between two pages", { skip }, async () => {
    await assert.rejects(
      recognize(scanSheet([]), {}, () => Promise.reject(new Error("deleted"))),
      /deleted/,
    );
  });
}
