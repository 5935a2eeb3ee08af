// Tests that generated PDFs show names in other scripts, as poppler reads them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { PdfFonts } from "../../../daemon/runtime/pdf-fonts.ts";
import { typeset } from "../../../daemon/runtime/pdf-text.ts";
import { renderPdf } from "../../../daemon/runtime/pdf.ts";
import { needs } from "../../setup/tools.ts";

const skip = needs("pdftoppm", "truetype/noto/NotoSansTamil-Regular.ttf", "truetype/wqy/wqy-microhei.ttc");

test("generated PDFs pick fonts for every script, also in tables and footers", { skip }, async () => {
  const names = [
    "Nguyễn Thị Hường",
    "Дарья Щукина",
    "Ελένη Παππά",
    "王小明",
    "김민준",
    "さくら",
    "கமலா",
    "محمد عمر",
    "שרה כהן",
    "Արամ",
    "ሰላም",
  ];
  const pdf = await renderPdf({
    defaultStyle: { font: "Roboto" },
    footer: () => ({ text: "李娜", bold: true }),
    content: [{ table: { body: names.map((name) => [name]) } }],
  });
  const text = execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" });
  for (const name of [...names, "李娜"]) assert.ok(text.includes(name), `${name} in ${text}`);
});

test("generated PDFs lay out right-to-left words, and identify a character that no font has", {
  skip,
}, () => {
  const listPieces = (text: string) =>
    [typeset(new PdfFonts(), text)]
      .flat()
      .map((piece) => Object(piece).text)
      .join("|");
  assert.equal(listPieces("6A محمد (عمر)"), "6A |(|عمر|)| |محمد");
  assert.equal(listPieces("a\u{10fffd}b"), "a[U+10FFFD]b");
});

test("a right-to-left text that wraps begins at the right of its first line", { skip }, async () => {
  const words = ["אחד", "שתיים", "שלוש", "ארבע", "חמש", "שש", "שבע", "שמונה"];
  const pdf = await renderPdf({
    defaultStyle: { font: "Roboto" },
    content: [{ table: { widths: [90], body: [[words.join(" ")]] } }],
  });
  const boxes = execFileSync("pdftotext", ["-bbox", "-", "-"], { input: pdf, encoding: "utf8" });
  const placed = [...boxes.matchAll(/xMin="([\d.]+)" yMin="([\d.]+)".*>(.+)<\/word>/g)]
    .map(([, x, y, word = ""]) => ({ x: Number(x), y: Number(y), word }))
    .toSorted((a, b) => a.y - b.y || b.x - a.x);
  assert.ok(new Set(placed.map(({ y }) => y)).size > 1, "the text wraps");
  // Poppler lists the letters of each word from left to right.
  assert.deepEqual(
    placed.map(({ word }) => [...word].toReversed().join("")),
    words,
  );
});
