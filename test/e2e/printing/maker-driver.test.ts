// Tests that a box passes on jobs that a printer vendor's driver generated on a real CUPS server. Also tests
// printing labels from a raw queue.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { readSavedQueues, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { startSocketSink } from "#test/fakes/printers/socket-sink.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { unpackMakerDrivers } from "#test/setup/maker-drivers.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig } from "../support/box-process.ts";
import {
  fetchUser,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const run = promisify(execFile);
const skip = needsCupsd() || needs("openprinting-ppds", "python3", "gs");

test("a Ricoh driver's job keeps its stapling and user code, and raw label jobs pass unchanged", {
  skip,
}, async (t) => {
  const [copier, labels] = await Promise.all([startPjlPrinter({ pages: 3 }), startSocketSink(t)]);
  t.after(() => copier.close());
  const { box } = await startHall(t, {
    box: { config: `${hallConfig}printers:\n  ports: [${copier.port}, ${labels.port}]\n` },
  });
  await box.client.call("PUT /api/v1/prices/{price}", {
    params: { price: "default" },
    body: { finishing: 100 },
  });
  const server = await startPrintServer([{ name: "labels", device: `socket://127.0.0.1:${labels.port}` }]);
  t.after(() => server.close());
  const host = ["-h", server.at("socket")];
  const [driver = ""] = await unpackMakerDrivers(
    ["Gestetner/PDF/Gestetner-MP_C3004_PDF.ppd"],
    server.at("tmp"),
  );
  const addQueue = (name: string, option: string) =>
    run("lpadmin", [
      ...host,
      "-p",
      name,
      "-E",
      "-v",
      `socket://127.0.0.1:${copier.port}`,
      "-P",
      driver,
      "-o",
      "PageSize=A4",
      "-o",
      option,
    ]);
  await addQueue("copier", "UserCode=1001");
  await addQueue("archive", "JobType=DocServer");
  await readSavedQueues(server);

  const redirect = async (...args: readonly string[]) =>
    (
      await box.quoin(
        "print-server",
        "redirect",
        ...args,
        "--trust",
        "--cups",
        server.at("etc"),
        "--socket",
        server.at("socket"),
      )
    )["queues"] as readonly { name: string; passes?: string; why?: string }[];
  const outcomes = [
    ...(await redirect("copier", "archive", "--mode", "pull")),
    ...(await redirect("labels")),
  ];
  assert.deepEqual(
    outcomes.map(({ name, passes, why }) => `${name}: ${passes ?? why}`),
    ["archive: stores", "copier: original", "labels: raw"],
  );
  await box.client.call("PUT /api/v1/terminals/{terminal}", {
    params: { terminal: "hall" },
    body: { printers: ["copier"] },
  });

  const essay = server.at("essay.pdf");
  await writeFile(essay, buildCalibrationPdf("Essay"));
  const options = [
    "StapleLocation=UpperLeft",
    "InputSlot=2Tray",
    "Collate=True",
    "Duplex=None",
    "ColorModel=Gray",
  ];
  await run("lp", [
    ...host,
    "-U",
    "amelie",
    "-d",
    "copier",
    "-n",
    "2",
    ...options.flatMap((option) => ["-o", option]),
    essay,
  ]);
  const [held] = await waitForPricedJobs(box, 1);
  // Two copies of three pages in grey, each with a staple.
  const price = 6 * 500 + 2 * 100;
  assert.deepEqual([held?.price, copier.documents.length], [price, 0]);

  await releaseWithCard(box);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.impressions, row?.impressionsColor, row?.charged, row?.review],
    [6, 0, price, undefined],
  );
  assert.equal((await fetchUser(box)).balance, 50_000 - price);
  assert.deepEqual([copier.paper.length, copier.paper.every(({ gray }) => gray)], [6, true]);
  for (const command of ["SET STAPLE=LEFTTOP", 'SET USERCODE="1001"', "SET TRAY=TRAY2", "SET QTY=2"])
    assert.ok(copier.commands.includes(command), command);
  assert.ok(!copier.commands.some((command) => command.startsWith("RDYMSG")));

  const label = "^XA\n^FO40,40^FDParcel 17^FS\n^XZ\n\x1b%-12345X@PJL DEFAULT PAPER=A3\n\x00\xff";
  await writeFile(server.at("label.zpl"), label, "latin1");
  await run("lp", [...host, "-U", "amelie", "-d", "labels", "-n", "2", server.at("label.zpl")]);
  await untilEqual("the labels", () => labels.received.length, 2);
  assert.deepEqual(labels.received, [label, label]);
  const recorded = (await waitForEndedJobs(box, 2)).find(({ queue }) => queue === "labels");
  assert.deepEqual([recorded?.impressions, recorded?.verified], [2, false]);
});
