// Tests every way in which a user could try to turn credit that was granted for free into their own money.
// Also tests that reversing a payment can leave a debt, which only a new payment settles.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type RowId, reversalCommandId, userAccount } from "#domain/ids.ts";
import { spendableCredit } from "#domain/money/account.ts";
import { splitRefundToGrants } from "#domain/money/grant.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { acceptTestJob, amelie, buildDocumentFacts, operator as by, jobOf } from "../school.ts";
import { Bursary, euro, pagePrice, zone } from "./pockets.ts";
import { listSuspenseAlarms } from "./suspense-rows.ts";

const refusalOf = (outcome: unknown): string | undefined =>
  isRefusal(outcome) ? outcome.refused : undefined;

for (const [name, change] of [
  ["on overdraft", { overdraft: euro }],
  ["without a limit", { limited: false }],
] as const)
  test(`a print ${name}, then a grant and a refund, cannot turn free credit into own money`, () => {
    const site = new Bursary();
    const ann = site.add("ann", change);
    const print = site.print(ann, 10);
    site.grant(ann, 5 * euro);
    assert.deepEqual(site.pockets(ann), [-10 * pagePrice, 5 * euro]);
    site.refund(ann, print, 10 * pagePrice);
    assert.deepEqual(site.pockets(ann), [0, 5 * euro]);
    assert.equal(refusalOf(site.payOutCash(ann, 1)), "account-limit-reached");
  });

test("after a user transfers their money away, reversing their cash top-up is refused, and reversing a cheque leaves a debt", () => {
  const site = new Bursary();
  const friend = site.add("friend");
  site.grant(amelie, 10 * euro);
  const cash = site.payAtTill(amelie, 5 * euro) as RowId;
  const cheque = site.payAtTill(amelie, 3 * euro, "cheque") as RowId;
  site.transfer(amelie, friend, 8 * euro);
  assert.equal(refusalOf(site.takeBack(cash)), "account-limit-reached");
  assert.equal(refusalOf(site.takeBack(cheque)), undefined);
  assert.deepEqual(site.pockets(amelie), [-3 * euro, 10 * euro]);
});

test("a chargeback's debt is paid by the next payment, never by free credit", () => {
  const site = new Bursary();
  const payment = site.payOnline(amelie, 5 * euro);
  site.payOut(amelie, 5 * euro);
  site.grant(amelie, 8 * euro, "2026-01-10");
  site.reverse(amelie, payment, 5 * euro);
  assert.deepEqual(site.pockets(amelie), [-5 * euro, 8 * euro]);
  assert.equal(spendableCredit(site.account(amelie)), 3 * euro);
  site.wait(10, amelie);
  assert.deepEqual(site.pockets(amelie), [-5 * euro, 0]);
  assert.deepEqual(site.world.breaches(), []);
  assert.deepEqual(site.reserve(amelie, 1), {
    refused: "account-limit-reached",
    with: { missing: 5 * euro + pagePrice, account: userAccount(amelie) },
  });
  site.payAtTill(amelie, 6 * euro);
  assert.deepEqual(site.pockets(amelie), [euro, 0]);
  assert.equal(site.account(amelie).owed, undefined);
});

test("the voucher for a visitor's leftover balance is worth only the money that they paid in, not their free credit", () => {
  const site = new Bursary();
  site.world.must({
    name: "set-grant-plan",
    by,
    group: "visitors",
    plan: { amount: money(euro), span: "day", zone },
  });
  const visitor = site.visit("visit-1", "visitors");
  site.wait(0, visitor);
  assert.equal(refusalOf(site.giveVoucher(visitor, "v-1")), "bad-input");
  site.payAtTill(visitor, 2 * euro);
  assert.deepEqual(site.giveVoucher(visitor, "v-1"), { amount: 2 * euro });
  assert.deepEqual(site.pockets(visitor), [0, euro]);
});

test("a vending machine charges only credit that the user paid in, and refunds a failed sale to it", () => {
  const site = new Bursary();
  site.grant(amelie, 5 * euro);
  site.payAtTill(amelie, euro);
  assert.equal(refusalOf(site.adjust(amelie, -2 * euro, true)), "account-limit-reached");
  site.adjust(amelie, -euro, true);
  site.adjust(amelie, euro, true);
  assert.deepEqual(site.pockets(amelie), [euro, 5 * euro]);
});

test("undoing a correction that took free credit restores it as free credit", () => {
  const site = new Bursary();
  site.grant(amelie, 5 * euro);
  site.payAtTill(amelie, euro);
  site.adjust(amelie, -4 * euro);
  assert.deepEqual(site.pockets(amelie), [0, 2 * euro]);
  site.adjust(amelie, 2 * euro);
  assert.deepEqual(site.pockets(amelie), [euro, 3 * euro]);
  site.adjust(amelie, 3 * euro);
  assert.deepEqual(site.pockets(amelie), [2 * euro, 5 * euro]);
  assert.equal(site.account(amelie).corrected, undefined);
});

test("revoking free credit that has already expired takes nothing from the credit that the user paid in", () => {
  const site = new Bursary();
  site.payAtTill(amelie, 5 * euro);
  site.grant(amelie, 2 * euro, "2026-01-06");
  site.world.now = Date.UTC(2026, 0, 7);
  const grant = { user: amelie, amount: money(2 * euro), next: "2026-01-06", zone, reason: "undone" };
  assert.equal(
    refusalOf(site.world.execute({ name: "take-back-grant", by, id: site.id(), ...grant })),
    "account-limit-reached",
  );
});

test("a refund to a former user restores the credit that they paid in, while free credit lapses", () => {
  const site = new Bursary();
  site.grant(amelie, 4 * pagePrice);
  site.payAtTill(amelie, 6 * pagePrice);
  const print = site.print(amelie, 10);
  site.close(amelie);
  site.refund(amelie, print, 10 * pagePrice);
  assert.deepEqual(site.pockets(amelie), [6 * pagePrice, 0]);
});

test("paid-in credit reserved for a box's offline use or a print cannot be paid out, even with an overdraft", () => {
  const site = new Bursary();
  const ann = site.add("ann", { overdraft: 5 * euro });
  site.payAtTill(ann, 3 * euro);
  const lent = site.lend(ann);
  const amounts = { missing: lent, spendable: 3 * euro - lent, account: userAccount(ann) };
  assert.deepEqual(site.transfer(ann, amelie, 3 * euro), {
    refused: "account-limit-reached",
    with: { ...amounts, lent },
  });
  site.drain({ kind: "returned", account: userAccount(ann), amount: money(lent) });
  site.reserve(ann, lent / pagePrice);
  assert.deepEqual(site.payOut(ann, 3 * euro), { refused: "account-limit-reached", with: amounts });
});

test("an offline print becomes a debt if the payment behind it was charged back", () => {
  const site = new Bursary();
  const payment = site.payOnline(amelie, 2 * euro);
  site.lend(amelie);
  acceptTestJob(site.world, jobOf("j100", buildDocumentFacts(10)));
  site.journal.settle(site.journal.reserve("j100"));
  site.reverse(amelie, payment, 2 * euro);
  site.journal.drain();
  assert.deepEqual(site.pockets(amelie), [-10 * pagePrice, 0]);
  assert.deepEqual(listSuspenseAlarms(site.world.rows), []);
  assert.deepEqual(site.world.breaches(), []);
});

test("refunding a print whose debt was written off cancels the write-off instead of giving the user credit", () => {
  const site = new Bursary();
  const ann = site.add("ann", { overdraft: euro });
  const forgiven = site.print(ann, 10);
  assert.equal(refusalOf(site.writeOff(ann, 11 * pagePrice)), "bad-input");
  site.writeOff(ann, 10 * pagePrice);
  site.wait(1, ann);
  site.payAtTill(ann, 4 * pagePrice);
  site.refund(ann, site.print(ann, 4), 4 * pagePrice);
  assert.deepEqual(site.pockets(ann), [4 * pagePrice, 0]);
  site.refund(ann, forgiven, 10 * pagePrice);
  assert.deepEqual(site.pockets(ann), [4 * pagePrice, 0]);
  assert.equal(site.account(ann).writtenOff, undefined);
});

test("winning a card payment dispute undoes the write-off of the debt that its chargeback caused", () => {
  const site = new Bursary();
  const payment = site.payOnline(amelie, 2 * euro);
  site.payOut(amelie, 2 * euro);
  site.reverse(amelie, payment, 2 * euro);
  site.writeOff(amelie, 2 * euro);
  const won = { id: reversalCommandId(payment, 0, 1), payment, user: amelie, total: money(0), reason: "won" };
  assert.deepEqual(site.world.must({ name: "reverse-payment", by, ...won }), { balance: 0 });
});

test("several refunds of one charge return paid-in credit first, then the free credit spent last", () => {
  const early = { amount: money(300), next: "2026-02-01", zone };
  const late = { amount: money(200), next: "2026-09-01", zone };
  const partsOf = (amount: number, before: number) =>
    splitRefundToGrants([early, late], money(1_000), money(amount), money(before));
  assert.deepEqual(partsOf(400, 0), []);
  assert.deepEqual(partsOf(200, 400), [{ ...late, amount: 100 }]);
  assert.deepEqual(partsOf(400, 600), [{ ...late, amount: 100 }, early]);
});

test("a transfer of credit that a box reserved for outages is refused, stating how much that box must first return", () => {
  const site = new Bursary();
  const ann = site.add("ann", { overdraft: 2 * euro });
  site.payAtTill(ann, euro / 2);
  const lent = site.lend(ann);
  assert.ok(lent > euro / 2);
  const amounts = { missing: euro / 2, spendable: 0, account: userAccount(ann), lent, toRecall: lent };
  assert.deepEqual(site.transfer(ann, amelie, euro / 2), { refused: "account-limit-reached", with: amounts });
});
