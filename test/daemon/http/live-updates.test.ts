// Tests live updates for open pages: they are immediate, limited to what concerns the viewer, and need a
// session.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { type TestContext, test } from "node:test";
import { WebSocket } from "ws";
import type { UserId } from "#domain/ids.ts";
import {
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "./api-fixture.ts";

type Web = Exclude<Endpoint, { socketPath: string }>;

interface LiveClient {
  readonly socket: WebSocket;
  /** The state revision numbers that the box has announced over this WebSocket so far. */
  readonly revisions: number[];
  next(): Promise<number>;
}

async function listen(
  t: TestContext,
  endpoint: Endpoint,
  headers: Record<string, string> = {},
): Promise<LiveClient> {
  const { url, headers: own } = endpoint as Web;
  const socket = new WebSocket(`${url.replace("http", "ws")}/api/v1/live`, {
    headers: { ...own, ...headers },
  });
  t.after(() => socket.terminate());
  const revisions: number[] = [];
  socket.on("message", (data) => revisions.push(JSON.parse(String(data)).revision));
  await Promise.race([
    once(socket, "message"),
    once(socket, "error").then(([error]) => Promise.reject(error)),
  ]);
  return {
    socket,
    revisions,
    next: async () => JSON.parse(String((await once(socket, "message"))[0])).revision,
  };
}

const rowsOf = (it: ServedBox, ...users: string[]): void =>
  it.box.emit({
    kind: "rows",
    revision: it.box.world.revision,
    users: new Set(users.map((login) => `u-${login}` as UserId)),
  });

test("users get live updates about themselves, and only administrators get those about others", async (t) => {
  await using it = await startFurnishedApi();
  const ben = await listen(t, await signInBrowser(it, "ben"));
  assert.deepEqual(
    ben.revisions,
    [it.box.world.revision],
    "first where the box stands: what was seen there is not out of date",
  );
  const boss = await listen(t, await signInBrowser(it, "boss", ["administrator"]));
  rowsOf(it, "cleo");
  await boss.next();
  assert.equal(ben.revisions.length, 1);
  const pending = [ben.next(), boss.next()];
  rowsOf(it, "ben");
  rowsOf(it, "ben");
  assert.deepEqual(await Promise.all(pending), [it.box.world.revision, it.box.world.revision]);
  it.box.emit({ kind: "config", revision: it.box.world.revision });
  await ben.next();
  assert.equal(ben.revisions.length, 3, "two at once are told once; prices concern everybody");
});

test("an open web page gets a second live update about a change once that change is written to the ledger", async (t) => {
  await using it = await startFurnishedApi();
  const ben = await listen(t, await signInBrowser(it, "ben"));
  const { revision } = it.box.world;
  rowsOf(it, "ben");
  await ben.next();
  it.box.notifyBooked(revision - 1);
  it.box.emit({ kind: "config", revision });
  await ben.next();
  it.box.notifyBooked(revision);
  await ben.next();
  assert.equal(ben.revisions.length, 4);
});

test("live updates are refused without a session, from other origins and at other URLs", async (t) => {
  await using it = await startFurnishedApi();
  const endpoint = await signInBrowser(it, "ben");
  await assert.rejects(listen(t, { url: it.api.addresses.http }), /401/);
  await assert.rejects(listen(t, endpoint, { origin: "http://evil.example" }), /403/);
  await assert.rejects(listen(t, endpoint, { host: "evil.example" }), /403/);
  const elsewhere = new WebSocket(`${it.api.addresses.http.replace("http", "ws")}/api/v1/other`, {
    headers: (endpoint as Web).headers,
  });
  assert.match(String((await once(elsewhere, "error"))[0]), /404/);
});

test("the box keeps serving HTTP after refused WebSocket clients reset their connections", async () => {
  await using it = await startFurnishedApi();
  const { hostname, port } = new URL(it.api.addresses.http);
  for (const path of ["/api/v1/live", "/nothing"]) {
    for (let i = 0; i < 20; i++) {
      const socket = connect(Number(port), hostname);
      await once(socket, "connect");
      socket.write(
        `GET ${path} HTTP/1.1\r\nHost: ${hostname}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`,
      );
      if (i % 2 === 0) await once(socket, "readable");
      socket.resetAndDestroy();
    }
  }
  assert.equal((await requestApi({ url: it.api.addresses.http }, "GET", "/healthz")).status, 200);
});

test("live-update clients that flood or leave are dropped, and open ones do not block shutdown", async (t) => {
  await using it = await startFurnishedApi();
  const endpoint = await signInBrowser(it, "ben");
  const loud = await listen(t, endpoint);
  loud.socket.send("x".repeat(5_000));
  await once(loud.socket, "close");
  const quiet = await listen(t, endpoint);
  assert.equal((await requestApi(endpoint, "GET", "/api/v1/me")).status, 200);
  const closed = once(quiet.socket, "close");
  await it.api.stop();
  await closed;
});

test("a printer stop is pushed to all open web pages, and every API response carries the database revision", async (t) => {
  await using it = await startFurnishedApi();
  const endpoint = await signInBrowser(it, "ben");
  const ben = await listen(t, endpoint);
  const pending = ben.next();
  it.box.notifyPrintersChanged();
  assert.equal(await pending, it.box.world.revision);
  assert.equal(
    (await requestApi(endpoint, "GET", "/api/v1/me")).headers["quoin-revision"],
    String(it.box.world.revision),
  );
});
