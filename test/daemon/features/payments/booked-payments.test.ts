// Tests old online payments that have been removed from the store and remain only in the ledger. Such a
// payment can still be found, and can be reversed at most once. A payment is removed from the store only when
// that is safe. Uses a real store and ledger.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { Keeper } from "#books/index.ts";
import {
  type BoxId,
  type ContractName,
  type PaymentId,
  paymentCreditCommandId,
  paymentPrefixAt,
  reversalCommandId,
} from "#domain/ids.ts";
import { reversalRound } from "#domain/money/booked-payment.ts";
import { type Actor, isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { PaymentRecords } from "#features/payments/payment-records.ts";
import type { Log } from "#runtime/logs/log.ts";
import { ann, incarnation, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { trimStore } from "#upkeep/expired-record-cleanup.ts";

const operator: Actor = { kind: "operator", name: "cli" };
const byBox: Actor = { kind: "box", name: "box" };
const contract = "cards" as ContractName;
const log: Log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {}, child: () => log };
const start = 1_750_000_000_000;
const yearMs = 365 * 24 * 60 * 60_000;
const idOf = (n: number): PaymentId => `${paymentPrefixAt(start + n)}70008000000000` as PaymentId;
const first = idOf(0);

/** Opens a site at which Ann has paid 12.00, including 20 % VAT, `count` times. */
async function openSite(t: TestContext, count = 1) {
  const folder = await mkdtemp(join(tmpdir(), "quoin-booked-"));
  const place = await openBooksFixture(folder);
  t.after(() => place.close().then(() => rm(folder, { recursive: true })));
  const { accounting, books } = place;
  await accounting.execute({ name: "set-vat", by: operator, vat: { due: "payment", permille: 200 } });
  await accounting.execute({
    name: "set-payment-contract",
    by: operator,
    contract: { name: contract, provider: "stripe", mode: "live" },
  });
  for (let n = 0; n < count; n++) {
    const paid = { user: ann, amount: money(120_000) };
    const payment = {
      ...paid,
      id: idOf(n),
      contract,
      box: "box" as BoxId,
      at: start + n,
      until: start,
      reference: `cs_${n}`,
    };
    await accounting.execute({
      name: "begin-payment",
      by: byBox,
      payment: { ...payment, mode: "live", state: "open" },
    });
    await accounting.execute({
      name: "credit-payment",
      by: byBox,
      id: paymentCreditCommandId(idOf(n)),
      payment: idOf(n),
      ...paid,
      reason: "Stripe",
    });
  }
  const records = new PaymentRecords(place);
  const trim = () => trimStore({ ...place, clock: { now: () => start + yearMs } });
  return {
    ...place,
    records,
    trim,
    stored: () => accounting.query({ name: "payments" }).length,
    balance: () => accounting.query({ name: "user-credit", user: ann })?.balance,
    forget: async () => {
      const keeper = new Keeper({
        books: books.file,
        outbox: accounting,
        incarnation,
        clock: new ManualClock(),
        log,
      });
      await keeper.settled();
      await keeper.close();
      await trim();
    },
    reverse: (sum: number, by = byBox, round = reversalRound(records.find(first, ann) ?? {}, sum)) => {
      const total = money(sum);
      return accounting.execute({
        name: "reverse-payment",
        by,
        id: reversalCommandId(first, total, round),
        payment: first,
        user: ann,
        total,
        reason: "bank",
      });
    },
  };
}

test("old online payments that remain only in the ledger can be found by id, person and time, with paging", async (t) => {
  const { records, forget, stored } = await openSite(t, 3);
  await forget();
  assert.equal(stored(), 0);
  assert.partialDeepStrictEqual(records.search("cs_1"), {
    id: idOf(1),
    contract,
    user: ann,
    amount: 120_000,
    state: "paid",
    at: start + 1,
  });
  assert.equal(records.search(idOf(2).toLowerCase())?.reference, "cs_2");
  assert.equal(records.search("cs_3"), undefined);
  const ids = (payments: readonly { id: PaymentId }[]): PaymentId[] => payments.map(({ id }) => id);
  const page = records.list({ limit: 2 });
  assert.deepEqual([ids(page.payments), page.total], [[idOf(2), idOf(1)], 3]);
  assert.deepEqual(ids(records.list({ limit: 2, before: idOf(1) }).payments), [first]);
  assert.deepEqual(ids(records.listOf(ann, 1)), [idOf(2)]);
  assert.deepEqual(
    ids([...records.credited(paymentPrefixAt(start + 1), paymentPrefixAt(start + 2))].flat()),
    [idOf(1)],
  );
});

test("reversing an archived online payment deducts only the part not yet reversed, at the original VAT rate", async (t) => {
  const { accounting, books, forget, reverse, balance, stored } = await openSite(t);
  await accounting.execute({ name: "set-vat", by: operator, vat: { due: "payment", permille: 55 } });
  for (const [total, round, left] of [
    [60_000, 0, 60_000],
    [60_000, 0, 60_000],
    [30_000, 0, 60_000],
    [120_000, 0, 0],
    [0, 1, 120_000],
    [120_000, 0, 120_000],
    [120_000, 1, 0],
  ] as const) {
    await forget();
    assert.equal(stored(), 0);
    assert.ok(!isRefusal(await reverse(total, byBox, round)));
    assert.equal(balance(), left, `${total} in round ${round}`);
  }
  await forget();
  const rows = [...books.rowsAfter(0)].filter(isMoneyRow);
  assert.deepEqual(
    rows.map(({ legs, vat, payment }) => [legs[0]?.amount, vat?.permille, payment]),
    [120_000, -60_000, -60_000, 120_000, -120_000].map((amount) => [amount, 200, first]),
  );
  assert.equal(books.verify().ok, true);
});

test("an online payment is not removed from the live database until all its entries are in the ledger", async (t) => {
  const { trim, forget, reverse, stored } = await openSite(t);
  await trim();
  assert.equal(stored(), 1);
  await forget();
  await reverse(60_000);
  await trim();
  assert.equal(stored(), 1);
});

test("a payment reversed by hand is credited again only when an administrator decides so, not when the provider reports it paid", async (t) => {
  const { accounting, forget, reverse, balance } = await openSite(t);
  await reverse(120_000, operator);
  await forget();
  assert.partialDeepStrictEqual(await reverse(0), { refused: "changed-meanwhile" });
  const finding = {
    id: `${first}.reinstated`,
    kind: "reinstated",
    contract,
    payment: first,
    reversed: money(20_000),
  } as const;
  await accounting.execute({ name: "record-payment-finding", by: byBox, finding });
  await accounting.execute({
    name: "settle-payment-finding",
    by: operator,
    finding: finding.id,
    user: ann,
    reason: "dispute won",
  });
  assert.equal(balance(), 100_000);
});

test("a lagging box cannot report a credited payment as unknown or get it credited twice", async (t) => {
  const { accounting, forget, balance } = await openSite(t);
  const finding = { id: "digest.unverified", kind: "unverified", contract, payment: first } as const;
  const unknown = await accounting.execute({
    name: "record-payment-finding",
    by: byBox,
    finding: { ...finding, kind: "unknown" },
  });
  assert.partialDeepStrictEqual(unknown, { refused: "changed-meanwhile" });
  await accounting.execute({ name: "record-payment-finding", by: byBox, finding });
  await forget();
  const credit = {
    name: "settle-payment-finding",
    by: operator,
    finding: finding.id,
    user: ann,
    amount: money(120_000),
    reason: "seen",
  } as const;
  assert.partialDeepStrictEqual(await accounting.execute(credit), { refused: "payment-credited" });
  assert.equal(balance(), 120_000);
});

test("a chargeback is not debited if the payment's status changed after the box read it, and is debited on a fresh read", async (t) => {
  const { accounting, balance } = await openSite(t);
  const reversal = { name: "reverse-payment", by: byBox, payment: first, user: ann, reason: "bank" } as const;
  const disputed = { ...reversal, id: reversalCommandId(first, money(120_000), 0), total: money(120_000) };
  await accounting.execute({ ...reversal, total: money(0) });
  assert.partialDeepStrictEqual(await accounting.execute({ ...disputed, after: 0 }), {
    refused: "changed-meanwhile",
  });
  assert.equal(balance(), 120_000);
  await accounting.execute({ ...disputed, after: 1 });
  assert.equal(balance(), 0);
});
