// Tests the takings of a coin acceptor: its change, and whose site they count for.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { sumPayments } from "#books/reports/payment-sums.ts";
import type { CommandId, PrinterName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { Overview } from "#features/reports/overview.ts";
import { voucherIndex } from "#features/vouchers/index.ts";
import { sortTillsBySite } from "#http/till-sites.ts";
import { hall, startWalkUp } from "#test/daemon/features/terminals/walk-up-fixture.ts";

const period = { from: 0, to: Date.UTC(2100, 0) };

/** A visitor inserts 1.00 and asks for it back, but the hopper has only 0.20. */
async function payAndLeave(t: TestContext) {
  const box = await startWalkUp(t);
  const before = box.world.rows.length;
  box.machine.stock = 4;
  await box.insert(100);
  await box.shows(/Start your copies/);
  await box.press("*");
  await box.shows(/Voucher €0\.80/);
  const books = new BooksFile(":memory:");
  t.after(() => books.close());
  books.append(box.world.rows.slice(before), { incarnation: "i", revision: 1 });
  return { ...box, books };
}

test("coins that a hopper did not give are no payment", async (t) => {
  const { books } = await payAndLeave(t);
  assert.deepEqual(sumPayments(books, period).lines, [
    { account: "till.coins-hall", form: "cash", payments: 1, taken: 10_000, returned: 2_000 },
  ]);
});

test("the home page's takings are the money kept: a voucher for change counts once, and a refund is deducted", async (t) => {
  const { running, world, by, text } = await payAndLeave(t);
  const { core } = running();
  const readTakings = async () => [
    (await new Overview().readMonth(core)).paidIn,
    (await new Overview().listDays(core, 1))[0]?.paidIn,
  ];
  // The fixture begins with a payment of 5.00.
  assert.deepEqual(await readTakings(), [58_000, 58_000]);
  const user = "u-reader" as UserId;
  world.must({ name: "add-user", by, user, login: "reader", displayName: "Reader", limited: true });
  const code = /\d{4}-\d{4}-\d{4}/.exec(text())?.[0] ?? assert.fail(text());
  world.must({
    name: "redeem-voucher",
    id: "voucher.1" as CommandId,
    by,
    user,
    voucher: voucherIndex(core.secrets, code.replaceAll("-", "")),
  });
  assert.deepEqual(await readTakings(), [58_000, 58_000]);
  world.must({
    name: "pay-out",
    id: "refund-1" as CommandId,
    by,
    user,
    amount: money(3_000),
    reason: "At the desk",
  });
  assert.deepEqual(await readTakings(), [55_000, 55_000]);
});

test("a till's takings count for the site where it stands, whoever paid", async (t) => {
  const { books, running, world, by, call } = await payAndLeave(t);
  const { accounting } = running().core;
  const payers = accounting.query({ name: "visitor-ids" });
  const takenAt = (site: string, users: typeof payers) =>
    sumPayments(books, { ...period, users, tills: sortTillsBySite(accounting, [site]) }).lines[0]?.taken;
  assert.deepEqual([takenAt("North", []), takenAt("South", payers)], [undefined, 10_000]);
  assert.equal(
    (await call("PUT", "printers/north", { uri: "ipp://127.0.0.1/north", site: "North" })).status,
    200,
  );
  world.must({ name: "set-terminal", by, terminal: { name: hall, printers: ["north" as PrinterName] } });
  assert.deepEqual([takenAt("North", []), takenAt("South", payers)], [10_000, undefined]);
});
