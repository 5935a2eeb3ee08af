// Tests that an open console does not make a box that has just started index all its people without yielding.
import assert from "node:assert/strict";
import { test } from "node:test";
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
