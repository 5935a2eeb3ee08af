// Tests a selection of three documents at a terminal, on two real boxes, when either of them loses power.
import assert from "node:assert/strict";
import { test } from "node:test";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { furnishBox, printJob, type TestBox } from "#test/e2e/support/box-process.ts";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import {
  fetchHeldJobs,
  fetchUser,
  releaseWithRetries,
  returnToIdleScreen,
  waitForEndedJobs,
} from "#test/e2e/support/hall.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const pagesOfDocuments = [5, 2, 1];
const pagePrice = 500;

test("a confirmed selection is reserved whole, and each page that came out is charged once", {
  skip: needs("etcd"),
  timeout: 600_000,
}, async (t) => {
  await using boxes = await startBoxes(2);
  const printer = await startFakePrinter({ pageMs: 2_000 });
  t.after(() => printer.close());
  await furnishBox(boxes.at(0), printer.uri);
  await formCluster(boxes, 1);

  /** Returns once the first document has begun to come out at the second box's terminal. */
  const confirmThree = async (receivers: readonly TestBox[]): Promise<void> => {
    const printed = printer.paper.length;
    for (const [n, box] of receivers.entries()) {
      // Each differs from all earlier ones, so that none counts as sent twice.
      const title = `Essay ${printed + n}`;
      const pages = new Array<string>(pagesOfDocuments[n] ?? 0).fill(
        `BT /F 40 Tf 72 700 Td (${title}) Tj ET`,
      );
      await printJob(box.ready.ipp, writeSimplePdf(pages), "amelie", title);
    }
    const countPriced = async () => (await fetchHeldJobs(boxes.at(1))).filter(({ price }) => price).length;
    await untilEqualInCluster("the prices at the terminal's box", countPriced, 3);
    await returnToIdleScreen(boxes.at(1));
    await releaseWithRetries(boxes.at(1));
    await until(async () => printer.paper.length > printed, "the first page");
    assert.equal((await fetchUser(boxes.at(0))).reserved, 8 * pagePrice);
  };
  const assertPaid = async (jobs: number, pages: number): Promise<void> => {
    await until(() => waitForEndedJobs(boxes.at(0), jobs), "the charges");
    await untilEqualInCluster("the reservations", async () => (await fetchUser(boxes.at(0))).reserved, 0);
    const { balance } = await fetchUser(boxes.at(0));
    assert.deepEqual([printer.paper.length, balance], [pages, 50_000 - pages * pagePrice]);
    await boxes.at(0).quoin("ledger", "verify");
  };

  await t.test("documents that wait in both boxes print in turn", async () => {
    await confirmThree([boxes.at(0), boxes.at(1), boxes.at(0)]);
    await assertPaid(3, 8);
    assert.equal(printer.paper.flatMap(({ pages }) => pages).join(""), "12345121");
  });
  await t.test("all three print although the main box loses power during the first", async () => {
    await confirmThree([boxes.at(1), boxes.at(1), boxes.at(1)]);
    await boxes.cutPower(0);
    await untilEqualInCluster("the pages of the later documents", () => printer.paper.length, 16);
    await boxes.restart(0);
    await assertPaid(6, 16);
  });
  await t.test("the later two wait again if the terminal's box loses power during the first", async () => {
    await boxes.waitForView(1, ({ linked }) => linked, "it is linked again");
    await confirmThree([boxes.at(1), boxes.at(0), boxes.at(1)]);
    await boxes.cutPower(1);
    await boxes.restart(1);
    await assertPaid(7, 21);
    assert.deepEqual((await fetchHeldJobs(boxes.at(0))).map(({ impressions }) => impressions).sort(), [1, 2]);
  });
});
