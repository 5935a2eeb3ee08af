// Tests documents that are not PDF: printed all the same, with the pages and the price that were told before.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sniff } from "../../daemon/printing/documents/sniff.ts";
import { fixture } from "../fixtures/make.ts";
import { needs } from "../setup/tools.ts";
import { printJob } from "./box-process.ts";
import { hall, pricedJobs, printed, release } from "./hall.ts";

const sent = [
  ["form-feeds.txt", "text/plain", 3, 1500],
  ["document-a4.ps", "application/postscript", 4, 3500],
  ["scan-color.tiff", "image/tiff", 2, 2500],
] as const;

test("text, PostScript and a scan of several pages are announced, priced, and printed as PDF", {
  skip: needs("gs", "tiff2pdf"),
}, async (t) => {
  const { box, printer } = await hall(t);
  for (const [name, format] of sent)
    await printJob(box.ready.ipp, await readFile((await fixture(name)).path), "amelie", name, [], format);
  await pricedJobs(box, sent.length);
  await release(box);
  const jobs = await printed(box, sent.length);
  for (const [name, , impressions, charged] of sent) {
    const job = jobs.find(({ title }) => title === name);
    assert.deepEqual([job?.impressions, job?.charged], [impressions, charged], name);
  }
  assert.deepEqual(
    printer.documents.map(sniff),
    sent.map(() => "application/pdf"),
  );
});
