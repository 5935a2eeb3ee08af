// Tests a real box with CUPS's programs: ipptool's suites compared with CUPS's sample printer, CUPS's client,
// and releasing jobs to the sample printer.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { generateFixtures } from "#test/fixtures/make.ts";
import { runSuite, type Score, writeCorrectedAttributesSuite, wrongTest } from "#test/setup/ipptool.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, type TestBox } from "../support/box-process.ts";
import {
  fetchUser,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const run = promisify(execFile);

/**
 * Makes the queue print without holding, like the printer that it is compared with. A held job would never
 * end.
 */
const printAtOnce = (box: TestBox): Promise<unknown> =>
  box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "tracked", printers: ["hall"], makeDefault: true },
  });

const timeout = 180_000;

test("ipptool's ipp-1.1 and get-printer-attributes suites: no FAIL, and more PASS than CUPS's own printer in the same run", {
  skip: needs("ipptool") || noIppeveprinter(),
  timeout,
}, async (t) => {
  // Give the box and CUPS's sample printer the same formats and paper sizes, because each format or size
  // enables further conformance tests.
  const media = ["iso_a4_210x297mm", "na_letter_8.5x11in", "na_index-4x6_4x6in"] as const;
  const { box } = await startHall(t, { printer: { pageMs: 100, media } });
  await printAtOnce(box);
  const peer = await startIppeveprinter({
    duplex: true,
    formats: ["application/pdf", "image/jpeg", "image/pwg-raster", "image/urf"],
  });
  t.after(() => peer.close());
  const printScore = (who: string, { pass, failed, skip }: Score): void =>
    t.diagnostic(
      `${who}: ${pass} PASS, ${failed.length} FAIL, ${skip} SKIP${failed.length > 0 ? ` (${failed.join("; ")})` : ""}`,
    );
  const [ours, theirs] = await Promise.all([
    runSuite(box.ready.ipp, "ipp-1.1.test"),
    runSuite(peer.uri, "ipp-1.1.test"),
  ]);
  printScore("ipp-1.1, the box", ours);
  printScore("ipp-1.1, ippeveprinter", theirs);
  assert.deepEqual(ours.failed, []);
  assert.ok(ours.pass > theirs.pass, `${ours.pass} and ${theirs.pass}`);

  const suite = await writeCorrectedAttributesSuite();
  const attributes = await runSuite(box.ready.ipp, suite);
  printScore("get-printer-attributes-suite, the box", attributes);
  const theirAttributes = await runSuite(peer.uri, "get-printer-attributes-suite.test");
  printScore("get-printer-attributes-suite, ippeveprinter", theirAttributes);
  assert.deepEqual([attributes.failed, attributes.skip], [[], 0]);
  assert.ok(attributes.pass > theirAttributes.pass);
  // One test of CUPS's suite is wrong as shipped, and is expected to fail. It requests the attributes 'all'
  // instead of 'media-col-database', and so contradicts another test that sends the same request.
  assert.deepEqual((await runSuite(box.ready.ipp, "get-printer-attributes-suite.test")).failed, [wrongTest]);
});

test("two jobs sent with lp are both held, then released by card and charged", {
  skip: needs("lp"),
}, async (t) => {
  const { box, printer } = await startHall(t);
  await box.quoin("activity", "set", "Library", "--code", "P-2026", "--client", "Town hall");
  await box.quoin("activity", "offer", "--to", "*", "--needed");
  const cwd = await generateFixtures(["document-a4.pdf", "color.jpg"]);
  const port = new URL(box.ready.ipp.replace("ipp:", "http:")).port;
  for (const [file, title] of [
    ["document-a4.pdf", "Minutes"],
    ["color.jpg", "Picture"],
  ] as const) {
    const options = ["-U", "amelie", "-n", "2", "-t", title, "-o", "job-account-id=P-2026"];
    const args = ["-h", `localhost:${port}`, "-d", "school", ...options, file];
    assert.match((await run("lp", args, { cwd, timeout: 30_000 })).stdout, /request id is school-\d+/);
  }
  const held = await waitForPricedJobs(box, 2);
  assert.deepEqual(
    held.map(({ title, login, activity, copies, format }) => [title, login, activity, copies, format]),
    [
      ["Minutes", "amelie", "P-2026", 2, "application/pdf"],
      ["Picture", "amelie", "P-2026", 2, "image/jpeg"],
    ],
  );
  // Four pages, one in colour, and one picture; two copies of each.
  const price = 2 * (3 * 500 + 2000) + 2 * 2000;
  assert.deepEqual([held.reduce((sum, { price = 0 }) => sum + price, 0), printer.paper.length], [price, 0]);
  await releaseWithCard(box);
  const rows = await waitForEndedJobs(box, 2);
  assert.deepEqual(rows.map(({ title, impressions, ended }) => [title, impressions, ended]).sort(), [
    ["Minutes", 8, "completed"],
    ["Picture", 2, "completed"],
  ]);
  assert.deepEqual(
    [printer.paper.length, ...rows.map(({ activity }) => activity)],
    [10, "Library", "Library"],
  );
  assert.equal((await fetchUser(box)).balance, 50_000 - price);
});

/** A print command that reports pages × copies, as a good printer does. */
const counts = `pages=$(grep -ac '/Type/Page/' "$1"); echo "ATTR: job-impressions-completed=$((pages * \${IPP_COPIES:-1}))" >&2`;

for (const { how, command, review } of [
  { how: "that reports its impressions, and is charged by that count", command: counts, review: undefined },
  {
    how: "that counts nothing, and is charged as quoted and flagged for review",
    command: undefined,
    review: "no-count",
  },
] as const) {
  test(`a job is released to CUPS's sample printer ${how}`, { skip: noIppeveprinter() }, async (t) => {
    const { box } = await startHall(t);
    const peer = await startIppeveprinter(command === undefined ? {} : { command });
    t.after(() => peer.close());
    await box.client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: "hall" },
      body: { uri: peer.uri },
    });
    await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
    await waitForPricedJobs(box, 1);
    await releaseWithCard(box);
    const [row] = await waitForEndedJobs(box);
    // The printer advertises no colour, so the job is printed and charged in black.
    assert.deepEqual(
      [row?.ended, row?.impressions, row?.charged, row?.review],
      ["completed", 3, 1500, review],
    );
    assert.deepEqual(
      [row?.evidence?.source, row?.evidence?.final, row?.verified],
      ["ipp", "completed", false],
    );
    assert.equal(row?.evidence?.impressions ?? 0, command === undefined ? 0 : 3);
    const [file = ""] = (await readdir(peer.spool)).filter((name) => name.endsWith(".pdf"));
    // The printer has Letter loaded, so the A4 document is scaled to fit.
    const sent = await readFile(join(peer.spool, file), "latin1");
    assert.deepEqual(
      [...sent.matchAll(/\/MediaBox ?\[([^\]]+)\]/g)].map(([, box]) => box?.trim()),
      Array(3).fill("0 0 612 792"),
    );
    assert.equal((await fetchUser(box)).balance, 48_500);
    await waitForScreen(
      box,
      review === undefined
        ? /3 pages printed · €0.15 Homework 3 \/ 3 pages €0.15 .*\*/
        : /The printer didn't count the pages/,
    );
  });
}
