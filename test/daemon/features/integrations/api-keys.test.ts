// Tests API keys: what each scope allows at every route, their single token, their expiry, and actions beyond
// their scopes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { contract, type RouteName } from "#contract.ts";
import { type KeyScope, keyScopes } from "#domain/access/api-key.ts";
import {
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
  startTestApi,
} from "#test/daemon/http/api-fixture.ts";
import { routeCallers } from "#test/daemon/http/callers.ts";

async function createKeyEndpoint(
  it: ServedBox,
  scopes: readonly KeyScope[],
  name = scopes.join("."),
): Promise<Endpoint & { readonly token: string }> {
  const made = await requestApi(it.socket, "POST", "/api/v1/api-keys", { body: { name, scopes } });
  assert.equal(made.status, 200, made.text);
  return { url: it.api.addresses.http, token: made.json.token };
}

/**
 * The letter that stands for each API key scope in `routeCallers`, the table of who can call each route. "R"
 * marks a POST that only reads, because the `read` scope allows no changes.
 */
const letters = { read: "R", people: "P", jobs: "J", money: "M", counting: "C" } as const;

// Every scope at every route takes about a minute of processor time, and four times as long on a busy machine.
test("every API route refuses an API key whose scopes do not allow it", { timeout: 480_000 }, async () => {
  await using it = await startFurnishedApi();
  const doors = new Map<KeyScope, readonly Endpoint[]>();
  for (const scope of keyScopes) {
    const isRole = !Object.hasOwn(letters, scope);
    doors.set(scope, [
      await createKeyEndpoint(it, [scope]),
      ...(isRole ? [await signInBrowser(it, `a-${scope}`, [scope as "operator"])] : []),
    ]);
  }
  const isShut = async (endpoint: Endpoint, name: RouteName): Promise<boolean> => {
    const [method = "", path = ""] = name.split(" ");
    const options = method === "GET" || method === "DELETE" ? { leave: true } : { body: {} };
    const { status } = await requestApi(endpoint, method, path.replace(/\{\w+\}/g, "nobody"), options);
    return status === 401 || status === 403;
  };
  for (const name of Object.keys(contract) as RouteName[]) {
    const { who } = contract[name];
    for (const [scope, [key, person]] of doors) {
      assert.ok(key);
      if (who === "person" || who === "kiosk" || who === "owner")
        assert.ok(await isShut(key, name), `${scope} at ${name}`);
      if (who !== "operator") continue;
      if (person) assert.equal(await isShut(key, name), await isShut(person, name), `${scope} at ${name}`);
      else if (!name.startsWith("GET"))
        assert.equal(
          !(await isShut(key, name)),
          routeCallers[name].includes(letters[scope as "read"]),
          `${scope} at ${name}`,
        );
    }
  }
  const [reader] = doors.get("read") ?? [];
  assert.ok(
    reader && !(await isShut(reader, "GET /api/v1/users")) && (await isShut(reader, "GET /api/v1/settings")),
  );
});

test("an API key is shown once, stored hashed, and useless once revoked or expired", async () => {
  await using it = await startTestApi();
  const key = await createKeyEndpoint(it, ["read"], "dashboard");
  assert.match(key.token, /^quoin_[\w-]{32,}$/);
  const users = async (): Promise<number> => (await requestApi(key, "GET", "/api/v1/users")).status;
  assert.equal(await users(), 200);
  const listed = await requestApi(it.socket, "GET", "/api/v1/api-keys");
  assert.equal(listed.json.keys[0].name, "dashboard");
  assert.equal(typeof listed.json.keys[0].seenAt, "number", "its use is recorded");
  const state = JSON.stringify([...it.box.world.records.values()]);
  assert.ok(!listed.text.includes(key.token) && !state.includes(key.token), "the token is kept nowhere");
  const again = await requestApi(it.socket, "POST", "/api/v1/api-keys", {
    body: { name: "dashboard", scopes: ["money"] },
  });
  assert.equal(again.json.code, "already-exists");
  await requestApi(it.socket, "DELETE", "/api/v1/api-keys/dashboard");
  assert.equal(await users(), 401);
  const short = await requestApi(it.socket, "POST", "/api/v1/api-keys", {
    body: { name: "short", scopes: ["read"], endsAt: 1 },
  });
  assert.equal((await requestApi({ ...key, token: short.json.token }, "GET", "/api/v1/users")).status, 401);
});

test("an API key's actions are logged under its name, and it cannot take over an operator's account", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "boss", ["administrator"]);
  const money = await createKeyEndpoint(it, ["money"]);
  const people = await createKeyEndpoint(it, ["people"]);
  const paid = {
    body: { amount: 10_000, reason: "canteen" },
    headers: { "idempotency-key": "canteen-0001" },
  };
  assert.equal((await requestApi(money, "POST", "/api/v1/users/ann/top-ups", paid)).status, 200);
  assert.equal(it.box.world.rows.findLast(({ kind }) => kind === "top-up")?.by.name, "key:money");
  const password = { body: { password: "a long enough secret" } };
  assert.equal((await requestApi(people, "PUT", "/api/v1/users/ann/password", password)).status, 200);
  assert.equal((await requestApi(people, "PUT", "/api/v1/users/boss/password", password)).status, 403);
  assert.equal(
    (await requestApi(people, "PATCH", "/api/v1/users/ann", { body: { roles: ["administrator"] } })).status,
    403,
  );
  // An API key must not be able to add a user directory. Its holder could set up a directory that accepts any
  // password for the administrator.
  assert.equal(
    (await requestApi(people, "PUT", "/api/v1/sources/school", { body: { list: { path: "people.csv" } } }))
      .status,
    403,
  );
});
