// Tests users who were removed after leaving: their ledger rows can still be found, and their personal data
// can still be erased from the ledger.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { keys } from "#state/storage/keys.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("an operator can still get a removed user's statement, and export or erase their data, by their former login", async () => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const by = { kind: "operator", name: "cli" } as const;
  const user = deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  const { balance = 0 } = deps.accounting.query({ name: "user-credit", user }) ?? {};
  world.must({ name: "adjust", by, id: "in" as CommandId, user, amount: money(500), reason: "cash" });
  world.must({
    name: "adjust",
    by,
    id: "out" as CommandId,
    user,
    amount: money(-500 - balance),
    reason: "paid out",
  });
  world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
  world.now += 366 * 24 * 60 * 60_000;
  assert.deepEqual(world.must({ name: "remove-user", by: { kind: "box", name: "test" }, user, linked: [] }), {
    removed: true,
  });
  assert.deepEqual(world.breaches(), []);
  assert.equal(world.get(keys.user(user)), undefined);

  const statement = await requestApi(it.web, "GET", "/api/v1/ledger/statements/ann");
  assert.deepEqual(
    [statement.status, statement.json.login, statement.json.rows[0]?.reason],
    [200, "ann", "paid out"],
    statement.text,
  );
  const report = await requestApi(it.web, "GET", "/api/v1/reports/statement?user=ann&from=1970-01-02");
  assert.equal(report.status, 200, report.text);
  assert.match(`${report.json.title} ${report.json.rows[0]?.name}`, /ann .*paid out/);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/reports/statement?user=nobody")).status, 404);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users/ann/data")).status, 200);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users/ann")).status, 404);
  const erased = await requestApi(it.web, "DELETE", "/api/v1/users/ann/data");
  assert.equal(erased.status, 200, erased.text);
  assert.ok(world.get(keys.erased(user)));
  assert.equal((await requestApi(it.web, "DELETE", "/api/v1/users/nobody/data")).status, 404);

  await requestApi(it.web, "POST", "/api/v1/users", {
    body: { login: "ann", name: "Another", limited: true },
  });
  assert.deepEqual(
    (await requestApi(it.web, "GET", "/api/v1/ledger/statements/ann")).json.rows,
    [],
    "another person's",
  );
});
