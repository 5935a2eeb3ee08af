// Tests changing a login that was made by hand.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

test("a person keeps their credit, their session and their former login under a new one", async () => {
  await using it = await startFurnishedApi();
  const browser = await signInBrowser(it, "ann");
  const { id, balance } = await must(it.socket, "GET /users/ann");
  assert.equal(
    (await runQuoinInProcess(["user", "change", "ann", "--new-login", "Anne", "--data", it.data])).code,
    0,
  );
  for (const login of ["anne", "ann"])
    assert.partialDeepStrictEqual(await must(it.socket, `GET /users/${login}`), {
      id,
      balance,
      login: "anne",
      logins: ["ann"],
    });
  assert.equal((await must(browser, "GET /me")).login, "anne");
  // Naming somebody by their former login renames nobody.
  await runQuoinInProcess(["user", "change", "ann", "--name", "Anne B.", "--data", it.data]);
  assert.equal((await must(it.socket, "PATCH /users/anne", { logins: [] })).login, "anne");
  assert.equal((await ask(it.socket, "POST /users", { login: "ann" })).json.login, "ann");
});

test("nobody is given a login that somebody has", async () => {
  await using it = await startFurnishedApi();
  await must(it.socket, "POST /users", { login: "max" });
  await must(it.socket, "PATCH /users/max", { logins: ["maxime"] });
  for (const login of ["MAX", "maxime"])
    assert.equal((await ask(it.socket, "PATCH /users/ann", { login })).status, 409);
});

test("the rules show a leaver's name, and not that of the newcomer who got their login", async () => {
  await using it = await startFurnishedApi();
  await must(it.socket, "PUT /rules", {
    rules: [{ id: "r", when: { logins: ["ann"] }, action: { do: "black" } }],
  });
  await must(it.socket, "DELETE /users/ann");
  await must(it.socket, "POST /users", { login: "ann", name: "Ann Newcomer" });
  assert.deepEqual((await must(it.socket, "GET /rules")).people, [{ login: "ann", name: "Ann Martin" }]);
});

test("a rule shows a renamed person's new login, and is saved again as it was read", async () => {
  await using it = await startFurnishedApi();
  const naming = (name: string) => [
    { id: "r", when: { logins: [name] }, action: { do: "approve", approver: { kind: "person", name } } },
  ];
  await must(it.socket, "PUT /rules", { rules: naming("ann") });
  await must(it.socket, "PATCH /users/ann", { login: "anne" });
  const { rules, version } = (await must(it.socket, "GET /rules")).now;
  assert.deepEqual(rules, naming("anne"));
  assert.deepEqual((await must(it.socket, "PUT /rules", { rules, version })).rules, naming("anne"));
});
