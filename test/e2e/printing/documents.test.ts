// Tests that documents in formats other than PDF print with the quoted pages and price.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { cookieOf, requestApi } from "#test/daemon/http/api-fixture.ts";
import { fixture } from "#test/fixtures/make.ts";
import { drawScreenshot } from "#test/fixtures/screenshot.ts";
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

test("a long screenshot is priced, previewed and printed as eight pages, also by a printer that reads JPEG", async (t) => {
  const { box, printer } = await startHall(t, {
    printer: { pageMs: 0, formats: ["application/pdf", "image/jpeg"] },
  });
  const password = "a long walk by the river";
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  for (const format of ["png", "jpeg"] as const) {
    const file = await drawScreenshot(1080, 14_000).toFormat(format).toBuffer();
    await printJob(box.ready.ipp, file, "amelie", format, [], `image/${format}`);
  }
  await waitForPricedJobs(box, 2);
  const { http: url } = box.ready;
  const session = await requestApi({ url }, "POST", "/api/v1/session", {
    body: { login: "amelie", password },
  });
  const { json } = await requestApi(
    { url, headers: { cookie: cookieOf(session) } },
    "GET",
    "/api/v1/me/jobs",
  );
  assert.partialDeepStrictEqual(json.jobs, Array(2).fill({ pagePictures: true }));
  await releaseWithCard(box);
  const jobs = await waitForEndedJobs(box, 2);
  assert.deepEqual(
    jobs.map(({ impressions, charged }) => [impressions, charged]),
    Array(2).fill([8, 5500]),
  );
  assert.deepEqual(printer.documents.map(sniffFormat), Array(2).fill("application/pdf"));
});
