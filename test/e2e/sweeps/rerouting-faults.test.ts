// Tests sending a stopped printer's jobs to another with real boxes: in a cluster, during a cut, and with a box
// that is killed halfway.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { type FakePrinter, startFakePrinter } from "#test/fakes/printer.ts";
import { DeadlineError, untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, type TestBox } from "../support/box-process.ts";
import { type Boxes, formCluster, startBoxes, until } from "../support/boxes.ts";
import { addLibrary, pagesOn, sendThesis } from "../support/finish-fixture.ts";
import {
  fetchHeldJobs,
  fetchUser,
  restartBoxProcess,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";
import { outcomesOf } from "../support/rerouting-fixture.ts";

const timeout = 480_000;
const skip = needs("etcd");

const call = ({ data }: TestBox, route: string, body?: object) =>
  mustRequest({ socketPath: `${data}/quoin.sock` }, route, body);

/** A second call with the same jobs repeats the request, under the same idempotency key. */
async function reroute({ client }: TestBox, jobs: string[]) {
  const answer = await client.call("POST /api/v1/printers/{printer}/rerouting", {
    params: { printer: "hall" },
    body: { to: "library", jobs },
    once: `reroute-${jobs[0]}`,
  });
  if (outcomesOf(answer).includes("rest-not-ready"))
    throw new DeadlineError("a cancellation took longer than the box waits for it");
  return answer;
}

/** Releases the jobs at a printer, which jams after two sides of the first. */
async function jam(
  box: TestBox,
  fake: FakePrinter,
  jobs: readonly string[],
  printer = "hall",
): Promise<void> {
  fake.jam(2);
  for (const job of jobs) {
    await until(
      async () =>
        (await call(box, "GET jobs")).jobs.some(
          (each: { id: string; price?: number }) => each.id === job && each.price,
        ),
      "the job at this box",
    );
    await call(box, `POST jobs/${job}/release`, { printer });
    await untilEqualInCluster(
      "the jam",
      async () => (await call(box, `GET jobs/${jobs[0]}`)).state,
      "processing-stopped",
    );
  }
}

/** Forms a cluster whose first box is its only voter. */
async function furnishCluster(t: TestContext, boxes: Boxes) {
  const hall = await startFakePrinter();
  t.after(() => hall.close());
  await furnishBox(boxes.at(0), hall.uri);
  const library = await addLibrary(t, boxes.at(0));
  await formCluster(boxes, 1);
  return { hall, library };
}

/** Leaves the hall alone in the jobs' queue, so that a job has to move to reach the library. */
async function splitQueues(box: TestBox): Promise<void> {
  await call(box, "PUT queues/school", { mode: "pull", printers: ["hall"] });
  await call(box, "PUT queues/reading", { mode: "pull", printers: ["library"] });
}

test("jammed jobs move to another printer even if the request, the printer and the documents are on three different boxes", {
  skip,
  timeout,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "hosted", "own"]);
  const { hall, library } = await furnishCluster(t, boxes);
  const asked = boxes.at(0);
  const printing = boxes.at(1);
  const keeper = boxes.at(2);

  await t.test(
    "rerouted pages print once, and repeating the request at any box gives the same response",
    async () => {
      const jobs = [await sendThesis(keeper, 4), await sendThesis(keeper, 1), await sendThesis(keeper, 2)];
      await jam(printing, hall, jobs);
      const answer = await reroute(asked, jobs);
      assert.deepEqual(outcomesOf(answer), [400, 200, 400]);
      assert.deepEqual(await reroute(asked, jobs), answer);
      await waitForEndedJobs(asked, 4);
      assert.deepEqual(await reroute(keeper, jobs), answer);
      assert.deepEqual(
        [pagesOn(hall), pagesOn(library).sort()],
        [
          [1, 2],
          [1, 1, 2, 3, 4],
        ],
      );
      assert.equal((await fetchUser(asked)).balance, 50_000 - 2 * 500 - 5 * 200);
    },
  );

  await t.test("nothing is sent to a printer that has just jammed at another box", async () => {
    const job = await sendThesis(keeper, 3);
    await jam(printing, hall, [job]);
    await jam(printing, library, [await sendThesis(keeper, 3)], "library");
    await assert.rejects(reroute(asked, [job]), /isn't available/);
    for (const printer of [hall, library]) printer.resume();
    await waitForEndedJobs(asked, 6);
  });

  await t.test("all large documents are rerouted, even more than a box transfers at once", async () => {
    const large = writeSimplePdf([`%${"x".repeat(8_000_000)}\nBT /F 40 Tf 72 700 Td (Map) Tj ET`]);
    await sendThesis(printing, 3);
    for (let n = 0; n < 20; n++) await printJob(printing.ready.ipp, large, "amelie", `Map ${n}`);
    const jobs = (await waitForPricedJobs(printing, 21)).map(({ id }) => id).sort();
    await jam(printing, hall, jobs);
    const before = library.paper.length;
    assert.deepEqual(outcomesOf(await reroute(asked, jobs)), Array(21).fill(200));
    await untilEqualInCluster("the prints", async () => (await call(asked, "GET jobs?held=false")).total, 0);
    assert.equal(library.paper.length - before, 21);
  });

  await t.test("a job whose document is on a dead box is left to finish at its printer", async () => {
    const job = await sendThesis(keeper, 4);
    const witness = await sendThesis(keeper, 1);
    await jam(printing, hall, [job]);
    await boxes.cutPower(2);
    await until(async () => (await call(asked, `GET jobs/${witness}`)).away, "the box is missed");
    assert.deepEqual(outcomesOf(await reroute(asked, [job])), ["job-not-here"]);
    hall.resume();
    await untilEqualInCluster(
      "the print",
      async () => (await call(asked, `GET jobs/${job}`)).state,
      "completed",
    );
  });
  await asked.quoin("ledger", "verify");
});

test("an offline box moves a jammed job to another printer of its queue, but refuses a move to a printer outside the queue", {
  skip,
  timeout,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted"]);
  const { hall, library } = await furnishCluster(t, boxes);
  const box = boxes.at(1);
  await call(boxes.at(0), "PUT queues/hall-only", { mode: "pull", printers: ["hall"] });
  const jobs = [await sendThesis(box, 4), await sendThesis(box, 1)];
  await call(boxes.at(0), `POST jobs/${jobs[1]}/queue`, { queue: "hall-only" });
  await jam(box, hall, jobs);
  assert.deepEqual(outcomesOf(await reroute(box, jobs.slice(1))), ["browser-needed"]);
  await boxes.cutPower(0);
  await until(async () => (await call(box, "GET outage")).since, "it knows that it is cut off");
  assert.deepEqual(outcomesOf(await reroute(box, jobs)), [400, "box-cut-off"]);
  hall.resume();
  await untilEqualInCluster("the prints during the cut", () => hall.paper.length + library.paper.length, 5);
  await boxes.restart(0);
  await until(() => waitForEndedJobs(boxes.at(0), 3), "the journal is booked");
  assert.deepEqual(
    [pagesOn(hall), pagesOn(library)],
    [
      [1, 2, 1],
      [3, 4],
    ],
  );
  assert.equal((await fetchUser(boxes.at(0))).balance, 50_000 - 3 * 500 - 2 * 200);
  await boxes.at(0).quoin("ledger", "verify");
});

for (const moment of ["cancellation", "move", "first page"] as const)
  test(`a box that is killed after the ${moment} loses no page and prints none twice`, {
    timeout,
  }, async (t) => {
    const { box: killed, printer: hall } = await startHallInOwnProcess(t);
    const library = await addLibrary(t, killed, { pageMs: 300 });
    await splitQueues(killed);
    const jobs = [await sendThesis(killed, 6), await sendThesis(killed, 2)];
    await jam(killed, hall, jobs);
    if (moment === "move") {
      // A kill cannot be aimed between the move and the release, so the steps up to there are requested singly.
      await call(killed, `POST jobs/${jobs[1]}/stop`);
      await call(killed, `POST jobs/${jobs[0]}/rest`, { printer: "library" });
    } else {
      reroute(killed, jobs).catch(() => undefined);
      const isDue = () =>
        moment === "cancellation" ? hall.jobs[0]?.state === "canceled" : library.paper.length > 0;
      while (!isDue() && !t.signal.aborted) await new Promise(setImmediate);
    }
    await killed.kill();
    const box = await restartBoxProcess(t, killed.data);
    const waitForPrints = () =>
      untilEqualInCluster("the prints", async () => (await call(box, "GET jobs?held=false")).total, 0);
    await waitForPrints();
    // Canceling a job clears the simulated jam, whereas a real printer stays stopped.
    await hall.close();
    await reroute(box, jobs);
    // What the repeated request could not send is still held, and can be printed.
    for (const { id } of await fetchHeldJobs(box)) {
      await call(box, `POST jobs/${id}/queue`, { queue: "reading" });
      await call(box, `POST jobs/${id}/release`, { printer: "library" });
    }
    await waitForPrints();
    assert.deepEqual(
      [pagesOn(hall), pagesOn(library).sort()],
      [
        [1, 2],
        [1, 2, 3, 4, 5, 6],
      ],
    );
    assert.equal((await fetchUser(box)).balance, 50_000 - 2 * 500 - 6 * 200);
    await box.quoin("ledger", "verify");
  });
