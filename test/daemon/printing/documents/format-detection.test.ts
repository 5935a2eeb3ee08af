// Tests detecting the format of every generated document from its content alone, for any chunking.
import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { zipSync } from "fflate";
import { isRefusal } from "#domain/refusal.ts";
import { recognizeDocument, sniffFormat } from "#printing/documents/format-detection.ts";
import { refuseMediaType } from "#printing/documents/unprintable-kinds.ts";
import { fixture, fixtureNames } from "#test/fixtures/make.ts";
import { type Entries, letterEntries, noise, openLetterEntries } from "#test/fixtures/office-bytes.ts";
import { zipFile } from "#test/fixtures/zip-bytes.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

/** Documents whose content does not match their name, or is empty. */
const disguised = ["not-a.pdf", "empty.txt"];

test("every sample document's format is detected from its first bytes", {
  skip: leaveForRest(),
}, async () => {
  const names = fixtureNames().filter(
    (name) => !disguised.includes(name) && !/48mb|bomb\.pdf|100000/.test(name),
  );
  assert.ok(names.length > 90);
  for (const name of names) {
    const { path, format } = await fixture(name);
    const found = await recognizeDocument(createReadStream(path));
    found.close();
    assert.equal(found.format, format, name);
  }
});

async function* inPieces(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

const openxml = "application/vnd.openxmlformats-officedocument";
const word = `${openxml}.wordprocessingml.document`;
const opendocument = "application/vnd.oasis.opendocument.text";
const picture = ["docProps/thumbnail.jpeg", noise(150_000)] as const;

test("an office document is detected with any part order and chunking, and passed on intact", async () => {
  const [types, relations, body] = letterEntries("Dear Sir") as [Entries[0], Entries[0], Entries[0]];
  const documents: readonly (readonly [format: string, bytes: Buffer])[] = [
    [word, zipFile([types, relations, body], { room: 540 })],
    [word, zipFile([types, picture, relations, body], { streamed: true })],
    [word, zipFile([picture, relations, body, types])],
    [opendocument, zipFile(openLetterEntries("Dear Sir"))],
    [
      opendocument,
      zipFile([["Thumbnails/thumbnail.png", noise(50_000)], ...openLetterEntries("Dear Sir").toReversed()]),
    ],
  ];
  for (const [i, [format, bytes]] of documents.entries()) {
    for (const size of [i === 0 ? 1 : 100, 1_448, bytes.length]) {
      const found = await recognizeDocument(inPieces(bytes, size));
      assert.equal(found.format, format, `document ${i} in pieces of ${size}`);
      assert.ok(bytes.equals(await buffer(found.document)), `document ${i} in pieces of ${size}`);
    }
  }
});

test("spreadsheets and slides that embed each other are told apart, and other archives are rejected", () => {
  const typed = (types: string, ...names: string[]): Buffer =>
    zipFile([["[Content_Types].xml", types], ...names.map((name) => [name, "x"] as const)]);
  const slides = "presentationml.presentation.main+xml";
  assert.equal(
    sniffFormat(typed(`${openxml}.spreadsheetml.sheet ${openxml}.${slides}`, "ppt/x.xml")),
    `${openxml}.presentationml.presentation`,
  );
  assert.equal(sniffFormat(typed("", "xl\\workbook.xml")), `${openxml}.spreadsheetml.sheet`);
  const photos = zipFile([
    ["word.jpg", noise(100)],
    ["letter.docx", zipFile(letterEntries("Dear Sir"))],
  ]);
  assert.equal(sniffFormat(photos), undefined);
});

test("executables and archives are not detected as plain text", () => {
  for (const start of ["\x7fELF\x02\x01\x01\0", "PK\x03\x04\x14\0", "8BPS\0\x01"]) {
    assert.equal(sniffFormat(Buffer.from(start, "latin1")), undefined, start);
  }
});

const mail =
  "Return-Path: <ann@school.example>\r\nReceived: from a\r\n by b\r\nSubject: Lunch\r\nMIME-Version: 1.0\r\n\r\nPGh0bWw+\r\n";
const saved =
  'From: <Saved by Blink>\r\nSubject: Ticket\r\nMIME-Version: 1.0\r\nContent-Type: multipart/related;\r\n\ttype="text/html"\r\n\r\n';

test("HTML and mail files are refused with advice on how to print them", async () => {
  const shownElsewhere: Readonly<Record<string, string>> = {
    "<!DOCTYPE html>\n<html><body>Paris - Lyon</body></html>": "browser",
    "\ufeff\r\n<!-- saved from url=(0021)http://example.test/ -->\n<HTML lang=fr>": "browser",
    '<?xml version="1.0"?>\n<!DOCTYPE html PUBLIC "-//W3C//DTD XHTML 1.0 Strict//EN">\n<html>': "browser",
    "[InternetShortcut]\r\nURL=https://docs.example.test/d/1\r\n": "browser",
    '{"url": "https://docs.google.com/open?id=1", "doc_id": "1"}': "browser",
    [saved]: "browser",
    [mail]: "mail",
    [`From ann@school.example Mon Dec 21 08:00:00 2026\r\n${mail}`]: "mail",
    "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n": "program",
  };
  for (const [text, reader] of Object.entries(shownElsewhere)) {
    for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`, "utf16le")]) {
      const { format } = await recognizeDocument(inPieces(bytes, 10));
      assert.deepEqual(format, { refused: `document-for-${reader}` }, text);
    }
  }
});

test("notes that resemble mail or HTML, and HTML source saved as text, are detected as plain text", async () => {
  const notes = [
    "From: Ann\nSubject: Lunch\n\nSee you",
    "Received: 5 boxes\nOrdered: 6\n",
    "<3 you all\n",
    "a < b\n",
    "[ ] milk\n",
  ];
  for (const note of notes) assert.equal(sniffFormat(Buffer.from(note)), "text/plain", note);
  const source = await recognizeDocument(inPieces(Buffer.from("<!DOCTYPE html>\n"), 5), {
    isPlainText: true,
  });
  assert.equal(source.format, "text/plain");
  const pdf = await recognizeDocument(inPieces(Buffer.from("%PDF-1.7\n"), 5), { isPlainText: true });
  assert.equal(pdf.format, "application/pdf");
});

test("one stray control byte does not make a text file count as binary", () => {
  assert.equal(sniffFormat(Buffer.from(`${"A list from an old program ".repeat(4)}\0\n`)), "text/plain");
});

test("flat XML office documents are not detected as plain text", () => {
  const flat =
    '<?xml version="1.0"?>\n<office:document xmlns:office="x" office:mimetype="application/vnd.oasis.opendocument.text">';
  assert.equal(sniffFormat(Buffer.from(flat)), opendocument);
  assert.equal(
    sniffFormat(
      Buffer.from(flat.replace("office:mimetype", `${'xmlns:a="urn:a" '.repeat(400)}office:mimetype`)),
    ),
    opendocument,
  );
  assert.equal(
    sniffFormat(Buffer.from('<?xml version="1.0"?>\r\n<?mso-application progid="Word.Document"?>')),
    word,
  );
});

test("an empty document is reported as empty, with no other error about its format", async () => {
  const { isEmpty, format } = await recognizeDocument(inPieces(Buffer.alloc(0), 1));
  assert.deepEqual([isEmpty, isRefusal(format)], [true, false]);
});

const latin1 = (text: string): Buffer => Buffer.from(text, "latin1");
const archiveOf = (name: string, content = ""): Uint8Array =>
  zipSync({ [name]: latin1(content) }, { level: 0 });

test("GIF, BMP, WebP and XPS are detected, but not a text that begins like one of them", () => {
  assert.equal(sniffFormat(latin1("GIF89a\x01\0")), "image/gif");
  assert.equal(sniffFormat(latin1(`BM${"\0".repeat(12)}\x28\0\0\0`)), "image/bmp");
  assert.equal(sniffFormat(latin1("RIFF\n\0\0\0WEBPVP8L")), "image/webp");
  assert.equal(
    sniffFormat(archiveOf("Documents/1/Pages/1.fpage/[0].piece")),
    "application/vnd.ms-xpsdocument",
  );
  for (const text of ["BMW service, 14 May: oil", "GIF89a is a format"])
    assert.equal(sniffFormat(latin1(text)), "text/plain");
});

test("a file that does not print gets the remedy for its kind, by its content or its declared type", async () => {
  const svg = '<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>';
  const files: readonly (readonly [Uint8Array, string, RegExp])[] = [
    [archiveOf("Index/Document.iwa"), "application/vnd.apple.pages", /Pages.*Export/],
    [archiveOf("letter.pdf", "%PDF-1.7"), "application/zip", /Unpack/],
    [archiveOf("mimetype", "application/epub+zip"), "application/epub+zip", /e-book/],
    [archiveOf("[Content_Types].xml"), "application/vnd.visio", /Send it as a PDF/],
    [latin1("\0\0\0\x18ftypmp42"), "video/mp4", /screenshot/],
    [latin1("\0\0\0\x18ftypavif"), "image/avif", /JPEG/],
    [latin1(svg), "image/svg+xml", /SVG.*browser/],
    [Buffer.from(`\ufeff${svg}`, "utf16le"), "image/svg+xml", /SVG.*browser/],
  ];
  for (const [bytes, type, remedy] of files) {
    const { format } = await recognizeDocument(inPieces(bytes, 10));
    assert.deepEqual(format, refuseMediaType(type), type);
    assert.match(refusalSentence("en", refuseMediaType(type), "EUR"), remedy);
  }
});
