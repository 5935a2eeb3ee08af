// Tests parsing a machine's network state from Linux's formats.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  listExternalInterfaces,
  parseDefaultGateway,
  parseMaxRootDistanceMs,
  parseNameServers,
  parseSearchDomains,
  parseTimeServers,
  readNetworkFacts,
} from "#features/network/network-config-reader.ts";

test("the gateway is read from the default route", () => {
  const head = "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n";
  assert.equal(
    parseDefaultGateway(
      `${head}eth0\t0001A8C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\neth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\n`,
    ),
    "192.168.1.1",
  );
  assert.equal(parseDefaultGateway(head), undefined);
  assert.equal(parseDefaultGateway("eth0\t00000000\tzzzz"), undefined);
});

test("DNS and NTP servers are collected without duplicates from every system service", () => {
  assert.deepEqual(
    parseNameServers(
      "# x\nnameserver 192.0.2.1\nsearch a\nnameserver 127.0.0.53\n nameserver 2001:db8::1\nnameserver 192.0.2.1\n",
    ),
    ["192.0.2.1", "2001:db8::1"],
  );
  assert.deepEqual(parseTimeServers("[Time]\n#NTP=no.example\nNTP=a.example b.example\nFallbackNTP=\n"), [
    "a.example",
    "b.example",
  ]);
  assert.deepEqual(parseTimeServers("pool 2.debian.pool.ntp.org iburst\nserver time.example\n! server x\n"), [
    "2.debian.pool.ntp.org",
    "time.example",
  ]);
});

test("external network interfaces are listed with their addresses", () => {
  const one = (address: string, internal = false) => ({
    address,
    cidr: `${address}/24`,
    internal,
    mac: "02:00:00:00:00:01",
    family: "IPv4" as const,
    netmask: "",
  });
  const all = { lo: [one("127.0.0.1", true)], eth0: [one("192.0.2.7"), one("fe80::1")], eth1: [] };
  assert.deepEqual(listExternalInterfaces(all), [
    { name: "eth0", mac: "02:00:00:00:00:01", addresses: ["192.0.2.7/24"] },
  ]);
});

test("reading the network configuration of the machine that runs the tests returns a host name", async () => {
  const facts = await readNetworkFacts();
  assert.notEqual(facts.name, "");
});

test("the search domains are those of the last line that names any", () => {
  assert.deepEqual(parseSearchDomains("domain old\nsearch school.local town.local\n"), [
    "school.local",
    "town.local",
  ]);
  assert.deepEqual(parseSearchDomains("nameserver 127.0.0.53\nsearch .\n"), []);
});

test("the allowed error of a time server is the last one set, or the time service's default", () => {
  assert.equal(parseMaxRootDistanceMs({ timesyncd: "#RootDistanceMaxSec=9\n" }), 5_000);
  assert.equal(
    parseMaxRootDistanceMs({ timesyncd: "RootDistanceMaxSec=9\nRootDistanceMaxSec=1min" }),
    60_000,
  );
  assert.equal(parseMaxRootDistanceMs({ timesyncd: "RootDistanceMaxSec=500ms" }), 500);
  assert.equal(parseMaxRootDistanceMs({ chrony: "server dc01\n" }), 3_000);
  assert.equal(parseMaxRootDistanceMs({ chrony: "maxdistance 16.0\n" }), 16_000);
});
