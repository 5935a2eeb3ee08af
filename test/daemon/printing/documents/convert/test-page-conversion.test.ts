// Tests calibrating a printer that accepts only Apple raster.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ReservationId } from "#domain/ids.ts";
import { withPdfSupport } from "#printing/documents/convert/test-page-conversion.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { printTestPages } from "#printing/printers/calibration.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { systemClock } from "#runtime/clock.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needs } from "#test/setup/tools.ts";
import { createTestConversion } from "./conversion-fixture.ts";

test("a printer without PDF support is calibrated with a test document converted to its raster format", {
  skip: needs("gs"),
}, async (t) => {
  const printer = await startFakePrinter({
    formats: ["image/urf"],
    urf: ["CP99"],
    quirks: { counts: "copy" },
  });
  t.after(() => printer.close());
  const device = createIppPrinter(printer.uri, { clock: systemClock, trust: { accept: async () => true } });
  const following = { progress: () => undefined, signal: systemClock.timeout(60_000) };
  const parts = { reference: () => "calibration.1" as ReservationId };
  const request = { language: "en", isAttended: false } as const;
  assert.deepEqual(await printTestPages({ ...parts, device }, request, following), {
    failed: ["calibration-no-pdf"],
  });
  const taking = withPdfSupport(device, await createTestConversion(t), ["rasters", "ghostscript"]);
  const outcome = await printTestPages({ ...parts, device: taking }, request, following);
  assert.partialDeepStrictEqual(outcome, { printed: { copies: 2, counts: { impressions: 3, sheets: 4 } } });
  assert.deepEqual([...new Set(printer.documents.map(sniffFormat))], ["image/urf"]);
});
