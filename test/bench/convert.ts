// Benchmarks converting a PDF into printer formats, up to the last byte that a printer
// would get. The baseline is plain Ghostscript on the same file. The two take turns and the best time of each
// counts, because the machine has other load.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createReadStream } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { setPriority, tmpdir } from "node:os";
import { join } from "node:path";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { type Conversion, createConversion } from "#printing/documents/convert/conversion.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { findProgram } from "#runtime/sandbox.ts";
import { fixture } from "#test/fixtures/make.ts";
import type { Figure } from "./figure.ts";

const pages = 100;
const runs = 5;

const conversionOrder: ConversionSpec = {
  target: "image/pwg-raster",
  gray: false,
  copies: 1,
  sides: "one-sided",
  back: "normal",
  sheet: [595.276, 841.89],
  dpi: 300,
  impressions: pages,
};

export async function runBenchmarks(): Promise<Figure[]> {
  const gs = await findProgram("gs");
  if (gs === undefined) return [];
  const { path } = await fixture("mixed-100.pdf");
  const directory = await mkdtemp(join(tmpdir(), "quoin-bench-"));
  const inspection = createInspection({ clock: systemClock, log: { warn: () => undefined } });
  const conversion = createConversion({
    inspection,
    directory,
    keepFreeBytes: 0,
    clock: systemClock,
    random: systemRandom,
  });
  try {
    let ours = Number.POSITIVE_INFINITY;
    let alone = Number.POSITIVE_INFINITY;
    for (let run = 0; run < runs; run++) {
      alone = Math.min(
        alone,
        await measureTime(() => convertWithGhostscript(gs, path, join(directory, "alone.pwg"))),
      );
      ours = Math.min(ours, await measureTime(() => convertFile(conversion, path)));
    }
    const value = (pages * 1000) / ours;
    const bound = (pages * 1000) / alone;
    const note = `bound: Ghostscript alone into a file, as nice as we are; 0.83 of it is required; best of ${runs}`;
    return [
      {
        name: "convert: PDF to PWG raster, 300 dpi",
        value,
        unit: "pages/s",
        bound,
        ratio: value / bound,
        note,
      },
    ];
  } finally {
    await inspection.close();
    await rm(directory, { recursive: true });
  }
}

async function convertFile(conversion: Conversion, path: string): Promise<void> {
  const raster = await conversion.make(
    conversionOrder,
    { document: () => createReadStream(path) },
    new AbortController().signal,
  );
  for await (const _ of raster.read());
  await raster.close();
}

async function measureTime(act: () => Promise<void>): Promise<number> {
  const start = systemClock.monotonic();
  await act();
  return systemClock.monotonic() - start;
}

async function convertWithGhostscript(gs: string, path: string, into: string): Promise<void> {
  const colour = ["-dcupsColorSpace=19", "-dcupsBitsPerColor=8"];
  const args = [
    "-q",
    "-dSAFER",
    "-dBATCH",
    "-dNOPAUSE",
    "-sDEVICE=pwgraster",
    "-r300",
    ...colour,
    `-sOutputFile=${into}`,
    path,
  ];
  const child = spawn(gs, args, { stdio: "ignore" });
  if (child.pid !== undefined) setPriority(child.pid, 10);
  await once(child, "close");
}
