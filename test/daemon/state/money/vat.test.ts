// Tests that every amount is taxed exactly once, however it is paid in or out, and even if the VAT rule
// changes in between.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CommandId,
  type ContractName,
  type JobId,
  type PaymentId,
  type PriceName,
  paymentCreditCommandId,
  type ReservationId,
  type RowId,
  refundCommandId,
  reversalCommandId,
  takeBackCommandId,
  type UserId,
  undoIdOf,
} from "#domain/ids.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { currencyUnit, type Money, money } from "#domain/money/money.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  operator as by,
  byBox,
  createSchool,
  desk,
  hall,
  jobOf,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const euros = (n: number): Money => money(Math.round(n * currencyUnit));
let acts = 0;
const id = (): CommandId => `vat-${++acts}` as CommandId;
const contract = "card" as ContractName;

/** Creates a school where a side costs 1.10, including 10 % VAT. */
function setUp(): World {
  const world = createSchool(money(0));
  world.must({
    name: "set-price",
    by,
    profile: { name: "default" as PriceName, mono: euros(1.1), color: euros(2), sizes: {}, vat: 100 },
  });
  world.must({ name: "set-till", by, till: desk });
  world.must({ name: "open-till", by, id: id(), till: desk.name, float: euros(100) });
  world.must({ name: "set-payment-contract", by, contract: { name: contract, provider: "stripe" } });
  return world;
}

function setRule(world: World, permille?: number): void {
  world.now += 60_000;
  world.must({
    name: "set-vat",
    by,
    vat: { due: permille === undefined ? "print" : "payment", permille: permille ?? 0 },
  });
  world.now += 60_000;
}

function payAtTill(world: World, amount: number, user = amelie): RowId {
  world.must({
    name: "top-up",
    by,
    id: id(),
    user,
    amount: euros(amount),
    reason: "Desk",
    till: { name: desk.name, form: "cash" },
  });
  return world.rows.at(-1)?.id ?? assert.fail("no row");
}

function payOnWeb(world: World, amount: Money): PaymentId {
  const payment = `QN${++acts}` as PaymentId;
  const times = { at: world.now, until: world.now };
  world.must({
    name: "begin-payment",
    by,
    payment: { id: payment, contract, mode: "live", user: amelie, amount, state: "open", box, ...times },
  });
  world.must({
    name: "credit-payment",
    by,
    id: paymentCreditCommandId(payment),
    payment,
    user: amelie,
    amount,
    reason: "Card",
  });
  return payment;
}

function print(world: World, sides: number): ReservationId {
  const job = `j${++acts}` as JobId;
  acceptTestJob(world, jobOf(job, buildDocumentFacts(sides)));
  const { id: reservation } = world.must({ name: "reserve", by: asAmelie, job, printer: hall, settler: box });
  world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(sides) });
  return reservation;
}

/** Returns the ledger's total VAT in euros by rate, omitting rates that sum to zero. */
function vatByRate({ rows }: World): Record<number, number> {
  const sums = new Map<number, number>();
  for (const { vat, moreVat = [] } of rows.filter(isMoneyRow))
    for (const { permille, amount } of vat ? [vat, ...moreVat] : [])
      sums.set(permille, (sums.get(permille) ?? 0) + amount);
  return Object.fromEntries(
    [...sums].filter(([, sum]) => sum !== 0).map(([permille, sum]) => [permille, sum / currencyUnit]),
  );
}

test("reversing an online payment reverses exactly its VAT, at the original rate", () => {
  const world = setUp();
  setRule(world, 200);
  const payment = payOnWeb(world, euros(12));
  assert.deepEqual(vatByRate(world), { 200: 2 });
  setRule(world, 55);
  for (const total of [10_003, 20_006, euros(12)].map(money))
    world.must({
      name: "reverse-payment",
      by,
      id: reversalCommandId(payment, total),
      payment,
      user: amelie,
      total,
      reason: "Card",
    });
  assert.deepEqual(vatByRate(world), {});
});

test("a reversed payment reverses VAT only if it had any", () => {
  const world = setUp();
  const untaxed = payAtTill(world, 5);
  setRule(world, 200);
  const taxed = payAtTill(world, 12);
  world.must({ name: "take-back", by, id: takeBackCommandId(untaxed), till: desk.name, payment: untaxed });
  assert.deepEqual(vatByRate(world), { 200: 2 });
  setRule(world);
  world.must({ name: "take-back", by, id: takeBackCommandId(taxed), till: desk.name, payment: taxed });
  assert.deepEqual(vatByRate(world), {});
});

test("a payment that moves to another person bears its VAT once, also if part of it was spent", () => {
  const world = setUp();
  const to = "u-bruno" as UserId;
  world.must({ name: "add-user", by, user: to, login: "bruno", displayName: "Bruno", limited: true });
  setRule(world, 200);
  const payment = payAtTill(world, 12);
  world.must({ name: "adjust", by, id: id(), user: amelie, amount: euros(-1.2), reason: "A sale" });
  world.must({ name: "take-back", by, id: takeBackCommandId(payment), till: desk.name, payment, to });
  assert.deepEqual(vatByRate(world), { 200: 2 });
  payAtTill(world, 1.2);
  assert.deepEqual(vatByRate(world), { 200: 2.2 });
});

test("a pay-out reverses the VAT of the latest payments at their own rates, even after a transfer", () => {
  const world = setUp();
  const bruno = "u-bruno" as UserId;
  world.must({ name: "add-user", by, user: bruno, login: "bruno", displayName: "Bruno", limited: true });
  world.must({ name: "set-transfers", by, open: true });
  payAtTill(world, 5);
  setRule(world, 200);
  payAtTill(world, 12);
  setRule(world, 100);
  payAtTill(world, 11);
  setRule(world, 55);
  world.must({
    name: "transfer",
    by: asAmelie,
    id: id(),
    user: amelie,
    to: bruno,
    amount: euros(17),
    reason: "Gift",
  });
  world.must({
    name: "pay-out-cash",
    by,
    id: id(),
    till: desk.name,
    user: bruno,
    amount: euros(17),
    reason: "Leaves",
  });
  assert.deepEqual(vatByRate(world), { 200: 1 });
  world.must({ name: "pay-out", by, id: id(), user: amelie, amount: euros(11), reason: "Leaves" });
  assert.deepEqual(vatByRate(world), {});
});

test("credit taxed at top-up is not taxed again when spent, and a refund reverses only the charge's VAT", () => {
  const world = setUp();
  setRule(world, 200);
  payAtTill(world, 3.3);
  setRule(world);
  payAtTill(world, 11);
  const reservation = print(world, 5);
  assert.deepEqual(vatByRate(world), { 200: 0.55, 100: 0.2 });
  world.must({
    name: "refund",
    by,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: euros(5.5),
    reason: "Streaks",
  });
  assert.deepEqual(vatByRate(world), { 200: 0.55 });
});

test("credit bought before VAT applied to top-ups is taxed when it is spent", () => {
  const world = setUp();
  payAtTill(world, 2.2);
  setRule(world, 200);
  payAtTill(world, 12);
  print(world, 5);
  print(world, 1);
  assert.deepEqual(vatByRate(world), { 200: 2, 100: 0.2 });
});

test("turning a guest's leftover credit into a voucher cancels its VAT, and redeeming the voucher adds VAT at the new rate", () => {
  const world = setUp();
  const user = "u-guest" as UserId;
  const session = { hash: "s", address: "", agent: "" };
  world.must({
    name: "begin-visit",
    by,
    user,
    login: "visit-1",
    displayName: "Guest",
    language: "en",
    index: "c",
    digits: 6,
    session,
  });
  setRule(world, 200);
  payAtTill(world, 6.6, user);
  setRule(world, 100);
  world.must({
    name: "give-voucher",
    by,
    id: id(),
    user,
    batch: { id: "rest", title: "Rest" },
    voucher: "v",
  });
  assert.deepEqual(vatByRate(world), {});
  world.must({ name: "redeem-voucher", by, id: id(), user: amelie, voucher: "v" });
  assert.deepEqual(vatByRate(world), { 100: 0.6 });
});

test("an offline payment uses the VAT rate of when it was made, not of when it reached the cluster", () => {
  const world = setUp();
  setRule(world, 200);
  const at = world.now;
  setRule(world, 100);
  const command = { name: "top-up", by, id: id(), user: amelie, amount: euros(12), reason: "Cash" } as const;
  const entry = {
    epoch: 1,
    sequence: 1,
    after: "",
    hash: "h1",
    at,
    fact: { kind: "paid-in", command, here: false },
  } as const;
  world.must({ name: "drain", by: byBox, box, entries: [entry] });
  assert.deepEqual(vatByRate(world), { 200: 2 });
});

test("paying out a refunded charge cancels the VAT of the top-up that had paid for it, even after later top-ups and prints", () => {
  const world = setUp();
  setRule(world, 200);
  payAtTill(world, 6.6);
  setRule(world);
  const reservation = print(world, 6);
  payAtTill(world, 11);
  print(world, 10);
  world.must({
    name: "refund",
    by,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: euros(6.6),
    reason: "Streaks",
  });
  world.must({ name: "pay-out", by, id: id(), user: amelie, amount: euros(6.6), reason: "Leaves" });
  assert.deepEqual(vatByRate(world), { 100: 1 });
});

test("importing a balance records no VAT, and spending it does only if top-ups were untaxed at the time of the import", () => {
  for (const [rule, due] of [
    [200, {}],
    [undefined, { 100: 0.1 }],
  ] as const) {
    const world = setUp();
    setRule(world, 55);
    setRule(world, rule);
    world.must({ name: "carry-over", by, id: id(), user: amelie, amount: euros(12), reason: "Gespage" });
    assert.deepEqual(vatByRate(world), {});
    setRule(world, undefined);
    print(world, 1);
    assert.deepEqual(vatByRate(world), due);
  }
});

test("a pay-out that is taken back bears its VAT again, and the credit is not taxed a second time", () => {
  const world = setUp();
  payAtTill(world, 5);
  setRule(world, 200);
  payAtTill(world, 12);
  setRule(world, 100);
  payAtTill(world, 11);
  const payOut = { name: "pay-out", by, user: amelie, amount: euros(28), reason: "Leaves" } as const;
  world.must({ ...payOut, id: id() });
  const row = world.rows.at(-1)?.id as RowId;
  setRule(world, 55);
  const undo = { name: "take-back-top-up", by, user: amelie, row, reason: "Bounced" } as const;
  assert.ok("refused" in world.execute({ ...undo, id: id() }), "another id could take it back twice");
  assert.equal(world.must({ ...undo, id: takeBackCommandId(row) }).balance, euros(28));
  assert.deepEqual(vatByRate(world), { 100: 1, 200: 2 });
  world.must({ ...payOut, id: id() });
  assert.deepEqual(vatByRate(world), {});
});

test("a payment made without a till is reversed once, at its original VAT rate", () => {
  const world = setUp();
  setRule(world, 200);
  const payment = id();
  world.must({ name: "top-up", by, id: payment, user: amelie, amount: euros(12), reason: "List" });
  setRule(world, 55);
  const undo = { name: "take-back-top-up", by, user: amelie, payment, reason: "Undone" } as const;
  assert.ok("refused" in world.execute({ ...undo, id: id() }), "another id could take it back twice");
  assert.equal(world.must({ ...undo, id: undoIdOf(payment) }).balance, 0);
  assert.deepEqual(vatByRate(world), {});
});
