// Compares JPEG colour detection with jpeg-js, which decodes every pixel, for every kind of coding.
import assert from "node:assert/strict";
import { test } from "node:test";
import jpeg from "jpeg-js";
import { isRefusal } from "#domain/refusal.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { inspectJpeg } from "#printing/documents/inspect/pictures/jpeg.ts";
import { jpegOf, noise, photo, picture } from "#test/fixtures/images.ts";
import { progressiveFullPhoto, progressivePhoto, restartPhoto } from "#test/fixtures/recorded-jpegs.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";

const isColor = async (
  bytes: Uint8Array,
  colorThreshold: number,
  colorPixels = inspectDefaults.colorPixels,
): Promise<boolean> => {
  const found = await inspectJpeg(bytes, { ...inspectDefaults, colorThreshold, colorPixels });
  assert.ok(!isRefusal(found), JSON.stringify(found));
  return found.facts.pages[0]?.color === true;
};

/** Returns each pixel's largest difference between its colour channels, sorted in descending order. */
function differences(bytes: Uint8Array): number[] {
  const { data } = jpeg.decode(bytes, { useTArray: true });
  return Array.from({ length: data.length / 4 }, (_, i) => {
    const [r = 0, g = 0, b = 0] = data.subarray(i * 4, i * 4 + 3);
    return Math.max(r, g, b) - Math.min(r, g, b);
  }).sort((a, b) => b - a);
}

for (const [name, bytes] of [
  [
    "sequential",
    jpegOf(
      picture(200, 120, (x, y) => [x, y * 2, 128]),
      85,
    ),
  ],
  ["progressive", progressivePhoto()],
  ["progressive, no subsampling, restarts", progressiveFullPhoto()],
  ["restart markers", restartPhoto()],
] as const) {
  test(`${name}: a low-resolution JPEG is fully decoded, with the same result as jpeg-js`, async () => {
    const sorted = differences(bytes);
    // The decoders upsample chroma differently, so counts may differ near the threshold but never far from
    // it.
    for (const share of [0.05, 0.25, 0.5, 0.75]) {
      const count = Math.floor(sorted.length * share);
      const there = sorted[count] ?? 0;
      if (there < 16) continue;
      assert.equal(await isColor(bytes, there - 12, count), true, `${count} pixels above ${there - 12}`);
      if (there + 12 < 255)
        assert.equal(
          await isColor(bytes, Math.min(254, there + 12), count),
          false,
          `not ${count} pixels above ${there + 12}`,
        );
    }
  });
}

test("a red spot that prints 5 mm wide makes a JPEG a colour page, but one of a quarter of a millimetre does not", async () => {
  const spot = (side: number, across: number): Buffer =>
    jpegOf(
      picture(across, Math.round(across * 1.4), (x, y) =>
        x < side && y < side ? [255, 0, 0] : [255, 255, 255],
      ),
      95,
    );
  assert.equal(await isColor(spot(40, 1654), 24), true, "5 mm on A4");
  assert.equal(await isColor(spot(2, 1654), 24), false, "a quarter of a millimetre");
});

test("near-grey noise and tinted paper do not count as colour", async () => {
  const next = noise(99);
  const bytes = jpegOf(
    picture(800, 1131, () => {
      const v = next();
      return [v, v, v];
    }),
    50,
  );
  assert.equal(await isColor(bytes, inspectDefaults.colorThreshold), false);
});

test("a corrupt or truncated JPEG is quickly either analysed or refused", async () => {
  const samples = [jpegOf(photo(), 30), progressivePhoto(), restartPhoto(), progressiveFullPhoto()];
  await fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 0, max: samples.length - 1 }),
      fc.array(fc.tuple(fc.nat(), fc.integer({ min: 0, max: 255 })), { maxLength: 8 }),
      fc.option(fc.nat(), { freq: 5 }),
      async (which, changes, cut) => {
        let bytes = Buffer.from(samples[which] as Buffer);
        for (const [at, to] of changes) bytes[at % bytes.length] = to;
        if (cut !== null) bytes = bytes.subarray(0, cut % bytes.length);
        const found = await inspectJpeg(bytes, inspectDefaults);
        assert.ok(isRefusal(found) || found.facts.pages.length === 1);
      },
    ),
    { numRuns: isSweep ? 300 : 60 },
  );
});

test("a picture of absurd size is refused by its header", async () => {
  const bytes = jpegOf(
    picture(16, 16, () => [0, 0, 0]),
    50,
  );
  const at = bytes.indexOf(Buffer.from([0xff, 0xc0]));
  bytes.writeUInt16BE(65_000, at + 5);
  bytes.writeUInt16BE(65_000, at + 7);
  assert.deepEqual(await inspectJpeg(bytes, inspectDefaults), {
    refused: "document-too-large",
    with: { megapixels: 300 },
  });
});

test("a JPEG with stray bytes or without its end marker is accepted, but not one that lacks pixels", async () => {
  const whole = jpegOf(photo(), 80);
  const findRefusal = async (...parts: Uint8Array[]): Promise<string | undefined> => {
    const found = await inspectJpeg(Buffer.concat(parts), inspectDefaults);
    return isRefusal(found) ? found.refused : undefined;
  };
  const [start, end] = [whole.subarray(0, 20), whole.subarray(-2)];
  assert.equal(await findRefusal(whole.subarray(0, -2)), undefined);
  assert.equal(await findRefusal(start, Buffer.alloc(5), whole.subarray(20)), undefined);
  assert.equal(await findRefusal(whole.subarray(0, -2), Buffer.alloc(40, 1), end), undefined);
  assert.equal(await findRefusal(whole.subarray(0, whole.length / 2), end), "document-damaged");
  assert.equal(
    await findRefusal(start, Buffer.alloc(5), whole.subarray(20, whole.length / 2)),
    "document-damaged",
  );
});
