// Tests wrapping rasters and pictures in a PDF: they read back unchanged, and their streams are valid zlib.
import assert from "node:assert/strict";
import { createReadStream, readFileSync, statSync } from "node:fs";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import { isRefusal } from "#domain/refusal.ts";
import { convertRasterToPdf } from "#printing/documents/convert/raster/raster-pdf.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { createPwgDecoder } from "#printing/documents/inspect/raster/pwg.ts";
import { createUrfDecoder } from "#printing/documents/inspect/raster/urf.ts";
import { systemClock } from "#runtime/clock.ts";
import { quietLog } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import { fixture } from "#test/fixtures/make.ts";
import { pwgFile, urfFile } from "#test/fixtures/raster-bytes.ts";

const pictures = [
  "color.pwg",
  "gray.pwg",
  "black.pwg",
  "cmyk.pwg",
  "color.urf",
  "duplex.urf",
  "color.jpg",
  "gray.jpg",
  "a3-300dpi.jpg",
];

test("rasters and images become PDFs with the same page count, size and colours", async (t) => {
  const inspection = createInspection({ clock: systemClock, log: quietLog });
  t.after(() => inspection.close());
  for (const name of pictures) {
    const { path, format, facts } = await fixture(name);
    const made = await inspection.toPdf(format, () => createReadStream(path), statSync(path).size);
    assert.ok(!isRefusal(made), `${name}: ${JSON.stringify(made)}`);
    assert.deepEqual(made.facts.pages, facts?.pages, name);
    made.pdf.close();
  }
});

/** Returns the pixels of the first picture; throws if its zlib checksum is wrong. */
function pixelsOf(pdf: Buffer): Buffer {
  const [, length = "0"] = /\/FlateDecode\/Length (\d+)\s*>>\s*stream\n/.exec(pdf.toString("latin1")) ?? [];
  const start = pdf.indexOf("stream\n") + 7;
  return inflateSync(pdf.subarray(start, start + Number(length)));
}

test("converting a raster to PDF keeps every pixel, also in lines that end early", () => {
  const page = {
    width: 700,
    height: 900,
    dpi: 72,
    kind: "srgb" as const,
    pixel: (x: number, y: number) => [x % 256, y % 7, (x * y) % 251],
  };
  const wanted = Buffer.from(
    Array.from({ length: 900 * 700 }, (_, i) => page.pixel(i % 700, Math.floor(i / 700))).flat(),
  );
  for (const [file, open] of [
    [pwgFile([page]), createPwgDecoder],
    [urfFile([page]), createUrfDecoder],
  ] as const) {
    const pdf = Buffer.concat([...convertRasterToPdf(file, (drawing) => open(inspectDefaults, drawing))]);
    assert.ok(pixelsOf(pdf).equals(wanted));
  }
  // A line of 8 grey pixels, repeated twice: two black pixels, then code 128 (the rest is white).
  const short = Buffer.concat([
    urfFile([{ width: 8, height: 2, dpi: 72, kind: "sgray", pixel: () => [0] }]).subarray(0, 44),
    Buffer.from([1, 1, 0, 128]),
  ]);
  const pdf = Buffer.concat([
    ...convertRasterToPdf(short, (drawing) => createUrfDecoder(inspectDefaults, drawing)),
  ]);
  assert.deepEqual(
    [...pixelsOf(pdf)],
    [0, 0, 255, 255, 255, 255, 255, 255, 0, 0, 255, 255, 255, 255, 255, 255],
  );
});

test("a truncated raster yields a PDF of its complete pages", async () => {
  const { path } = await fixture("half.pwg");
  const pdf = Buffer.concat([
    ...convertRasterToPdf(readFileSync(path), (drawing) => createPwgDecoder(inspectDefaults, drawing)),
  ]);
  assert.match(pdf.toString("latin1"), /\/Count 0\//);
});
