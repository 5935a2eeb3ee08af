// Tests that a printer's outage stays one entry of its history while a box restarts, alone and in a cluster.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, type TestBox, until } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const params = { printer: "hall" };
const readAlerts = async ({ client }: TestBox) =>
  (await client.call("GET /api/v1/printers/{printer}/history", { params })).alerts;
type Alerts = Awaited<ReturnType<typeof readAlerts>>;

const isRecorded = (alerts: Alerts): boolean => alerts.length > 0;

const waitForAlerts = (box: TestBox, isWanted: (alerts: Alerts) => boolean, passTime?: () => Promise<void>) =>
  until(
    "the printer's history",
    async () => {
      await passTime?.();
      const alerts = await readAlerts(box);
      return isWanted(alerts) ? alerts : undefined;
    },
    200_000,
  );

/** Gives the box a printer and turns that printer off. Returns the printer's port. */
async function addDeadPrinter(box: TestBox): Promise<number> {
  const printer = await startFakePrinter();
  await furnishBox(box, printer.uri);
  await printer.close();
  return printer.port;
}

test("a printer outage keeps its start time across SIGKILL, and ends when the printer returns", {
  skip: needs("faketime"),
}, async (t) => {
  const clock = await createJumpingClock(t);
  await using boxes = await startBoxes(1, [], clock.env);
  const passMinute = () => clock.forward(boxes.at(0), 60);
  const port = await addDeadPrinter(boxes.at(0));
  const open = await waitForAlerts(boxes.at(0), isRecorded, passMinute);
  assert.deepEqual(
    open.map(({ cause, until: end }) => [cause, end]),
    [["offline", undefined]],
  );
  await boxes.at(0).kill();
  await boxes.restart(0);
  assert.deepEqual(await waitForAlerts(boxes.at(0), isRecorded, passMinute), open);
  const back = await startFakePrinter({ port });
  t.after(() => back.close());
  const ended = await waitForAlerts(boxes.at(0), ([alert]) => alert?.until !== undefined, passMinute);
  assert.deepEqual(
    ended.map(({ cause, since }) => [cause, since]),
    [["offline", open[0]?.since]],
  );
});

test("two boxes show the same single printer outage, also while one is cut off and after the other restarts", {
  skip: needs("etcd"),
}, async () => {
  await using boxes = await startBoxes(2);
  await formCluster(boxes, 1);
  await addDeadPrinter(boxes.at(0));
  const open = await waitForAlerts(boxes.at(0), isRecorded);
  assert.equal(open.length, 1);
  assert.deepEqual(await waitForAlerts(boxes.at(1), isRecorded), open);
  await boxes.at(0).kill();
  assert.deepEqual(await readAlerts(boxes.at(1)), open);
  for (const path of [
    "GET /api/v1/services",
    "GET /api/v1/establishment",
    "GET /api/v1/overview/month",
  ] as const)
    await boxes.at(1).client.call(path, {});
  await assert.rejects(
    boxes.at(1).client.call("PUT /api/v1/establishment", { body: { name: "Lycée Curie" } }),
  );
  await boxes.restart(0);
  for (const i of [0, 1]) assert.deepEqual(await waitForAlerts(boxes.at(i), isRecorded), open);
});
