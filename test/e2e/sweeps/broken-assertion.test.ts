// Runs a box whose code has a planted mistake: a payment adds more to the balance than its ledger row says.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createPatchedCheckout } from "#test/rig/checkout.ts";
import { removeDirectory, startBoxProcess } from "../support/box-process.ts";

test("a payment that breaks an assertion books nothing, and the box's diagnosis names the mistake", async (t) => {
  await using planted = await createPatchedCheckout([
    [
      "daemon/domain/money/account.ts",
      "balance: money(account.balance + amount), n:",
      "balance: money(account.balance + amount + 1), n:",
    ],
  ]);
  const box = await startBoxProcess({ config: "version: 1\n", program: planted.program });
  t.after(async () => {
    await box.kill();
    await removeDirectory(box.data);
  });
  await box.client.call("POST /api/v1/users", { body: { login: "amelie" } });
  const params = { login: "amelie" };
  const body = { amount: 50_000, reason: "cash" };
  const paying = box.client.call("POST /api/v1/users/{login}/top-ups", {
    params,
    body,
    once: "first-payment",
  });
  await assert.rejects(paying, (error: { problem?: { status: number } }) => error.problem?.status === 500);
  const { balance } = await box.client.call("GET /api/v1/users/{login}", { params });
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.equal(balance, 0);
  assert.match(JSON.stringify(findings), /a mistake in one of its own calculations/);
});
