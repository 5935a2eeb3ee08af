// Tests moving a printer class (a group of queues) from a real CUPS server to the box, where it becomes a
// printer pool of the same name. Undoing the move gives the CUPS class its member queues back.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { keyword } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import {
  readSavedQueues,
  startPrintServer,
  withoutPrints,
  withoutTimes,
} from "#test/fakes/printers/cups-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { type TestBox, until } from "../support/box-process.ts";
import { type Hall, startHall, startHallInOwnProcess, waitForEndedJobs } from "../support/hall.ts";

const skip = needsCupsd();
const model = "lsb/usr/cupsfilters/Generic-PDF_Printer-PDF.ppd";

/**
 * Starts a CUPS server with the class `floor` (queues `east` and `west`) and the class `mixed` (`east` and a
 * USB printer).
 */
async function startSite(t: TestContext, { box, printer: east }: Hall) {
  const west = await startFakePrinter();
  const server = await startPrintServer([
    { name: "east", device: `${east.uri}/east`, model },
    { name: "west", device: west.uri, model },
    { name: "desk", device: "usb://HP/LaserJet?serial=1" },
  ]);
  t.after(() => Promise.all([server.close(), west.close()]));
  const cups = async (program: string, ...args: string[]) =>
    (await promisify(execFile)(program, ["-h", server.at("socket"), ...args])).stdout;
  for (const member of ["east", "west"]) await cups("lpadmin", "-p", member, "-c", "floor");
  for (const member of ["desk", "east"]) await cups("lpadmin", "-p", member, "-c", "mixed");
  await cups("lpadmin", "-p", "floor", "-E", "-D", "First floor", "-u", "allow:amelie");
  await writeFile(server.at("essay.pdf"), buildCalibrationPdf("Essay"));
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket"), "--data", box.data];
  return {
    west,
    server,
    cups,
    /** Runs the command, and again for as long as it asks to wait for CUPS, as an administrator would. */
    quoin: (...args: string[]) =>
      until("CUPS to save its queues", async () => {
        const result = await runQuoinInProcess(["print-server", ...args, ...places]);
        return result.stdout.includes("CUPS is still saving") ? undefined : result;
      }),
    lp: (queue: string, title: string, user = "amelie") =>
      cups("lp", "-U", user, "-d", queue, "-t", title, server.at("essay.pdf")),
    /** Returns the server's configuration files, without the next queue id. */
    saved: async () => {
      const queues = (await readSavedQueues(server)).replace(/^NextPrinterId.*$/m, "");
      return withoutPrints(queues + withoutTimes(await readFile(server.at("etc/classes.conf"), "utf8")));
    },
  };
}

const namesAt = async (box: TestBox): Promise<readonly string[]> => {
  const { queues } = await box.client.call("GET /api/v1/queues", {});
  const { printers } = await box.client.call("GET /api/v1/printers", {});
  return [...queues, ...printers].map(({ name }) => name);
};

test("a CUPS printer class redirected through the box skips a printer without paper, keeps its users and can be restored", {
  skip,
}, async (t) => {
  const place = await startHall(t);
  const { box, printer: east } = place;
  const { west, server, cups, quoin, lp, saved } = await startSite(t, place);
  const before = await saved();
  assert.match(
    (await quoin("list")).stdout,
    /^floor +class of east, west +0 +Can become a pool.*\nmixed +class of desk, east +0 +Unchanged/m,
  );

  const mixed = await quoin("redirect", "mixed");
  assert.deepEqual([mixed.code, await namesAt(box)], [1, ["school", "hall"]], mixed.stdout);

  await cups("lp", "-U", "amelie", "-d", "floor", "-H", "hold", server.at("essay.pdf"));
  for (const _ of ["first", "second"])
    assert.match(
      (await quoin("redirect", "floor", "--mode", "direct", "--trust")).stdout,
      /^floor .* as a pool\n3 of 3/m,
    );
  assert.doesNotMatch((await quoin("list")).stdout, /floor-quoin/);
  east.say([keyword("printer-state-reasons", "media-empty-error")], Number.POSITIVE_INFINITY);
  await cups("lp", "-U", "amelie", "-i", "floor-1", "-H", "resume");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.queue, row?.printer, row?.login, row?.charged, east.jobs.length],
    ["floor", "west", "amelie", 3000, 0],
  );
  await assert.rejects(lp("floor", "Not allowed", "bob"));
  await assert.rejects(lp("floor-quoin", "Round the class", "bob"));
  const pool = (await box.client.call("GET /api/v1/queues", {})).queues.find(({ name }) => name === "floor");
  assert.deepEqual(
    [pool?.title, pool?.mode, pool?.driver?.printers],
    ["First floor", "direct", ["east", "west"]],
  );

  // A jam at one printer must not keep the class from using the other.
  west.jam(1);
  await lp("floor", "Jammed");
  await untilEqual("the jam", () => west.paper.length, 4);
  east.say([], 0);
  await lp("floor", "Beside the jam");
  assert.equal((await waitForEndedJobs(box, 2)).at(-1)?.printer, "east");
  west.resume();
  await waitForEndedJobs(box, 3);

  assert.match((await quoin("undo", "floor")).stdout, /^3 of 3/m);
  assert.equal(await saved(), before);
  assert.deepEqual(await namesAt(box), ["school", "hall"]);
});

test("an interrupted redirection of a CUPS printer class through the box can be resumed, and undone while the box is off", {
  skip,
}, async (t) => {
  const place = await startHallInOwnProcess(t);
  const { west, cups, quoin, lp, saved } = await startSite(t, place);
  const before = await saved();
  await quoin("redirect", "floor");
  // Recreate the state left by a redirection that was interrupted after it created the new queue, but before
  // it changed the class's members.
  for (const member of ["east", "west"]) await cups("lpadmin", "-p", member, "-c", "floor");
  await cups("lpadmin", "-p", "floor-quoin", "-r", "floor");
  await quoin("redirect", "floor");
  assert.match(await cups("lpstat", "-c", "floor"), /:\n\tfloor-quoin\n$/);

  await place.box.kill();
  await lp("floor", "For a box that is off");
  await until(
    "CUPS to try the box",
    async () => /now printing/.test(await cups("lpstat", "-p", "floor-quoin")) || undefined,
  );
  const returned = await quoin("undo", "--all");
  assert.equal(returned.code, 0, returned.stdout);
  await untilEqual("the job at a printer", () => place.printer.documents.length + west.documents.length, 1);
  assert.equal(await saved(), before);
});
