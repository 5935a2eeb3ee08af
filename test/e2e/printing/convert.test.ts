// Tests printing a PDF on printers that do not accept PDF: it is converted, and charged as printed.

import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { enumeration, integer, keyword } from "#ipp-protocol/build.ts";
import type { Attribute } from "#ipp-protocol/message.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { listProcessTree } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { grainyPdf } from "#test/fixtures/pdf-documents.ts";
import { type RasterPageToWrite, urfFile } from "#test/fixtures/raster-bytes.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  releaseWithCard,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

test("a PDF is converted to greyscale PWG raster for one printer and colour Apple raster for another", {
  skip: needs("gs"),
}, async (t) => {
  const { box, printer } = await startHall(t, {
    printer: { formats: ["image/pwg-raster"], omits: ["print-color-mode-supported"] },
  });
  const phones = await startFakePrinter({ formats: ["image/urf"] });
  t.after(() => phones.close());
  const { client } = box;
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "phones" },
    body: { uri: phones.uri },
  });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["hall", "phones"] },
  });

  await printJob(box.ready.ipp, buildCalibrationPdf("Grey"), "amelie", "Grey", [
    keyword("print-color-mode", "monochrome"),
  ]);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const [grey] = await waitForEndedJobs(box);
  assert.deepEqual([grey?.impressions, grey?.charged], [3, 1500]);
  const [raster = Buffer.alloc(0)] = printer.documents;
  assert.deepEqual([sniffFormat(raster), printer.paper.length], ["image/pwg-raster", 3]);
  assert.equal(raster.readUInt32BE(4 + 388), 8, "bits a pixel: there is no colour in it");

  const number = await printJob(box.ready.ipp, buildCalibrationPdf("Colour"), "amelie", "Colour");
  await waitForPricedJobs(box, 1);
  await client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: String(number) },
    body: { printer: "phones" },
    once: "colour-to-phones",
  });
  const colour = (await waitForEndedJobs(box, 2)).find(({ title }) => title === "Colour");
  assert.deepEqual(
    [colour?.impressions, colour?.charged, phones.documents.map(sniffFormat)],
    [3, 3000, ["image/urf"]],
  );
  assert.equal((await fetchUser(box)).balance, 50_000 - 1500 - 3000);
});

test("an inkjet that ignores the copy count still prints every charged copy", {
  skip: needs("gs"),
}, async (t) => {
  const urf = ["CP1", "RS75", "W8", "SRGB24", "DM3"] as const;
  const { box, printer } = await startHall(t, {
    printer: { formats: ["image/urf", "image/jpeg"], urf, finishings: [3, 4] },
  });
  const calibrated = await box.client.call("POST /api/v1/printers/{printer}/calibration", {
    params: { printer: "hall" },
  });
  assert.deepEqual([calibrated.evidence?.perCopy, calibrated.singleCopies], [false, true]);
  let count = 0;
  /** Prints three copies, and returns the sides of each job at the printer. */
  const print = async (document: Uint8Array, format: string, ...template: Attribute[]): Promise<number[]> => {
    const before = printer.jobs.length;
    const title = `Job ${++count}`;
    const number = await printJob(
      box.ready.ipp,
      document,
      "amelie",
      title,
      [integer("copies", 3), keyword("print-color-mode", "monochrome"), ...template],
      format,
    );
    await waitForPricedJobs(box, 1);
    await box.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: String(number) },
      body: { printer: "hall" },
      once: `copies-${count}`,
    });
    const row = (await waitForEndedJobs(box, count)).find((each) => each.title === title);
    const sides = printer.jobs.slice(before).map(({ out }) => out);
    assert.deepEqual(
      [row?.charged, row?.verified, row?.review],
      [500 * sides.reduce((sum, each) => sum + each), true, undefined],
      title,
    );
    return sides;
  };
  const page = (gray: number): RasterPageToWrite => ({
    width: 207,
    height: 292,
    dpi: 25,
    kind: "sgray",
    pixel: () => [gray],
  });
  const drawn = (...grays: number[]): Buffer => urfFile(grays.map(page));
  assert.deepEqual(await print(buildCalibrationPdf("a"), "application/pdf"), [9]);
  assert.deepEqual(
    await print(buildCalibrationPdf("b"), "application/pdf", keyword("sides", "two-sided-long-edge")),
    [3, 3, 3],
    "each on its own sheets",
  );
  assert.deepEqual(
    await print(drawn(10, 20), "image/urf", enumeration("finishings", 4)),
    [2, 2, 2],
    "each with its own staple",
  );
  assert.deepEqual(await print(drawn(30, 40), "image/urf"), [6], "from a phone");
  assert.deepEqual(
    await print(drawn(50, 60, 50, 60, 50, 60), "image/urf"),
    [6],
    "a Mac has drawn the copies already",
  );
});

test("a box killed during conversion leaves no file, charges nobody and prints the job on retry", {
  skip: leaveForRest(),
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { printer: { formats: ["image/pwg-raster"] } });
  await printJob(box.ready.ipp, await grainyPdf(1));
  await waitForPricedJobs(box, 1);
  const isInspector = ({ command }: { command: string }): boolean => /^\S*node --permission/.test(command);
  const engine = (await until("an inspector", async () => listProcessTree(box.pid).find(isInspector))).pid;
  process.kill(engine, "SIGSTOP"); // it would otherwise draw the side before the box is killed
  await releaseWithCard(box);
  await untilEqual("the price to be set aside", async () => (await fetchUser(box)).reserved, 500);
  await box.kill();
  await until("its end", async () =>
    /\) [^Z]/.test(await readFile(`/proc/${engine}/stat`, "latin1").catch(() => "")) ? undefined : true,
  );
  // leftover of a kill between creating the file and unlinking it
  await writeFile(join(box.data, "made-0123456789abcdef"), "");

  const next = await restartBoxProcess(t, box.data);
  assert.deepEqual(
    (await readdir(box.data)).filter((name) => name.startsWith("made-")),
    [],
  );
  await untilEqual("what was set aside to be free", async () => (await fetchUser(next)).reserved, 0);
  assert.deepEqual(
    [(await fetchUser(next)).balance, (await fetchHeldJobs(next)).length, printer.documents.length],
    [50_000, 1, 0],
  );
  await releaseWithCard(next);
  const [row] = await waitForEndedJobs(next);
  assert.deepEqual([row?.impressions, row?.charged, printer.paper.length], [1, 500, 1]);
  assert.equal((await fetchUser(next)).balance, 49_500);
});
