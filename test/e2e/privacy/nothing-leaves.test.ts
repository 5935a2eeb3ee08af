// Tests which network packets leave a box's machine. A box that listens only on loopback sends none. A box
// searches the network for printers only when asked to.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { countOutgoingPackets, needsOwnNetwork, onWatchedCable } from "#test/setup/own-network.ts";
import { type BoxProcess, removeDirectory, startBoxProcess } from "../support/box-process.ts";

const skip = needsOwnNetwork();

async function watchedBox(t: TestContext, ipp: string): Promise<BoxProcess> {
  const box = await startBoxProcess({ under: onWatchedCable, listen: { http: "127.0.0.1:0", ipp } });
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  return box;
}

const search = (box: BoxProcess, query = {}): Promise<unknown> =>
  box.client.call("GET /api/v1/discovery/printers", { query });

test("a box that listens only on loopback sends no packets, even during printer discovery", {
  skip,
}, async (t) => {
  const box = await watchedBox(t, "127.0.0.1:0");
  for (const query of [{}, { announced: true }, { pluggedIn: true }]) await search(box, query);
  await box.client.call("GET /api/v1/network", {});
  assert.equal(countOutgoingPackets(box.pid), 0);
});

test("a networked box scans for printers only on request, and not when asked for USB printers", {
  skip,
}, async (t) => {
  const box = await watchedBox(t, "0.0.0.0:0");
  await search(box, { pluggedIn: true });
  assert.equal(countOutgoingPackets(box.pid), 0);
  await search(box, { announced: true });
  assert.ok(countOutgoingPackets(box.pid) > 0);
});
