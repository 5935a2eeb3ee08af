// Tests how long a browser stays signed in, who can end that, and which passwords open a session.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#domain/time-units.ts";
import {
  type Endpoint,
  requestApi,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const isSignedIn = async (browser: Endpoint): Promise<boolean> =>
  (await requestApi(browser, "GET", "/api/v1/session")).status === 200;

test("on one's own device a session ends after 12 hours without use, and after 30 days of use", async () => {
  const clock = new ManualClock();
  await using it = await startFurnishedApi(clock);
  const [idle, busy] = [await signInBrowser(it, "ann"), await signInBrowser(it, "ann")];
  const passTenHours = (): void => {
    clock.advance(10 * hourMs);
    it.box.world.now = clock.now();
  };
  for (let hours = 10; hours < 30 * 24; hours += 10) {
    passTenHours();
    assert.ok(await isSignedIn(busy), `after ${hours} hours`);
    if (hours === 20) assert.equal(await isSignedIn(idle), false);
  }
  passTenHours();
  assert.equal(await isSignedIn(busy), false);
});

test("signing in to a twenty-first browser session ends that user's oldest session", async () => {
  await using it = await startFurnishedApi();
  const browsers: Endpoint[] = [];
  for (let count = 0; count < 21; count++) {
    it.box.world.now += 1;
    browsers.push(await signInBrowser(it, "ann"));
  }
  assert.deepEqual(await Promise.all(browsers.map(isSignedIn)), [false, ...Array(20).fill(true)]);
});

test("an administrator signs a user out of all browsers, but nobody beyond their sites or rights", async () => {
  await using it = await startFurnishedApi();
  const ann = [await signInBrowser(it, "ann"), await signInBrowser(it, "ann")];
  const boss = await signInBrowser(it, "boss", ["administrator"]);
  const local = await signInBrowser(it, "lydia", ["administrator"], { sites: ["lyon"] });
  await requestApi(it.socket, "PUT", "/api/v1/sites/lyon", { body: {} });
  const moved = await requestApi(it.socket, "PATCH", "/api/v1/users/boss", { body: { site: "lyon" } });
  assert.equal(moved.status, 200, moved.text);
  const signOut = async (by: Endpoint, login: string): Promise<number> =>
    (await requestApi(by, "DELETE", `/api/v1/users/${login}/browsers`)).status;
  assert.deepEqual([await signOut(local, "ann"), await signOut(local, "boss")], [404, 403]);
  assert.deepEqual(await Promise.all([...ann, boss].map(isSignedIn)), [true, true, true]);
  assert.equal(await signOut(boss, "ann"), 200);
  assert.deepEqual(await Promise.all([...ann, boss].map(isSignedIn)), [false, false, true]);
  assert.match(JSON.stringify(it.box.world.rows.at(-1)), /user signed out/);
});

test("a password may have 8 to 256 characters of any kind, and is compared exactly as typed", async () => {
  await using it = await startFurnishedApi();
  const set = async (password: string): Promise<number> =>
    (await requestApi(it.socket, "PUT", "/api/v1/users/ann/password", { body: { password } })).status;
  const signIn = async (password: string): Promise<boolean> =>
    (await requestApi(it.web, "POST", "/api/v1/session", { body: { login: "ann", password } })).status ===
    200;
  const long = " the otter reads 本 by the lake".padEnd(256, " and again");
  assert.deepEqual([await set("kqvzmtw"), await set("kqvzmtwp"), await set(long)], [400, 200, 200]);
  for (const other of [long.slice(0, -1), long.trim(), long.toUpperCase()]) assert.ok(!(await signIn(other)));
  assert.ok(await signIn(long));
});
