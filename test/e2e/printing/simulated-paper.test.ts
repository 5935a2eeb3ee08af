// Tests what somebody who tries Quoin without a printer or without LibreOffice's sandbox gets.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { integer, keyword, range } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { furnishBox, printJob, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import {
  releaseWithCard,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

test("a simulated printer's file has the chosen pages, copies and colour", {
  skip: needs("gs"),
}, async (t) => {
  const box = await startBoxProcess();
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  const paper = join(box.data, "paper");
  await furnishBox(box, `simulated:${paper}`);
  // The second of the three pages is in colour.
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay", [
    range("page-ranges", 2, 3),
    integer("copies", 2),
    keyword("print-color-mode", "monochrome"),
  ]);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const [row] = await waitForEndedJobs(box);
  const files = (await readdir(paper)).filter((name) => name.endsWith(".pdf"));
  const inks = execFileSync("gs", ["-q", "-o", "-", "-sDEVICE=inkcov", ...files], {
    cwd: paper,
    encoding: "utf8",
  });
  const isGray = (side: string): boolean => new Set(side.trim().split(/\s+/).slice(0, 3)).size === 1;
  assert.deepEqual(inks.trim().split("\n").map(isGray), [true, true, true, true]);
  assert.equal(row?.charged, 2_000);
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
