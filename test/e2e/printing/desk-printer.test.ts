// Tests a personal desk printer. Prints from the computer that it is attached to are counted. A long document
// is redirected to the shared copier if the document's owner agrees.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { stat, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { promisify } from "node:util";
import { money } from "#domain/money/money.ts";
import { buildLinuxCountingScript } from "#features/print-servers/linux-script.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { readSavedQueues, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const run = promisify(execFile);

test("a script on a workstation reports the pages printed on its local printer to the box", {
  skip: needsCupsd(),
}, async (t) => {
  const inkjet: Buffer[] = [];
  const sink = createServer(
    (socket) => void socket.on("data", (part: Buffer) => inkjet.push(part)).on("error", () => undefined),
  );
  await once(sink.listen(0, "127.0.0.1"), "listening");
  t.after(() => void sink.close());
  const { box, printer } = await startHallInOwnProcess(t, { box: { args: ["--https", "127.0.0.1:0"] } });
  const device = `socket://127.0.0.1:${(sink.address() as AddressInfo).port}/?waiteof=false&snmp=false`;
  const computer = await startPrintServer([
    { name: "bureau", device, model: "drv:///sample.drv/laserjet.ppd" },
  ]);
  t.after(() => computer.close());
  const before = await readSavedQueues(computer);

  const { linux } = await box.client.call("POST /api/v1/print-logs/script", {
    body: { address: box.ready.https ?? "" },
  });
  const script = computer.at("quoin-count.sh");
  const document = computer.at("essay.pdf");
  await writeFile(script, linux);
  await writeFile(document, buildCalibrationPdf("Essay"));
  const keyFor = async (scope: string): Promise<string> =>
    String((await box.quoin("api-key", "add", scope, "--scopes", scope))["token"]);
  const key = await keyFor("counting");
  const places = {
    CUPS: computer.at("etc"),
    SOCKET: computer.at("socket"),
    BACKENDS: computer.at("bin/backend"),
  };
  const count = (timeout: number, ...args: readonly string[]) =>
    run("sh", [script, ...args], {
      env: { PATH: process.env["PATH"], ...places, LONG: "1", PATIENCE: String(timeout) },
    });
  const print = (...more: readonly string[]) =>
    run("lp", [
      "-h",
      computer.at("socket"),
      "-U",
      "amelie",
      "-d",
      "bureau",
      "-t",
      "Cours n° 1",
      ...more,
      document,
    ]);

  // Nothing is installed if the API key is wrong, or if the script does not trust the box's certificate.
  await assert.rejects(count(2, await keyFor("read"), "bureau"), /The box refuses this key/);
  await writeFile(script, buildLinuxCountingScript(box.ready.https ?? ""));
  await assert.rejects(count(2, key, "bureau"), /certificate.*No connection to https:/s);
  await assert.rejects(stat(computer.at("etc/quoin-count")), { code: "ENOENT" });
  await writeFile(script, linux);

  assert.match((await count(2, key, "bureau")).stdout, /bureau: counted/);
  assert.equal((await stat(computer.at("etc/quoin-count/key"))).mode & 0o077, 0);
  await print();
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.printer, row?.login, row?.title, row?.impressions, row?.charged, row?.price, row?.verified],
    ["bureau", "amelie", "Cours n° 1", 3, 0, 1500, false],
  );
  const printedHere = Buffer.concat(inkjet).length;
  assert.ok(printedHere > 0);

  // Make the inkjet expensive, and put both printers into the corridor's queue.
  await box.client.call("PUT /api/v1/prices/{price}", {
    params: { price: "ink" },
    body: { mono: 1500, color: 3000 },
  });
  const [bureau] = (await box.client.call("GET /api/v1/printers", {})).printers.filter(
    ({ name }) => name === "bureau",
  );
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "bureau" },
    body: { uri: bureau?.uri ?? "", price: "ink" },
  });
  const couloir = { mode: "pull", printers: ["bureau", "hall"], makeDefault: false } as const;
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "couloir" },
    body: { ...couloir, printers: [...couloir.printers] },
  });
  await count(60, key, "bureau");
  await print("-P", "2-3", "-o", "media=A4", "-o", "print-color-mode=monochrome");
  const [offered] = await waitForPricedJobs(box, 1);
  await until("the offer", async () => {
    const { entries } = await box.client.call("GET /api/v1/users/{login}/timeline", {
      params: { login: "amelie" },
      query: {},
    });
    return /Print this document at/.test(JSON.stringify(entries)) ? true : undefined;
  });
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: offered?.id ?? "" },
    body: { printer: "hall" },
    once: "accepted-offer",
  });
  const taken = (await waitForEndedJobs(box, 2)).find(({ printer: at }) => at === "hall");
  assert.deepEqual(
    [taken?.impressions, taken?.impressionsColor, taken?.report?.saved?.cheaper?.amount],
    [2, 0, money(2000)],
  );
  await untilEqual("the computer to know", () => listQueuedJobs(computer.at("socket")), "");
  assert.deepEqual([printer.paper.length, Buffer.concat(inkjet).length], [2, printedHere]);

  // If its owner does not answer the offer of the shared copier, the document prints at the desk printer and
  // is not held anywhere else.
  await count(2, key, "bureau");
  await print();
  const last = await waitForEndedJobs(box, 4);
  assert.deepEqual(
    last
      .map(({ ended, impressions }) => [ended, impressions])
      .slice(-2)
      .toSorted(),
    [
      ["canceled", 0],
      ["completed", 3],
    ],
  );
  assert.deepEqual([(await fetchHeldJobs(box)).length, Buffer.concat(inkjet).length], [0, 2 * printedHere]);

  await count(2, "--undo", "bureau");
  assert.equal(await readSavedQueues(computer), before);
});

test("the script that tracks a workstation's own printer detects duplex from the driver's option, `sides` or the driver's default", {
  skip: needsCupsd(),
}, async (t) => {
  const sink = createServer((socket) => void socket.resume().on("error", () => undefined));
  await once(sink.listen(0, "127.0.0.1"), "listening");
  t.after(() => void sink.close());
  const { box } = await startHall(t);
  const device = `socket://127.0.0.1:${(sink.address() as AddressInfo).port}/?waiteof=false&snmp=false`;
  const model = "drv:///sample.drv/generic.ppd";
  const computer = await startPrintServer([
    { name: "simple", device, model, more: ["-o", "Option1=True", "-o", "Duplex=None"] },
    { name: "double", device, model, more: ["-o", "Option1=True", "-o", "Duplex=DuplexNoTumble"] },
  ]);
  t.after(() => computer.close());
  await readSavedQueues(computer);
  await writeFile(computer.at("count.sh"), buildLinuxCountingScript(box.ready.http ?? ""));
  await writeFile(computer.at("essay.pdf"), buildCalibrationPdf("Essay"));
  const key = String((await box.quoin("api-key", "add", "counting", "--scopes", "counting"))["token"]);
  const places = {
    CUPS: computer.at("etc"),
    SOCKET: computer.at("socket"),
    BACKENDS: computer.at("bin/backend"),
  };
  await run("sh", [computer.at("count.sh"), key, "simple", "double"], {
    env: { PATH: process.env["PATH"], ...places },
  });

  const jobs = [
    ["simple", "Duplex=DuplexTumble", true],
    ["simple", "ARDuplex=DuplexNoTumble", true],
    ["simple", "sides=two-sided-long-edge", true],
    ["simple", "sides=two-sided-long-edge Duplex=None", false],
    ["simple", "note='not Duplex=DuplexTumble'", false],
    ["double", "fit-to-page", true],
    ["double", "Duplex=None", false],
  ] as const;
  for (const [queue, options] of jobs)
    await run("lp", [
      "-h",
      computer.at("socket"),
      "-U",
      "Jean Dupont",
      "-d",
      queue,
      "-o",
      options,
      computer.at("essay.pdf"),
    ]);
  const rows = await waitForEndedJobs(box, jobs.length);
  assert.deepEqual(
    Object.fromEntries(
      rows.map(({ number, named, impressions, sheets }) => [number, [named, sheets < impressions]]),
    ),
    Object.fromEntries(jobs.map(([, , isTwoSided], i) => [i + 1, ["Jean Dupont", isTwoSided]])),
  );
});

const listQueuedJobs = async (socket: string): Promise<string> =>
  (await run("lpstat", ["-h", socket, "-o"])).stdout;
