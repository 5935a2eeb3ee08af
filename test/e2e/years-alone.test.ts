// Tests a cluster that is left to itself: a locked PIN holds at every box, nothing expires in more than a year, and a reader on the network
// still releases once its box is cut off.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { test } from "node:test";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { needs } from "../setup/tools.ts";
import { furnish, printJob, type TestBox } from "./box-process.ts";
import { type Boxes, cluster, startBoxes, until } from "./boxes.ts";
import { keys, person, pricedJobs, says, screen } from "./hall.ts";
import { jumpingClock } from "./jumping-clock.ts";

const dayS = 24 * 60 * 60;
const card = "C0FFEE";

const showCard = (box: TestBox): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal: "hall" as never },
    body: { number: card },
  });

/** Five wrong PINs at the observer lock the card at the voter. */
async function lockCard(boxes: Boxes): Promise<void> {
  await showCard(boxes.at(1));
  await says(boxes.at(1), /Your PIN/);
  for (let wrong = 1; wrong <= 5; wrong++) {
    await keys(boxes.at(1), "0000#");
    await says(boxes.at(1), /Not recognised|Too many wrong tries/);
  }
  await until(async () => {
    await showCard(boxes.at(0));
    return /Too many wrong tries/.test(await screen(boxes.at(0)));
  }, "the other box refuses the card");
}

test("a PIN locks at every box; after 400 days the boxes know each other, and one that is cut off releases by a TCP reader", {
  skip: needs("etcd", "faketime"),
  timeout: 600_000,
}, async (t) => {
  const clock = await jumpingClock(t);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await using boxes = await startBoxes(2, [], clock.env);
  await furnish(boxes.at(0), printer.uri);
  const { client } = boxes.at(0);
  await client.call("PUT /api/v1/users/{login}/pin", { params: { login: "amelie" }, body: { pin: "7531" } });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri, pinNeeded: true },
  });
  await cluster(boxes, 1);
  await lockCard(boxes);

  // The first certificates of the boxes last 365 days, and are renewed from day 243 on. In two steps: the observer may see a step before the
  // voter, which then signs by the date before it.
  for (const days of [200, 50]) await clock.forward(boxes.at(0), days * dayS);
  for (const { name, box } of boxes.all)
    await until(async () => /certificate of this box was renewed/.test(box.log()), `${name} renews`);
  await clock.forward(boxes.at(0), 150 * dayS);

  // Started again, with a reader on the network, the observer has to show its certificate anew.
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
  await printJob(box.ready.ipp, testDocument("A year later"));
  await pricedJobs(boxes.at(0), 1);
  await pricedJobs(box, 1);
  await boxes.waitForView(
    1,
    ({ boxes: all }) => all.some(({ here, setAside = 0 }) => here && setAside > 0),
    "credit is set aside there",
  );

  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  socket.write(`${card}\r\n`);
  await says(box, /Your PIN/);
  await keys(box, "7531#");
  await says(box, /to print.*0\.\d\d/);
  await keys(box, "0##");
  await until(async () => (await person(box)).balance === 47_000, "it is charged");
  assert.equal(printer.paper.length, 3);
});
