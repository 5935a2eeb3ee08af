// Checks the converted output of a document made of coloured blocks (`test/fixtures/blocks.ts`), using
// programs that took no part in the conversion.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { blocks, grayBlocks, type Pixels, readBlocks } from "#test/fixtures/blocks.ts";
import { toolPath } from "#test/setup/tools.ts";

export const run = promisify(execFile);

export interface ExpectedPrint {
  /** Expected number of pages; 1 by default. */
  readonly pages?: number;
  /** The output is greyscale, so only darkness is compared. */
  readonly gray?: true;
}

/**
 * Converts a document to PDF, and asserts that each page shows the test pattern of coloured blocks and counts
 * as colour, unless `gray` is set.
 */
export async function assertBlocks(
  inspection: Inspection,
  format: DocumentFormat,
  document: Uint8Array,
  { pages = 1, gray }: ExpectedPrint,
): Promise<void> {
  const made = await inspection.toPdf(format, () => asSingleChunk(document), document.length);
  assert.ok(!isRefusal(made), JSON.stringify(made));
  const printed = made.pdf.slice(0, made.pdf.length).slice();
  made.pdf.close();
  assert.deepEqual(
    made.facts.pages.map(({ color }) => color),
    Array(pages).fill(!gray),
  );
  assert.deepEqual(
    (await renderPages(printed)).map((page) => readBlocks(page, gray)),
    Array(pages).fill(gray ? grayBlocks : blocks),
  );
}

export async function* asSingleChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/** Renders the pages of a PDF or, with Ghostscript, of a PostScript document. */
export async function renderPages(
  document: Uint8Array,
  program: "gs" | "pdftoppm" = "pdftoppm",
): Promise<readonly Pixels[]> {
  const folder = await mkdtemp(join(tmpdir(), "quoin-ink-"));
  try {
    const printed = join(folder, "printed");
    const page = join(folder, "page");
    await writeFile(printed, document);
    const args = {
      gs: [
        "-q",
        "-dSAFER",
        "-dBATCH",
        "-dNOPAUSE",
        "-sDEVICE=ppmraw",
        "-r36",
        `-sOutputFile=${page}-%d.ppm`,
        printed,
      ],
      pdftoppm: ["-q", "-r", "36", printed, page],
    };
    await run(toolPath(program) as string, args[program]);
    const pages = (await readdir(folder)).filter((name) => name.startsWith("page")).toSorted();
    return await Promise.all(pages.map(async (name) => readPpm(await readFile(join(folder, name)))));
  } finally {
    await rm(folder, { recursive: true });
  }
}

function readPpm(bytes: Buffer): Pixels {
  const [head, width, height] =
    /^P6\s+(?:#.*\n)?(\d+)\s+(\d+)\s+255\s/.exec(bytes.toString("latin1", 0, 256)) ?? [];
  assert.ok(head !== undefined);
  return { width: Number(width), height: Number(height), rgb: bytes.subarray(head.length) };
}
