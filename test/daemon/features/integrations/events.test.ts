// Tests that webhook events report the right kind of money movement (such as a top-up or a refund) for the
// ledger row that each command writes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { findMovement, movements } from "#domain/money/movement.ts";
import { toWebhookEvent } from "#features/integrations/webhooks/events.ts";
import { Bursary, euro, pagePrice } from "#test/daemon/state/money/pockets.ts";
import { operator as by } from "#test/daemon/state/school.ts";

test("the type of money movement named in a webhook event is determined by the ledger row's kind and account", () => {
  for (const [name, { kind, account }] of Object.entries(movements))
    assert.equal(findMovement(kind, account), name);
});

test("each webhook event about money states the type of movement", () => {
  const site = new Bursary();
  const ann = site.add("ann");
  const bob = site.add("bob", { limited: false });
  const visitor = site.visit("visitor");
  const before = site.world.rows.length;
  site.world.must({ name: "top-up", by, id: site.id(), user: ann, amount: money(9 * euro), reason: "cash" });
  site.payAtTill(visitor, euro);
  site.giveVoucher(visitor, "rest");
  site.redeem(ann, "rest");
  site.reverse(ann, site.payOnline(ann, 5 * euro), euro);
  site.refund(ann, site.print(ann, 1), pagePrice);
  site.grant(ann, euro);
  site.payOut(ann, euro);
  site.payOutCash(ann, euro);
  site.transfer(ann, bob, euro);
  site.adjust(bob, -2 * euro);
  site.writeOff(bob, euro);
  const events = site.world.rows
    .slice(before)
    .filter(isMoneyRow)
    .flatMap((row) => toWebhookEvent(row) ?? []);
  assert.deepEqual(
    events.map(({ type, data }) => `${type} ${"movement" in data ? data.movement : ""}`),
    [
      "money.added top-up",
      "money.added till-payment",
      "money.corrected voucher-pay-out",
      "money.added voucher-payment",
      "money.added online-payment",
      "money.corrected chargeback",
      "money.charged charge",
      "money.refunded refund",
      "money.corrected grant",
      "money.corrected pay-out",
      "money.corrected till-pay-out",
      "money.corrected transfer",
      "money.corrected transfer",
      "money.corrected correction",
      "money.corrected write-off",
    ],
  );
});
