// Tests API keys: what each scope opens at every route, their one token, their end, and acts beyond their scopes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { contract, type RouteName } from "../../../../daemon/contract.ts";
import { type KeyScope, keyScopes } from "../../../../daemon/domain/api-key.ts";
import { ask, browser, type Endpoint, furnished, type ServedBox, served } from "../../http/asking.ts";

async function keyed(
  it: ServedBox,
  scopes: readonly KeyScope[],
  name = scopes.join("."),
): Promise<Endpoint & { readonly token: string }> {
  const made = await ask(it.socket, "POST", "/api/v1/api-keys", { body: { name, scopes } });
  assert.equal(made.status, 200, made.text);
  return { url: it.api.addresses.http, token: made.json.token };
}

/** Changing routes that each resource opens. What is not here stays shut. */
const changes: Readonly<Record<"read" | "people" | "jobs" | "money" | "counting", readonly RouteName[]>> = {
  read: [],
  counting: ["POST /api/v1/print-logs", "POST /api/v1/print-offers", "DELETE /api/v1/print-offers/{job}"],
  people: [
    "POST /api/v1/users",
    "PATCH /api/v1/users/{login}",
    "DELETE /api/v1/users/{login}",
    "PUT /api/v1/users/{login}/delegations/{to}",
    "DELETE /api/v1/users/{login}/delegations/{to}",
    "POST /api/v1/users/{login}/cards",
    "POST /api/v1/users/{login}/cards/remove",
    "DELETE /api/v1/users/{login}/cards/{card}",
    "PUT /api/v1/users/{login}/code",
    "PUT /api/v1/users/{login}/pin",
    "PUT /api/v1/users/{login}/password",
    "DELETE /api/v1/users/{login}/second-factor",
    "POST /api/v1/users/{login}/queue-tokens",
    "DELETE /api/v1/queue-tokens/{token}",
    "POST /api/v1/guests",
    "POST /api/v1/imports/preview",
    "POST /api/v1/imports",
    "DELETE /api/v1/imports/{import}",
    "POST /api/v1/sources/{source}/preview",
    "POST /api/v1/sources/{source}/runs",
    "POST /api/v1/sources/{source}/file",
    "DELETE /api/v1/users/{login}/data",
    "POST /api/v1/terminals/{terminal}/card-readings",
  ],
  jobs: [
    "POST /api/v1/jobs/acts",
    "PUT /api/v1/jobs/{job}/approval",
    "POST /api/v1/jobs/{job}/release",
    "DELETE /api/v1/jobs/{job}",
    "POST /api/v1/jobs/{job}/keep",
    "POST /api/v1/jobs/{job}/stop",
    "POST /api/v1/jobs/{job}/assignment",
    "POST /api/v1/jobs/{job}/queue",
    "PUT /api/v1/orders/{order}/quote",
    "PUT /api/v1/orders/{order}/state",
    "PUT /api/v1/scans/{scan}/owner",
    "DELETE /api/v1/scans/{scan}",
  ],
  money: [
    "POST /api/v1/users/{login}/top-ups",
    "POST /api/v1/users/{login}/adjustments",
    "POST /api/v1/users/{login}/grants",
    "POST /api/v1/users/acts",
    "POST /api/v1/users/{login}/vouchers",
    "PUT /api/v1/jobs/{job}/refund",
    "POST /api/v1/debts/settlements",
    "PUT /api/v1/refund-requests/{reservation}",
    "POST /api/v1/pay-outs",
    "POST /api/v1/tills/{till}/opening",
    "POST /api/v1/tills/{till}/payments",
    "POST /api/v1/tills/{till}/reversals",
    "POST /api/v1/tills/{till}/payouts",
    "POST /api/v1/tills/{till}/deposits",
    "POST /api/v1/tills/{till}/count",
    "POST /api/v1/tills/{till}/receipts",
  ],
};

test("every route knows its scopes: a resource opens just its own changes, a role what its people may do", async () => {
  await using it = await furnished();
  const doors = new Map<KeyScope, readonly Endpoint[]>();
  for (const scope of keyScopes) {
    const isRole = !Object.hasOwn(changes, scope);
    doors.set(scope, [
      await keyed(it, [scope]),
      ...(isRole ? [await browser(it, `a-${scope}`, [scope as "operator"])] : []),
    ]);
  }
  const isShut = async (door: Endpoint, name: RouteName): Promise<boolean> => {
    const [method = "", path = ""] = name.split(" ");
    const options = method === "GET" || method === "DELETE" ? { leave: true } : { body: {} };
    const { status } = await ask(door, method, path.replace(/\{\w+\}/g, "nobody"), options);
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
          changes[scope as "read"].includes(name),
          `${scope} at ${name}`,
        );
    }
  }
  const [reader] = doors.get("read") ?? [];
  assert.ok(
    reader && !(await isShut(reader, "GET /api/v1/users")) && (await isShut(reader, "GET /api/v1/settings")),
  );
});

test("a key is shown once, kept as a hash, and worth nothing once taken back or over", async () => {
  await using it = await served();
  const key = await keyed(it, ["read"], "dashboard");
  assert.match(key.token, /^quoin_[\w-]{32,}$/);
  const users = async (): Promise<number> => (await ask(key, "GET", "/api/v1/users")).status;
  assert.equal(await users(), 200);
  const listed = await ask(it.socket, "GET", "/api/v1/api-keys");
  assert.equal(listed.json.keys[0].name, "dashboard");
  assert.equal(typeof listed.json.keys[0].seenAt, "number", "its use is recorded");
  const state = JSON.stringify([...it.box.world.records.values()]);
  assert.ok(!listed.text.includes(key.token) && !state.includes(key.token), "the token is kept nowhere");
  const again = await ask(it.socket, "POST", "/api/v1/api-keys", {
    body: { name: "dashboard", scopes: ["money"] },
  });
  assert.equal(again.json.code, "already-exists");
  await ask(it.socket, "DELETE", "/api/v1/api-keys/dashboard");
  assert.equal(await users(), 401);
  const short = await ask(it.socket, "POST", "/api/v1/api-keys", {
    body: { name: "short", scopes: ["read"], endsAt: 1 },
  });
  assert.equal((await ask({ ...key, token: short.json.token }, "GET", "/api/v1/users")).status, 401);
});

test("what a key does bears its name, and it takes over nobody who has a role", async () => {
  await using it = await furnished();
  await browser(it, "boss", ["administrator"]);
  const money = await keyed(it, ["money"]);
  const people = await keyed(it, ["people"]);
  const paid = {
    body: { amount: 10_000, reason: "canteen" },
    headers: { "idempotency-key": "canteen-0001" },
  };
  assert.equal((await ask(money, "POST", "/api/v1/users/ann/top-ups", paid)).status, 200);
  assert.equal(it.box.world.rows.findLast(({ kind }) => kind === "top-up")?.by.name, "key:money");
  const password = { body: { password: "a long enough secret" } };
  assert.equal((await ask(people, "PUT", "/api/v1/users/ann/password", password)).status, 200);
  assert.equal((await ask(people, "PUT", "/api/v1/users/boss/password", password)).status, 403);
  assert.equal(
    (await ask(people, "PATCH", "/api/v1/users/ann", { body: { roles: ["administrator"] } })).status,
    403,
  );
  // A directory of its own would say that any password is the administrator's.
  assert.equal(
    (await ask(people, "PUT", "/api/v1/sources/school", { body: { list: { path: "people.csv" } } })).status,
    403,
  );
});
