// Benchmarks stamping a PDF for a printer of PDF, against one conversion of it without a watermark.
import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import { tmpdir } from "node:os";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createConversion, type SourceDocument } from "#printing/documents/convert/conversion.ts";
import { type HeldDocument, streamHeldDocument } from "#printing/documents/inspect/held-document.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { findProgram } from "#runtime/sandbox.ts";
import { fixture } from "#test/fixtures/make.ts";
import type { Figure } from "./figure.ts";

const runs = 3;
const spec: ConversionSpec = {
  target: "application/pdf",
  gray: false,
  copies: 1,
  sides: "one-sided",
  back: "normal",
  dpi: 300,
  impressions: 100,
};
const order = {
  footer: ["Amélie Roux", "4 Mar 2025, 10:30", "Hall", "01JFS-A2Z20-DW890"],
  diagonal: [],
  margin: 18,
};

export async function runBenchmarks(): Promise<Figure[]> {
  if ((await findProgram("gs")) === undefined) return [];
  const { path } = await fixture("mixed-100.pdf");
  const { signal } = new AbortController();
  const conversion = createConversion({ directory: tmpdir(), keepFreeBytes: 0, clock, random });
  const inspection = createInspection({ clock, log: console });
  const stamp = async (sides: HeldDocument): Promise<HeldDocument> => {
    const stamped = await inspection.stamp(() => streamHeldDocument(sides), sides.length, order, signal);
    assert.ok(!isRefusal(stamped));
    return stamped.pdf;
  };
  const measureRate = async (more: Pick<SourceDocument, "stamp">): Promise<number> => {
    const start = clock.monotonic();
    await (await conversion.make(spec, { document: () => createReadStream(path), ...more }, signal)).close();
    return (spec.impressions * 1000) / (clock.monotonic() - start);
  };
  try {
    let value = 0;
    let bound = 0;
    for (let run = 0; run < runs; run++) {
      value = Math.max(value, await measureRate({ stamp }));
      bound = Math.max(bound, await measureRate({}));
    }
    const note = `bound: one pass of Ghostscript, where a watermark takes two; best of ${runs}`;
    return [{ name: "watermark: PDF to PDF", value, unit: "pages/s", bound, ratio: value / bound, note }];
  } finally {
    await Promise.all([conversion.close(), inspection.close()]);
  }
}
