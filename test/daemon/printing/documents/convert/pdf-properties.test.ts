// Tests that the files which the box makes for a printer carry no title and no author.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { Readable } from "node:stream";
import { type TestContext, test } from "node:test";
import { producibleFormats } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { needs } from "#test/setup/tools.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";
import { createTestConversion, plainConversion, readConverted } from "./conversion-fixture.ts";

const postScript =
  "%!PS\n%%Title: Secret appeal\n%%For: Secret pupil\n%%EndComments\n[ /Title (Secret appeal) /Author (Secret pupil) /DOCINFO pdfmark 9 9 50 50 rectfill showpage\n";
const richText = String.raw`{\rtf1{\info{\title Secret appeal}{\author Secret pupil}}Dear head teacher}`;

/** Lists where a file says "Secret", as plain text or in the hexadecimal UTF-16 of a PDF's strings. */
const findSecrets = (file: Uint8Array): readonly string[] =>
  Buffer.from(file)
    .toString("latin1")
    .match(/.{0,20}(?:Secret|005300650063007200650074)/g) ?? [];

async function convertToPdf(t: TestContext, format: DocumentFormat, text: string): Promise<Uint8Array> {
  const inspection = createInspection({ clock: systemClock, log: quietLog });
  t.after(() => inspection.close());
  async function* document(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(text);
  }
  const converted = await inspection.toPdf(format, document, text.length, t.signal);
  assert.ok(!isRefusal(converted), JSON.stringify(converted));
  t.after(() => converted.pdf.close());
  assert.deepEqual([converted.facts.pages.length, converted.facts.needsCorrection], [1, undefined]);
  return converted.pdf.slice(0, converted.pdf.length);
}

test("the PDF of a PostScript file has neither its title nor its sender", { skip: needs("gs") }, async (t) =>
  assert.deepEqual(findSecrets(await convertToPdf(t, "application/postscript", postScript)), []),
);

test(
  "the PDF of an office document has neither its title nor its author",
  { skip: needs("soffice") },
  async (t) => assert.deepEqual(findSecrets(await convertToPdf(t, "application/rtf", richText)), []),
);

test("no format that is made of a PDF has its title or its author", { skip: needs("gs") }, async (t) => {
  const conversion = await createTestConversion(t);
  const source = execFileSync("gs", ["-q", "-sDEVICE=pdfwrite", "-o", "-", "-"], { input: postScript });
  assert.notDeepEqual(findSecrets(source), []);
  for (const target of producibleFormats) {
    const spec = { ...plainConversion, target, dpi: 72, impressions: 1 };
    const converted = await conversion.make(spec, { document: () => Readable.from([source]) }, t.signal);
    assert.deepEqual(findSecrets(await readConverted(converted)), [], target);
  }
});
