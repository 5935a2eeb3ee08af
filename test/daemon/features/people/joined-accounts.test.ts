// Tests what lists of credit and a second joining do once "lea" was joined to "paul".
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

const send = ({ web }: ServedBox, query: string, rows: string) =>
  must(web, `POST /imports?${query}`, `login;credit\n${rows}`);
const join = ({ socket }: ServedBox) => must(socket, "POST /users/lea/join", { into: "paul" });
const readEuros = async ({ web }: ServedBox): Promise<number> =>
  (await must(web, "GET /users/paul")).balance / 10_000;

for (const query of [
  "creditAs=carried-over",
  "creditAs=taken",
  "creditAs=offered",
  "creditAs=taken&name=March",
]) {
  test(`a list with ${query} books nothing again after a joining`, async () => {
    await using it = await startTestApi();
    for (const login of ["lea", "paul"]) await must(it.web, "POST /users", { login });
    await send(it, query, "lea;10\npaul;5");
    await join(it);
    for (const rows of ["lea;10\npaul;5", "paul;5\nlea;10\nzoe;0"]) {
      await send(it, query, rows);
      assert.equal(await readEuros(it), 15);
    }
  });

  test(`undoing a list with ${query} takes a joined account's credit from the one that stayed`, async () => {
    await using it = await startTestApi();
    for (const login of ["lea", "paul"]) await must(it.web, "POST /users", { login });
    const { id } = await send(it, query, "lea;10");
    await join(it);
    await send(it, query, "lea;10");
    assert.equal(await readEuros(it), 10);
    await must(it.web, `DELETE /imports/${id}`);
    assert.deepEqual([await readEuros(it), it.box.world.breaches()], [0, []]);
  });
}

for (const origin of ["taken", "offered"])
  test(`a named list of credit that is ${origin} corrects the sum of both accounts`, async () => {
    await using it = await startTestApi();
    const query = `creditAs=${origin}&name=March`;
    for (const login of ["lea", "paul"]) await must(it.web, "POST /users", { login });
    await send(it, query, "lea;10\npaul;5");
    await join(it);
    for (const amount of [16, 2, 3]) {
      const { refused } = await send(it, query, `paul;${amount}`);
      assert.deepEqual([refused, await readEuros(it)], [[], amount]);
    }
    assert.deepEqual(it.box.world.breaches(), []);
  });

test("the login or id of a joined account does not end the account that stayed", async () => {
  await using it = await startTestApi();
  const { id } = await must(it.web, "POST /users", { login: "lea" });
  for (const login of ["paul", "zoe"]) await must(it.web, "POST /users", { login });
  await join(it);
  for (const name of ["lea", id]) {
    const { json } = await ask(it.socket, `POST /users/${name}/join`, { into: "zoe" });
    assert.equal(json.code, "cannot-join");
    assert.match(json.detail, /paul/);
  }
  assert.equal((await must(it.socket, "POST /users/Paul/join", { into: "zoe" })).login, "zoe");
});
