// Tests splitting streams in which a print server has joined several documents and banner pages.
import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { separateDocuments } from "#printing/documents/banner-pages.ts";

const uel = "\x1b%-12345X";
const pdf = (text: string, pages = 1): string =>
  `%PDF-1.4\n${"<< /Type /Page >>\n".repeat(pages)}${text}\n%%EOF\n`;
const postScript = (text: string): string => `%!PS-Adobe-3.0\n%%Page: 1 1\n${text}\n%%EOF\n\x04`;
const inPjl = (document: string): string =>
  `${uel}@PJL\n@PJL JOB NAME = "x"\n@PJL ENTER LANGUAGE = PDF\n${document}${uel}@PJL\n@PJL EOJ \n${uel}`;
const bannerText = "(Job ID: a-1) (Driver: a.ppd) (Printer: a) (Created at: noon) (Printed at: noon)";

async function textOf(stream: AsyncIterable<Uint8Array>): Promise<string> {
  return (await buffer(stream)).toString("latin1");
}

async function separate(
  parts: readonly string[],
  format: DocumentFormat = "application/pdf",
  chunkBytes = 1000,
) {
  const bytes = Buffer.from(parts.join(""), "latin1");
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes);
  }
  const { first, further = [], cover } = await separateDocuments(chunks(), format);
  const documents = [await textOf(first)];
  for await (const document of further) documents.push(await textOf(document));
  return { documents, cover };
}

test("concatenated documents are split byte for byte, however the stream is chunked", async () => {
  const texts = ["a".repeat(2000), "b", "c".repeat(700)];
  const jobs: readonly (readonly [DocumentFormat, readonly string[]])[] = [
    ["application/pdf", texts.map((text) => pdf(text))],
    ["application/pdf", texts.map((text) => inPjl(pdf(text)))],
    ["application/postscript", texts.map(postScript)],
  ];
  for (const [format, documents] of jobs)
    for (const chunkBytes of [1, 7, 641, 100_000])
      assert.deepEqual((await separate(documents, format, chunkBytes)).documents, documents);
});

test("a PDF with an attachment or update, and PostScript with an embedded image, are not split", async () => {
  const whole = `${pdf(`stream\n${pdf("attached")}endstream`)}1 0 obj\n%%EOF\n`;
  assert.deepEqual((await separate([whole])).documents, [whole]);
  const withPicture = postScript(
    "%%BeginDocument\n%!PS-Adobe-3.0 EPSF-3.0\n%%EOF\n%!PS-Adobe-3.0 EPSF-3.0\n%%EOF\n%%EndDocument",
  );
  assert.deepEqual((await separate([withPicture], "application/postscript")).documents, [withPicture]);
});

test("a client's banner pages are replaced by the box's cover sheet, which copies only a known label such as Top Secret", async () => {
  const banner = pdf(`${bannerText} (Top Secret) (My own essay)`);
  const { documents, cover } = await separate([banner, pdf("essay"), banner]);
  assert.deepEqual([documents, cover], [[pdf("essay")], { coverSheet: true, coverMarking: "Top Secret" }]);
});

test("a document that only resembles a banner page is kept", async () => {
  for (const documents of [
    [pdf(bannerText)],
    [pdf("a"), pdf(bannerText), pdf("b")],
    [pdf(bannerText, 2), pdf("b")],
  ])
    assert.deepEqual(await separate(documents), { documents, cover: undefined });
});
