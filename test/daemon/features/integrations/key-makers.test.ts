// Tests that API keys end with their maker's rights, and that another administrator can take them over.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApiKey } from "#domain/access/api-key.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import { ask, type Caller, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

const works = async (key: Caller): Promise<boolean> => (await ask(key, "GET /users/ann")).status === 200;
const listKeyFindings = async (caller: Caller): Promise<string[]> =>
  (await must(caller, "GET /findings")).findings
    .map(({ code }: { code: string }) => code)
    .filter((code: string) => code.startsWith("key-"));

for (const [how, request, body] of [
  ["is closed", "DELETE /users/boss", undefined],
  ["loses the role", "PATCH /users/boss", { roles: ["auditor"] }],
  ["is limited to a site", "PATCH /users/boss", { scope: { sites: ["north"] } }],
] as const)
  test(`API keys and their child keys stop working when their creator ${how}, until taken over`, async () => {
    await using site = await startWithTwoAdministrators();
    const first = await site.makeKey(site.boss, "one");
    const second = await site.makeKey(first, "two", "read");
    const ofBox = await site.makeKey(site.it.web, "three", "read");
    await must(site.other, request, body);
    assert.deepEqual([await works(first), await works(second), await works(ofBox)], [false, false, true]);
    assert.deepEqual(await listKeyFindings(site.other), ["key-ended", "key-ended"]);
    assert.equal((await must(site.other, "POST /api-keys/two/takeover")).maker, "other");
    assert.deepEqual([await works(first), await works(second)], [false, true]);
  });

test("an API key stops working when its creator's account expires, even if that is renewed", async () => {
  await using site = await startWithTwoAdministrators();
  const { world } = site.it.box;
  const key = await site.makeKey(site.boss, "one", "read");
  await must(site.other, "PATCH /users/boss", { endsAt: world.now + minuteMs });
  assert.equal(await works(key), true);
  site.skip(2 * minuteMs);
  assert.equal(await works(key), false);
  await must(site.other, "PATCH /users/boss", { endsAt: 0 });
  assert.equal(await works(key), false);
});

test("an API key cannot create a longer-lived key or take over another", async () => {
  await using site = await startWithTwoAdministrators();
  const endsAt = site.it.box.world.now + dayMs;
  const key = site.withToken(
    (await must(site.boss, "POST /api-keys", { name: "one", scopes: ["administrator"], endsAt })).token,
  );
  assert.equal((await must(key, "POST /api-keys", { name: "two", scopes: ["read"] })).endsAt, endsAt);
  for (const [name, asked, given] of [
    ["longer", endsAt + 1, endsAt],
    ["shorter", endsAt - 1, endsAt - 1],
  ] as const)
    assert.equal(
      (await must(key, "POST /api-keys", { name, scopes: ["read"], endsAt: asked })).endsAt,
      given,
    );
  assert.equal((await ask(key, "POST /api-keys/two/takeover")).status, 403);
});

test("an old API key whose creator left before the upgrade has ended too, until it is taken over", async () => {
  await using site = await startWithTwoAdministrators();
  const { world, deps } = site.it.box;
  const stored = (name: string, by: string): ApiKey => ({
    name,
    by,
    hash: deps.secrets.tokenHash(`quoin_${name}`),
    scopes: ["read"],
    createdAt: 1,
  });
  world.apply(new Map([[keys.apiKeys, { left: stored("left", "gone"), stays: stored("stays", "boss") }]]));
  await must(site.other, "DELETE /users/boss");
  assert.deepEqual(
    [await works(site.withToken("quoin_left")), await works(site.withToken("quoin_stays"))],
    [false, false],
  );
  assert.deepEqual(await listKeyFindings(site.other), ["key-ended", "key-ended"]);
  await must(site.other, "POST /api-keys/left/takeover");
  assert.equal(await works(site.withToken("quoin_left")), true);
});

test("a new API key does not inherit the pending request of a deleted key of the same name", async () => {
  await using site = await startWithTwoAdministrators();
  const key = await site.makeKey(site.boss, "shop", "money");
  await site.switchOnApprovals();
  const held = await ask(key, "POST /users/ann/top-ups", { amount: 900_000, reason: "gift" });
  assert.equal(held.json.code, "approval-needed");
  await must(site.boss, "DELETE /api-keys/shop");
  await site.makeKey(site.boss, "shop", "money");
  const [{ id, state }] = (await must(site.other, "GET /approvals")).acts;
  assert.equal(state, "failed");
  assert.equal((await ask(site.other, `POST /approvals/${id}`, { approved: true })).status, 404);
});
