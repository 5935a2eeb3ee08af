// Tests how a correction of a balance is split between own money and free credit.
import assert from "node:assert/strict";
import { test } from "node:test";
import { userAccount } from "#domain/ids.ts";
import { type Account, openAccount } from "#domain/money/account.ts";
import { noteCorrection, splitCorrection } from "#domain/money/correction.ts";
import { type Grant, withGrants } from "#domain/money/grant.ts";
import { type Money, money } from "#domain/money/money.ts";
import { amelie } from "#test/daemon/state/school.ts";
import { testStart } from "#test/fakes/clock.ts";

const grant = (amount: number, next = "2027-01-01"): Grant => ({ amount: money(amount), next, zone: "UTC" });
const empty = openAccount(userAccount(amelie), true);

function correct(account: Account, amount: Money, today: number) {
  const grants = splitCorrection(account, amount, today);
  return { grants, corrected: noteCorrection(account, amount, grants, today) };
}

test("lowering a balance takes own money first, then unexpired free credit, and records both", () => {
  const account = withGrants({ ...empty, balance: money(170) }, [grant(20, "2026-11-22"), grant(50)]);
  assert.deepEqual(correct(account, money(-100), testStart), { grants: [], corrected: undefined });
  for (const [amount, own, granted] of [
    [-101, 100, 1],
    [-150, 100, 50],
    [-160, 110, 50],
  ] as const)
    assert.deepEqual(correct(account, money(amount), testStart), {
      grants: [grant(granted)],
      corrected: { own, grants: [grant(granted)] },
    });
});

test("raising a balance restores own money first, then the free credit that expires last", () => {
  const [early, late] = [grant(20, "2026-12-01"), grant(50)];
  const account = { ...empty, corrected: { own: money(100), grants: [early, late] } };
  for (const [amount, grants, corrected] of [
    [99, [], { own: 1, grants: [early, late] }],
    [101, [grant(1)], { own: 0, grants: [early, grant(49)] }],
    [200, [late, early], undefined],
  ] as const)
    assert.deepEqual(correct(account, money(amount), testStart), { grants, corrected });
  assert.deepEqual(correct(account, money(200), Date.UTC(2026, 11, 1)).grants, [late]);
});
