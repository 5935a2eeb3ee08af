// Tests what a refusal says is missing while a part of the credit is set aside for another box.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type UserId, userAccount } from "#domain/ids.ts";
import { checkSpendable, openAccount } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";

const id = userAccount("u-ann" as UserId);
const account = { ...openAccount(id, true), balance: money(20_000), allowances: money(10_000) };

test("2.40 against a credit of 2.00 lacks 0.40, although 1.00 is set aside for a box", () => {
  assert.deepEqual(checkSpendable(account, money(24_000))?.with, { missing: 4_000, account: id });
});

test("a price within the credit still says how much must come back from the boxes", () => {
  const facts = { missing: 5_000, account: id, lent: 10_000, spendable: 10_000 };
  assert.deepEqual(checkSpendable(account, money(15_000))?.with, facts);
});
