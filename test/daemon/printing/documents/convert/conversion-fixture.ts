// Shared helpers of the conversion tests: a converter in a temporary folder, and readers for its output.
import { createReadStream } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import {
  type Conversion,
  type ConversionOptions,
  type ConvertedDocument,
  createConversion,
} from "#printing/documents/convert/conversion.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { pwgOffsets } from "#printing/documents/inspect/raster/pwg.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import type { Pixels } from "#test/fixtures/blocks.ts";
import { fixture } from "#test/fixtures/make.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";

export async function createTestConversion(
  t: TestContext,
  more: Partial<ConversionOptions> = {},
): Promise<Conversion & { directory: string }> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-convert-"));
  const inspection = createInspection({ clock: systemClock, log: quietLog });
  const conversion = createConversion({
    inspection,
    directory,
    keepFreeBytes: 0,
    clock: systemClock,
    random: systemRandom,
    ...more,
  });
  t.after(async () => {
    await inspection.close();
    await rm(directory, { recursive: true });
  });
  return { ...conversion, directory };
}

export const plainConversion: ConversionSpec = {
  target: "image/pwg-raster",
  gray: false,
  copies: 1,
  sides: "one-sided",
  back: "normal",
  sheet: [595.276, 841.89],
  dpi: 150,
  impressions: 4,
};

export async function convertFixture(
  conversion: Conversion,
  name: string,
  overrides: Partial<ConversionSpec>,
  signal = new AbortController().signal,
) {
  const { path } = await fixture(name);
  return conversion.make(
    { ...plainConversion, ...overrides },
    { document: () => createReadStream(path) },
    signal,
  );
}

export async function readConverted(made: Pick<ConvertedDocument, "read" | "close">): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of made.read()) parts.push(part);
  await made.close();
  return Buffer.concat(parts);
}

/** Counts the white lines above the first mark on a page (numbered from 0) of a 24-bit PWG raster. */
export function whiteLinesAtTop(bytes: Buffer, page: number): number {
  const { width, rgb } = decodeRasterPage(bytes, page);
  const mark = rgb.findIndex((value) => value !== 255);
  return Math.floor((mark < 0 ? rgb.length : mark) / (width * 3));
}

/** Decodes a page (numbered from 0) of a PWG or Apple raster in grey or RGB. */
export function decodeRasterPage(bytes: Buffer, page: number): Pixels {
  const isPwg = bytes.toString("latin1", 0, 4) === "RaS2";
  const [start, header, sizeAt] = isPwg ? [4, 1796, pwgOffsets.width] : [12, 32, 12];
  let at = start;
  for (let index = 0; ; index++) {
    const width = bytes.readUInt32BE(at + sizeAt);
    const height = bytes.readUInt32BE(at + sizeAt + 4);
    const unit = (isPwg ? bytes.readUInt32BE(at + pwgOffsets.bitsPerPixel) : bytes.readUInt8(at)) / 8;
    const rgb = new Uint8Array(width * height * 3).fill(255);
    at += header;
    for (let line = 0; line < height;) {
      const repeat = (bytes[at++] ?? 0) + 1;
      const from = line * width * 3;
      for (let x = 0; x < width;) {
        const code = bytes[at++] ?? 0;
        if (code === 128) break; // the rest of the line is white
        const [count, isRun] = code < 128 ? [code + 1, true] : [257 - code, false];
        for (let i = 0; i < count * 3; i++)
          rgb[from + x * 3 + i] = bytes[at + (isRun ? 0 : Math.floor(i / 3)) * unit + (i % unit)] ?? 0;
        at += (isRun ? 1 : count) * unit;
        x += count;
      }
      for (let i = 1; i < repeat; i++) rgb.copyWithin(from + i * width * 3, from, from + width * 3);
      line += repeat;
    }
    if (index === page) return { width, height, rgb };
  }
}
