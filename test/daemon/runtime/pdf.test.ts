// Tests papers as poppler reads them: names in other scripts, and what happens at the end of a line or a page.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { type Block, heading, paragraph, space } from "#runtime/paper/blocks.ts";
import { PdfFonts } from "#runtime/paper/fonts.ts";
import { type PaperFile, renderCards, renderPages } from "#runtime/paper/pages.ts";
import { layOutTable } from "#runtime/paper/table.ts";
import { splitIntoPieces } from "#runtime/paper/text-pieces.ts";
import { reorderVisually } from "#runtime/text-direction.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("pdftoppm", "truetype/noto/NotoSansTamil-Regular.ttf", "truetype/wqy/wqy-microhei.ttc");
const options = { title: "Test", language: "en", margin: 40, textSize: 12 };

const readText = async (file: PaperFile, ...flags: string[]): Promise<string> =>
  execFileSync("pdftotext", [...flags, "-", "-"], { input: await buffer(file), encoding: "utf8" });

const readPages = async (...blocks: Block[]): Promise<string[]> =>
  (await readText(renderPages(options, blocks), "-layout")).split("\f").slice(0, -1);

const numberWords = (length: number): string[] => Array.from({ length }, (_, i) => `word${i}`);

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
  const table = layOutTable({ columns: [{}], rows: names.map((name) => [name]), total: ["张伟"] });
  const text = await readText(renderPages({ ...options, footer: "李娜" }, [table]));
  for (const name of [...names, "张伟", "李娜"]) assert.ok(text.includes(name), `${name} in ${text}`);
});

test("generated PDFs order Arabic words right to left, and show a character that no font has as its code point", {
  skip,
}, () => {
  const listPieces = (text: string) =>
    reorderVisually(splitIntoPieces(new PdfFonts(), text))
      .map((piece) => piece.text)
      .join("|");
  assert.equal(listPieces("6A محمد (عمر)"), "6A |(|عمر|)| |محمد");
  assert.equal(listPieces("a\u{10fffd}b"), "a[U+10FFFD]b");
});

test("a right-to-left text that wraps begins at the right of its first line", { skip }, async () => {
  const words = ["אחד", "שתיים", "שלוש", "ארבע", "חמש", "שש", "שבע", "שמונה"];
  const table = layOutTable({ columns: [{ width: 90 }], rows: [[words.join(" ")]] });
  const boxes = await readText(renderPages(options, [table]), "-bbox");
  const placed = [...boxes.matchAll(/xMin="([\d.]+)" yMin="([\d.]+)".*>(\p{L}+)<\/word>/gu)]
    .map(([, x, y, word = ""]) => ({ x: Number(x), y: Number(y), word }))
    .toSorted((a, b) => a.y - b.y || b.x - a.x);
  assert.ok(new Set(placed.map(({ y }) => y)).size > 1, "the text wraps");
  // Poppler lists the letters of each word from left to right.
  assert.deepEqual(
    placed.map(({ word }) => [...word].toReversed().join("")),
    words,
  );
});

test("a long table repeats its head on each numbered page and loses no row", { skip }, async () => {
  const words = numberWords(100);
  const pages = await readPages(
    layOutTable({ columns: [{}], head: ["Name"], rows: words.map((word) => [word]) }),
  );
  assert.deepEqual(pages.join("").match(/word\d+/g), words);
  for (const [i, page] of pages.entries())
    assert.match(page, new RegExp(`^Name\\s+word.*${i + 1} ?/ ?3\\s*$`, "s"));
});

test("a cell higher than a page, a table too wide and a word too long lose no text", { skip }, async () => {
  const words = numberWords(150);
  const high = await readPages(layOutTable({ columns: [{ width: 60 }], rows: [[words.join(" ")]] }));
  assert.deepEqual(high.join("").match(/word\d+/g), words);
  const row = numberWords(20);
  const wide = await readPages(layOutTable({ columns: row.map(() => ({})), rows: [row] }));
  assert.deepEqual(wide.join("").match(/word\d+/g), row);
  const [long = ""] = await readPages(paragraph(`${"w".repeat(300)}\nend`));
  assert.equal(long.match(/w/g)?.length, 300);
  assert.match(long, /^(w+\n){2,}end\n/);
});

test("a heading and a table's head move to the next page with the first row", { skip }, async () => {
  const table = layOutTable({ columns: [{}], head: ["Name"], rows: [["Ada"]] });
  const [first = "", second = ""] = await readPages(space(700), heading("People"), table);
  assert.doesNotMatch(first, /People|Name/);
  assert.match(second, /^People\s+Name\s+Ada/);
});

test("a streamed PDF of a thousand cut-out cards lays out only the cards of the pages read so far", async () => {
  const laidOut = new Set<string>();
  const layOut = (card: string): Block => {
    laidOut.add(card);
    return paragraph(card);
  };
  const groups = [{ cards: numberWords(1_000) }];
  const file = renderCards(options, { groups, top: 52, perRow: 2, minHeight: 190, padding: 14, layOut });
  await file.next();
  await file.next();
  assert.equal(laidOut.size, 8);
});
