// Tests that text documents, spreadsheets and slides print as their program drew them, in every file format.
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import type { officeFormats } from "#domain/jobs/document.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { quietLog } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import { blocks, colourOf } from "#test/fixtures/blocks.ts";
import { flatSlide, flatTable } from "#test/fixtures/office-bytes.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { machineSandbox } from "#test/setup/sandbox.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { assertBlocks, run } from "../assert-blocks.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

type OfficeFormat = (typeof officeFormats)[number];

type Source = keyof typeof sources;

/**
 * Source documents in the flat (single XML file) OpenDocument formats, by file extension. LibreOffice
 * generates the samples in all other formats from them. Each source needs a different LibreOffice package.
 */
const sources = {
  fodt: { of: () => flatTable("text", blocks, colourOf), part: "soffice" },
  fods: { of: () => flatTable("spreadsheet", blocks, colourOf), part: "localc" },
  fodp: { of: () => flatSlide(blocks, colourOf), part: "loimpress" },
} as const;

/**
 * For each office format, its sample files by extension, each with the source file from which it is
 * generated.
 */
const kinds: Readonly<Record<OfficeFormat, Readonly<Record<string, Source>>>> = {
  "application/msword": { doc: "fodt", xls: "fods", ppt: "fodp" },
  "application/rtf": { rtf: "fodt" },
  "application/vnd.oasis.opendocument.presentation": { odp: "fodp" },
  "application/vnd.oasis.opendocument.spreadsheet": { ods: "fods" },
  "application/vnd.oasis.opendocument.text": { odt: "fodt" },
  "application/vnd.openxmlformats-officedocument.presentationml.presentation": { pptx: "fodp" },
  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": { xlsx: "fods" },
  "application/vnd.openxmlformats-officedocument.wordprocessingml.document": { docx: "fodt" },
};

const skip =
  needs("soffice", "pdftoppm") ||
  ((await machineSandbox()).bubblewrap ? false : "needs a machine where bubblewrap works");

/** A folder shared by all tests, so that LibreOffice creates its profile only once. */
const folder = await mkdtemp(join(tmpdir(), "quoin-office-"));
after(() => rm(folder, { recursive: true }));

/**
 * Testing a format starts LibreOffice twice. So, except in the extended test run (`npm run sweeps`), only one
 * format is tested for each kind of document (text, spreadsheet, slides).
 */
const fewKinds: ReadonlySet<string> = new Set(["docx", "xls", "odp"]);

for (const [format, endings] of Object.entries(kinds) as [OfficeFormat, Readonly<Record<string, Source>>][]) {
  for (const [kind, source] of Object.entries(endings)) {
    if (!isSweep && !fewKinds.has(kind)) continue;
    const { of, part } = sources[source];
    test(`${kind}: coloured areas print as in the original`, {
      skip: skip || needs(part),
    }, async () => {
      const flat = join(folder, `blocks.${source}`);
      const profile = `-env:UserInstallation=file://${join(folder, "profile")}`;
      await writeFile(flat, of());
      await run(toolPath("soffice") as string, [
        "--headless",
        profile,
        "--convert-to",
        kind,
        "--outdir",
        folder,
        flat,
      ]);
      await assertBlocks(inspection, format, await readFile(join(folder, `blocks.${kind}`)), {});
    });
  }
}
