// Tests the network diagnostics against a real DNS server, time server and proxy on loopback, and against
// silent ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applianceTimeService,
  testBoxName,
  testNameLookup,
  testTimeServer,
} from "#features/network/connectivity-tests.ts";
import { buildNtpRequest, parseNtpResponse } from "#features/network/sntp.ts";
import { systemClock } from "#runtime/clock.ts";
import { parseHostAndPort } from "#runtime/network/network-test.ts";
import { startNameServer, startTimeServer } from "#test/fakes/site-servers.ts";

test("the DNS check distinguishes a known name, an unknown name and a silent server", async (t) => {
  const server = await startNameServer({ "printer.school.example": "192.0.2.7" });
  t.after(() => server.close());
  assert.deepEqual(await testNameLookup("printer.school.example", server.at), {
    ok: true,
    code: "name-found",
    facts: { name: "printer.school.example", address: "192.0.2.7" },
  });
  assert.equal((await testNameLookup("nobody.school.example", server.at)).code, "name-unknown");
  server.close();
  assert.equal((await testNameLookup("printer.school.example", server.at)).code, "name-silent");
  assert.equal((await testNameLookup("localhost", undefined)).code, "name-found", "by the machine's own");
});

test("the cluster's host name must resolve to one of its boxes", async () => {
  assert.equal((await testBoxName("localhost", ["192.0.2.7", "127.0.0.1"])).code, "name-of-box");
  assert.equal((await testBoxName("localhost", ["192.0.2.7"])).code, "name-elsewhere");
});

const timesyncd = { maxRootDistanceMs: 5_000, takesPort: true };

test("the NTP check reports the local clock's offset", async (t) => {
  const answers = async (offsetMs: number, more = {}) => {
    const server = await startTimeServer({ offsetMs, ...more });
    t.after(() => server.close());
    return testTimeServer(server.at, systemClock, timesyncd);
  };
  assert.equal((await answers(0)).code, "time-right");
  const off = await answers(-90_000);
  assert.equal(off.code, "time-off");
  assert.ok(Math.abs(Number(off.facts?.["offset"]) + 90_000) < 2_000, String(off.facts?.["offset"]));
  assert.equal((await answers(0, { stratum: 0 })).code, "time-refuses");
  assert.equal((await answers(0, { stratum: 16 })).code, "time-unsynchronised");
  assert.equal(
    (await answers(0, { origin: false })).code,
    "time-silent",
    "an answer to another's question is none",
  );
  assert.equal((await testTimeServer("no.such.host.invalid", systemClock, timesyncd)).code, "host-unknown");
});

test("the NTP check fails for a server whose time the machine would not take", async (t) => {
  const check = async (options: Parameters<typeof startTimeServer>[0], service = timesyncd) => {
    const server = await startTimeServer(options);
    t.after(() => server.close());
    const { ok, code } = await testTimeServer(server.at, systemClock, service);
    return ok || code;
  };
  const windows = { version: 3, stratum: 1, dispersionMs: 10_500 };
  const appliance = { ...applianceTimeService, takesPort: true };
  assert.equal(await check({ dispersionMs: 5_000 }), true);
  assert.equal(await check(windows), "time-imprecise");
  assert.equal(await check(windows, appliance), true);
  assert.equal(await check({ dispersionMs: 31_000 }, appliance), "time-imprecise");
  assert.equal(await check({ version: 2 }), "time-old-protocol");
  assert.equal(await check({ offsetMs: -30 * 365 * 86_400_000 }), "time-unsynchronised");
  assert.equal(await check({}, applianceTimeService), "time-port");
});

test("chrony without a source is distinguished from a server that refuses, and half of the root delay counts", () => {
  const now = Date.UTC(2030, 0);
  const request = buildNtpRequest(now);
  const parse = (header: string) => {
    const times = Buffer.alloc(32, request.subarray(40));
    return parseNtpResponse(Buffer.concat([Buffer.from(header, "hex"), times]), request, now, now);
  };
  // The first header was recorded from chrony 4.3. The second has the code RATE.
  assert.deepEqual(parse("e40000e7000100000001000000000000"), { wrong: "not-synchronised" });
  assert.deepEqual(parse("e40000e7000100000001000052415445"), { wrong: "refuses" });
  assert.deepEqual(parse("240200e700010000000b80007f000001"), { offsetMs: 0, rootDistanceMs: 12_000 });
});

test("the NTP offset stays correct after the 2036 rollover", () => {
  const sentAt = Date.UTC(2036, 1, 7, 6, 30);
  const request = buildNtpRequest(sentAt);
  const reply = Buffer.alloc(48);
  reply[0] = 0x24;
  reply[1] = 2;
  request.copy(reply, 24, 40, 48);
  buildNtpRequest(sentAt + 1_000).copy(reply, 32, 40, 48);
  buildNtpRequest(sentAt + 1_000).copy(reply, 40, 40, 48);
  assert.deepEqual(parseNtpResponse(reply, request, sentAt, sentAt), { offsetMs: 1_000, rootDistanceMs: 0 });
});

test("a typed server address is split into host and port, including IPv6, with a default if the port is omitted", () => {
  assert.deepEqual(parseHostAndPort(" ntp.example ", 123), { host: "ntp.example", port: 123 });
  assert.deepEqual(parseHostAndPort("ntp.example:1123", 123), { host: "ntp.example", port: 1123 });
  assert.deepEqual(parseHostAndPort("2001:db8::1", 123), { host: "2001:db8::1", port: 123 });
  assert.deepEqual(parseHostAndPort("[2001:db8::1]:99", 123), { host: "2001:db8::1", port: 99 });
});
