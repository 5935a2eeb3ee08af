// Tests VAT rounding, on one receipt and over a month of receipts, and the history of VAT rules.

import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import {
  addVat,
  paymentRateAt,
  type VatRule,
  type VatTotal,
  vatIn,
  withEarlierRule,
} from "#domain/money/vat.ts";
import { fc } from "#test/runner/properties.ts";
import { parseMoney } from "./parse-money.ts";

test("at 20 % VAT, 1.20 includes 0.20 of VAT and 0.05 includes 0.0083", () => {
  assert.deepEqual(vatIn(money(12_000), 200), {
    permille: 200,
    net: parseMoney("1.00"),
    amount: parseMoney("0.20"),
  });
  assert.deepEqual(vatIn(money(500), 200), { permille: 200, net: 417, amount: 83 });
  assert.deepEqual(vatIn(money(10_550), 55), { permille: 55, net: 10_000, amount: 550 });
});

const receipt = fc.tuple(fc.integer({ min: 1, max: 1e11 }), fc.constantFrom(21, 55, 85, 100, 200, 1000));

test("net plus rounded VAT equals the amount paid, and monthly totals match the receipts", async () => {
  await fc.assert(
    fc.property(fc.array(receipt, { maxLength: 60 }), (paid) => {
      const receipts = paid.map(([amount, permille]) => vatIn(money(amount), permille));
      for (const [i, { net, amount, permille }] of receipts.entries()) {
        assert.equal(net + amount, paid[i]?.[0]);
        // Computes the rounding error times 2 × (1000 + rate), which avoids fractions. The error must be at
        // most half of the smallest money unit (0.0001).
        const beside =
          2n * (BigInt(amount) * BigInt(1000 + permille) - BigInt(net + amount) * BigInt(permille));
        assert.ok(beside <= BigInt(1000 + permille) && beside > -BigInt(1000 + permille));
      }
      const byRate = new Map<number, VatTotal>();
      for (const one of receipts) addVat(byRate, one);
      const totals = [...byRate.values()];
      for (const total of totals) {
        const these = receipts.filter(({ permille }) => permille === total.permille);
        const sum = (of: "net" | "amount"): number => these.reduce((all, one) => all + one[of], 0);
        assert.deepEqual(
          [total.receipts, total.net, total.amount],
          [these.length, sum("net"), sum("amount")],
        );
      }
      assert.equal(
        totals.reduce((all, { net, amount }) => all + net + amount, 0),
        paid.reduce((all, [amount]) => all + amount, 0),
      );
    }),
    { numRuns: 500 },
  );
});

const onPayment = (permille: number): VatRule => ({ due: "payment", permille });

test("a payment has the VAT rate of its own time, however often the rule changed since", () => {
  const first = withEarlierRule(onPayment(55), undefined, 100);
  const second = withEarlierRule(onPayment(100), first, 200);
  const third = withEarlierRule(onPayment(200), second, 300);
  assert.deepEqual(
    [99, 100, 199, 200, 299, 300].map((at) => paymentRateAt(third, at)),
    [undefined, 55, 55, 100, 100, 200],
  );
  assert.equal(paymentRateAt(undefined, 0), undefined);
});

test("the history of VAT rules keeps the oldest rule and the 49 latest", () => {
  let rule = onPayment(0);
  for (let change = 1; change <= 60; change++) rule = withEarlierRule(onPayment(change), rule, change);
  assert.equal(rule.earlier?.length, 50);
  assert.deepEqual(
    [0, 11, 59, 60].map((at) => paymentRateAt(rule, at)),
    [0, 11, 59, 60],
  );
});
