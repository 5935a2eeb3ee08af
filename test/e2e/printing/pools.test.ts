// Tests a direct queue with several printers: the box skips stopped printers, and sends no document twice.

import assert from "node:assert/strict";
import { describe, type TestContext, test } from "node:test";
import { keyword } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { type FakePrinterOptions, startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import { fetchHeldJobs, fetchUser, shareHall, waitForEndedJobs } from "../support/hall.ts";

const shared = shareHall();
const page = writeSimplePdf(["BT /F 12 Tf 72 720 Td (Notes) Tj ET", "BT /F 12 Tf 72 720 Td (More) Tj ET"]);
const withoutPaper = [keyword("printer-state-reasons", "media-empty-error")];

/** Creates the pool `name` with the printers `name-1` and `name-2`. */
async function startPool(t: TestContext, name: string, options: FakePrinterOptions = {}) {
  const { box } = await shared();
  const [first, second] = await Promise.all([startFakePrinter(options), startFakePrinter()]);
  t.after(() => Promise.all([first.close(), second.close()]));
  for (const [i, { uri }] of [first, second].entries())
    await box.client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: `${name}-${i + 1}` },
      body: { uri },
    });
  const { uri } = await box.quoin(
    "queue",
    "add",
    name,
    "--printer",
    `${name}-1,${name}-2`,
    "--trust",
    "127.0.0.1",
  );
  const print = (title: string, document = page) => printJob(String(uri), document, "amelie", title);
  return { box, first, second, print };
}

const printerOf = (box: TestBox, title: string): Promise<string> =>
  until(
    `"${title}" to be printed`,
    async () => (await waitForEndedJobs(box, 0)).find((row) => row.title === title)?.printer,
  );

describe("a printer pool", () => {
  test("a pool skips a printer that just ran out of paper, and uses it again once refilled", async (t) => {
    const { box, first, second, print } = await startPool(t, "paper");
    const before = (await fetchUser(box)).balance;
    first.say(withoutPaper, Number.POSITIVE_INFINITY);
    await print("round it");
    assert.equal(await printerOf(box, "round it"), "paper-2");
    assert.deepEqual(
      [first.jobs.length, second.paper.length, before - (await fetchUser(box)).balance],
      [0, 2, 1000],
    );

    second.vanish();
    await print("waits");
    const [held] = await until(
      "a price",
      async () => (await fetchHeldJobs(box)).filter(({ price }) => price).at(0) && fetchHeldJobs(box),
    );
    assert.equal(held?.title, "waits");
    first.say([], 0);
    assert.equal(await printerOf(box, "waits"), "paper-1");
  });

  test("a pool tries the next printer if one refuses a job before any data is sent", async (t) => {
    const { box, first, second, print } = await startPool(t, "refusing");
    first.refuse(operations.createJob, statuses.notPossible, 10);
    await print("refused");
    assert.equal(await printerOf(box, "refused"), "refusing-2");
    first.refuse(operations.createJob, statuses.busy, 1000);
    await print("not accepted");
    assert.equal(await printerOf(box, "not accepted"), "refusing-2");
    assert.deepEqual([first.documents.length, second.documents.length], [0, 2]);
  });

  test("a pool leaves a jammed job at its printer, and sends the next one to another", async (t) => {
    const { box, first, second, print } = await startPool(t, "jam");
    first.jam(1);
    await print("jammed");
    await untilEqual("the jam", () => first.paper.length, 1);
    await print("next");
    assert.equal(await printerOf(box, "next"), "jam-2");
    first.resume();
    assert.equal(await printerOf(box, "jammed"), "jam-1");
    assert.deepEqual([first.documents.length, second.documents.length], [1, 1]);
  });

  test("a pool sends a colour document to the colour printer", async (t) => {
    const { box, print } = await startPool(t, "mixed", { color: false });
    await print("colour", buildCalibrationPdf("Colour"));
    assert.equal(await printerOf(box, "colour"), "mixed-2");
    await print("black");
    assert.equal(await printerOf(box, "black"), "mixed-1");
  });
});
