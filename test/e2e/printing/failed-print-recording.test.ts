// Follows a failed print from the printer into a box's recording, and on to its replay.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startMisbehavingPrinter } from "#test/fakes/misbehaving-printer/printer.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { replayFailedPrints } from "#test/recordings/failed-prints.ts";
import { collectLines, parseRecording } from "#test/recordings/replay.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import { releaseWithCard, startHall, waitForPricedJobs } from "../support/hall.ts";

const params = { printer: "hall" };

async function record(box: TestBox): Promise<string> {
  const file = join(box.data, "recording.json");
  await box.quoin("record", "printer", "hall", file);
  return readFile(file, "utf8");
}

const recordFailedPrints = (box: TestBox): Promise<string> =>
  until("a failed print in the recording", async () => {
    const text = await record(box);
    return parseRecording(text).failedPrints && text;
  });

async function listEnds(text: string): Promise<string[]> {
  const lines = await collectLines(replayFailedPrints(parseRecording(text)));
  return lines.filter((line) => /^(site|now) +failed print 1:/.test(line));
}

test("a job that ippeveprinter aborts is recorded without its title and owner, and replayed to the same end", {
  skip: noIppeveprinter(),
}, async (t) => {
  const printer = await startIppeveprinter({ command: "exit 1" });
  t.after(() => printer.close());
  const { box } = await startHall(t);
  await box.client.call("PUT /api/v1/printers/{printer}", { params, body: { uri: printer.uri } });
  assert.equal(parseRecording(await record(box)).failedPrints, undefined);
  await printJob(box.ready.ipp, buildCalibrationPdf("Diagnosis"), "amelie", "Divorce");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);

  const text = await recordFailedPrints(box);
  assert.doesNotMatch(text, /Diagnosis|Divorce|am[eé]lie|localhost|:\/\/|urn:|%PDF/i);
  assert.match(parseRecording(text).notice.join(), /failedPrints/);
  assert.deepEqual(await listEnds(text), [
    "site   failed print 1: aborted, aborted-by-system, sides 0",
    "now    failed print 1: aborted, aborted-by-system, sides 0",
  ]);
});

test("the recording has a calibration that the printer refused, and the printer's habits and format", async (t) => {
  const printer = await startMisbehavingPrinter({ habits: ["refuses-ipp-2", "wants-account"] });
  t.after(() => printer.close());
  const { box } = await startHall(t);
  const body = { uri: printer.uri, format: "application/pdf" } as const;
  await box.client.call("PUT /api/v1/printers/{printer}", { params, body });
  await assert.rejects(box.client.call("POST /api/v1/printers/{printer}/calibration", { params }));

  const text = await recordFailedPrints(box);
  const { habits, format } = parseRecording(text).printer ?? {};
  assert.deepEqual([habits, format], [["ipp-1.1"], "application/pdf"]);
  assert.deepEqual(await listEnds(text), [
    "site   failed print 1: not printed, printer-wants-account",
    "now    failed print 1: not printed, printer-wants-account",
  ]);
});

test("test pages that the printer completed are recorded once a person says that nothing came out", async (t) => {
  const { box } = await startHall(t);
  await box.quoin("printer", "calibrate", "hall");
  assert.equal(parseRecording(await record(box)).failedPrints, undefined);
  await assert.rejects(
    box.client.call("POST /api/v1/printers/{printer}/calibration", {
      params,
      body: { answers: { cameOut: false } },
    }),
  );
  assert.equal(parseRecording(await record(box)).failedPrints?.[0]?.end.final, "completed");
});
