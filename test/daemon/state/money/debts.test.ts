// Tests setting a credit limit on a user who is in debt.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, userAccount } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { amelie, createSchool, operator } from "../school.ts";

test("a user in debt cannot be given a credit limit until the debt is paid", () => {
  const world = createSchool(money(0), "pull", false);
  world.must({
    name: "adjust",
    by: operator,
    id: "c-debt" as CommandId,
    user: amelie,
    amount: money(-5000),
    reason: "a lost book",
  });
  const limit = { name: "change-user", by: operator, user: amelie, change: { limited: true } } as const;
  assert.deepEqual(world.execute(limit), {
    refused: "account-limit-reached",
    with: { missing: 5000, account: userAccount(amelie) },
  });
  assert.deepEqual(world.breaches(), []);
  world.must({
    name: "top-up",
    by: operator,
    id: "c-paid" as CommandId,
    user: amelie,
    amount: money(5000),
    reason: "cash",
  });
  assert.equal(world.must(limit).limited, true);
  assert.deepEqual(world.breaches(), []);
});
