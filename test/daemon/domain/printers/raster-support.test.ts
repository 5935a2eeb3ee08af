// Tests the choice of a raster's resolution, pixels and back sides for a printer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Capabilities, defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { backTransform, chooseDpi, chooseType, fitsPrinter, prefersUrf } from "#domain/printers/raster.ts";

const urf = "image/urf";
const printerWith = (more: Partial<Capabilities>): Capabilities => ({
  ...defaultCapabilities,
  formats: [urf],
  ...more,
});

test("a raster gets a multiple of its resolution, else the lowest that suits text, else the highest", () => {
  for (const [urfDpi, source, dpi] of [
    [[], undefined, 300],
    [[], 200, 200],
    [[600, 300, 150], undefined, 300],
    [[600, 300], 200, 600],
    [[600, 300], 360, 300],
    [[200, 100], undefined, 200],
  ] as const)
    assert.equal(chooseDpi(urf, printerWith({ urfDpi }), source), dpi);
});

test("grey takes colour pixels before one-bit ones, and colour never takes grey pixels", () => {
  assert.equal(chooseType(urf, printerWith({}), true), "sgray_8");
  assert.equal(chooseType(urf, printerWith({ urfTypes: ["black_1", "rgb_8"] }), true), "rgb_8");
  assert.equal(chooseType(urf, printerWith({ urfTypes: ["sgray_8"] }), false), undefined);
});

test("back sides are turned as PWG 5102.4 says for each edge", () => {
  for (const [back, long, short] of [
    ["normal", [1, 1], [1, 1]],
    ["flipped", [1, -1], [-1, 1]],
    ["rotated", [-1, -1], [1, 1]],
    ["manual-tumble", [1, 1], [-1, -1]],
  ] as const) {
    assert.deepEqual(backTransform(back, "two-sided-long-edge"), long);
    assert.deepEqual(backTransform(back, "two-sided-short-edge"), short);
  }
});

test("Apple raster is preferred where it alone describes what the job needs", () => {
  const printer = printerWith({ backs: { [urf]: "flipped" } });
  assert.equal(prefersUrf(printer, "one-sided"), false);
  assert.equal(prefersUrf(printer, "two-sided-long-edge"), true);
  assert.equal(prefersUrf(printerWith({ urfDpi: [300] }), "one-sided"), true);
  assert.equal(prefersUrf(printerWith({ urfDpi: [300], formats: [] }), "one-sided"), false);
});

test("a raster passes unchanged only if every detail fits the printer and the price", () => {
  const printer = printerWith({ urfDpi: [300], urfTypes: ["sgray_8", "srgb_8"] });
  const job = { sides: "two-sided-long-edge", isGray: true } as const;
  const raster = { dpi: 300, types: ["sgray_8"], sides: job.sides, copies: 1 };
  assert.equal(fitsPrinter(raster, urf, printer, job), true);
  assert.equal(fitsPrinter(raster, urf, { ...printer, backs: { [urf]: "rotated" } }, job), false);
  for (const change of [
    { dpi: 600 },
    { types: ["black_1"] },
    { types: ["sgray_8", "srgb_8"] },
    { sides: "one-sided" },
    { copies: 2 },
    { irregular: true },
  ] as const)
    assert.equal(fitsPrinter({ ...raster, ...change }, urf, printer, job), false, JSON.stringify(change));
});
