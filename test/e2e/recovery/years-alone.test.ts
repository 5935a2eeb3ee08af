// Tests a cluster that runs unattended. A PIN that is locked at one box is locked at every box. Nothing
// expires when more than a year passes. A network card reader still releases jobs when its box is cut off
// from the cluster.

import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, type TestBox } from "../support/box-process.ts";
import { type Boxes, formCluster, startBoxes, until } from "../support/boxes.ts";
import { fetchUser, pressKeys, readScreenText, waitForPricedJobs, waitForScreen } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const dayS = 24 * 60 * 60;
const card = "C0FFEE";

const showCard = (box: TestBox): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal: "hall" },
    body: { number: card },
  });

/** Types five wrong PINs at the non-voting box, and checks that this locks the card at the voting box too. */
async function lockCard(boxes: Boxes): Promise<void> {
  await showCard(boxes.at(1));
  await waitForScreen(boxes.at(1), /Your PIN/);
  for (let wrong = 1; wrong <= 5; wrong++) {
    await pressKeys(boxes.at(1), "0000#");
    await waitForScreen(boxes.at(1), /Not recognised|Too many wrong tries/);
  }
  await until(async () => {
    await showCard(boxes.at(0));
    return /Too many wrong tries/.test(await readScreenText(boxes.at(0)));
  }, "the other box refuses the card");
}

test("an unattended cluster shares PIN lockouts, works after 400 days, and prints offline for a card at a network reader", {
  skip: needs("etcd", "faketime"),
  timeout: 600_000,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using boxes = await startBoxes(2, [], clock.env);
  await furnishBox(boxes.at(0), printer.uri);
  const { client } = boxes.at(0);
  await client.call("PUT /api/v1/users/{login}/pin", { params: { login: "amelie" }, body: { pin: "7531" } });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri, pinNeeded: true },
  });
  await formCluster(boxes, 1);
  await lockCard(boxes);

  // The boxes' first certificates last 365 days and are renewed from day 243. Advance the clock in two jumps,
  // of 200 and 50 days, because the non-voting box might see a jump before the voting box does. The voting
  // box would then sign the renewed certificate with the date from before that jump.
  for (const days of [200, 50]) await clock.forward(boxes.at(0), days * dayS);
  for (const { name, box } of boxes.all)
    await until(async () => /certificate of this box was renewed/.test(box.log()), `${name} renews`);
  await clock.forward(boxes.at(0), 150 * dayS);

  // Restart the non-voting box, so that it has to present its certificate again. It also gets a network card
  // reader.
  const reader = createServer().listen(0, "127.0.0.1");
  t.after(() => reader.close());
  await once(reader, "listening");
  const connected = once(reader, "connection");
  const observer = boxes.all[1] ?? assert.fail();
  const device = `network-line\n        address: 127.0.0.1:${(reader.address() as AddressInfo).port}`;
  await observer.box.stop();
  Object.assign(observer, { config: observer.config.replace("simulated-reader", device) });
  const box = await boxes.restart(1);
  const [socket] = (await connected) as [Socket];
  t.after(() => socket.destroy());
  await boxes.waitForView(1, ({ linked }) => linked, "it is linked");
  await printJob(box.ready.ipp, buildCalibrationPdf("A year later"));
  await waitForPricedJobs(boxes.at(0), 1);
  await waitForPricedJobs(box, 1);
  await boxes.waitForView(
    1,
    ({ boxes: all }) => all.some(({ here, setAside = 0 }) => here && setAside > 0),
    "credit is set aside there",
  );

  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  socket.write(`${card}\r\n`);
  await waitForScreen(box, /Your PIN/);
  await pressKeys(box, "7531#");
  await waitForScreen(box, /to print.*0\.\d\d/);
  await pressKeys(box, "0##");
  await untilEqualInCluster("it is charged", async () => (await fetchUser(box)).balance, 47_000);
  assert.equal(printer.paper.length, 3);
});
