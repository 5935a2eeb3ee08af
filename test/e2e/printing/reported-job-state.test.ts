// Tests the state that the box reports to a print server for a job that the box is holding. That state must
// not keep the print server from sending its next job. Sends two jobs in a row through a real CUPS.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { attribute, integer, keyword, numberOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { startCupsd } from "#test/fakes/cupsd.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import { releaseWithCard, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const pages = (count: number): Uint8Array =>
  writeSimplePdf(Array.from({ length: count }, (_, i) => `BT /F 24 Tf 72 720 Td (page ${i + 1}) Tj ET`));
/** Options that print pages three and four of eight on one side. */
const bothOnOne = [
  integer("number-up", 2),
  attribute("page-ranges", tags.rangeOfInteger, { from: 3, to: 4 }),
];

test("a job from CUPS that asks for pages 3 and 4 on one side prints one side and is charged for one", {
  skip: needsCupsd() || needs("pdftotext"),
  timeout: 120_000,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const cups = await startCupsd(`${box.ready.ipp}/school`);
  t.after(() => cups.close());
  await printJob(cups.uri, pages(8), "amelie", "Essay", bothOnOne);
  assert.deepEqual(
    (await waitForPricedJobs(box, 1)).map(({ price, impressions }) => [price, impressions]),
    [[500, 1]],
  );
  await releaseWithCard(box);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.ended, row?.charged], ["completed", 500]);
  const text = execFileSync("pdftotext", ["-", "-"], { input: printer.documents[0] }).toString();
  assert.deepEqual([printer.paper.length, text.match(/page \d/g)], [1, ["page 3", "page 4"]]);
});

test("a job for pages 3 and 4 on one side, released to a printer behind CUPS, prints just those pages for the price of one", {
  skip: needsCupsd() || needs("gs"),
  timeout: 120_000,
}, async (t) => {
  const { box } = await startHall(t);
  const cups = await startCupsd(undefined, "drv:///sample.drv/generic.ppd");
  t.after(() => cups.close());
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: cups.uri },
  });
  await printJob(box.ready.ipp, pages(8), "amelie", "Essay", bothOnOne);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.ended, row?.charged], ["completed", 500]);
  const drawn = () =>
    execFileSync("gs", ["-q", "-dBATCH", "-dNOPAUSE", "-sDEVICE=txtwrite", "-o", "-", "-"], {
      input: cups.paper(),
    }).toString();
  const text = await until("the paper", async () => (cups.paper().includes("%%EOF") ? drawn() : undefined));
  assert.deepEqual(text.match(/page \d/g)?.toSorted(), ["page 3", "page 4"]);
});

/** IPP's job-state "completed". */
const completed = 9;

for (const tell of ["held", "completed"] as const) {
  test(`cupsd sends two jobs in a row to a queue that reports held jobs as ${tell}`, {
    skip: needsCupsd(),
    timeout: 120_000,
  }, async (t) => {
    const { box, printer } = await startHall(t);
    const body = { mode: "pull" as const, printers: ["hall"], tell };
    await box.client.call("PUT /api/v1/queues/{queue}", { params: { queue: tell }, body });
    const cups = await startCupsd(`${box.ready.ipp}/${tell}`);
    t.after(() => cups.close());
    const port = Number(new URL(cups.uri.replace(/^ipp:/, "http:")).port);
    const states = async (): Promise<readonly (number | undefined)[]> => {
      const operation = [
        keyword("which-jobs", "all"),
        keyword("requested-attributes", "job-id", "job-state"),
      ];
      const { jobs } = await sendIpp(port, {
        code: operations.getJobs,
        printer: "/printers/queue",
        path: "/printers/queue",
        operation,
      });
      return jobs.map((job) => numberOf(job, "job-state"));
    };
    for (const title of ["First", "Second"])
      await printJob(cups.uri, buildCalibrationPdf(title), "amelie", title);
    await untilEqual("cupsd to be done with both", states, [completed, completed]);
    const waiting = await waitForPricedJobs(box, 2);
    assert.deepEqual(
      waiting.map(({ title, login, held }) => [title, login, held]),
      [
        ["First", "amelie", true],
        ["Second", "amelie", true],
      ],
    );
    assert.equal(printer.paper.length, 0, "nothing prints before the card");
  });
}
