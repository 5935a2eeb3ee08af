// Tests changing the box's network settings. Invalid settings are refused with a message, and valid ones are
// written for systemd. A change that is not confirmed afterwards is rolled back.
import assert from "node:assert/strict";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import {
  confirmDhcpAddressMs,
  confirmFixedAddressMs,
  openNetwork,
} from "#features/network/network-changes.ts";
import {
  formatLinkFile,
  formatTimeFile,
  type NetworkPlan,
  validateNetworkPlan,
} from "#features/network/networkd-files.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const log = createLog({ level: "error" });
const fixed: NetworkPlan = {
  fixed: { address: "192.0.2.20", prefix: 24, gateway: "192.0.2.1" },
  nameServers: ["192.0.2.1"],
  timeServers: ["ntp.example", "2001:db8::5"],
};
const automatic: NetworkPlan = { nameServers: [], timeServers: [] };

async function setUpAppliance(t: TestContext) {
  const directory = await mkdtemp(join(tmpdir(), "quoin-network-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const clock = new ManualClock();
  const open = () => openNetwork({ directory, clock, random: systemRandom, log });
  const link = () => readFile(join(directory, "quoin.network"), "utf8").catch(() => undefined);
  return { directory, clock, open, link };
}

test("network settings are written as systemd configuration", () => {
  assert.match(
    formatLinkFile(fixed),
    /\[Network\]\nAddress=192\.0\.2\.20\/24\nGateway=192\.0\.2\.1\nDNS=192\.0\.2\.1\n$/,
  );
  assert.match(formatLinkFile(automatic), /\[Network\]\nDHCP=yes\n$/);
  assert.match(
    formatLinkFile({ ...automatic, nameServers: ["192.0.2.1"] }),
    /DNS=192\.0\.2\.1\n\n\[DHCPv4\]\nUseDNS=no\n$/,
  );
  assert.match(formatLinkFile({ ...fixed, vlan: 20 }), /^# .*\n# VLAN=20\n\[Match\]\n/);
  assert.match(formatLinkFile({ ...automatic, vlan: 20 }), /^# VLAN=20$.*^DHCP=yes$/ms);
  assert.match(formatTimeFile(fixed), /\[Time\]\nNTP=ntp\.example 2001:db8::5\n$/);
});

test("invalid network settings are refused, and no line break reaches a configuration file", () => {
  assert.equal(validateNetworkPlan(fixed), undefined);
  const with_ = (more: object): NetworkPlan => ({
    ...fixed,
    fixed: { address: "192.0.2.20", prefix: 24, ...more },
  });
  const wrong: [NetworkPlan, string][] = [
    [with_({ address: "192.0.2.300" }), "address"],
    [with_({ address: "127.0.0.1" }), "address"],
    [with_({ address: "224.0.0.9" }), "address"],
    [with_({ address: "192.0.2.0" }), "address"],
    [with_({ address: "192.0.2.255" }), "address"],
    [with_({ prefix: 32 }), "prefix"],
    [{ ...fixed, vlan: 0 }, "vlan"],
    [{ ...automatic, vlan: 4095 }, "vlan"],
    [with_({ gateway: "198.51.100.1" }), "gateway"],
    [with_({ gateway: "192.0.2.20" }), "gateway"],
    [with_({ gateway: "1\nDHCP=yes" }), "gateway"],
    [{ ...fixed, nameServers: ["a\nDHCP=yes"] }, "nameServers"],
    [{ ...fixed, nameServers: Array(9).fill("192.0.2.1") }, "nameServers"],
    [{ ...fixed, timeServers: ["a\nb"] }, "timeServers"],
    [{ ...fixed, timeServers: ["a b"] }, "timeServers"],
    [{ ...fixed, timeServers: ["dc01:123"] }, "timeServers"],
    [{ ...fixed, nameServers: ["dc01"] }, "nameServers"],
    [{ ...fixed, searchDomains: ["a\nDHCP=yes"] }, "searchDomains"],
    [{ ...fixed, searchDomains: ["~local"] }, "searchDomains"],
    [{ ...fixed, searchDomains: ["school..local"] }, "searchDomains"],
    [{ ...fixed, searchDomains: ["192.0.2.1"] }, "searchDomains"],
    [{ ...fixed, searchDomains: Array(7).fill("school.local") }, "searchDomains"],
  ];
  for (const [plan, field] of wrong)
    assert.equal(validateNetworkPlan(plan)?.with?.["field"], field, JSON.stringify(plan));
});

test("a new static IP address is rolled back after 90 seconds unless it is confirmed", async (t) => {
  const { directory, clock, open, link } = await setUpAppliance(t);
  const network = await open();
  const applied = await network.apply(fixed);
  assert.ok(!isRefusal(applied) && applied.confirm);
  assert.deepEqual([applied.confirm.address, network.pending()], ["192.0.2.20", applied.confirm.token]);
  assert.deepEqual(await network.confirm("wrong"), { refused: "network-not-pending" });
  clock.advance(confirmFixedAddressMs - 1);
  assert.match((await link()) ?? "", /192\.0\.2\.20/);
  clock.advance(1);
  await until("the old network", async () => (network.pending() ? undefined : true));
  assert.equal(await link(), undefined, "there was no file before");
  assert.deepEqual(await network.confirm(applied.confirm.token), { refused: "network-not-pending" });

  const again = await network.apply(fixed);
  assert.ok(!isRefusal(again) && again.confirm);
  assert.equal(await network.confirm(again.confirm.token), undefined);
  clock.advance(confirmFixedAddressMs * 2);
  assert.match((await link()) ?? "", /192\.0\.2\.20/);
  assert.deepEqual((await readdir(directory)).sort(), ["quoin-timesyncd.conf", "quoin.network"]);
  assert.deepEqual(
    await network.apply({ ...fixed, timeServers: [] }),
    {},
    "what is as it was needs no confirming",
  );
});

test("unconfirmed network changes roll back to the original settings, even after two attempts or a restart", async (t) => {
  const { open, link } = await setUpAppliance(t);
  const network = await open();
  await network.apply({ ...automatic, nameServers: ["192.0.2.53"] });
  const before = await link();
  await network.apply(fixed);
  await network.apply({ ...fixed, fixed: { address: "192.0.2.21", prefix: 24 } });
  network.stop();
  const restarted = await open();
  assert.equal(restarted.pending(), undefined);
  assert.equal(await link(), before);
});

test("network settings survive a restart, and changing only the servers needs no confirmation", async (t) => {
  const { open } = await setUpAppliance(t);
  const network = await open();
  assert.deepEqual(await network.plan(), automatic);
  for (const plan of [{ ...fixed, vlan: 20 }, { ...automatic, vlan: 30 }, fixed]) {
    await network.apply(plan);
    assert.equal(await network.confirm(network.pending() ?? ""), undefined);
    assert.deepEqual(await (await open()).plan(), plan);
    const otherServers = {
      ...plan,
      nameServers: ["192.0.2.53", "2001:db8::53"],
      timeServers: ["time.example"],
      searchDomains: ["school.local", "OLD_TOWN.example"],
    };
    assert.deepEqual(await network.apply(otherServers), {});
    assert.deepEqual(await network.plan(), otherServers);
  }
});

test("an unconfirmed change to DHCP or another VLAN is rolled back, even if applied twice", async (t) => {
  const { clock, open, link } = await setUpAppliance(t);
  const network = await open();
  for (const [from, to] of [
    [fixed, automatic],
    [
      { ...automatic, vlan: 20 },
      { ...automatic, vlan: 21 },
    ],
  ] as const) {
    await network.apply(from);
    await network.confirm(network.pending() ?? "");
    await network.apply(to);
    assert.deepEqual(await network.apply(to), {
      confirm: { token: network.pending(), withinMs: confirmDhcpAddressMs },
    });
    clock.advance(confirmDhcpAddressMs - 1);
    assert.equal(await link(), formatLinkFile(to));
    clock.advance(1);
    await until("the old network", async () => (network.pending() ? undefined : true));
    assert.equal(await link(), formatLinkFile(from));
  }
});

test("network settings cannot be changed outside the appliance image", async () => {
  const network = await openNetwork({
    directory: undefined,
    clock: new ManualClock(),
    random: systemRandom,
    log,
  });
  assert.equal(network.mayChange, false);
  assert.deepEqual(await network.apply(fixed), { refused: "network-fixed" });
});
