// Tests that a page costs the same in a short and in a long document, although short and long documents are
// rendered by different engines.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { pdfBytes, stream } from "#test/fixtures/pdf-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { quietLog } from "./inspection-fixture.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

const square = "100 400 200 200 re f";
const tint = (ink: string): string =>
  `/DeviceCMYK << /FunctionType 2 /Domain [0 1] /N 1 /C0 [0 0 0 0] /C1 [${ink}] >>`;
const resources = `<< /ExtGState << /Faint << /ca 0.1 >> /Unseen << /ca 0 >> >>
  /ColorSpace << /Gray [/Separation /CoolGray ${tint(".1 .08 .1 .6")}] /Red [/Separation /Warm ${tint("0 1 1 0")}] >>
  /Properties << /Screen 5 0 R /Paper 6 0 R >> >>`;

/**
 * Each page's content, and whether it is charged as colour. Undefined marks a borderline page, on which the
 * engines only have to agree.
 */
const pages: Readonly<Record<string, readonly [content: string, color?: boolean]>> = {
  "grey in red, green and blue": [`.5 .5 .5 rg ${square}`, false],
  "nearly grey": [`.5 .54 .5 rg ${square}`, false],
  "a shade too much": [`.5 .6 .5 rg ${square}`],
  "black ink": [`0 0 0 1 k ${square}`, false],
  "black of four inks": [`.6 .4 .4 1 k ${square}`, false],
  "black with some cyan": [`.3 0 0 .9 k ${square}`],
  "black with a lot of blue": [`.8 .8 0 .8 k ${square}`],
  "a breath of cyan": [`.1 0 0 0 k ${square}`],
  "a breath of yellow": [`0 0 .1 0 k ${square}`],
  "a dot of half a millimetre": ["1 0 0 rg 100.4 400.4 1.5 1.5 re f"],
  "a dot of a millimetre": ["1 0 0 rg 100.4 400.4 2.5 2.5 re f"],
  "a red line": ["1 0 0 RG .1 w 100 400.4 m 300 400.4 l S", true],
  "faint red": [`/Faint gs 1 0 0 rg ${square}`],
  "red that is not seen": [`/Unseen gs 1 0 0 rg ${square}`, false],
  "a grey ink of its own": [`/Gray cs 1 scn ${square}`, false],
  "a red ink of its own": [`/Red cs 1 scn ${square}`, true],
  "red on the screen only": [`/OC /Screen BDC 1 0 0 rg ${square} EMC`, false],
  "red on paper only": [`/OC /Paper BDC 1 0 0 rg ${square} EMC`, true],
};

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

async function coloursOf(
  contents: readonly string[],
): Promise<{ readonly engine: string; readonly colours: readonly boolean[] }> {
  const bytes = pdf(contents);
  const found = await inspection.inspect(
    "application/pdf",
    async function* () {
      yield bytes;
    },
    bytes.length,
  );
  assert.ok(!isRefusal(found), JSON.stringify(found));
  return { engine: found.engine, colours: found.pages.map(({ color }) => color) };
}

test("a page is priced the same in a document of its own as in a document with 250 other pages", {
  skip: needs("pdftoppm"),
}, async () => {
  const names = Object.keys(pages);
  const contents = Object.values(pages).map(([content]) => content);
  const thick = await coloursOf([...contents, ...Array<string>(250).fill(`0 g ${square}`)]);
  assert.equal(thick.engine, "poppler");
  const alone: boolean[] = [];
  for (const content of contents) alone.push(...(await coloursOf([content])).colours);
  const byName = (colours: readonly boolean[]) =>
    Object.fromEntries(names.map((name, i) => [name, colours[i]]));
  assert.deepEqual(byName(alone), byName(thick.colours));
  for (const [name, [, color]] of Object.entries(pages))
    if (color !== undefined) assert.equal(byName(alone)[name], color, name);
});
