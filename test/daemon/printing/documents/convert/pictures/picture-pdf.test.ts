// Tests how pictures are laid on pages, and that they stay compressed there.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import sharp, { type Sharp } from "sharp";
import { isRefusal } from "#domain/refusal.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { quietLog } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import { drawScreenshot } from "#test/fixtures/screenshot.ts";
import { needs } from "#test/setup/tools.ts";
import { asSingleChunk, renderPages } from "../assert-blocks.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

async function convert(picture: Sharp): Promise<{ file: Buffer; pdf: Buffer; colors: boolean[] }> {
  const file = await picture.toBuffer();
  const made = await inspection.toPdf(
    sniffFormat(file) ?? assert.fail(),
    () => asSingleChunk(file),
    file.length,
  );
  assert.ok(!isRefusal(made), JSON.stringify(made));
  using pdf = made.pdf;
  return {
    file,
    pdf: Buffer.from(pdf.slice(0, pdf.length)),
    colors: made.facts.pages.map(({ color }) => color),
  };
}

for (const format of ["png", "jpeg"] as const)
  test(`a long ${format} screenshot is cut over pages at a readable width, and stored once`, {
    skip: needs("pdftoppm"),
  }, async () => {
    const { file, pdf, colors } = await convert(drawScreenshot(1080, 14_000).toFormat(format));
    assert.deepEqual(colors, [true, ...Array(7).fill(false)]);
    assert.equal(pdf.toString("latin1").match(/\/Subtype\/Image/g)?.length, 1);
    assert.equal(pdf.includes(file), format === "jpeg");
    const [first, ...others] = await renderPages(pdf);
    const readInkMm = ({ width, rgb }: NonNullable<typeof first>, row: number): number =>
      (rgb.subarray(row * width * 3, (row + 1) * width * 3).filter((value, i) => i % 3 === 1 && value < 128)
        .length *
        25.4) /
      36;
    const last = others.at(-1);
    assert.ok(first && last);
    for (const width of [readInkMm(first, 10), readInkMm(last, last.height - 12)])
      assert.ok(width > 165 && width < 180, `the picture's end is ${width} mm wide`);
  });

test("a phone's screenshot, a panorama and a long picture that Exif lays on its side stay one page", async () => {
  for (const picture of [
    drawScreenshot(1080, 2400).png(),
    drawScreenshot(9000, 700).jpeg(),
    drawScreenshot(700, 9000).withMetadata({ orientation: 6 }).jpeg(),
  ])
    assert.equal((await convert(picture)).colors.length, 1);
});

test("a fax keeps one bit a pixel, and its page the size that its resolution gives", async () => {
  const resolution = { xres: 204 / 25.4, yres: 98 / 25.4 };
  const fax = drawScreenshot(1728, 1143).toColourspace("b-w");
  const { pdf } = await convert(fax.tiff({ compression: "ccittfax4", bitdepth: 1, ...resolution }));
  assert.match(
    pdf.toString("latin1"),
    /\/Width 1728\/Height 1143\/BitsPerComponent 1\/.*MediaBox\[0 0 609\.\d+ 839\.\d+\]/s,
  );
  assert.ok(pdf.length < 5_000, `${pdf.length} bytes`);
});

test("a PNG of over 20 million pixels gets half its size, and a white one is a blank page", async () => {
  const white = sharp({ create: { width: 5_002, height: 4_000, channels: 3, background: "white" } });
  const { pdf, colors } = await convert(white.png({ compressionLevel: 1 }));
  assert.match(pdf.toString("latin1"), /\/Width 2501\/Height 2000\//);
  assert.deepEqual(colors, [false]);
});
