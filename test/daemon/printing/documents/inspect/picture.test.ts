// Tests rendering a page of a document as a PNG, in the helper process that inspects documents.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { fixture } from "#test/fixtures/make.ts";
import { scanSheet } from "#test/fixtures/scanned-text.ts";
import { needs } from "#test/setup/tools.ts";
import { quietLog } from "./inspection-fixture.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

async function* asSingleChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}
const picture = (bytes: Uint8Array, page: number) =>
  inspection.picture(() => asSingleChunk(bytes), bytes.length, page);

test("an A4 page renders to a PNG of the right size, and different pages give different images", async () => {
  const document = buildCalibrationPdf();
  const first = await picture(document, 1);
  const second = await picture(document, 2);
  assert.ok(first && second);
  const png = Buffer.from(first);
  assert.equal(png.toString("latin1", 1, 4), "PNG");
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [413, 585]);
  assert.notDeepEqual(first, second);
});

test("a missing page or a non-PDF gets no preview, and the next document still does", async () => {
  assert.equal(await picture(buildCalibrationPdf(), 99), undefined);
  assert.equal(await picture(await readFile((await fixture("color.urf")).path), 1), undefined);
  assert.ok(await picture(buildCalibrationPdf(), 3));
});

test("the thumbnail of a large photo shows its colours in their places", { skip: needs("gs") }, async () => {
  const photo = scanSheet([], {
    dpi: 250,
    size: [595, 842],
    before: "1 0 0 setrgbcolor 0 421 595 421 rectfill",
  });
  let png: Uint8Array = new Uint8Array();
  await inspection.inspect(
    "image/jpeg",
    () => asSingleChunk(photo),
    photo.length,
    undefined,
    (made) => (png = made),
  );
  const thumbnail = await inspection.shrink(png, { width: 500, height: 500, maxPixels: 1e6 });
  assert.ok(!isRefusal(thumbnail));
  const readColor = (y: number) =>
    [0, 1, 2].map((i) => Math.round((thumbnail.rgb[(y * thumbnail.width + 100) * 3 + i] ?? 0) / 255));
  assert.deepEqual(readColor(80), [1, 0, 0]);
  assert.deepEqual(readColor(260), [1, 1, 1]);
});
