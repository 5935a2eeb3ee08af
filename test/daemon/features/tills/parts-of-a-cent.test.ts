// Prices have four decimals, so balances hold parts of a cent. Tests that a till can bring such a balance to zero.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("a script takes a payment of 1.965 at a till, and pays it out again", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "PUT", "/api/v1/tills/desk", { body: { paysOut: true } });
  const post = (path: string, body: object) =>
    requestApi(it.socket, "POST", `/api/v1/tills/desk/${path}`, {
      body,
      headers: { "idempotency-key": `parts-of-a-cent-${path}` },
    });
  const balance = async (): Promise<number> =>
    (await requestApi(it.socket, "GET", "/api/v1/users/ann")).json.balance;
  await post("opening", { float: 0 });
  const before = await balance();
  await post("payments", { login: "ann", amount: 19_650, form: "cash" });
  assert.equal(await balance(), before + 19_650);
  await post("payouts", { login: "ann", amount: 19_650, reason: "Leaves" });
  assert.equal(await balance(), before);
});
