// Tests that a scan is never lost or held for ever by its recognition, whatever the recognition process does.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import type { Recognizer } from "#features/scans/recognition/recognition-process.ts";
import type { IncomingScan, ScansParts } from "#features/scans/scans.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { amelie, createScanFixture, marker, pdf, scanner, until } from "./scan-fixture.ts";

const searchable = Buffer.concat([pdf, Buffer.from("with text")]);
const facts = { words: 2, droppedPages: 0, turnedPages: 0, pdfA: true };

const succeed: Recognizer = async ({ write, beforePage }) => {
  await beforePage();
  await write(searchable);
  return { facts, scannedPages: 1, bytes: searchable.length };
};
const hang: Recognizer = async ({ write, signal }) => {
  await write(pdf);
  if (!signal.aborted) await once(signal, "abort");
  throw signal.reason;
};

async function openSite(t: TestContext, parts: Partial<ScansParts>, clock: Clock = systemClock) {
  const site = await createScanFixture(t, clock, 1e6, parts);
  site.scanning = { ...site.scanning, searchable: true, to: "mail", mailBytes: 1_000 };
  const take = async (incoming: Partial<IncomingScan> = { owner: amelie }) => {
    const scan = await site.scans.take({ scanner, document: Readable.from([pdf]), ...incoming });
    assert.ok(!isRefusal(scan));
    return scan.id;
  };
  const mailed = async (): Promise<Buffer> =>
    Buffer.from(await until(() => site.mails[0]?.attachments?.[0]?.data), "base64");
  return { site, take, mailed };
}

const failures: readonly (readonly [string, string, Recognizer | undefined])[] = [
  ["Tesseract is missing", "no-program", undefined],
  [
    "the OCR process dies while writing its PDF",
    "failed",
    ({ write }) => write(pdf).then(() => Promise.reject(new Error())),
  ],
  [
    "there is no space for the PDF",
    "too-large",
    (request) => request.write(Buffer.alloc(2e6)).then(() => succeed(request)),
  ],
  ["the PDF is too large to mail", "too-large", async () => ({ facts, scannedPages: 1, bytes: 1_001 })],
];
for (const [cause, reason, recognizer] of failures)
  test(`if ${cause}, the scan is mailed without OCR, with the reason`, async (t) => {
    const { site, take, mailed } = await openSite(t, { recognizer });
    const id = await take();
    assert.deepEqual(await mailed(), pdf);
    assert.equal(site.store.get(id)?.recognition, reason);
    assert.match(site.mails[0]?.text ?? "", /Not searchable|recognition failed/);
  });

test("a hanging OCR process is abandoned", async (t) => {
  const clock: Clock = {
    ...systemClock,
    after: (ms, call) => systemClock.after(ms > 600_000 ? 1 : ms, call),
  };
  const { take, mailed } = await openSite(t, { recognizer: hang }, clock);
  await take();
  assert.deepEqual(await mailed(), pdf);
});

for (const [stops, expected] of [
  [1, searchable],
  [3, pdf],
] as const)
  test(`after ${stops} shutdowns during OCR, the scan is delivered ${stops === 1 ? "with" : "without"} a text layer`, async (t) => {
    let starts = 0;
    const { site, take, mailed } = await openSite(t, {
      recognizer: (request) => (++starts > stops ? succeed : hang)(request),
    });
    await take();
    let { scans } = site;
    for (let stop = 1; stop <= stops; stop++) {
      await untilEqual("the starts of the recognition", () => starts, stop);
      await scans.close();
      assert.equal(site.mails.length, 0);
      scans = await site.again();
    }
    assert.deepEqual(await mailed(), expected);
  });

test("OCR yields to printing while the scan stays readable, and leaves one encrypted file", async (t) => {
  const printing = Promise.withResolvers<void>();
  const printingIdle = t.mock.fn(() => printing.promise);
  const { site, take } = await openSite(t, { recognizer: succeed, printingIdle });
  const id = await take({ to: "portal" });
  await site.scans.assign(id, amelie);
  await until(() => printingIdle.mock.callCount() > 0);
  assert.deepEqual(await buffer(site.scans.read(id)), pdf);
  printing.resolve();
  await until(() => site.store.get(id)?.textLayer);
  await site.scans.close();
  assert.deepEqual((await readdir(site.directory)).sort(), [`${id}.about`, `${id}.searchable`]);
  assert.ok(!(await readFile(join(site.directory, `${id}.searchable`))).includes(marker));
  assert.deepEqual(await buffer((await site.again()).read(id)), searchable);
});

test("a scan that is erased during OCR leaves no file", async (t) => {
  const printing = Promise.withResolvers<void>();
  const printingIdle = t.mock.fn(() => printing.promise);
  const { site, take } = await openSite(t, { recognizer: succeed, printingIdle });
  const id = await take();
  await until(() => printingIdle.mock.callCount() > 0);
  await site.store.destroy(id);
  printing.resolve();
  await site.scans.close();
  assert.deepEqual([await readdir(site.directory), site.mails], [[], []]);
});

test("an Internet fax is delivered without OCR", async (t) => {
  const { take, mailed } = await openSite(t, { recognizer: succeed });
  await take({ owner: amelie, faxTo: "fax@town.example" });
  assert.deepEqual(await mailed(), pdf);
});
