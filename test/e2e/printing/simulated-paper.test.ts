// Tests what somebody who tries Quoin without a printer or without LibreOffice's sandbox gets.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { integer, keyword, range } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import {
  type BoxProcess,
  furnishBox,
  printJob,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";
import {
  releaseWithCard,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

async function startSimulation(t: TestContext): Promise<{ box: BoxProcess; paper: string }> {
  const box = await startBoxProcess();
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  const paper = join(box.data, "paper");
  await furnishBox(box, `simulated:${paper}`);
  return { box, paper };
}

/** Returns a line for each side in the folder, with its shares of cyan, magenta, yellow and black. */
async function readInks(paper: string): Promise<string[]> {
  const files = (await readdir(paper)).filter((name) => name.endsWith(".pdf"));
  return execFileSync("gs", ["-q", "-o", "-", "-sDEVICE=inkcov", ...files], { cwd: paper, encoding: "utf8" })
    .trim()
    .split("\n");
}

test("a simulated printer's file has the chosen pages, copies and colour", {
  skip: needs("gs"),
}, async (t) => {
  const { box, paper } = await startSimulation(t);
  // The second of the three pages is in colour.
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay", [
    range("page-ranges", 2, 3),
    integer("copies", 2),
    keyword("print-color-mode", "monochrome"),
  ]);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const [row] = await waitForEndedJobs(box);
  const isGray = (side: string): boolean => new Set(side.trim().split(/\s+/).slice(0, 3)).size === 1;
  assert.deepEqual((await readInks(paper)).map(isGray), [true, true, true, true]);
  assert.equal(row?.charged, 2_000);
});

test("a simulated printer's file ends with the last side of a print that was stopped", {
  skip: needs("gs"),
}, async (t) => {
  const { box, paper } = await startSimulation(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay", [
    integer("copies", 30),
    keyword("print-color-mode", "monochrome"),
  ]);
  const params = { job: (await waitForPricedJobs(box, 1))[0]?.id ?? "" };
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params,
    once: "the-essay",
    body: { printer: "hall" },
  });
  const countSides = async (): Promise<number> =>
    (await readFile(join(paper, "paper.jsonl"), "utf8").catch(() => "")).split('"impression":').length - 1;
  await until("two sides", async () => (await countSides()) >= 2 || undefined);
  await box.client.call("POST /api/v1/jobs/{job}/stop", { params });
  const [row] = await waitForEndedJobs(box);
  const sides = await countSides();
  assert.ok(sides < 90);
  assert.deepEqual([(await readInks(paper)).length, row?.charged], [sides, sides * 500]);
});

test("without bubblewrap, a Word file's sender is told to send a PDF, and the administrator what is missing", {
  skip: needs("root", "unshare", "soffice", "bwrap"),
}, async (t) => {
  const hide = `mount --bind /dev/null ${toolPath("bwrap")} && exec "$@"`;
  const { box } = await startHallInOwnProcess(t, {
    box: { under: ["unshare", "--mount", "sh", "-c", hide, "sh"] },
  });
  const answer = await sendIpp(Number(new URL(box.ready.ipp).port), {
    code: operations.printJob,
    user: "amelie",
    document: Buffer.from("{\\rtf1\\ansi Essay}"),
  });
  assert.match(JSON.stringify(answer), /Word and other office files can't be printed here/);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.equal(findings.find(({ code }) => code === "office-incomplete")?.command, "apt install bubblewrap");
});
