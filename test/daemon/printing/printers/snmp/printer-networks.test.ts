// Tests where the box's own SNMP community and user are sent, with a device that only listens.
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { test } from "node:test";
import { loopbackInterfaces } from "#printing/printers/discovery/interfaces.ts";
import { SnmpConnection, type SnmpDeps } from "#printing/printers/snmp/connection.ts";
import { searchSnmpPrinters } from "#printing/printers/snmp/network-search.ts";
import { SnmpSession } from "#printing/printers/snmp/session.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";

type Ask = (deps: SnmpDeps, signal: AbortSignal) => Promise<unknown>;

/** Says what the first packet that reaches the device carries: a community, or else version 3. */
async function overhear(networks: readonly string[], ask: Ask): Promise<string> {
  await using device = createSocket("udp4");
  await once(device.bind(0, "127.0.0.1"), "listening");
  const access = { community: "ours-alone", port: device.address().port, networks };
  const clock = { ...systemClock, sleep: () => systemClock.sleep(1) };
  const received = new AbortController();
  const asked = ask({ clock, random: systemRandom, access }, received.signal).catch(() => undefined);
  const [packet] = await once(device, "message");
  received.abort();
  await asked;
  return /ours-alone|public/.exec(String(packet))?.[0] ?? "version 3";
}

const search: Ask = (deps) => searchSnmpPrinters(deps, undefined, loopbackInterfaces());
const read: Ask = (deps, signal) =>
  SnmpConnection.withConnection("127.0.0.1", deps, signal, (agent) => agent.values(["1.3.6.1.2.1.1.6.0"]));

test("discovery sends the SNMP community only into the configured printer networks", async () => {
  assert.equal(await overhear([], search), "public");
  assert.equal(await overhear(["192.0.2.0/24"], search), "public");
  assert.equal(await overhear(["127.0.0.1"], search), "ours-alone");
});

test("a printer outside the configured networks gets none of the box's SNMP credentials", async () => {
  assert.equal(await overhear([], read), "ours-alone");
  assert.equal(await overhear(["127.0.0.0/8"], read), "ours-alone");
  assert.equal(await overhear(["192.0.2.0/24"], read), "public");
  const asUser =
    (own: Pick<SnmpDeps, "isOwnUser">): Ask =>
    (deps, signal) =>
      read({ ...deps, ...own, session: new SnmpSession({ name: "quoin" }, deps) }, signal);
  assert.equal(await overhear(["192.0.2.0/24"], asUser({})), "public");
  assert.equal(await overhear(["192.0.2.0/24"], asUser({ isOwnUser: true })), "version 3");
});
