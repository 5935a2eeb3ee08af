// Tests how a refund's amount, pages and quota use follow from each other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { revenueAccount, userAccount } from "#domain/ids.ts";
import type { PriceLine } from "#domain/jobs/charges/price.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import {
  priceOfPages,
  type Refundable,
  refundableOf,
  refundedOffer,
  refundedPages,
  refundedUse,
} from "#domain/money/refund-amount.ts";
import { amelie } from "#test/daemon/state/school.ts";
import { partial } from "#test/fakes/partial.ts";

const job: Refundable = { user: amelie, paid: money(2_600), pages: 10, colorPages: 4 };
/** Three black pages at 100 and three colour pages at 500 were paid for. */
const partlyOffered: Refundable = { ...job, paid: money(1_800), offered: { pages: 4, colorPages: 1 } };
const noPaper = { sheets: undefined, finished: undefined };
const charge = partial<MoneyRow>({
  user: amelie,
  purse: undefined,
  counted: undefined,
  pages: undefined,
  colorPages: undefined,
  lines: [
    partial<PriceLine>({ ...noPaper, color: false, impressions: 6, amount: money(600) }),
    partial<PriceLine>({ ...noPaper, color: true, impressions: 4, amount: money(2_000) }),
    partial<PriceLine>({ ...noPaper, color: false, impressions: 0, amount: money(300) }),
  ],
  legs: [
    partial<MoneyRow["legs"][number]>({ account: revenueAccount, amount: money(2_900) }),
    partial<MoneyRow["legs"][number]>({ account: userAccount(amelie), amount: money(-2_600) }),
  ],
});

test("only what the user paid can be refunded, even if the charge was higher", () => {
  assert.deepEqual(refundableOf({ charge }), job);
  assert.equal(refundableOf({}), undefined);
});

test("an amount covers its share of the pages, rounded down, and paid pages come before offered ones", () => {
  for (const [whole, request, pages, colorPages] of [
    [job, { amount: 1_300 }, 5, 2],
    [job, { amount: 1_299 }, 4, 1],
    [job, { amount: 1, pages: 3, colorPages: 3 }, 3, 3],
    [{ ...job, paid: money(0) }, { amount: 0 }, 10, 4],
    [partlyOffered, { amount: 1_799 }, 5, 2],
    [partlyOffered, { amount: 1_800 }, 10, 4],
    [partlyOffered, { amount: 1_800, pages: 8 }, 8, 3],
  ] as const)
    assert.deepEqual(refundedPages(whole, request), { pages, colorPages });
});

test("refunded pages are priced by their colour if it is given, and offered pages are worth nothing", () => {
  for (const [whole, pages, colorPages, price] of [
    [job, 3, undefined, 780],
    [job, 3, 0, 300],
    [job, 3, 2, 1_100],
    [job, 11, undefined, 2_600],
    [partlyOffered, 2, undefined, 600],
    [partlyOffered, 4, 4, 1_500],
    [partlyOffered, 5, 0, 300],
  ] as const)
    assert.equal(priceOfPages({ charge }, whole, pages, colorPages), price);
  assert.equal(priceOfPages({}, job, 3, 2), 780);
});

test("offered pages come back first in a refund without money, and last in one with money", () => {
  const use = { pages: 4, sheets: 2, color: 1, amount: 800 };
  assert.deepEqual(refundedOffer(use, partlyOffered, { amount: 0, pages: 4, colorPages: 1 }), use);
  assert.deepEqual(refundedOffer(use, partlyOffered, { amount: 1, pages: 6, colorPages: 1 }), {
    pages: 2,
    sheets: 1,
    color: 0,
    amount: 400,
  });
});

test("a quota gets back the refunded money and the pages' share of what was counted but never charged", () => {
  const use = { pages: 10, sheets: 6, color: 4, amount: 3_900 };
  assert.deepEqual(refundedUse({ use }, { charge }, job, { amount: 700, pages: 5, colorPages: 1 }), {
    pages: 5,
    sheets: 3,
    color: 1,
    amount: 1_200,
  });
  assert.deepEqual(refundedUse({ use }, { charge }, job, { amount: 9_000, pages: 10, colorPages: 5 }), use);
});
