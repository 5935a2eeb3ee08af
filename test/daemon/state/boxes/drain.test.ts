// Tests applying to the cluster's state the journal in which a box noted its actions while it was cut off.
// Every journal entry is applied once, in order, and with the outcome that the box decided at the time. No
// entry is refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Lock } from "#domain/access/sign-in-lockout.ts";
import { type Allowance, outstandingAllowance } from "#domain/boxes/offline-allowance.ts";
import {
  type BoxId,
  type CommandId,
  type JobId,
  type PriceName,
  reservationId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { Reservation, ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import { type Account, availableCredit } from "#domain/money/account.ts";
import { isMoneyRow, type JobRow, type MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { PlainAct } from "#state/decide/command-table.ts";
import type { JournaledCommand, JournalFact } from "#state/journal.ts";
import { keys } from "#state/storage/keys.ts";
import { listSuspenseAlarms } from "../money/suspense-rows.ts";
import {
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
} from "../school.ts";
import type { World } from "../world.ts";
import { JournalBuilder } from "./journal-builder.ts";

const cutOffBox = "box-2" as BoxId;
const creditAccount = userAccount(amelie);
const account = (world: World): Account => world.get(keys.account(creditAccount)) as Account;
const allowance = (world: World): Allowance =>
  world.get(keys.allowance(cutOffBox, creditAccount)) as Allowance;

/**
 * Sets up Amélie with five euros, and a box that is about to be cut off. The box has a three-page job, and
 * has borrowed `amount` of her credit for offline use.
 */
function setUpCutOffBox(amount = 10_000): { world: World; chain: JournalBuilder } {
  const world = createSchool();
  world.must({
    name: "init-box",
    by: byBox,
    box: cutOffBox,
    boxName: "away",
    incarnation: "i-1",
    currency: "EUR",
  });
  world.from = cutOffBox;
  if (amount > 0)
    world.must({
      name: "grant-allowance",
      by: byBox,
      box: cutOffBox,
      account: creditAccount,
      wanted: money(amount),
    });
  world.must({
    name: "accept-job",
    by: byBox,
    job: { ...jobOf("j1", buildDocumentFacts(3)), spoolBox: cutOffBox },
  });
  world.from = "box-1" as BoxId;
  return { world, chain: new JournalBuilder(world, cutOffBox) };
}

const assertNoBreaches = (world: World): void => assert.deepEqual(world.breaches(), []);
// skip the initial top-up
const moneyRows = (world: World): MoneyRow[] => world.rows.filter(isMoneyRow).slice(1);
const jobRows = (world: World): JobRow[] => world.rows.filter((row) => row.kind === "job");

test("an offline print is charged the price agreed at the time, even if prices rise before the box reconnects", () => {
  const { world, chain } = setUpCutOffBox();
  const reservation = chain.reserve("j1");
  chain.settle(reservation);
  const before = availableCredit(account(world));
  // Change the prices, which must not affect a price that was already agreed.
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(9999), sizes: {} },
  });
  assert.deepEqual(chain.drain(), { epoch: 1, drained: 2, head: "box-2-2" });
  assert.equal(account(world).balance, 48_500);
  assert.equal(availableCredit(account(world)), before, "what is free elsewhere never moved");
  assert.deepEqual([allowance(world).granted, allowance(world).spent], [10_000, 1_500]);
  assert.equal(jobRows(world)[0]?.reservation, reservation.id);
  assertNoBreaches(world);
});

test("an offline print by a user who was removed meanwhile goes to the suspense account", () => {
  const { world, chain } = setUpCutOffBox(0);
  chain.settle(chain.reserve("j1", { allowance: false }));
  for (const key of [
    keys.user(amelie),
    keys.login("local", "amelie"),
    keys.account(creditAccount),
    keys.job("j1" as JobId),
  ])
    world.records.delete(key);
  assert.deepEqual(chain.drain(), { epoch: 1, drained: 2, head: "box-2-2" });
  assert.deepEqual(
    moneyRows(world).map(({ suspense }) => suspense),
    ["release-over"],
  );
  assert.deepEqual([...world.scan("/q/reservation/")], []);
});

test("an offline print synced 40 days later is recorded with the discount, VAT rate and date of when it was printed", () => {
  const { world, chain } = setUpCutOffBox();
  const price = (permille: number, vat: number) =>
    world.must({
      name: "set-price",
      by: operator,
      profile: { name: "default" as PriceName, groups: { staff: permille }, vat },
    });
  price(500, 200);
  world.must({ name: "change-user", by: operator, user: amelie, change: { groups: ["staff"] } });
  chain.settle(chain.reserve("j1"));
  price(1_000, 55);
  const at = world.now;
  world.now += 40 * 24 * 3_600_000;
  chain.drain();
  const [charge] = moneyRows(world);
  assert.deepEqual(
    [charge?.legs[0]?.amount, charge?.vat, (charge?.at ?? 0) <= at],
    [-750, { permille: 200, net: 625, amount: 125 }, true],
  );
});

test("a box's offline transactions that reach the cluster twice, late or with gaps are each recorded once", () => {
  const { world, chain } = setUpCutOffBox();
  chain.settle(chain.reserve("j1"));
  chain.pay("c-1", 2_000);
  chain.giveBack(500);
  const [first, second, third, fourth] = chain.entries;
  assert.ok(first && second && third && fourth);
  assert.deepEqual(
    chain.drain([first, third]),
    { epoch: 1, drained: 1, head: "box-2-1" },
    "one between was lost",
  );
  chain.drain([first, second]);
  chain.drain([second, third]);
  chain.drain([first, second]);
  chain.drain([third, fourth]);
  chain.drain();
  assert.deepEqual(
    moneyRows(world).map(({ kind, legs }) => [kind, legs[0]?.amount]),
    [
      ["charge", -1_500],
      ["top-up", 2_000],
    ],
  );
  assert.deepEqual(world.get(keys.epoch(cutOffBox)), { epoch: 1, drained: 4, head: "box-2-4" });
  assertNoBreaches(world);
});

test("a box's offline transaction log that contradicts the cluster's recorded history is refused entirely", () => {
  const { world, chain } = setUpCutOffBox();
  chain.pay("c-1", 2_000);
  chain.drain();
  const copy = new JournalBuilder(world, cutOffBox);
  copy.pay("c-2", 3_000);
  copy.pay("c-3", 3_000);
  const forked = copy.entries.map((entry) => ({
    ...entry,
    hash: `copy-${entry.sequence}`,
    after: entry.sequence === 1 ? "" : "copy-1",
  }));
  assert.deepEqual(copy.drain(forked), { refused: "journal-forked" });
  assert.deepEqual(copy.drain(forked.slice(1)), { refused: "journal-forked" });
  assert.equal(account(world).balance, 52_000);
});

test("a box cannot submit another box's offline transaction log", () => {
  const { world, chain } = setUpCutOffBox();
  chain.pay("c-1", 2_000);
  const answer = world.execute({ name: "drain", by: byBox, box: cutOffBox, entries: chain.entries });
  assert.deepEqual(answer, { refused: "account-authorization-failed" });
});

test("a top-up made at an offline box can be spent only there, until that box hands the unspent credit to the cluster", () => {
  const { world, chain } = setUpCutOffBox(0);
  chain.pay("c-1", 2_000);
  chain.drain();
  assert.deepEqual([account(world).balance, availableCredit(account(world))], [52_000, 50_000]);
  chain.settle(chain.reserve("j1"));
  chain.giveBack(500);
  chain.drain();
  assert.deepEqual(
    [account(world).balance, availableCredit(account(world)), outstandingAllowance(allowance(world))],
    [50_500, 50_500, 0],
  );
  assertNoBreaches(world);
});

test("a payment in a box's offline transaction log is not credited again if the cluster had already recorded it", () => {
  const { world, chain } = setUpCutOffBox();
  const payment = {
    name: "top-up",
    by: operator,
    id: "c-1" as CommandId,
    user: amelie,
    amount: money(2_000),
    reason: "cash",
  } as const;
  world.must(payment);
  chain.pay("c-1", 2_000, { here: false });
  chain.pay("c-2", 1_000);
  chain.drain();
  assert.equal(account(world).balance, 53_000);
  assert.deepEqual(world.execute({ ...payment, id: "c-2" as CommandId, amount: money(1_000) }), {
    balance: 53_000,
  });
  assert.equal(account(world).balance, 53_000);
  assertNoBreaches(world);
});

test("if a box prints offline after its request to reserve credit went unanswered, syncing cancels that reservation", () => {
  for (const wasCommitted of [true, false]) {
    const { world, chain } = setUpCutOffBox();
    const command = {
      name: "reserve",
      by: asAmelie,
      job: "j1" as JobId,
      printer: hall,
      ticket: plainTicket,
      settler: cutOffBox,
      attempt: 1,
    } as const;
    const reservation = chain.reserve("j1");
    world.from = cutOffBox;
    if (wasCommitted) world.must(command);
    chain.drain();
    assert.equal(world.get(keys.resolve(reservationId("j1" as JobId, cutOffBox, 1, 1))), "voided");
    assert.equal(account(world).reserved, 0);
    assertNoBreaches(world);
    chain.void(reservation);
    chain.drain();
    assert.deepEqual(
      world.execute(command),
      { refused: "job-not-possible" },
      "and one that comes late commits nothing",
    );
    assertNoBreaches(world);
  }
});

test("syncing a job printed offline charges it once, and frees credit that the cluster had also reserved for that job", () => {
  const { world, chain } = setUpCutOffBox();
  chain.settle(chain.reserve("j1"));
  const elsewhere = world.from;
  world.from = cutOffBox;
  const other = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: cutOffBox,
  }) as ReservationAnswer;
  world.from = elsewhere;
  chain.drain();
  assert.equal(world.get(keys.reservation(other.id)), undefined);
  assert.deepEqual([account(world).reserved, account(world).balance], [0, 48_500]);
  assertNoBreaches(world);
});

test("a charge in a box's offline transaction log is not debited again if the cluster had already recorded it", () => {
  const { world, chain } = setUpCutOffBox();
  world.from = cutOffBox;
  const made = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: cutOffBox,
  }) as ReservationAnswer;
  const reservation = world.get(keys.reservation(made.id)) as Reservation;
  chain.settle(reservation);
  const fact = chain.entries[0]?.fact as Extract<JournalFact, { kind: "settled" }>;
  world.must(fact.command);
  chain.drain();
  assert.equal(moneyRows(world).length, 1);
  assert.deepEqual(listSuspenseAlarms(world.rows), []);
  assertNoBreaches(world);
});

test("a job printed offline is charged even if it was deleted elsewhere meanwhile", () => {
  const { world, chain } = setUpCutOffBox();
  const reservation = chain.reserve("j1");
  world.must({ name: "cancel-job", by: operator, job: "j1" as JobId, reason: "unwanted" });
  chain.drain();
  assertNoBreaches(world);
  chain.settle(reservation);
  chain.drain();
  assert.deepEqual([account(world).balance, allowance(world).spent], [48_500, 1_500]);
  assert.deepEqual(listSuspenseAlarms(world.rows), []);
  assertNoBreaches(world);
});

test("an offline top-up for a removed user goes to the suspense account", () => {
  const { world, chain } = setUpCutOffBox();
  chain.pay("c-1", 2_000, { user: "u-nobody" as UserId });
  chain.drain();
  assert.deepEqual(
    moneyRows(world)[0]?.legs.map((leg) => [leg.account, leg.amount]),
    [
      ["suspense", 2_000],
      ["cash", -2_000],
    ],
  );
  assertNoBreaches(world);
});

test("a user given a credit limit after printing offline pays what they have, and the rest goes to the suspense account", () => {
  const world = createSchool(money(1_000), "pull", false);
  const chain = new JournalBuilder(world, "box-1" as BoxId);
  world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(3)) });
  chain.settle(chain.reserve("j1", { allowance: false }));
  world.must({ name: "change-user", by: operator, user: amelie, change: { limited: true } });
  chain.drain();
  assert.deepEqual([account(world).balance, account(world).reserved], [0, 0]);
  assert.deepEqual(
    world.rows
      .filter(isMoneyRow)
      .at(-1)
      ?.legs.map((leg) => [leg.account, leg.amount]),
    [
      [creditAccount, -1_000],
      ["suspense", -500],
      ["revenue", 1_500],
    ],
  );
  assertNoBreaches(world);
});

test("an offline overdraft becomes a debt, which the next top-up pays first", () => {
  const world = createSchool(money(1_000));
  world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(3)) });
  const chain = new JournalBuilder(world, "box-1" as BoxId);
  world.must({
    name: "grant-allowance",
    by: byBox,
    box: chain.box,
    account: creditAccount,
    wanted: money(1_500),
  });
  chain.settle(chain.reserve("j1", { owed: money(500) }));
  chain.drain();
  assert.deepEqual([account(world).balance, account(world).owed], [-500, 500]);
  assertNoBreaches(world);
  const pay = (id: string, amount: number): void =>
    void world.must({
      name: "top-up",
      by: operator,
      id: id as CommandId,
      user: amelie,
      amount: money(amount),
      reason: "cash",
    });
  pay("c-1", 300);
  assert.equal(account(world).owed, 200);
  assertNoBreaches(world);
  pay("c-2", 300);
  assert.equal(account(world).owed, undefined);
  assertNoBreaches(world);
});

test("if a restore loses the credit reserved for an offline box, its prints are paid from the user's current balance", () => {
  const { world, chain } = setUpCutOffBox();
  chain.settle(chain.reserve("j1"));
  world.records.delete(keys.allowance(cutOffBox, creditAccount));
  world.records.set(keys.account(creditAccount), {
    value: { ...account(world), allowances: money(0) },
    revision: 1,
  });
  chain.drain();
  assert.equal(account(world).balance, 48_500);
  assert.equal(allowance(world).spent, 1_500, "the box's counters stand here as they stand there");
  assertNoBreaches(world);
});

test("syncing applies a box's offline job changes and failed sign-ins, skipping changes to jobs that no longer exist", () => {
  const { world, chain } = setUpCutOffBox();
  const act = (command: unknown): void =>
    void chain.write({ kind: "act", command: command as JournaledCommand<PlainAct> });
  act({ name: "accept-job", by: byBox, job: { ...jobOf("j2", buildDocumentFacts(1)), spoolBox: cutOffBox } });
  act({ name: "change-job", by: asAmelie, job: "j2", title: "changed" });
  act({ name: "change-job", by: asAmelie, job: "gone", title: "changed" });
  act({ name: "cancel-job", by: asAmelie, job: "j2", reason: "unwanted" });
  act({ name: "accept-job", by: byBox, job: { ...jobOf("j2", buildDocumentFacts(1)), spoolBox: cutOffBox } });
  act({
    name: "count-wrong-try",
    by: byBox,
    subjects: [{ subject: "user.x", limit: { most: 5, withinMs: 60_000 } }],
  });
  assert.equal(isRefusal(chain.drain()), false);
  assert.equal(world.get(keys.job("j2" as JobId)), undefined, "and one that has ended does not come back");
  assert.deepEqual(world.get(keys.lock("user.x")), { subject: "user.x", tries: [world.now] });
  assertNoBreaches(world);
});

test("sign-in attempts replayed from an offline box do not clear newer failed attempts", () => {
  const { world, chain } = setUpCutOffBox();
  const limit = { most: 2, withinMs: 60_000 };
  const wrongTry = (subject: string) =>
    ({ name: "count-wrong-try", by: byBox, subjects: [{ subject, limit }] }) as const;
  const start = world.now;
  world.must(wrongTry("user.forgiven"));
  for (const subject of ["user.old", "user.over"]) chain.write({ kind: "act", command: wrongTry(subject) });
  world.now = start + 50_000;
  chain.write({ kind: "act", command: { name: "forgive-tries", by: byBox, subject: "user.forgiven" } });
  chain.write({ kind: "act", command: wrongTry("user.recent") });
  world.now = start + 55_000;
  world.must(wrongTry("user.forgiven"));
  world.now = start + 70_000;
  for (const subject of ["user.old", "user.old", "user.recent"]) world.must(wrongTry(subject));
  chain.drain();
  const secondsOf = (subject: string) =>
    (world.get(keys.lock(subject)) as Lock | undefined)?.tries.map((at) => (at - start) / 1000);
  assert.deepEqual(["user.old", "user.over", "user.recent", "user.forgiven"].map(secondsOf), [
    [70, 70],
    undefined,
    [50, 70],
    [55],
  ]);
});

test("an offline transaction logged by a newer version blocks syncing until the receiving box is upgraded", () => {
  const { chain } = setUpCutOffBox();
  chain.pay("c-1", 2_000);
  chain.write({ kind: "of-the-future" as string } as JournalFact);
  chain.pay("c-2", 2_000);
  assert.deepEqual(chain.drain(), { epoch: 1, drained: 1, head: "box-2-1" });
});

test("an offline transaction that the cluster cannot apply is reported and does not block later ones", () => {
  const { world, chain } = setUpCutOffBox();
  chain.write({ kind: "returned", account: creditAccount, amount: 0.5 as Money });
  chain.pay("c-2", 2_000);
  assert.deepEqual(chain.drain(), { epoch: 1, drained: 2, head: "box-2-2" });
  assert.equal(account(world).balance, 52_000);
  assert.match(JSON.stringify(world.rows), /entry 1 of box-2 \(returned\)/);
  assertNoBreaches(world);
});
