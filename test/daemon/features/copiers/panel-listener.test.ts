// Tests when the LDAP listener runs, whom it answers, and its limits, on a clock that the test advances.

import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { connect as connectTls } from "node:tls";
import { ExtendedRequest } from "ldapts";
import type { CopierName } from "#domain/ids.ts";
import { lookUpBurst, lookUpMs } from "#features/copiers/panel/known-copiers.ts";
import { firstRequestMs, idleMs } from "#features/copiers/panel/ldap/connection.ts";
import { maxConnectionsPerAddress } from "#features/copiers/panel/ldap/listener.ts";
import { maxMessageBytes, oids } from "#features/copiers/panel/ldap/messages.ts";
import { parseName, personNameOf } from "#features/copiers/panel/ldap/names.ts";
import type { PanelParts } from "#features/copiers/panel/panel-server.ts";
import { Panels } from "#features/copiers/panel/panels.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { fixedTls } from "#test/fakes/tls.ts";
import { encodeCopierBind } from "#test/fuzz/ldap.ts";

const host = "127.0.0.1";
const tls = createSelfSigned("ec", [host]);
const copier = "library" as CopierName;
const by = { kind: "operator", name: "cli" } as const;
const whoAmI = new ExtendedRequest({ messageId: 2, oid: oids.whoAmI }).write();

function startPanels(t: TestContext, { address = host, port = 0 } = {}) {
  const { deps, world } = fakeBox();
  const clock = new ManualClock(0);
  const listen = { ldap: { host, port }, ldaps: { host, port: 0 } };
  // Nobody signs in here, so the services for that are left out.
  const parts = { ...deps, clock, config: { ...deps.config, listen }, certificates: { tls: fixedTls(tls) } };
  const panels = new Panels(parts as unknown as PanelParts);
  t.after(() => panels.close());
  world.must({
    name: "set-copier",
    by,
    copier: { name: copier, address, interface: "counters", box: deps.box },
  });
  const setSecret = (secret: string): Promise<void> => {
    world.must({
      name: "set-copier-panel",
      by,
      copier,
      panel: { secretHash: deps.secrets.tokenHash(secret) },
    });
    return panels.sync();
  };
  const portOf = (scheme: "ldap" | "ldaps"): number => panels.server?.portOf(scheme) ?? 0;
  const open = (localAddress = host, scheme: "ldap" | "ldaps" = "ldap"): Socket =>
    connect({ host, port: portOf(scheme), localAddress }).on("error", () => undefined);
  return { panels, clock, setSecret, portOf, open };
}

/** Returns the next bytes as text, or "" if the box closes the connection instead. */
const exchange = (socket: Socket, bytes: Uint8Array = whoAmI): Promise<string> =>
  new Promise((resolve) => {
    socket.once("data", (chunk) => resolve(chunk.toString("latin1")));
    socket.once("close", () => resolve(""));
    socket.write(bytes);
  });

test("the LDAP listener starts only when a copier panel is set up, and retries a busy port", async (t) => {
  const other = createServer().listen(0, host);
  await once(other, "listening");
  const { panels, setSecret, clock } = startPanels(t, { port: (other.address() as AddressInfo).port });
  await panels.sync();
  assert.equal(panels.server, undefined);
  await setSecret("one");
  assert.equal(panels.problem, "port-closed");
  await once(other.close(), "close");
  clock.advance(60_000);
  await until("the port", async () => panels.problem === undefined || undefined);
});

test("the LDAP listener accepts a copier by host name, and drops unknown or excess connections", async (t) => {
  const { panels, setSecret, open } = startPanels(t, { address: "localhost" });
  await setSecret("one");
  await until("the name", async () => panels.server?.known.at(host)[0]);
  assert.equal(await exchange(open("127.0.0.2")), "");
  for (let n = 0; n < maxConnectionsPerAddress; n++) assert.notEqual(await exchange(open()), "");
  assert.equal(await exchange(open()), "");
});

test("the LDAP listener closes stalled handshakes and idle connections, despite partial requests", async (t) => {
  const { panels, setSecret, open, clock } = startPanels(t);
  await setSecret("one");
  const silent = open(host, "ldaps");
  await once(silent, "connect");
  const slow = open();
  await exchange(slow);
  clock.advance(firstRequestMs);
  await once(silent, "close");
  assert.notEqual(await exchange(slow), "");
  assert.equal(panels.server?.known.lastRequestOf(copier)?.outcome, "tls-failed");
  clock.advance(idleMs - 1);
  const answer = exchange(slow, whoAmI.subarray(0, 5));
  await exchange(open());
  clock.advance(1);
  assert.equal(await answer, "");
});

test("an oversized LDAP message, or a request pipelined behind StartTLS, closes the connection", async (t) => {
  const { setSecret, open } = startPanels(t);
  await setSecret("one");
  assert.match(await exchange(open(), Uint8Array.of(0x30, 0x82, maxMessageBytes >> 8, 0)), /too long/);
  const startTls = new ExtendedRequest({ messageId: 1, oid: oids.startTls }).write();
  assert.match(
    await exchange(open(), Buffer.concat([startTls, encodeCopierBind("one")])),
    /followed StartTLS/,
  );
});

test("a failed LDAP bind leaves a connection anonymous, and a new secret ends the connections that used the old one", async (t) => {
  const { setSecret, portOf } = startPanels(t);
  await setSecret("one");
  const socket = connectTls({ host, port: portOf("ldaps"), ca: tls.cert }).on("error", () => undefined);
  for (const secret of ["one", "wrong", "one"]) {
    await exchange(socket, encodeCopierBind(secret));
    assert.equal((await exchange(socket)).includes("dn:cn=library"), secret === "one");
  }
  await setSecret("two");
  assert.equal(await exchange(socket), "");
});

test("LDAP look-ups are queued after a burst, and refused when the queue is full", async (t) => {
  const { panels, setSecret, clock } = startPanels(t);
  await setSecret("one");
  const outcomes: string[] = [];
  for (let n = 0; n < lookUpBurst + 11; n++)
    void panels.server?.known.slowDown(host).then(
      () => outcomes.push("served"),
      () => outcomes.push("refused"),
    );
  clock.advance(lookUpMs);
  await new Promise(setImmediate);
  assert.deepEqual(outcomes.sort(), ["refused", ...Array(lookUpBurst + 1).fill("served")]);
});

test("every login round-trips through its LDAP distinguished name", () => {
  for (const login of ["renée", "a+b", "#1", "jean dupont", "o'neil", "ann@school.example"])
    assert.deepEqual(parseName(personNameOf(login)), { kind: "person", login });
  assert.deepEqual(parseName("uid=ren\\C3\\A9e,dc=quoin"), { kind: "person", login: "renée" });
  assert.deepEqual(parseName("uid=ann,dc=school"), { kind: "foreign" });
});
