// Tests rewritten rasters pixel by pixel, using the tests' own decoder.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { Readable } from "node:stream";
import { type TestContext, test } from "node:test";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { isFault } from "#runtime/faults.ts";
import { partial } from "#test/fakes/partial.ts";
import { pwgFile, type RasterPageToWrite, urfFile } from "#test/fixtures/raster-bytes.ts";
import { fc } from "#test/runner/properties.ts";
import { needs } from "#test/setup/tools.ts";
import {
  convertFixture,
  createTestConversion,
  decodeRasterPage,
  readConverted,
} from "../conversion-fixture.ts";

const pwg = "image/pwg-raster";
const order: ConversionSpec = {
  target: pwg,
  gray: false,
  copies: 1,
  sides: "one-sided",
  back: "normal",
  dpi: 72,
  impressions: 1,
};

const rotatedBacks: Partial<ConversionSpec> = { back: "rotated", sides: "two-sided-long-edge" };

/** Builds a grey page from rows of digits. */
const pageOf = (...rows: string[]): RasterPageToWrite => ({
  width: rows[0]?.length ?? 0,
  height: rows.length,
  dpi: 72,
  kind: "sgray",
  pixel: (x, y) => [Number(rows[y]?.[x]) * 20],
});

function rowsOf(bytes: Buffer, page = 0): string[] {
  const { width, height, rgb } = decodeRasterPage(bytes, page);
  return Array.from({ length: height }, (_, y) =>
    Array.from({ length: width }, (_, x) => (rgb[(y * width + x) * 3] ?? 0) / 20).join(""),
  );
}

/** Returns a function that rewrites a raster without drawing it. */
async function rewriter(
  t: TestContext,
): Promise<(file: Buffer, more: Partial<ConversionSpec>) => Promise<Buffer>> {
  const conversion = await createTestConversion(t, { inspection: partial({}) });
  return async (file, more) => {
    const source = { format: file[0] === 0x52 ? pwg : "image/urf", document: () => Readable.from([file]) };
    const made = await conversion.make({ ...order, ...more }, source, new AbortController().signal);
    return readConverted(made);
  };
}

/** Returns each page's CrossFeedTransform and FeedTransform. */
const transformsOf = (bytes: Buffer): number[][] =>
  [...bytes.toString("latin1").matchAll(/PwgRaster/g)].map(({ index }) => [
    bytes.readInt32BE(index + 456),
    bytes.readInt32BE(index + 460),
  ]);

test("raster back sides are oriented as each printer requires, with matching PWG headers", async (t) => {
  const rewrite = await rewriter(t);
  const page = pageOf("12", "34");
  for (const [back, edge, rows, transform] of [
    ["normal", "long", ["12", "34"], [1, 1]],
    ["normal", "short", ["12", "34"], [1, 1]],
    ["flipped", "long", ["34", "12"], [1, -1]],
    ["flipped", "short", ["21", "43"], [-1, 1]],
    ["rotated", "long", ["43", "21"], [-1, -1]],
    ["rotated", "short", ["12", "34"], [1, 1]],
    ["manual-tumble", "long", ["12", "34"], [1, 1]],
    ["manual-tumble", "short", ["43", "21"], [-1, -1]],
  ] as const) {
    const bytes = await rewrite(urfFile([page, page, page]), {
      back,
      sides: `two-sided-${edge}-edge`,
      impressions: 3,
    });
    assert.deepEqual(
      [0, 1, 2].map((n) => rowsOf(bytes, n)),
      [["12", "34"], rows, ["12", "34"]],
      `${back} ${edge}`,
    );
    assert.deepEqual(transformsOf(bytes), [[1, 1], transform, [1, 1]]);
    assert.deepEqual(
      rowsOf(await rewrite(bytes, { impressions: 3 }), 1),
      ["12", "34"],
      "a back that a client turned is set upright",
    );
  }
});

test("a colour page that already suits the printer keeps every pixel, on a front and on a rotated back", async (t) => {
  const rewrite = await rewriter(t);
  const [width, height] = [400, 150];
  const pixel = (x: number, y: number): number[] => (x < y ? [9, 8, 7] : [x % 256, y >> 1, (x * 7) % 256]);
  const page: RasterPageToWrite = { width, height, dpi: 72, kind: "srgb", pixel };
  const turned: RasterPageToWrite = { ...page, pixel: (x, y) => pixel(width - 1 - x, height - 1 - y) };
  const bytes = await rewrite(pwgFile([page, page, page]), { ...rotatedBacks, impressions: 3 });
  for (const [side, expected] of [page, turned, page].entries())
    assert.deepEqual(decodeRasterPage(bytes, side).rgb, decodeRasterPage(pwgFile([expected]), 0).rgb);
});

test("an Apple raster line that ends early and repeats beyond its page is valid in PWG raster", async (t) => {
  const rewrite = await rewriter(t);
  const headers = urfFile([{ width: 200, height: 2, dpi: 72, kind: "sgray", pixel: () => [0] }]).subarray(
    0,
    44,
  );
  // Ten times a line of three different pixels, after which code 128 leaves the rest white.
  const line = Buffer.of(9, 254, 10, 20, 30, 128);
  const file = Buffer.concat([headers, line, headers.subarray(12), line]);
  const bytes = await rewrite(file, { ...rotatedBacks, gray: true, impressions: 2 });
  assert.deepEqual([...bytes.subarray(1800, 1809)], [1, 254, 10, 20, 30, 127, 255, 68, 255]);
  assert.deepEqual([...bytes.subarray(1809 + 1796)], [1, 68, 255, 127, 255, 254, 30, 20, 10]);
});

test("a raster is upscaled by repeating pixels and downscaled by averaging them", async (t) => {
  const rewrite = await rewriter(t);
  assert.deepEqual(rowsOf(await rewrite(urfFile([pageOf("12", "34")]), { dpi: 144 })), [
    "1122",
    "1122",
    "3344",
    "3344",
  ]);
  assert.deepEqual(rowsOf(await rewrite(urfFile([pageOf("0088", "4488", "4488", "4400")]), { dpi: 36 })), [
    "28",
    "44",
  ]);
});

test("a raster page has the same pixels after conversion from PWG to URF and back, and the same size after rescaling", async (t) => {
  const rewrite = await rewriter(t);
  const size = fc.integer({ min: 1, max: 300 });
  const pages = fc.record({ width: size, height: size, run: size, dpi: fc.integer({ min: 40, max: 150 }) });
  const keepsDots = fc.property(pages, async ({ width, height, run, dpi }) => {
    const pixel = (x: number, y: number): number[] => [
      Math.floor(x / run) % 256,
      Math.floor(y / run) % 256,
      (x * run) % 3 === 0 ? 0 : x % 256,
    ];
    const source = pwgFile([{ width, height, dpi: 72, kind: "srgb", pixel }]);
    assert.deepEqual(
      decodeRasterPage(await rewrite(await rewrite(source, { target: "image/urf" }), {}), 0),
      decodeRasterPage(source, 0),
    );
    const scaled = await rewrite(source, { dpi });
    const again = decodeRasterPage(await rewrite(scaled, { dpi }), 0);
    assert.deepEqual(
      [again.width, again.height],
      [width, height].map((dots) => Math.max(1, Math.round((dots * dpi) / 72))),
    );
  });
  await fc.assert(keepsDots, { numRuns: 10 });
});

test("a colour raster is converted to the grey or black type that the printer supports", async (t) => {
  const rewrite = await rewriter(t);
  const colors = [
    [255, 255, 255],
    [0, 0, 0],
    [255, 0, 0],
  ];
  const file = urfFile([{ width: 3, height: 1, dpi: 72, kind: "srgb", pixel: (x) => colors[x] ?? [] }]);
  const written = async (rasterType: ConversionSpec["rasterType"] & string): Promise<number[]> => {
    const bytes = await rewrite(file, { gray: true, rasterType });
    return [bytes.readUInt32BE(4 + 400), bytes.readUInt32BE(4 + 388), ...bytes.subarray(4 + 1796 + 2)];
  };
  assert.deepEqual(await written("sgray_8"), [18, 8, 255, 0, 76]);
  assert.deepEqual(await written("black_8"), [3, 8, 0, 255, 179]);
  assert.deepEqual(await written("black_1"), [3, 1, 0b0100_0000]);
  assert.deepEqual(await written("srgb_8"), [19, 24, 255, 255, 255, 0, 0, 0, 76, 76, 76]);
  const bits = pwgFile([{ width: 2, height: 1, dpi: 72, kind: "black1", pixel: () => [0b1000_0000] }]);
  assert.deepEqual([...decodeRasterPage(await rewrite(bits, {}), 0).rgb], [0, 0, 0, 255, 255, 255]);
});

test("a converted raster repeats its pages for each copy, collated or not, and its header requests one copy", async (t) => {
  const rewrite = await rewriter(t);
  const file = pwgFile(["1", "2", "3", "4"].map((dot) => ({ ...pageOf(dot), copies: 5 })));
  const pagesOf = async (more: Partial<ConversionSpec>): Promise<string> => {
    const bytes = await rewrite(file, { copies: 2, impressions: 8, ...more });
    assert.equal(bytes.readUInt32BE(4 + 340), 1, "NumCopies");
    return transformsOf(bytes)
      .map((_, page) => rowsOf(bytes, page))
      .join("");
  };
  assert.equal(await pagesOf({}), "12341234");
  assert.equal(await pagesOf({ uncollated: true }), "11223344");
  assert.equal(await pagesOf({ uncollated: true, sides: "two-sided-long-edge" }), "12123434");
  assert.equal(await pagesOf({ pageRanges: [[2, 3]], impressions: 4 }), "2323");
  assert.equal(
    (await rewrite(file, { target: "image/urf", copies: 999, impressions: 3996 })).readUInt32BE(8),
    3996,
  );
});

test("a raster that is cut short, or has other pages than were priced, is not sent", async (t) => {
  const rewrite = await rewriter(t);
  const file = urfFile([pageOf("12", "34")]);
  const failed = (error: unknown): boolean => isFault(error, "engine-failed");
  await assert.rejects(rewrite(file.subarray(0, -1), {}), failed);
  await assert.rejects(rewrite(file, { impressions: 2 }), failed);
  await assert.rejects(rewrite(file, { dpi: 72 * 40_000 }), failed);
});

test("PCLm output uses the printer's strip height and rotates back sides once", {
  skip: needs("gs"),
}, async (t) => {
  const conversion = await createTestConversion(t);
  const draw = async (more: Partial<ConversionSpec>): Promise<Buffer> => {
    const pclm = await readConverted(
      await convertFixture(conversion, "document-a4.pdf", {
        target: "application/PCLm",
        dpi: 30,
        stripHeight: 32,
        ...more,
      }),
    );
    assert.match(pclm.toString("latin1"), /\/Height 32\b/);
    return spawnSync("gs", ["-q", "-sDEVICE=pgmraw", "-r30", "-o", "-", "-"], { input: pclm }).stdout;
  };
  const upright = await draw({});
  assert.ok(upright.equals(await draw({ sides: "two-sided-short-edge", back: "rotated" })));
  assert.ok(!upright.equals(await draw({ sides: "two-sided-long-edge", back: "rotated" })));
});
