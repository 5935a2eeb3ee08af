// Tests that a document in a format that the printer cannot read is sent as a PDF, and only if that PDF has
// the pages that were priced.
import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { after, test } from "node:test";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import { isRefusal } from "#domain/refusal.ts";
import { deliverAsPdf, keepLargePdfsOnDisk } from "#printing/documents/convert/convert-at-release.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import type { Deliver } from "#printing/jobs/release.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { fixture } from "#test/fixtures/make.ts";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { inspectFixture, quietLog } from "../inspect/inspection-fixture.ts";
import { createTestConversion } from "./conversion-fixture.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog });
after(() => inspection.close());

const completed: Evidence = { source: "quote", final: "completed", sent: true, reasons: [] };
type Arguments = Parameters<Deliver>;

/**
 * Sends a test document through the conversion to PDF at print time, and returns what the printer gets.
 * `pages` holds one letter for each page that was priced.
 */
async function deliverFixture(
  name: string,
  pages: string,
): Promise<{ format: string; bytes: number; document: Buffer }> {
  const { path, format } = await fixture(name);
  const got: { format: string; bytes: number; document: Buffer }[] = [];
  const printer: Deliver = async (order) => {
    const parts: Uint8Array[] = [];
    for await (const part of order.document()) parts.push(part);
    got.push({ format: order.format, bytes: Number(order.bytes), document: Buffer.concat(parts) });
    return completed;
  };
  const order = {
    format,
    bytes: 1,
    ticket: plainTicket,
    document: () => createReadStream(path),
  } as unknown as Arguments[0];
  const following = {
    progress: () => undefined,
    signal: new AbortController().signal,
    left: new AbortController().signal,
  };
  const reservation = { facts: { pages } } as Arguments[2];
  await deliverAsPdf(printer, inspection.toPdf)(order, {} as Arguments[1], reservation, following);
  const [first] = got;
  assert.ok(first);
  return first;
}

test("PostScript and TIFF come to the printer as PDF, with the pages that were priced", {
  skip: needs("gs"),
}, async () => {
  for (const name of ["document-a4.ps", "scan-color.tiff"]) {
    const { facts } = await fixture(name);
    assert.ok(facts);
    const sent = await deliverFixture(name, packFacts(facts).pages);
    assert.equal(sent.format, "application/pdf");
    assert.equal(sent.bytes, sent.document.length);
    const again = await inspection.inspect(
      "application/pdf",
      async function* () {
        yield sent.document;
      },
      sent.bytes,
    );
    assert.ok(!isRefusal(again));
    assert.equal(packFacts(again).pages, packFacts(facts).pages);
  }
});

test("a PDF is sent to the printer unconverted", async () => {
  const sent = await deliverFixture("onepage-a4.pdf", "a");
  assert.deepEqual([sent.format, sent.bytes], ["application/pdf", 1]);
});

test("a PostScript program that yields more pages than were priced is not printed", {
  skip: needs("gs"),
}, async () => {
  await assert.rejects(deliverFixture("document-a4.ps", "a"), (error) => isFault(error, "data-damaged"));
  assert.ok(!isRefusal(await inspectFixture(inspection, await fixture("onepage-a4.ps"))));
});

test("a large PDF waits for its printer on disk, and in memory only if the disk is full", async (t) => {
  const document = pdfBytes({ objects: flatTree([" ".repeat(2_000_000)]) });
  for (const keepFreeBytes of [0, Number.MAX_SAFE_INTEGER]) {
    const toPdf = keepLargePdfsOnDisk(
      inspection.toPdf,
      (await createTestConversion(t, { keepFreeBytes })).keep,
    );
    const converted = await toPdf("application/pdf", () => Readable.from([document]), document.length);
    assert.ok(!isRefusal(converted));
    const { pdf } = converted;
    assert.equal("read" in pdf, keepFreeBytes === 0);
    assert.ok(document.equals("read" in pdf ? await buffer(pdf.read()) : pdf.slice(0, pdf.length)));
    await pdf.close();
  }
});
