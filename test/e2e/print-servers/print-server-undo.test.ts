// Tests undoing the redirection of a CUPS server's queues while the box is off. The queues print straight to
// their printers again, including the jobs that were waiting for the box.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { readSavedQueues, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { boxProgram } from "#test/runner/box-program.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { until } from "../support/box-process.ts";
import { startHallInOwnProcess } from "../support/hall.ts";

const run = promisify(execFile);

test("CUPS queues redirected through the box can be restored while the box is off, and their jobs print", {
  skip: needsCupsd(),
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t);
  const server = await startPrintServer(
    ["near", "far"].map((name) => ({ name, device: `${printer.uri}/${name}` })),
  );
  t.after(() => server.close());
  const host = ["-h", server.at("socket")];
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket")];
  await readSavedQueues(server);
  await box.quoin("print-server", "redirect", "--all", ...places);
  await box.kill();

  await writeFile(server.at("essay.pdf"), buildCalibrationPdf("Essay"));
  const ways = { near: ["--data", box.data], far: ["--box", box.ready.http ?? "", "--token", "any"] };
  for (const [queue, way] of Object.entries(ways)) {
    await run("lp", [...host, "-d", queue, server.at("essay.pdf")]);
    await until(
      "CUPS to try the box",
      async () => /now printing/.test((await run("lpstat", [...host, "-p", queue])).stdout) || undefined,
    );
    const { stdout } = await run(process.execPath, [
      boxProgram(),
      "print-server",
      "undo",
      queue,
      ...places,
      ...way,
      "--json",
    ]);
    assert.deepEqual(JSON.parse(stdout).queues, [
      { name: queue, device: `${printer.uri}/${queue}`, emptied: false },
    ]);
  }
  await untilEqual("both jobs at the printer", () => printer.documents.length, 2);
});
