// Tests rendering text in different scripts: each letter has the right form and position, and lines start on
// the correct side.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { textFont } from "#printing/documents/convert/pdf-converters.ts";
import { convertTextToPdf } from "#printing/documents/convert/text/text-pdf.ts";
import { TextShaper } from "#printing/documents/convert/text/text-shaping.ts";
import { needs } from "#test/setup/tools.ts";

const sans = { path: "/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf", index: 0 };
const shaper = new TextShaper(readFileSync(textFont), () => [sans]);
const glyphsOf = (text: string, font = 0): (number | undefined)[] =>
  Array.from(text, (sign) => shaper.fonts[font]?.glyph(sign.codePointAt(0) ?? 0));
const shape = (text: string) => shaper.shapeLine(text);
const places = (text: string): number[] => shape(text).glyphs.map(({ x }) => Math.round(x * 1000));

test("Arabic is rendered right to left with joined letters", () => {
  const { glyphs, isRightToLeft } = shape("سلام");
  assert.ok(isRightToLeft);
  // Compare with Unicode's presentation forms: initial seen, the lam-alif ligature, and an isolated meem.
  assert.deepEqual(
    glyphs.map(({ glyph }) => glyph),
    glyphsOf("م\ufefc\ufeb3"),
  );
  assert.deepEqual(places("سلام"), [0, 602, 1204]);
});

test("Hebrew is rendered right to left, with brackets and numbers in reading order", () => {
  const { glyphs } = shape("חדר (12)");
  assert.equal(glyphs.map(({ text }) => text).join(""), ")12( רדח");
  assert.deepEqual(
    glyphs.filter(({ text }) => /\p{Script=Hebrew}/u.test(text)).map(({ glyph }) => glyph),
    glyphsOf("רדח", 1),
  );
});

test("a right-to-left word keeps its position inside a French line", () => {
  const { glyphs, isRightToLeft } = shape("mot שלום ici");
  assert.equal(isRightToLeft, false);
  assert.equal(glyphs.map(({ text }) => text).join(""), "mot םולש ici");
});

test("combining marks are placed on their base letters", () => {
  assert.deepEqual(places("q\u0301b"), [0, 0, 602]);
});

const renderPdf = async (text: string): Promise<Buffer> => {
  const pdf = await convertTextToPdf(Buffer.from(text), textFont, {}, 100);
  assert.ok(!isRefusal(pdf), JSON.stringify(pdf));
  return Buffer.concat([...pdf]);
};

/** Returns where the ink on a page begins and ends, in percent of its width. */
function inkOf(pdf: Buffer): readonly [from: number, to: number] {
  const picture = execFileSync("pdftoppm", ["-q", "-r", "72", "-gray", "-"], { input: pdf });
  const [head = "", width = 0, height = 0] =
    /^P5\s+(\d+)\s+(\d+)\s+255\s/.exec(picture.toString("latin1", 0, 40)) ?? [];
  const dark = Array.from({ length: Number(width) }, (_, x) =>
    Array.from(
      { length: Number(height) },
      (_, y) => picture[head.length + y * Number(width) + x] ?? 255,
    ).some((shade) => shade < 128),
  );
  return [dark.indexOf(true), dark.lastIndexOf(true)].map((x) => Math.round((100 * x) / Number(width))) as [
    number,
    number,
  ];
}

test("plain text converted to PDF starts at the left margin in French, and at the right in Arabic and Hebrew", {
  skip: needs("pdftoppm"),
}, async () => {
  for (const [text, from, to] of [
    ["Bonjour", 10, 16],
    ["مرحبا", 86, 90],
    ["שלום", 87, 90],
  ] as const) {
    const pdf = await renderPdf(`${text}\n`);
    assert.deepEqual(inkOf(pdf), [from, to], text);
    const found = execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" });
    assert.equal(found.replaceAll(/[\p{Cf}\s]/gu, ""), text);
  }
});

test("text with letters that no font has is refused, but a missing symbol is tolerated", async () => {
  assert.deepEqual(await convertTextToPdf(Buffer.from("Dear Sir, \u{11f04}\n"), textFont, {}, 100), {
    refused: "document-font-missing",
  });
  await renderPdf("Dear Sir, hello and thank you \ue000\n");
});
