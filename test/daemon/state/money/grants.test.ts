// Tests granted credit, which a user is given instead of paying for it. It is spent before the user's own
// money, expires on its date, and is renewed each period. A refund goes back to the kind of credit (granted
// or own) that paid for the print.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, type JobId, type ReservationId, refundCommandId, userAccount } from "#domain/ids.ts";
import { ownMoney } from "#domain/money/account.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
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

const by = operator;
const paris = { zone: "Europe/Paris" };
const account = userAccount(amelie);

const grant = (world: World, amount: number, next: string): void => {
  const id = `grant-${amount}-${next}` as CommandId;
  world.must({
    name: "grant-credit",
    by,
    id,
    user: amelie,
    amount: money(amount),
    next,
    ...paris,
    reason: "new term",
  });
};

/** Returns Amélie's own money and granted credit. */
function balancesOf(world: World): readonly [own: number, granted: number] {
  const found = world.get(keys.account(account)) as Parameters<typeof ownMoney>[0];
  return [ownMoney(found), found.granted ?? 0];
}

function print(world: World, id: string, sides: number, printedSides = sides): ReservationId {
  acceptTestJob(world, jobOf(id, buildDocumentFacts(sides)));
  const held = world.must({ name: "reserve", by: asAmelie, job: id as JobId, printer: hall, settler: box });
  assert.ok(!isRefusal(held));
  world.must({
    name: "settle",
    by: byBox,
    reservation: held.id,
    evidence: printedEvidence(printedSides, printedSides < sides ? "aborted" : "completed"),
  });
  return held.id;
}

const refund = (world: World, reservation: ReservationId, amount: number): void =>
  void world.must({
    name: "refund",
    by,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: money(amount),
    reason: "streaks",
  });

/**
 * Asserts that the user's amounts in the ledger rows add up to the user's balance, and that the granted
 * amounts in those rows add up to the user's granted credit.
 */
function checkBooks(world: World): void {
  assert.deepEqual(world.breaches(), []);
  const legs = world.rows
    .filter(isMoneyRow)
    .flatMap((row) => row.legs.filter((leg) => leg.account === account));
  const { balance } = world.get(keys.account(account)) as { balance: number };
  assert.equal(
    legs.reduce((sum, { amount }) => sum + amount, 0),
    balance,
  );
  const granted = world.rows.filter(isMoneyRow).reduce((sum, { legs: [leg], grants = [] }) => {
    return sum + Math.sign(leg?.amount ?? 0) * grants.reduce((part, { amount }) => part + amount, 0);
  }, 0);
  assert.equal(granted, balancesOf(world)[1]);
}

test("a charge spends free credit before paid-in credit, and a refund restores paid-in credit first", () => {
  const world = createSchool(money(10_000));
  grant(world, 3_000, "2026-09-01");
  const reservation = print(world, "j1", 10);
  assert.deepEqual(balancesOf(world), [8_000, 0]);
  refund(world, reservation, 4_000);
  assert.deepEqual(balancesOf(world), [10_000, 2_000]);
  checkBooks(world);
});

test("the pages printed before a jam are charged to the user's free credit before the credit that they paid in", () => {
  const world = createSchool(money(10_000));
  grant(world, 3_000, "2026-09-01");
  print(world, "j1", 10, 4);
  assert.deepEqual(balancesOf(world), [10_000, 1_000]);
  checkBooks(world);
});

test("free credit expires but paid-in credit does not, and a refund into expired credit lapses", () => {
  const world = createSchool(money(10_000));
  grant(world, 3_000, "2026-09-01");
  const reservation = print(world, "j1", 4);
  world.now = Date.UTC(2026, 7, 31, 22, 1);
  print(world, "j2", 2);
  assert.deepEqual(balancesOf(world), [9_000, 0]);
  refund(world, reservation, 2_000);
  assert.deepEqual(balancesOf(world), [9_000, 0]);
  checkBooks(world);
});

test("the answer to a request for a refund says how much of it was free credit that has ended", () => {
  const readAnswer = (now: number): string => {
    const world = createSchool(money(10_000));
    grant(world, 3_000, "2026-09-01");
    const reservation = print(world, "j1", 10);
    const request = {
      reservation,
      job: "j1",
      pages: 10,
      printed: 10,
      amount: money(5_000),
      reason: "streaks",
    };
    world.must({ name: "request-refund", by: asAmelie, user: amelie, request });
    world.now = now;
    refund(world, reservation, 5_000);
    const messages = world.get(keys.messages(amelie)) as readonly Message[];
    const answer = messages.find(({ event }) => event === "refunded");
    return messageSentence("en", answer ?? assert.fail("no answer"), "EUR", "Essay");
  };
  assert.doesNotMatch(readAnswer(Date.UTC(2026, 7, 31)), /free credit/);
  assert.match(readAnswer(Date.UTC(2026, 8, 2)), /€0\.50 .*€0\.30\S* of it was free credit that has ended/);
});

test("free credit that expires during a print still pays for that print", () => {
  const world = createSchool(money(10_000));
  grant(world, 3_000, "2026-09-01");
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(4)));
  const held = world.must({ name: "reserve", by: asAmelie, job: "j1" as JobId, printer: hall, settler: box });
  assert.ok(!isRefusal(held));
  world.now = Date.UTC(2026, 8, 2);
  world.must({
    name: "top-up",
    by,
    id: "t-1" as CommandId,
    user: amelie,
    amount: money(100),
    reason: "cash",
  });
  assert.deepEqual(balancesOf(world), [10_100, 2_000]);
  world.must({ name: "settle", by: byBox, reservation: held.id, evidence: printedEvidence(4) });
  assert.deepEqual(balancesOf(world), [10_100, 0]);
  checkBooks(world);
});

test("only credit that a user paid in is paid out, and a user who leaves loses their free credit", () => {
  const world = createSchool(money(10_000));
  grant(world, 3_000, "2026-09-01");
  world.must({
    name: "adjust",
    by,
    id: "a-1" as CommandId,
    user: amelie,
    amount: money(-4_000),
    reason: "paid out",
  });
  assert.deepEqual(balancesOf(world), [6_000, 3_000]);
  world.must({ name: "close-user", by, user: amelie, jobs: [], reason: "left" });
  assert.deepEqual(balancesOf(world), [6_000, 0]);
  checkBooks(world);
});

test("a group's members get their monthly free credit once, and the unspent part expires", () => {
  const world = createSchool(money(0));
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["pupils"] } });
  const plan = { amount: money(2_000), span: "month", ...paris } as const;
  world.must({ name: "set-grant-plan", by, group: "Pupils", plan });
  print(world, "j1", 1);
  print(world, "j2", 1);
  assert.deepEqual(balancesOf(world), [0, 1_000]);
  world.now = Date.UTC(2026, 0, 31, 23, 1);
  print(world, "j3", 3);
  assert.deepEqual(balancesOf(world), [0, 500]);
  world.now = Date.UTC(2026, 0, 31, 22, 0);
  print(world, "j4", 1);
  assert.deepEqual(balancesOf(world), [0, 0], "a clock that is put back gives nothing anew");
  checkBooks(world);
});

test("recurring free credit that is set to accumulate is valid until the school year ends", () => {
  const world = createSchool(money(0));
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["pupils"] } });
  const plan = { amount: money(2_000), span: "month", ...paris, adds: true } as const;
  world.must({ name: "set-grant-plan", by, group: "pupils", plan });
  print(world, "j1", 1);
  world.now = Date.UTC(2026, 1, 15);
  print(world, "j2", 1);
  assert.deepEqual(balancesOf(world), [0, 3_000]);
  world.must({ name: "set-grant-plan", by, group: "pupils" });
  world.now = Date.UTC(2026, 8, 2);
  world.must({
    name: "top-up",
    by,
    id: "t-1" as CommandId,
    user: amelie,
    amount: money(500),
    reason: "cash",
  });
  assert.deepEqual(balancesOf(world), [500, 0]);
  checkBooks(world);
});

test("users who do not print also get their recurring free credit, exactly once", () => {
  const world = createSchool(money(0));
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["pupils"] } });
  const plan = { amount: money(2_000), span: "month", ...paris } as const;
  world.must({ name: "set-grant-plan", by, group: "pupils", plan });
  for (const month of [0, 0, 1, 1, 2]) {
    world.now = Date.UTC(2026, month, 15);
    world.must({ name: "book-grants", by: byBox, users: [amelie] });
  }
  const rows = world.rows.filter(isMoneyRow).map(({ legs: [leg] }) => leg?.amount);
  assert.deepEqual(rows, [2_000, -2_000, 2_000, -2_000, 2_000]);
  checkBooks(world);
});

test("a clock that is known to be ahead does not make own money pay in place of free credit", () => {
  const world = createSchool();
  grant(world, 10_000, "2098-01-01");
  world.skew = Date.UTC(2099, 0, 1) - world.now;
  world.now += world.skew;
  print(world, "j1", 2);
  assert.deepEqual(balancesOf(world), [50_000, 9_000]);
});
