// Tests the commands for payments. An online payment is credited once, and reversing it can leave a debt.
// Also covers refund requests, pay-outs and transfers.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CommandId,
  type ContractName,
  type JobId,
  type PaymentId,
  paymentCreditCommandId,
  type ReservationId,
  refundCommandId,
  reversalCommandId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { isMoneyRow, type MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { Payment, PaymentMode } from "#domain/money/payment.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { decide } from "#state/decide/index.ts";
import { keys } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const contract = "cards" as ContractName;
const payment = "QN0123456789ABCDEF0123456789" as PaymentId;
const hugo = "u-hugo" as UserId;

const accountOf = (world: World, user = amelie): Account =>
  world.get(keys.account(userAccount(user))) as Account;
const moneyRows = (world: World): MoneyRow[] => world.rows.filter(isMoneyRow);

/** Sets up Amélie's payment of ten euros, and returns the command that credits it. */
function setUpPayment(
  mode: PaymentMode = "live",
  credit?: Money,
): { world: World; credit: Command<"credit-payment"> } {
  const world = createSchool(credit);
  world.must({
    name: "set-payment-contract",
    by: operator,
    contract: { name: contract, provider: "stripe", mode },
    secrets: { key: "sealed" },
  });
  const amount = money(100_000);
  const begun = {
    id: payment,
    contract,
    mode,
    user: amelie,
    amount,
    state: "open",
    box,
    at: world.now,
    until: world.now,
  } as const;
  world.must({ name: "begin-payment", by: asAmelie, payment: begun });
  return {
    world,
    credit: {
      name: "credit-payment",
      by: byBox,
      id: paymentCreditCommandId(payment),
      payment,
      user: amelie,
      amount,
      reason: "Stripe",
    },
  };
}

test("a payment is credited once across repeats and boxes, even after its idempotency record expires", () => {
  const { world, credit } = setUpPayment();
  const first = world.must(credit);
  assert.deepEqual(first, { balance: 150_000 });
  assert.deepEqual(world.must({ ...credit, by: { kind: "box", name: "another" } }), first);
  const row = moneyRows(world).at(-1);
  assert.deepEqual(
    [row?.kind, row?.means, row?.payment, row?.legs[1]?.account],
    ["top-up", "online", payment, "online"],
  );
  const books = [...world.rows];
  for (const { id } of books) world.records.delete(keys.row(id));
  world.records.delete(keys.receipt(paymentCreditCommandId(payment)));
  for (const rows of [
    () => books.filter(({ id }) => id.startsWith(`${paymentCreditCommandId(payment)}/`)),
    () => [],
  ]) {
    const stamp = { at: world.now, box, order: 0 };
    const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, stamp, rows);
    assert.deepEqual(decide(credit, view), first);
    assert.equal([...view.writes.keys()].filter((key) => key.startsWith("/k/row/")).length, 0);
  }
  assert.deepEqual(world.breaches(), []);
});

test("a repeated request to start a payment does not reopen it once it is credited", () => {
  const { world, credit } = setUpPayment();
  const begun = world.get(keys.payment(payment)) as Payment;
  world.must(credit);
  assert.equal(world.must({ name: "begin-payment", by: asAmelie, payment: begun }).state, "paid");
  assert.equal(world.get(keys.payment(payment)), undefined);
});

test("a user whose account was just closed cannot start a payment", () => {
  const { world } = setUpPayment();
  const next = {
    ...(world.get(keys.payment(payment)) as Payment),
    id: `${payment.slice(0, -1)}0` as PaymentId,
  };
  world.must({ name: "close-user", by: operator, user: amelie, jobs: [], reason: "left" });
  assert.deepEqual(world.execute({ name: "begin-payment", by: asAmelie, payment: next }), {
    refused: "account-closed",
  });
  assert.equal(world.must({ name: "begin-payment", by: byBox, payment: next }).state, "open");
});

test("a payment with the wrong amount, user or id, or in test mode, is not credited", () => {
  const { world, credit } = setUpPayment();
  for (const wrong of [{ amount: money(1_000_000) }, { id: "mine" as CommandId }, { user: hugo }])
    assert.ok(
      isRefusal(world.execute({ ...credit, ...wrong } as Command<"credit-payment">)),
      JSON.stringify(wrong),
    );
  assert.ok(
    isRefusal(world.execute({ name: "change-payment", by: byBox, payment, change: { state: "paid" } })),
    "real money is credited",
  );
  const trial = setUpPayment("test");
  assert.ok(isRefusal(trial.world.execute(trial.credit)));
  assert.equal(
    trial.world.must({ name: "change-payment", by: byBox, payment, change: { state: "paid" } }).state,
    "paid",
  );
  assert.equal(accountOf(trial.world).balance, 50_000);
});

test("a chargeback of spent money becomes a debt, which the next payment pays first", () => {
  const { world, credit } = setUpPayment("live", money(0));
  world.must(credit);
  world.must({
    name: "adjust",
    by: operator,
    id: "spent" as CommandId,
    user: amelie,
    amount: money(-70_000),
    reason: "spent",
  });
  const reverse = (total: number): Command<"reverse-payment"> => {
    const sum = money(total);
    return {
      name: "reverse-payment",
      by: byBox,
      id: reversalCommandId(payment, sum),
      payment,
      user: amelie,
      total: sum,
      reason: "Stripe",
    };
  };
  assert.deepEqual(world.must(reverse(20_000)), { balance: 10_000 });
  assert.deepEqual(world.must(reverse(20_000)), { balance: 10_000 }, "said again");
  assert.deepEqual(world.must(reverse(100_000)), { balance: -70_000 });
  assert.equal(accountOf(world).owed, 70_000);
  assert.deepEqual(world.breaches(), []);
  assert.ok(isRefusal(world.execute(reverse(100_001))), "never more than was paid");
  world.must({
    name: "top-up",
    by: operator,
    id: "later" as CommandId,
    user: amelie,
    amount: money(90_000),
    reason: "cash",
  });
  assert.deepEqual([accountOf(world).balance, accountOf(world).owed], [20_000, undefined]);
  assert.deepEqual(world.breaches(), []);
});

/** Sets up a print of ten pages for 0.50, for three of which Amélie requests a refund. */
function setUpRefundRequest(): { world: World; reservation: ReservationId } {
  const world = acceptTestJob(createSchool(), jobOf("j1", buildDocumentFacts(10)));
  const { id: reservation } = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
  });
  world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(10) });
  const request = {
    reservation,
    job: "j1",
    pages: 3,
    printed: 10,
    amount: money(1_500),
    reason: "three are blank",
  };
  world.must({ name: "request-refund", by: asAmelie, user: amelie, request });
  return { world, reservation };
}

test("a refund request for three pages can be granted for two, once, and the user is notified", () => {
  const { world, reservation } = setUpRefundRequest();
  const decision = {
    name: "decide-refund",
    by: operator,
    user: amelie,
    reservation,
    amount: money(1_000),
    pages: 2,
    reason: "two were",
  } as const;
  assert.equal(world.must(decision).decision?.pages, 2);
  assert.equal(accountOf(world).balance, 46_000, "two pages more than after the print");
  assert.deepEqual(world.execute(decision), refuse("refunded-before"));
  const again = {
    name: "refund",
    by: operator,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: money(500),
    reason: "more",
  } as const;
  assert.ok(isRefusal(world.execute(again)), "a charge is refunded once, wherever it is asked for");
  const [message] = world.get(keys.messages(amelie)) as { refunded: number; facts: object }[];
  assert.deepEqual([message?.refunded, message?.facts], [1_000, { decision: "given", reason: "two were" }]);
  assert.deepEqual(world.breaches(), []);
});

test("a rejected refund request pays nothing, and a refund made at the desk meanwhile answers it", () => {
  const refused = setUpRefundRequest();
  const no = {
    name: "decide-refund",
    by: operator,
    user: amelie,
    reservation: refused.reservation,
    amount: money(0),
    reason: "they are fine",
  } as const;
  refused.world.must(no);
  assert.equal(accountOf(refused.world).balance, 45_000);
  const { world, reservation } = setUpRefundRequest();
  world.must({
    name: "refund",
    by: operator,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: money(5_000),
    reason: "all",
  });
  assert.partialDeepStrictEqual(world.get(keys.refundRequest(reservation)), {
    decision: { amount: 5_000, reason: "all" },
  });
  assert.deepEqual(world.execute({ ...no, reservation, amount: money(1_000) }), refuse("refunded-before"));
  assert.equal(accountOf(world).balance, 50_000);
});

test("a former user is paid out once, with a reference, and never more than their balance", () => {
  const world = createSchool();
  world.must({ name: "close-user", by: operator, user: amelie, jobs: [], reason: "left" });
  const out = {
    name: "pay-out",
    by: operator,
    id: "o1" as CommandId,
    user: amelie,
    amount: money(50_000),
    reason: "SEPA 2026-118",
  } as const;
  assert.ok(isRefusal(world.execute({ ...out, id: "o0" as CommandId, amount: money(50_001) })));
  assert.deepEqual([world.must(out), world.must(out)], [{ balance: 0 }, { balance: 0 }]);
  const row = moneyRows(world).at(-1);
  assert.deepEqual([row?.means, row?.reason, row?.legs[1]?.account], ["pay-out", "SEPA 2026-118", "payouts"]);
});

test("the refunds that a person asked for are erased with them", () => {
  const { world, reservation } = setUpRefundRequest();
  const by = operator;
  world.must({ name: "close-user", by, user: amelie, jobs: [], reason: "left" });
  const { balance } = accountOf(world);
  world.must({
    name: "pay-out",
    by,
    id: "o1" as CommandId,
    user: amelie,
    amount: balance,
    reason: "SEPA 118",
  });
  const marks = { salt: "s", hashes: [] };
  world.must({
    name: "erase-user",
    by,
    user: amelie,
    marks,
    tokens: [],
    sessions: [],
    refunds: [reservation],
  });
  assert.equal(world.get(keys.refundRequest(reservation)), undefined);
});

test("a credit transfer is atomic, must be enabled and needs sufficient funds", () => {
  const world = createSchool();
  world.must({
    name: "add-user",
    by: operator,
    user: hugo,
    login: "hugo",
    displayName: "Hugo",
    limited: true,
  });
  const gift = {
    name: "transfer",
    by: asAmelie,
    id: "t1" as CommandId,
    user: amelie,
    to: hugo,
    amount: money(20_000),
    reason: "a gift",
  } as const;
  assert.deepEqual(world.execute(gift), refuse("transfers-off"));
  world.must({ name: "set-transfers", by: operator, open: true });
  assert.ok(isRefusal(world.execute({ ...gift, to: amelie })), "not to oneself");
  assert.ok(isRefusal(world.execute({ ...gift, amount: money(50_001) })));
  assert.ok(isRefusal(world.execute({ ...gift, amount: money(-1) })), "nobody takes");
  assert.deepEqual([world.must(gift), world.must(gift)], [{ balance: 30_000 }, { balance: 30_000 }]);
  assert.equal(accountOf(world, hugo).balance, 20_000);
  assert.equal(moneyRows(world).filter(({ means }) => means === "transfer").length, 2);
  assert.deepEqual(world.breaches(), []);
});

test("a transfer to an unknown or closed account is refused, and the giver keeps the money", () => {
  const world = createSchool();
  world.must({ name: "set-transfers", by: operator, open: true });
  const gift = {
    name: "transfer",
    by: asAmelie,
    user: amelie,
    to: hugo,
    amount: money(20_000),
    reason: "a gift",
  } as const;
  assert.partialDeepStrictEqual(world.execute({ ...gift, id: "t1" as CommandId }), {
    refused: "no-such-thing",
  });
  const user = world.must({
    name: "add-user",
    by: operator,
    user: hugo,
    login: "hugo",
    displayName: "Hugo",
    limited: true,
  });
  world.apply(new Map([[keys.user(hugo), { ...user, closed: true }]]));
  assert.partialDeepStrictEqual(world.execute({ ...gift, id: "t2" as CommandId }), {
    refused: "no-such-thing",
  });
  assert.equal(accountOf(world, amelie).balance, 50_000);
});
