// Tests which pages of a PDF are charged as colour: tints and small signs are, and the noise of a scan is not.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { after, test } from "node:test";
import jpeg from "jpeg-js";
import sharp from "sharp";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { flatTree, pdfBytes, stream } from "#test/fixtures/pdf-bytes.ts";
import { quietLog } from "./inspection-fixture.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

const square = "100 400 200 200 re f";
const tint = (ink: string): string =>
  `/DeviceCMYK << /FunctionType 2 /Domain [0 1] /N 1 /C0 [0 0 0 0] /C1 [${ink}] >>`;
const resources = `<< /ExtGState << /Faint << /ca 0.1 >> /Unseen << /ca 0 >> >>
  /ColorSpace << /Gray [/Separation /CoolGray ${tint(".1 .08 .1 .6")}] /Red [/Separation /Warm ${tint("0 1 1 0")}] >>
  /Font << /F << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >> /XObject << /Yellowed 7 0 R /Timetable 8 0 R >>
  /Properties << /Screen 5 0 R /Paper 6 0 R >> >>`;

/** Each page's content, and whether it is charged as colour. */
const pages: Readonly<Record<string, readonly [content: string, color: boolean]>> = {
  "grey in red, green and blue": [`.5 .5 .5 rg ${square}`, false],
  "nearly grey": [`.5 .52 .5 rg ${square}`, false],
  "a shade too much": [`.5 .6 .5 rg ${square}`, true],
  "black ink": [`0 0 0 1 k ${square}`, false],
  "black of four inks": [`.6 .4 .4 1 k ${square}`, false],
  "black with some cyan": [`.3 0 0 .9 k ${square}`, true],
  "black with a lot of blue": [`.8 .8 0 .8 k ${square}`, true],
  "a breath of cyan": [`.1 0 0 0 k ${square}`, true],
  "a breath of yellow": [`0 0 .1 0 k ${square}`, true],
  "a dot of half a millimetre": ["1 0 0 rg 100.4 400.4 1.5 1.5 re f", true],
  "a dot of a millimetre": ["1 0 0 rg 100.4 400.4 2.5 2.5 re f", true],
  "a pale lilac cell": [".894 .875 .925 rg 100 400 40 14 re f", true],
  "a page of cream": ["1 .99 .93 rg 0 0 595 842 re f", true],
  "a red full stop": ["1 0 0 rg BT /F 8 Tf 100 400 Td (.) Tj ET", true],
  "a web page's bluish black text": [".14 .16 .18 rg BT /F 24 Tf 100 400 Td (Heading) Tj ET", false],
  "a scan of yellowed paper": ["595 0 0 842 0 0 cm /Yellowed Do", false],
  "a scan with a pale blue cell": ["595 0 0 842 0 0 cm /Timetable Do", true],
  "a red sign on such a scan": ["q 595 0 0 842 0 0 cm /Yellowed Do Q 1 0 0 rg 100.4 400.4 1 1 re f", true],
  "a red line": ["1 0 0 RG .1 w 100 400.4 m 300 400.4 l S", true],
  "faint red": [`/Faint gs 1 0 0 rg ${square}`, true],
  "red that is not seen": [`/Unseen gs 1 0 0 rg ${square}`, false],
  "a grey ink of its own": [`/Gray cs 1 scn ${square}`, false],
  "a red ink of its own": [`/Red cs 1 scn ${square}`, true],
  "red on the screen only": [`/OC /Screen BDC 1 0 0 rg ${square} EMC`, false],
  "red on paper only": [`/OC /Paper BDC 1 0 0 rg ${square} EMC`, true],
};

/** A grainy JPEG of yellowed paper with lines of grey text, and one cell of this colour. */
function drawScan(cell: readonly number[]): Buffer {
  const [width, height] = [620, 877];
  const data = Buffer.alloc(width * height * 4).map((_, at) => {
    const [x, y] = [(at >> 2) % width, Math.floor((at >> 2) / width)];
    const paper = (x < 100 && y < 60 ? cell : [244, 241, 231])[at % 4] ?? 0;
    const grain = (Math.imul(at, 2_654_435_761) >>> 28) - 8;
    return (y > 100 && y % 16 < 6 && x % 5 < 2 ? paper / 4 : paper) + grain;
  });
  const picture = `/Subtype /Image /Width ${width} /Height ${height} /BitsPerComponent 8 /ColorSpace /DeviceRGB`;
  return stream(jpeg.encode({ width, height, data }, 70).data, `${picture} /Filter /DCTDecode`);
}

function pdf(contents: readonly string[]): Buffer {
  const layer = (screen: string, paper: string): string =>
    `<< /Type /OCG /Name (l) /Usage << /View << /ViewState /${screen} >> /Print << /PrintState /${paper} >> >> >>`;
  const objects = new Map<number, string | Buffer>([
    [1, "<< /Type /Catalog /Pages 2 0 R /OCProperties << /OCGs [5 0 R 6 0 R] /D << /OFF [6 0 R] >> >> >>"],
    [
      2,
      `<< /Type /Pages /Count ${contents.length} /Kids [${contents.map((_, i) => `${10 + 2 * i} 0 R`).join(" ")}] >>`,
    ],
    [3, resources],
    [5, layer("ON", "OFF")],
    [6, layer("OFF", "ON")],
    [7, drawScan([244, 241, 231])],
    [8, drawScan([220, 230, 241])],
  ]);
  for (const [i, content] of contents.entries()) {
    objects.set(
      10 + 2 * i,
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources 3 0 R /Contents ${11 + 2 * i} 0 R >>`,
    );
    objects.set(11 + 2 * i, stream(content));
  }
  return pdfBytes({ objects });
}

test("a tint or a single sign makes a page colour, and grey or the noise of a scan does not", async () => {
  const bytes = pdf(Object.values(pages).map(([content]) => content));
  const found = await inspection.inspect("application/pdf", () => Readable.from([bytes]), bytes.length);
  assert.ok(!isRefusal(found), JSON.stringify(found));
  const wrong = Object.entries(pages).filter(([, [, color]], i) => found.pages[i]?.color !== color);
  assert.deepEqual(
    wrong.map(([name]) => name),
    [],
  );
});

test("colour is found on a page whose texts and paths are all black, if a resource supplies it", async () => {
  const lines = "100 100 200 1 re f ".repeat(20);
  const fade = (to: number): string => `<< /FunctionType 2 /Domain [0 1] /N 1 /C0 [${to}] /C1 [1] >>`;
  const type3 = `/Type /Font /Subtype /Type3 /FontBBox [0 0 9 9] /FontMatrix [1 0 0 1 0 0] /CharProcs << /a 5 0 R >>
    /Encoding << /Differences [97 /a] >> /FirstChar 97 /LastChar 97 /Widths [9]`;
  const cases: readonly (readonly [resources: string, content: string, color: boolean])[] = [
    ["", `0 0 0 1 k ${square}`, false],
    ["", `1 0 0 RG ${square}`, false],
    ["", "1 0 0 RG 100 400 200 200 re S", true],
    ["/Pattern << /P 6 0 R >> /ColorSpace << /C [/Pattern /DeviceGray] >>", `/C cs 0 /P scn ${square}`, true],
    [`/Font << /F << ${type3} >> >>`, "BT /F 9 Tf 100 400 Td (a) Tj ET", true],
    [`/ExtGState << /G << /TR [${[1, 0, 0, 0].map(fade).join(" ")}] >> >>`, `/G gs ${square}`, true],
  ];
  const red = "1 0 0 rg 0 0 9 9 re f";
  const tiling =
    "/PatternType 1 /PaintType 1 /TilingType 1 /BBox [0 0 9 9] /XStep 9 /YStep 9 /Resources << >>";
  for (const [own, content, color] of cases) {
    const objects = new Map<number, string | Buffer>([
      [1, "<< /Type /Catalog /Pages 2 0 R >>"],
      [2, "<< /Type /Pages /Count 1 /Kids [3 0 R] >>"],
      [3, `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << ${own} >> /Contents 4 0 R >>`],
      [4, stream(lines + content)],
      [5, stream(`9 0 d0 ${red}`)],
      [6, stream(red, tiling)],
    ]);
    const bytes = pdfBytes({ objects });
    const found = await inspection.inspect("application/pdf", () => Readable.from([bytes]), bytes.length);
    assert.deepEqual(isRefusal(found) ? found : found.pages.map((page) => page.color), [color], content);
  }
});

test("a scan of 300 dpi, which is shrunk before it is drawn, keeps its colours, its ink and its mask", async () => {
  const [width, height] = [2_480, 3_508];
  type Mark = readonly [left: number, top: number, columns: number, rows: number, color: string];
  const letters = Array.from({ length: 140 }, (_, i): Mark => [200 + 14 * i, 300, 5, 30, "333333"]);
  const scan = (marks: readonly Mark[], space = "srgb"): Promise<Buffer> => {
    const pixels = Buffer.alloc(3 * width * height, "f4f1e7", "hex");
    for (const [left, top, columns, rows, color] of [...letters, ...marks])
      for (let at = top * width + left, row = 0; row < rows; row++, at += width)
        pixels.fill(color, 3 * at, 3 * (at + columns), "hex");
    const picture = sharp(pixels, { raw: { width, height, channels: 3 } });
    return picture.toColourspace(space).jpeg({ quality: 70 }).toBuffer();
  };
  const tick = await scan([[900, 900, 3, 60, "ff0000"]]);
  const rgb = "/ColorSpace /DeviceRGB";
  const cases: Readonly<Record<string, readonly [picture: Buffer, about: string, color: boolean]>> = {
    "yellowed paper": [await scan([]), rgb, false],
    "a teacher's small red tick": [tick, rgb, true],
    "a pale blue cell": [await scan([[400, 900, 300, 90, "dce6f1"]]), rgb, true],
    "a tick that a mask hides": [tick, `${rgb} /SMask 6 0 R`, false],
    "grey samples of a red ink": [
      await scan([], "b-w"),
      `/ColorSpace [/Separation /Warm ${tint("0 1 1 0")}]`,
      true,
    ],
  };
  const image = "/Subtype /Image /BitsPerComponent 8";
  for (const [name, [picture, about, color]] of Object.entries(cases)) {
    const objects = flatTree(["595 0 0 842 0 0 cm /Scan Do"]);
    const own = "/Resources << /XObject << /Scan 5 0 R >> >>";
    objects.set(3, `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R ${own} >>`);
    objects.set(5, stream(picture, `${image} /Width ${width} /Height ${height} /Filter /DCTDecode ${about}`));
    objects.set(6, stream(Buffer.of(0), `${image} /Width 1 /Height 1 /ColorSpace /DeviceGray`));
    const bytes = pdfBytes({ objects });
    const found = await inspection.inspect("application/pdf", () => Readable.from([bytes]), bytes.length);
    assert.deepEqual(isRefusal(found) ? found : found.pages.map((page) => page.color), [color], name);
  }
});
