// Tests that documents in formats other than PDF print with the quoted pages and price.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { fixture } from "#test/fixtures/make.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { releaseWithCard, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const sent = [
  ["form-feeds.txt", "text/plain", 3, 1500],
  ["document-a4.ps", "application/postscript", 4, 3500],
  ["scan-color.tiff", "image/tiff", 2, 2500],
] as const;

test("text, PostScript and multi-page scans are advertised, priced and printed as PDF", {
  skip: needs("gs"),
}, async (t) => {
  const { box, printer } = await startHall(t);
  for (const [name, format] of sent)
    await printJob(box.ready.ipp, await readFile((await fixture(name)).path), "amelie", name, [], format);
  await waitForPricedJobs(box, sent.length);
  await releaseWithCard(box);
  const jobs = await waitForEndedJobs(box, sent.length);
  for (const [name, , impressions, charged] of sent) {
    const job = jobs.find(({ title }) => title === name);
    assert.deepEqual([job?.impressions, job?.charged], [impressions, charged], name);
  }
  assert.deepEqual(
    printer.documents.map(sniffFormat),
    sent.map(() => "application/pdf"),
  );
});
