// Tests that login names are accepted in the forms that users' computers send, both at sign-in and wherever
// another person names a user.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const password = "a long enough secret";

async function trySignIn(it: ServedBox, login: string): Promise<string | undefined> {
  const response = await requestApi({ url: it.api.addresses.http }, "POST", "/api/v1/session", {
    body: { login, password },
  });
  return response.json.login;
}

test("a user can sign in with login and domain, or with a unique address set by an administrator", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  for (const login of ["Ann", "SCHOOL\\ann", "ann@school.example"])
    assert.equal(await trySignIn(it, login), "ann", login);

  const address = "a.martin@school.example";
  assert.equal((await requestApi(ann, "PATCH", "/api/v1/me", { body: { email: address } })).status, 200);
  assert.equal(await trySignIn(it, address), undefined, "her own word identifies nobody");
  assert.equal(
    (await requestApi(it.web, "PATCH", "/api/v1/users/ann", { body: { email: "A.Martin@school.example" } }))
      .status,
    200,
  );
  assert.equal(await trySignIn(it, address), "ann");
  const ben = await signInBrowser(it, "ben");
  await requestApi(ben, "PATCH", "/api/v1/me", { body: { email: address } });
  assert.equal(await trySignIn(it, address), "ann", "his word takes it from nobody");
  await requestApi(it.web, "PATCH", "/api/v1/users/ben", { body: { email: address } });
  assert.equal(await trySignIn(it, address), undefined, "two have it");
  await requestApi(it.web, "PATCH", "/api/v1/users/ben", { body: { email: "" } });
  await requestApi(ann, "PATCH", "/api/v1/me", { body: { email: "else@school.example" } });
  assert.deepEqual(
    [await trySignIn(it, address), await trySignIn(it, "else@school.example")],
    [undefined, undefined],
    "she changed it since",
  );
});

test("a top-up finds its user by a domain-qualified login, but a closed account's login never reaches a similar user", async () => {
  await using it = await startFurnishedApi();
  const topUp = (login: string, key: string) =>
    requestApi(it.web, "POST", `/api/v1/users/${encodeURIComponent(login)}/top-ups`, {
      body: { amount: 10_000, reason: "cash" },
      headers: { "idempotency-key": key },
    });
  assert.equal((await topUp("SCHOOL\\ann", "first-key")).json.balance, 60_000);
  const left = "ann@old.example";
  assert.equal(
    (await requestApi(it.web, "POST", "/api/v1/users", { body: { login: left } })).json.login,
    left,
  );
  assert.equal((await requestApi(it.web, "DELETE", `/api/v1/users/${left}`)).status, 200);
  assert.equal(
    (await requestApi(it.web, "DELETE", `/api/v1/users/${left}`)).status,
    404,
    "asked again, it closes nobody else",
  );
  assert.equal((await topUp(left, "second-key")).status, 404);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users/ann")).json.balance, 60_000);
});

test("logins may contain apostrophes and accents, and a former rené is distinct from rene", async () => {
  await using it = await startFurnishedApi();
  for (const login of ["o'hare", "RENÉ"])
    assert.equal((await requestApi(it.web, "POST", "/api/v1/users", { body: { login } })).status, 200);
  const rene = `/api/v1/users/${encodeURIComponent("rené")}`;
  assert.equal((await requestApi(it.web, "GET", rene)).json.login, "rené");
  assert.equal((await requestApi(it.web, "DELETE", rene)).status, 200);
  assert.deepEqual(
    [
      (await requestApi(it.web, "GET", rene)).status,
      (await requestApi(it.web, "GET", "/api/v1/users/rene")).status,
    ],
    [200, 404],
  );
  const refused = await requestApi(it.web, "POST", "/api/v1/users", {
    body: { login: "SCHOOL\\ann" },
    headers: { "accept-language": "en" },
  });
  assert.equal(refused.status, 400);
  assert.match(refused.json.detail, /letters, digits and/);
});
