// Tests the record of the VAT rates at which credit was paid in.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import {
  addCreditPart,
  type CreditPart,
  removeCreditPart,
  sliceCreditParts,
  vatOfPayOut,
} from "#domain/money/taxed-credit.ts";

const part = (amount: number, permille: number): CreditPart => ({ amount: money(amount), permille });
const parts = [part(120, 200), part(110, 100), part(240, 200)];

test("a payment joins the latest one only at the same rate", () => {
  assert.deepEqual(addCreditPart(parts, part(1, 200)), parts.with(0, part(121, 200)));
  assert.deepEqual(addCreditPart(parts, part(1, 100)), [part(1, 100), ...parts]);
  assert.deepEqual(addCreditPart(parts, part(0, 100)), parts);
});

test("a slice of a balance has the rates of its payments, and the oldest rate beyond them", () => {
  assert.deepEqual(sliceCreditParts(parts, 120, 230, 55), [part(110, 100)]);
  assert.deepEqual(sliceCreditParts(parts, 119, 232, 55), [part(1, 200), part(110, 100), part(2, 200)]);
  assert.deepEqual(sliceCreditParts(parts, 460, 500, 55), [part(10, 200), part(30, 55)]);
  assert.deepEqual(sliceCreditParts([], 0, 5, undefined), [{ amount: 5 }]);
});

test("a removed amount comes from the newest payments of its rate", () => {
  assert.deepEqual(removeCreditPart(parts, part(130, 200)), [part(110, 100), part(230, 200)]);
  assert.deepEqual(removeCreditPart(parts, part(130, 55)), parts);
});

test("a pay-out returns VAT once for each rate, and none for untaxed credit", () => {
  assert.deepEqual(vatOfPayOut([...parts, part(9, 0), { amount: money(9) }]), [
    { permille: 200, net: -300, amount: -60 },
    { permille: 100, net: -100, amount: -10 },
  ]);
});
