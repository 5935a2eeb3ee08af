// Tests SNMPv3-only printers with Debian's snmpd: authorised users can read, and the others get the reason
// for the failure.
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { type TestContext, test } from "node:test";
import type { LifeCount } from "#domain/printers/printing.ts";
import { SnmpAgent } from "#printing/printers/snmp/agent.ts";
import { snmpVersions } from "#printing/printers/snmp/codec.ts";
import { SnmpConnection } from "#printing/printers/snmp/connection.ts";
import { readCounters } from "#printing/printers/snmp/reader.ts";
import { SnmpSession } from "#printing/printers/snmp/session.ts";
import { deriveSnmpUser, type SnmpPasswords } from "#printing/printers/snmp/user.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { systemRandom } from "#runtime/random.ts";
import { startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("snmpd");

const quoin: SnmpPasswords = {
  user: "quoin",
  authentication: "sha256",
  password: "correct horse",
  encryption: "battery staple",
};
const old: SnmpPasswords = { ...quoin, user: "old", authentication: "sha1" };
const oldest: SnmpPasswords = { ...quoin, user: "oldest", authentication: "md5", encryption: "" };
const open: SnmpPasswords = { ...quoin, user: "open", password: "", encryption: "" };
const blind = { ...quoin, user: "blind", blind: true } as const;

async function agentOf(t: TestContext) {
  const agent = await startSnmpAgent({ count: 900 }, [quoin, old, oldest, open, blind]);
  t.after(() => agent.close());
  const deps = {
    clock: systemClock,
    random: systemRandom,
    access: { community: "public", port: agent.port },
  };
  /** Returns a function that reads the page count, or the reason why it cannot. */
  const reader =
    (who: SnmpPasswords, session = new SnmpSession(deriveSnmpUser(who), deps)) =>
    (): Promise<LifeCount | undefined | string> =>
      SnmpConnection.withConnection(
        "127.0.0.1",
        { ...deps, session },
        AbortSignal.timeout(10_000),
        readCounters,
      ).catch((error: unknown) => {
        if (!isFault(error)) throw error;
        return error.trouble ?? "";
      });
  return {
    agent,
    reader,
    byCommunity: () =>
      SnmpConnection.withConnection("127.0.0.1", deps, AbortSignal.timeout(10_000), readCounters),
  };
}

const counted = { unit: "impressions", count: 900 };

test("an SNMPv3-only printer can be read with each authentication protocol, but not by community", {
  skip,
}, async (t) => {
  const { reader, byCommunity } = await agentOf(t);
  for (const who of [quoin, old, oldest, open]) assert.deepEqual(await reader(who)(), counted, who.user);
  await assert.rejects(byCommunity(), { trouble: "snmp-locked" });
});

test("a rejected SNMPv3 login reports what is wrong", { skip }, async (t) => {
  const { reader } = await agentOf(t);
  const wrong: readonly [SnmpPasswords, string][] = [
    [{ ...quoin, user: "nobody" }, "snmp-user"],
    [{ ...quoin, password: "wrong horse" }, "snmp-password"],
    [{ ...quoin, authentication: "sha1" }, "snmp-password"],
    [{ ...quoin, encryption: "wrong staple" }, "snmp-encryption"],
    [{ ...oldest, encryption: "battery staple" }, "snmp-level"],
    [{ ...quoin, encryption: "" }, "snmp-access"],
    [blind, "snmp-access"],
  ];
  for (const [who, trouble] of wrong) assert.equal(await reader(who)(), trouble, JSON.stringify(who));
});

test("an SNMPv1-only device is read on the second poll, even with a site SNMPv3 user set", {
  skip,
}, async (t) => {
  const old = await startSnmpAgent({ count: 900 });
  t.after(() => old.close());
  const socket = createSocket("udp4");
  const behind = createSocket("udp4");
  t.after(() => [socket, behind].forEach((socket) => void socket.close()));
  let asker = 0;
  socket.on("message", (bytes, { port }) => {
    asker = port;
    if (bytes[bytes.indexOf(2) + 2] === snmpVersions.v1) behind.send(bytes, old.port, "127.0.0.1");
  });
  behind.on("message", (bytes) => socket.send(bytes, asker, "127.0.0.1"));
  await new Promise<void>((resolve) => socket.bind(0, "127.0.0.1", resolve));
  let later = 0;
  const clock = { ...systemClock, monotonic: () => later };
  const access = { community: "public", port: socket.address().port };
  const agent = new SnmpAgent("127.0.0.1", {
    clock,
    random: systemRandom,
    access,
    user: deriveSnmpUser(quoin),
  });
  assert.equal(await agent.moment(), undefined);
  later = 4 * 60_000;
  assert.deepEqual((await agent.moment())?.count, counted);
});

test("SNMPv3 reads continue after a printer's power cycle", { skip }, async (t) => {
  const { agent, reader } = await agentOf(t);
  const read = reader(quoin);
  assert.deepEqual(await read(), counted);
  await agent.restart();
  assert.deepEqual(await read(), counted);
});
