// Tests the operator's token: what it allows, what it does not, and the limit on wrong guesses.
import assert from "node:assert/strict";
import { chmod, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { loadToken, TokenVerifier, wrongTokenLimit } from "#http/caller-authentication.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { requestApi, startTestApi } from "./api-fixture.ts";

test("an API token with the wrong length, from another box or sent twice is refused", async () => {
  await using it = await startTestApi();
  const wrong = [
    `Bearer ${it.token}x`,
    `Bearer ${it.token.slice(1)}`,
    `bearer`,
    `Basic ${it.token}`,
    `Bearer ${it.token} ${it.token}`,
    "",
  ];
  for (const authorization of wrong)
    assert.equal(
      (
        await requestApi({ url: it.api.addresses.http }, "GET", "/api/v1/status", {
          headers: { authorization },
        })
      ).status,
      401,
      authorization,
    );
  assert.equal((await requestApi(it.web, "GET", "/api/v1/status")).status, 200);
});

test("wrong tokens get a network throttled, but requests with a valid token or none are not", () => {
  const clock = { ...systemClock, now: () => now };
  let now = 1_000_000_000_000;
  const verifier = new TokenVerifier("right", { clock, recordSecurityEvent: () => undefined });
  for (let i = 0; i < wrongTokenLimit.most; i++)
    assert.deepEqual(verifier.authenticate("Bearer wrong", `2001:db8::${i + 1}`), { kind: "anonymous" });
  const address = "2001:0db8:0:0:ffff::1";
  assert.deepEqual(verifier.authenticate("Bearer wrong", address), { until: now + wrongTokenLimit.withinMs });
  assert.deepEqual(verifier.authenticate("Bearer right", address), { kind: "operator" });
  assert.deepEqual(
    verifier.authenticate(undefined, address),
    { kind: "anonymous" },
    "a browser has no token",
  );
  assert.deepEqual(verifier.authenticate("Bearer wrong", "2001:db8:0:1::1"), { kind: "anonymous" });
  now += wrongTokenLimit.withinMs;
  assert.deepEqual(verifier.authenticate("Bearer wrong", address), { kind: "anonymous" });
});

test("after twenty wrong API tokens over HTTP, the next attempt is throttled", async () => {
  await using it = await startTestApi();
  const guess = { headers: { authorization: "Bearer guess" } };
  for (let i = 0; i < wrongTokenLimit.most; i++)
    assert.equal(
      (await requestApi({ url: it.api.addresses.http }, "GET", "/api/v1/status", guess)).status,
      401,
    );
  assert.equal((await requestApi(it.web, "GET", "/api/v1/status")).status, 200);
  const locked = await requestApi({ url: it.api.addresses.http }, "GET", "/api/v1/status", guess);
  assert.equal(locked.status, 429);
  assert.ok(Number(locked.headers["retry-after"]) > 800);
  assert.equal(
    (await requestApi(it.socket, "GET", "/api/v1/status")).status,
    200,
    "the socket has no tokens to guess",
  );
  assert.equal((await requestApi({ url: it.api.addresses.http }, "GET", "/healthz")).status, 200);
});

test("the control socket and token file are owner-only, and the token survives a restart", async () => {
  await using it = await startTestApi();
  const mode = async (...path: string[]): Promise<number> =>
    (await stat(join(it.data, ...path))).mode & 0o777;
  assert.equal(await mode("quoin.sock"), 0o600);
  assert.equal(await mode("secrets"), 0o700);
  assert.equal(await mode("secrets", "api-token"), 0o600);
  assert.ok(it.token.length >= 43, "256 bits");
  await chmod(join(it.data, "secrets", "api-token"), 0o644);
  assert.equal(await loadToken(it.data, systemRandom), it.token);
  assert.equal(await mode("secrets", "api-token"), 0o600, "opened by accident, shut at the next start");
  assert.equal((await readFile(join(it.data, "secrets", "api-token"), "utf8")).trim(), it.token);
});
