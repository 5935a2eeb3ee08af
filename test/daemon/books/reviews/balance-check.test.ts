// Tests comparing the ledger with the account balances in the store. This is the only way to detect that the
// ledger's last rows are missing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findAccountMismatch } from "#books/reviews/balance-check.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import { type Account, openAccount, postAmount } from "#domain/money/account.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { Ledger } from "../ledger.ts";

const ann = userAccount("ann" as UserId);

/** Returns three payments by Ann, and her account after them. */
function threePayments(): { rows: readonly Row[]; accounts: readonly Account[] } {
  const ledger = new Ledger();
  let account = openAccount(ann, true);
  for (const amount of [1000, 2000, 4000]) {
    ledger.topUp("ann", amount);
    account = postAmount(account, money(amount));
  }
  return { rows: ledger.rows, accounts: [account] };
}

/** Returns each account's state after these rows. */
const endsOf = (rows: readonly Row[]) => {
  const legs = rows
    .flatMap((row) => (isMoneyRow(row) ? row.legs : []))
    .filter(({ account }) => account === ann);
  const balance = legs.reduce((sum, { amount }) => sum + amount, 0);
  return new Map(legs.length === 0 ? [] : [[ann, { n: legs.length, balance }]]);
};

test("comparing account balances with the ledger finds no mismatch when some rows are still queued for writing", () => {
  const { rows, accounts } = threePayments();
  for (const [kept, waiting] of [
    [3, 3],
    [1, 1],
    [0, 0],
    [2, 0],
    [3, 2],
  ] as const)
    assert.equal(
      findAccountMismatch(accounts, rows.slice(waiting), endsOf(rows.slice(0, kept))),
      undefined,
      `${kept} kept, from ${waiting} waiting`,
    );
  assert.equal(
    findAccountMismatch([openAccount(ann, true)], [], new Map()),
    undefined,
    "an account without a row",
  );
});

test("comparing an account's balance with the ledger reports a mismatch if the ledger lacks rows or has extra ones", () => {
  const { rows, accounts } = threePayments();
  const sentence = (end: number, n: number): string =>
    `Account ${ann} stands at 7000 after its row 3; the books end at ${end} after its row ${n}.`;
  assert.equal(findAccountMismatch(accounts, [], endsOf(rows.slice(0, 2))), sentence(3000, 2));
  assert.equal(findAccountMismatch(accounts, rows.slice(2), endsOf(rows.slice(0, 1))), sentence(1000, 1));
  assert.equal(findAccountMismatch(accounts, [], new Map()), sentence(0, 0));
  assert.match(
    findAccountMismatch([openAccount(ann, true)], [], endsOf(rows)) ?? "",
    /stands at 0 after its row 0; the books end at 7000/,
  );
});
