// Tests the review of charges on `level-3-mistakes.jsonl`: the records and rows that the decisions of feature level 3
// wrote for Amélie, with one mistake of each kind. A page costs 1.00, with 20 % of VAT.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { BookReview, openBooks } from "#books/index.ts";
import type { JobId, OrderId, PriceName, RowId } from "#domain/ids.ts";
import { ownBalance } from "#domain/money/account.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { chargeIdOf, orderOfCharge } from "#domain/money/refund-amount.ts";
import { grossOf } from "#domain/money/vat.ts";
import { hourMs } from "#domain/time-units.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { accountOf } from "#test/daemon/state/limits/budget-fixtures.ts";
import { changeAmelie, print, refund } from "#test/daemon/state/limits/counted-jobs.ts";
import { euro } from "#test/daemon/state/money/pockets.ts";
import { operator as by } from "#test/daemon/state/school.ts";
import { World } from "#test/daemon/state/world.ts";
import { pricesAndOrdersOf } from "#test/fakes/api/api-books.ts";

function upgrade(world = new World()): World {
  const lines = readFileSync(new URL("../level-3-mistakes.jsonl", import.meta.url), "utf8")
    .trim()
    .split("\n");
  world.rows.length = 0;
  world.apply(new Map(lines.map((line) => JSON.parse(line))));
  world.apply(new Map([[keys.meta, { ...world.reader.get(keys.meta), level: ownFeatureLevel }]]));
  world.now = Date.UTC(2026, 0, 6);
  return world;
}

/** Verifies the ledger, and lists each mistake with the euros that its correction debits or taxes. */
async function review(world: World): Promise<string[]> {
  const books = openBooks(":memory:");
  books.file.append(world.rows, { incarnation: "i", revision: 1 });
  assert.partialDeepStrictEqual(books.verify(), { ok: true });
  const parts = { books, state: pricesAndOrdersOf(world), rateAt: () => undefined, pause: async () => {} };
  const mistakes = await new BookReview(parts).mistakes();
  books.close();
  return mistakes.map(({ kind, debit, vat = [] }) => `${kind} ${(debit ?? grossOf(vat)) / euro}`);
}

function refundMovedChargeAndOrder(world: World, euros: number): void {
  for (const { job, ...row } of world.rows.filter(isMoneyRow)) {
    const order = orderOfCharge(row);
    if (job && (order || (row.movedFrom && !row.purse)))
      refund(world, chargeIdOf({ ...row, job }), euros * euro, order ? { order } : {});
  }
}

const all = [
  "write-off-kept 4",
  "vat-twice -6",
  "vat-missing 3",
  "vat-missing 12",
  "order-unpaid 6",
  "copies-unpaid 7",
  "gift-as-own 5",
];

test("the review lists what an earlier release booked wrongly, also after the rate has changed", async () => {
  const world = upgrade();
  assert.deepEqual(await review(world), all);
  world.must({ name: "set-price", by, profile: { name: "default" as PriceName, vat: 0 } });
  assert.deepEqual(await review(world), all);
});

test("what was refunded or approved since needs no correction", async () => {
  const world = upgrade();
  refundMovedChargeAndOrder(world, 2);
  world.must({ name: "approve-charge", by, job: "copies" as JobId });
  assert.deepEqual(await review(world), [
    ...all.slice(0, 3),
    "vat-missing 10",
    "order-unpaid 6",
    "gift-as-own 3",
  ]);
});

test("own money that has since paid in place of a grant is not taken again", async () => {
  const world = upgrade();
  changeAmelie(world, { overdraft: money(2 * euro) });
  print(world, 2, 0, { purse: "credit" });
  assert.equal((await review(world)).at(-1), "gift-as-own 3");
});

test("each correction is booked once, and a later refund undoes the corrected charge", async () => {
  await using it = await startFurnishedApi();
  const world = upgrade(it.box.world);
  const quoin = async (...args: string[]) => (await runQuoinInProcess([...args, "--data", it.data])).stdout;
  const pockets = (): number[] => [
    ownBalance(accountOf(world)) / euro,
    (accountOf(world).granted ?? 0) / euro,
  ];
  assert.match(
    await quoin("ledger", "mistakes"),
    /Copies beyond the credit.* amelie .*€7\.00[\s\S]*take €22\.00/,
  );
  assert.match(await quoin("ledger", "correct", "job.copies/0"), /^1 correcting entry added/);
  assert.match(await quoin("ledger", "correct"), /^6 correcting entries added/);
  const { jobs } = (await requestApi(it.socket, "GET", "/api/v1/jobs?ended=true")).json;
  assert.partialDeepStrictEqual(jobs, [{ id: "copies", charged: 9 * euro }]);
  const again = { row: "job.copies/0" as RowId, debit: money(7 * euro), reason: "again" };
  assert.deepEqual(world.must({ name: "correct-credit", by, ...again }), { corrected: 0 });
  assert.deepEqual([pockets(), await review(world)], [[-22, 5], []]);
  const { months } = (await requestApi(it.socket, "GET", "/api/v1/ledger/vat?year=2026")).json;
  assert.equal(grossOf(months), (5 + 6 + 3 + 12 + 6 + 9) * euro);
  refundMovedChargeAndOrder(world, 5);
  assert.equal(
    world.rows.filter(isMoneyRow).find(({ corrects }) => corrects === "order.finished/0")?.vat?.amount,
    -8_333,
  );
  assert.deepEqual([pockets(), await review(world)], [[-12, 5], []]);
});

test("an order that was canceled before its job was printed owes nothing, and hides no later order", async () => {
  for (const id of ["finished", "canceled"]) {
    const world = upgrade();
    const order = world.reader.get(keys.order(id as OrderId)) ?? assert.fail();
    const earlier = {
      ...order,
      id: "withdrawn" as OrderId,
      state: "canceled",
      price: euro,
      at: 1,
      changedAt: 2,
    };
    world.apply(new Map([[keys.order(earlier.id), earlier]]));
    assert.deepEqual(await review(world), all);
    world.apply(new Map([[keys.order("finished" as OrderId), undefined]]));
    assert.deepEqual(await review(world), all);
  }
});

test("unpaid copies are charged to their budget, even if it was removed since", () => {
  const world = upgrade();
  const row = "job.copies/0" as RowId;
  world.apply(new Map([[keys.row(row), { ...world.reader.get(keys.row(row)), purse: "activity:Trip" }]]));
  world.must({ name: "correct-credit", by, row, debit: money(7 * euro), reason: "copies" });
  assert.equal(accountOf(world, { kind: "activity", name: "Trip" }).balance, -7 * euro);
});

test("corrections that are large only together need re-authentication", async () => {
  await using site = await startWithTwoAdministrators();
  const { world } = site.it.box;
  const copies = upgrade().rows.find(({ id }) => id === "job.copies/0");
  for (const job of ["first", "second"]) {
    const id = `job.${job}/0` as RowId;
    world.apply(
      new Map([[keys.row(id), { ...copies, id, job, reservation: `copy.${job}`, price: 32 * euro }]]),
    );
  }
  site.skip(hourMs);
  assert.match(JSON.stringify((await ask(site.boss, "POST /ledger/corrections", {})).json), /proof-needed/);
});
