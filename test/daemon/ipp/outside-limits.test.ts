// Tests how much of an IPP listener the networks that may not print can take, with and without a right address.
import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:http";
import { connect } from "node:net";
import { type TestContext, test } from "node:test";
import type { IppLimits } from "#ipp/server/server.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import type { SecurityEvent } from "#runtime/logs/security-events.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { until, untilEqual } from "#test/runner/deadline.ts";
import { MemoryService, sendIpp, startIppServer } from "./ipp-client.ts";

const [anns, bobs, wrong] = ["a".repeat(43), "b".repeat(43), "c".repeat(43)];
const viaProxy = (token: string, address = "203.0.113.7") => ({
  path: `/ipp/print/school/${token}`,
  headers: {
    host: "print.example.org",
    "x-forwarded-for": address,
    "x-forwarded-proto": "https",
    "content-type": "application/ipp",
  },
});

async function startListener(t: TestContext, limits: Partial<IppLimits> = {}) {
  const service = new MemoryService();
  service.addQueue("school");
  service.tokens.set(anns, service.addUser("ann")).set(bobs, service.addUser("bob"));
  service.networks = {
    named: [{ name: "Site", ranges: ["127.0.1.0/24"], allows: "console", shared: false }],
    elsewhere: "nothing",
  };
  service.outsidePrinting = { host: "print.example.org", port: 443, pages: "https://print.example.org" };
  const clock = new ManualClock();
  const events: SecurityEvent[] = [];
  const recordSecurityEvent = (event: SecurityEvent): void => void events.push(event);
  const clients: { destroy(): void }[] = [];
  t.after(() => clients.forEach((client) => void client.destroy()));
  const port = await startIppServer(
    service,
    { clock, limits, recordSecurityEvent, proxies: () => ["127.0.0.1"] },
    t,
  );
  const ask = (token: string, address?: string) =>
    sendIpp(port, { code: operations.validateJob, ...viaProxy(token, address) });
  return { service, port, clock, events, clients, ask };
}

test("wrong addresses wait and are logged, while a right one from the same computer is served", async (t) => {
  const { clock, events, ask } = await startListener(t);
  const answers: number[] = [];
  const guess = async (n: number) => answers.push((await ask(wrong, `2001:db8::${n}`)).http);
  const guesses = [1, 2, 3, 4].map(guess);
  await until("four guesses", async () => events[3]);
  await guess(5);
  assert.equal((await ask(anns, "2001:db8::1")).status, statuses.ok);
  assert.deepEqual(answers, [429]);
  await clock.advance(2_000);
  await Promise.all(guesses);
  assert.deepEqual(answers, [429, 404, 404, 404, 404]);
  assert.deepEqual(
    events.map(({ kind }) => kind),
    Array(5).fill("wrong-try"),
  );
});

test("guesses from many addresses hold at most 64 connections", async (t) => {
  const { clock, events, ask } = await startListener(t);
  const guesses = Array.from({ length: 64 }, (_, n) => ask(wrong, `198.51.100.${n}`));
  await until("all guesses", async () => events[63]);
  assert.deepEqual([(await ask(wrong)).http, (await ask(anns)).status], [429, statuses.ok]);
  await clock.advance(2_000);
  await Promise.all(guesses);
});

test("a person's stalled requests hold up nobody else, and count no longer once they end", async (t) => {
  const { port, clients, ask } = await startListener(t);
  for (let n = 0; n < 16; n++) {
    const { path, headers } = viaProxy(anns, `198.51.100.${n}`);
    const stalled = request({
      host: "127.0.0.1",
      port,
      method: "POST",
      path,
      agent: false,
      headers: { ...headers, expect: "100-continue" },
    });
    clients.push(stalled.on("error", () => undefined));
    await once(stalled, "continue");
  }
  assert.deepEqual([(await ask(anns)).http, (await ask(bobs)).http], [503, 200]);
  clients[0]?.destroy();
  await untilEqual("room for Ann", async () => (await ask(anns)).http, 200);
});

test("a visitor's address prints only on the site", async (t) => {
  const { service, ask } = await startListener(t);
  service.tokens.set(bobs, { ...service.addUser("visitor"), visit: "a visit" });
  assert.deepEqual([(await ask(bobs)).http, (await ask(bobs, "127.0.1.1")).http], [403, 200]);
});

test("idle connections from outside leave half of the port to the site", async (t) => {
  const { port, clients } = await startListener(t, { connections: 4 });
  for (const n of [1, 2, 3, 4]) {
    const idle = connect({ host: "127.0.0.1", port, localAddress: `127.0.4.${n}` });
    clients.push(idle);
    await once(idle, n <= 2 ? "connect" : "close");
  }
  assert.equal(
    (await sendIpp(port, { code: operations.validateJob, from: "127.0.1.1" })).status,
    statuses.ok,
  );
});
