// Tests the requests that reach a box which has only just started, as those of an open console or screen do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startApi } from "#http/api-listeners.ts";
import { webAppOf } from "#test/fakes/api/api-parts.ts";
import { requestApi, signInBrowser, startTestApi } from "./api-fixture.ts";

test("after a start, console lists wait for the user index while the portal keeps responding", async () => {
  const { promise: indexed, resolve: finishIndex } = Promise.withResolvers<void>();
  await using served = await startTestApi((box) => void Object.assign(box.deps, { indexed }));
  const browser = await signInBrowser(served, "root", ["administrator"]);
  let isAnswered = false;
  const list = requestApi(browser, "GET", "/api/v1/users").finally(() => (isAnswered = true));
  for (let n = 0; n < 3; n++) assert.equal((await requestApi(browser, "GET", "/api/v1/me")).status, 200);
  assert.equal(isAnswered, false);
  finishIndex();
  assert.equal((await list).status, 200);
});

test("requests wait until the box knows its own addresses, at the port and at the socket", async () => {
  await using served = await startTestApi();
  const { box, data } = served;
  const { promise: heldUntil, resolve: release } = Promise.withResolvers<void>();
  const http = { host: "127.0.0.1", port: 0 };
  // This second API takes over the socket. The first keeps its port, and is not held.
  const api = await startApi(box.deps, webAppOf(box.deps), { data, http, pages: false, heldUntil });
  try {
    const statuses: number[] = [];
    const held = [{ url: api.addresses.http }, served.socket].map(async (target) => {
      statuses.push((await requestApi(target, "GET", "/healthz")).status);
    });
    // While the first answers twenty times, the second would have answered once.
    for (let n = 0; n < 20; n++) assert.equal((await requestApi(served.web, "GET", "/healthz")).status, 200);
    assert.deepEqual(statuses, []);
    release();
    await Promise.all(held);
    assert.deepEqual(statuses, [200, 200]);
  } finally {
    await api.stop();
  }
});
