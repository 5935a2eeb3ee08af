// Tests the whole path at a real box: a document arrives over IPP, is held, is released by card, and is
// charged as printed.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { type FakePrinter, startFakePrinter } from "#test/fakes/printer.ts";
import {
  type BoxProcess,
  fetchEndedJobs,
  furnishBox,
  printJob,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
  waitForPricedJob,
} from "../support/box-process.ts";
import { pressKeys, releaseWithCard, waitForScreen } from "../support/hall.ts";

const balance = async (box: TestBox): Promise<unknown> =>
  (await box.quoin("user", "show", "amelie"))["balance"];

describe("printing by card at a terminal", () => {
  let box: BoxProcess;
  let printer: FakePrinter;
  before(async () => {
    [box, printer] = await Promise.all([startBoxProcess(), startFakePrinter()]);
    await furnishBox(box, printer.uri);
  });
  after(async () => {
    assert.equal(await box.stop(), 0, box.log());
    await printer.close();
    await removeDirectory(box.data);
  });

  test("a three-page job with one colour page is held until a card tap, and costs 0.30", async () => {
    const number = await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
    assert.equal(await waitForPricedJob(box), number);
    assert.equal(printer.documents.length, 0, "nothing leaves before the card");
    await releaseWithCard(box);
    const [row] = await until("the end of the job", async () =>
      (await fetchEndedJobs(box)).length > 0 ? fetchEndedJobs(box) : undefined,
    );
    assert.deepEqual(
      [row?.impressions, row?.impressionsColor, row?.charged, row?.ended],
      [3, 1, 3000, "completed"],
    );
    assert.equal(printer.paper.length, 3);
    assert.ok(
      printer.documents[0]?.equals(Buffer.from(buildCalibrationPdf("Essay"))),
      "the printer got the very bytes",
    );
    assert.equal(await balance(box), 47_000);
  });

  test("a stranger's card is refused and prints nothing", async () => {
    await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
    await waitForPricedJob(box);
    await box.quoin("sim", "card", "DEADBEEF", "--terminal", "hall");
    await waitForScreen(box, /Unknown card/);
    await pressKeys(box, "##");
    const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
    assert.equal(jobs.length, 1);
    assert.equal((await fetchEndedJobs(box)).length, 1);
  });
});

test("a printer URI that points at the box or its data, or is of an unknown kind, is refused", async () => {
  const box = await startBoxProcess();
  try {
    const own = box.ready.ipp;
    for (const uri of [
      own,
      `folder:${box.data}`,
      `folder:${box.data}/spool`,
      "folder:/dev/null/nowhere/paper",
      "gopher://printer/",
      "ipp://user:secret@printer/",
    ]) {
      await assert.rejects(
        box.client.call("PUT /api/v1/printers/{printer}", { params: { printer: "self" }, body: { uri } }),
        (error) => (error as { problem?: { code: string } }).problem?.code === "bad-input",
        uri,
      );
    }
    assert.equal((await box.client.call("GET /api/v1/printers", {})).printers.length, 0);
  } finally {
    await box.stop();
    await removeDirectory(box.data);
  }
});
