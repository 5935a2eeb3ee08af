// Tests users' names as their computers give them, wherever they sign in and wherever somebody else names them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, browser, furnished, type ServedBox } from "../../http/asking.ts";

const password = "a long enough secret";

async function signsIn(it: ServedBox, login: string): Promise<string | undefined> {
  const heard = await ask({ url: it.api.addresses.http }, "POST", "/api/v1/session", {
    body: { login, password },
  });
  return heard.json.login;
}

test("a person signs in by their login with a domain, and by the address that an administrator entered and nobody else has", async () => {
  await using it = await furnished();
  const ann = await browser(it, "ann");
  for (const login of ["Ann", "SCHOOL\\ann", "ann@school.example"])
    assert.equal(await signsIn(it, login), "ann", login);

  const address = "a.martin@school.example";
  assert.equal((await ask(ann, "PATCH", "/api/v1/me", { body: { email: address } })).status, 200);
  assert.equal(await signsIn(it, address), undefined, "her own word identifies nobody");
  assert.equal(
    (await ask(it.web, "PATCH", "/api/v1/users/ann", { body: { email: "A.Martin@school.example" } })).status,
    200,
  );
  assert.equal(await signsIn(it, address), "ann");
  const ben = await browser(it, "ben");
  await ask(ben, "PATCH", "/api/v1/me", { body: { email: address } });
  assert.equal(await signsIn(it, address), "ann", "his word takes it from nobody");
  await ask(it.web, "PATCH", "/api/v1/users/ben", { body: { email: address } });
  assert.equal(await signsIn(it, address), undefined, "two have it");
  await ask(it.web, "PATCH", "/api/v1/users/ben", { body: { email: "" } });
  await ask(ann, "PATCH", "/api/v1/me", { body: { email: "else@school.example" } });
  assert.deepEqual(
    [await signsIn(it, address), await signsIn(it, "else@school.example")],
    [undefined, undefined],
    "she changed it since",
  );
});

test("an operator finds people by those names; the login of somebody who left leads to nobody else", async () => {
  await using it = await furnished();
  const topUp = (login: string, key: string) =>
    ask(it.web, "POST", `/api/v1/users/${encodeURIComponent(login)}/top-ups`, {
      body: { amount: 10_000, reason: "cash" },
      headers: { "idempotency-key": key },
    });
  assert.equal((await topUp("SCHOOL\\ann", "first-key")).json.balance, 60_000);
  const left = "ann@old.example";
  assert.equal((await ask(it.web, "POST", "/api/v1/users", { body: { login: left } })).json.login, left);
  assert.equal((await ask(it.web, "DELETE", `/api/v1/users/${left}`)).status, 200);
  assert.equal(
    (await ask(it.web, "DELETE", `/api/v1/users/${left}`)).status,
    404,
    "asked again, it closes nobody else",
  );
  assert.equal((await topUp(left, "second-key")).status, 404);
  assert.equal((await ask(it.web, "GET", "/api/v1/users/ann")).json.balance, 60_000);
});

test("logins hold apostrophes and accents, and who left as rené is not rene", async () => {
  await using it = await furnished();
  for (const login of ["o'hare", "RENÉ"])
    assert.equal((await ask(it.web, "POST", "/api/v1/users", { body: { login } })).status, 200);
  const rene = `/api/v1/users/${encodeURIComponent("rené")}`;
  assert.equal((await ask(it.web, "GET", rene)).json.login, "rené");
  assert.equal((await ask(it.web, "DELETE", rene)).status, 200);
  assert.deepEqual(
    [(await ask(it.web, "GET", rene)).status, (await ask(it.web, "GET", "/api/v1/users/rene")).status],
    [200, 404],
  );
  const refused = await ask(it.web, "POST", "/api/v1/users", {
    body: { login: "SCHOOL\\ann" },
    headers: { "accept-language": "en" },
  });
  assert.equal(refused.status, 400);
  assert.match(refused.json.detail, /letters, digits and/);
});
