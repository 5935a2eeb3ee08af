// Tests that a page which only stands in for a document is refused, and that similar real documents are not.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { PDFDocument } from "@cantoo/pdf-lib";
import type { RefusalCode } from "#domain/refusal.ts";
import { openOfficeFile } from "#printing/documents/convert/office/office-file.ts";
import { detectOfficeFlaw } from "#printing/documents/convert/office/office-flaw.ts";
import { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { PdfRefused } from "#printing/documents/inspect/pdf/pdfium-document.ts";
import { loadPdfium } from "#printing/documents/inspect/pdf/pdfium-library.ts";
import { preparePdf } from "#printing/documents/inspect/pdf/prepare-pdf.ts";
import { compoundFile } from "#test/fixtures/office-bytes.ts";
import { flatTree, pdfBytes, stream } from "#test/fixtures/pdf-bytes.ts";

const pdfium = loadPdfium();

function hold(bytes: Uint8Array): HeldDocument {
  const document = new HeldDocument(undefined);
  document.append(bytes);
  return document;
}

/** Returns the number of pages, or the refusal. */
async function inspect(bytes: Uint8Array): Promise<RefusalCode | number> {
  try {
    return preparePdf(hold(bytes), inspectDefaults, await pdfium).pages.length;
  } catch (error) {
    assert.ok(error instanceof PdfRefused);
    return error.refusal.refused;
  }
}

const formSettings = (value: string): Buffer =>
  stream(deflateSync(`<config><dynamicRender\n>${value}</dynamicRender\n></config>`), "/Filter/FlateDecode");

function buildPdf(catalog: string, { pages = 1, page = "", trailer = "" } = {}): Buffer {
  const objects = flatTree(Array(pages).fill("9 9 50 50 re f"), { page: `/MediaBox[0 0 595 842]${page}` })
    .set(1, `<</Type/Catalog/Pages 2 0 R${catalog}>>`)
    .set(20, formSettings("required"))
    .set(21, formSettings("forbidden"))
    .set(22, stream("content"))
    .set(23, "<</Kids[23 0 R]>>");
  return pdfBytes({ objects, trailer });
}

const form = (xfa: string): string => `/AcroForm<</Fields[]/XFA ${xfa}>>`;
const dynamicForm = `/NeedsRendering true${form("22 0 R")}`;
const field = (corners: string) => ({ page: `/Annots[<</Subtype/Widget/Rect[${corners}]>>]` });
const attached = (relationship: string): string =>
  `/Names<</EmbeddedFiles<</Kids[<</Names[(a)<</F(a)/EF<</F 22 0 R>>/AFRelationship/${relationship}>>]>>]>>>>`;
const collection = (entries: string): string => `/Collection<<${entries}>>${attached("Unspecified")}`;

const samples: readonly (readonly [name: string, bytes: Buffer, expected: RefusalCode | number])[] = [
  ["a dynamic form", buildPdf(dynamicForm), "document-dynamic-form"],
  ["a certified dynamic form", buildPdf(dynamicForm, field("0 0 0 0")), "document-dynamic-form"],
  [
    "a form with dynamic settings",
    buildPdf(form("[(preamble)22 0 R(config)20 0 R]")),
    "document-dynamic-form",
  ],
  ["a portfolio", buildPdf(collection("/View/T")), "document-portfolio"],
  ["a portfolio that opens on a file", buildPdf(collection("/View/H/D(a)")), "document-portfolio"],
  [
    "an unencrypted wrapper",
    buildPdf(`/Collection<<>>${attached("EncryptedPayload")}`),
    "document-protected",
  ],
  ["a static form", buildPdf(form("21 0 R")), 1],
  ["a dynamic form with fields on its page", buildPdf(dynamicForm, field("9 9 90 30")), 1],
  ["a flattened form", buildPdf("/NeedsRendering true"), 1],
  ["a Factur-X invoice", buildPdf(`/PageMode/UseAttachments${attached("Alternative")}`), 1],
  ["an article that lists its attachments", buildPdf(collection("/View/D"), { pages: 3 }), 3],
  ["a page that hides its attachments", buildPdf(collection("/View/H")), 1],
  ["a page with a circular list of attachments", buildPdf("/Names<</EmbeddedFiles 23 0 R>>"), 1],
];

for (const [name, bytes, expected] of samples)
  test(`${name} ${typeof expected === "number" ? "prints" : "is refused"}, also in encrypted object streams`, async () => {
    assert.equal(await inspect(bytes), expected);
    const packed = await PDFDocument.load(bytes);
    packed.encrypt({ ownerPassword: "owner", userPassword: "" });
    assert.equal(await inspect(await packed.save({ useObjectStreams: true })), expected);
  });

test("nobody is asked for the password of a PDF that needs a rights server or a certificate", async () => {
  for (const trailer of [
    "/Wrapper<</Type/MicrosoftIRMServices>>",
    "/Encrypt<</Filter/MicrosoftIRMServices/V 4>>",
    "/Encrypt<</Filter/Adobe.PubSec/V 4>>",
  ])
    assert.equal(await inspect(buildPdf("", { trailer })), "document-protected", trailer);
});

test("an Office file under rights management is distinguished from one with a password", () => {
  const detect = (...names: string[]) =>
    detectOfficeFlaw(
      openOfficeFile(compoundFile(Object.fromEntries(names.map((name) => [name, Buffer.alloc(0)])))),
    );
  assert.equal(detect("WordDocument", "\tDRMContent"), "document-protected");
  assert.equal(detect("EncryptedPackage", "DRMEncryptedDataSpace"), "document-protected");
  assert.equal(detect("EncryptedPackage", "StrongEncryptionDataSpace"), "document-locked");
  assert.equal(detect("WordDocument"), undefined);
});
