// Tests allowances: credit lent to a box so that it can still charge a user while cut off. An allowance is
// granted to the box where the user is, can be recalled, and is freed when that box is removed.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Allowance,
  allowancePolicies,
  computeAllowanceIncrease,
  outstandingAllowance,
} from "#domain/boxes/offline-allowance.ts";
import { type BoxId, type CommandId, type JobId, userAccount } from "#domain/ids.ts";
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import { type Account, availableCredit, openAccount } from "#domain/money/account.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { toExplainedPaper } from "#domain/printers/unexplained-pages.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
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

const otherBox = "box-2" as BoxId;
const creditAccount = userAccount(amelie);
const account = (world: World): Account => world.get(keys.account(creditAccount)) as Account;
const allowance = (world: World, box = otherBox): Allowance | undefined =>
  world.get(keys.allowance(box, creditAccount)) as Allowance | undefined;

function grant(world: World, amount = 0, box = otherBox): number {
  world.from = box;
  try {
    return world.must({
      name: "grant-allowance",
      by: byBox,
      box,
      account: creditAccount,
      wanted: money(amount),
    }).granted;
  } finally {
    world.from = "box-1" as BoxId;
  }
}

function createCluster(credit = 50_000, limited = true): World {
  const world = createSchool(money(credit), "pull", limited);
  world.must({
    name: "init-box",
    by: byBox,
    box: otherBox,
    boxName: "away",
    incarnation: "i-1",
    currency: "EUR",
  });
  return world;
}

test("a box reserves one euro of a user's credit for outages, more if jobs wait there, and at most a quarter of the balance", () => {
  assert.equal(grant(createCluster()), 10_000);
  assert.equal(grant(createCluster(), 12_000), 12_000);
  assert.equal(grant(createCluster(), 40_000), 12_500);
  assert.equal(grant(createCluster(10_000_000), 900_000), 50_000);
  assert.equal(grant(createCluster(4_000)), 4_000, "nor more than there is");
  assert.equal(grant(createCluster(50_000, false)), 0, "who is unlimited needs none");
});

test("a box that asks twice to reserve a user's credit for outages gets it only once", () => {
  const world = createCluster();
  assert.deepEqual([grant(world), grant(world), grant(world, 12_000)], [10_000, 0, 2_000]);
  assert.equal(availableCredit(account(world)), 38_000);
  assert.deepEqual(world.breaches(), []);
});

test("credit reserved for a box's outages never exceeds the available balance, and its cap includes earlier reservations", async () => {
  const amount = fc.integer({ min: 0, max: 10_000_000 }).map(money);
  await fc.assert(
    fc.property(amount, amount, amount, (free, there, amount) => {
      const granted = computeAllowanceIncrease(
        { ...openAccount(userAccount(amelie), true), balance: free },
        { there, wanted: amount },
      );
      assert.ok(granted >= 0 && granted <= free);
      const max = Math.max(
        allowancePolicies.credit.min,
        Math.min(allowancePolicies.credit.max, Math.round((free + there) / 4)),
      );
      assert.ok(granted === 0 || granted + there <= max);
    }),
  );
});

test("a box cannot reserve credit for outages on behalf of another box", () => {
  const answer = createCluster().execute({
    name: "grant-allowance",
    by: byBox,
    box: otherBox,
    account: creditAccount,
    wanted: money(0),
  });
  assert.deepEqual(answer, { refused: "account-authorization-failed" });
});

test("credit reserved for one box's offline use cannot be spent elsewhere or taken by a balance correction", () => {
  const world = createCluster(10_000);
  grant(world);
  world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(3)) });
  const answer = world.execute({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: "box-1" as BoxId,
  });
  assert.deepEqual(answer, {
    refused: "account-limit-reached",
    with: { missing: 1_500, account: creditAccount, lent: 10_000, spendable: 0 },
  });
  const less = world.execute({
    name: "adjust",
    by: operator,
    id: "c-9" as CommandId,
    user: amelie,
    amount: money(-1),
    reason: "r",
  });
  assert.equal("refused" in less && less.refused, "account-limit-reached");
});

test("a box asked to return the credit that it reserved for outages gets no more until it has done so", () => {
  const world = createCluster(10_000);
  grant(world);
  world.must({ name: "recall-allowance", by: byBox, box: otherBox, account: creditAccount });
  assert.equal(allowance(world)?.recalled, true);
  assert.equal(grant(world), 0);
  const chain = new JournalBuilder(world, otherBox);
  chain.giveBack(10_000);
  chain.drain();
  assert.deepEqual([allowance(world)?.recalled, availableCredit(account(world))], [undefined, 10_000]);
  assert.equal(grant(world), 10_000);
  assert.deepEqual(world.breaches(), []);
});

test("a request that a box return its offline credit is cleared when a running print spends all of that credit", () => {
  const world = createCluster(10_000);
  grant(world);
  const chain = new JournalBuilder(world, otherBox);
  world.must({
    name: "accept-job",
    by: byBox,
    job: { ...jobOf("j1", buildDocumentFacts(20)), spoolBox: otherBox },
  });
  const reservation = chain.reserve("j1");
  chain.drain();
  world.must({ name: "recall-allowance", by: byBox, box: otherBox, account: creditAccount });
  chain.settle(reservation);
  chain.drain();
  assert.deepEqual(
    [outstandingAllowance(allowance(world) as Allowance), allowance(world)?.recalled],
    [0, undefined],
  );
  assert.deepEqual(world.breaches(), []);
});

test("declaring a box dead frees the credit that it reserved, and prints that it reports later are not charged to the user", () => {
  const world = createCluster(20_000);
  grant(world);
  const chain = new JournalBuilder(world, otherBox);
  world.from = otherBox;
  for (const id of ["j1", "j2", "j3"])
    world.must({
      name: "accept-job",
      by: byBox,
      job: { ...jobOf(id, buildDocumentFacts(3)), spoolBox: otherBox },
    });
  const online = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: otherBox,
  }) as ReservationAnswer;
  world.from = "box-1" as BoxId;
  const cut = chain.reserve("j2");
  chain.drain();
  chain.settle(cut);
  chain.settle(chain.reserve("j3"));
  chain.pay("c-late", 3_000);
  const dead = { name: "declare-dead", by: operator, box: otherBox, epoch: 1, reason: "stolen" } as const;
  world.must({ ...dead, reservations: [online.id], accounts: [] });
  world.must({ ...dead, reservations: [cut.id], accounts: [creditAccount] });
  assert.deepEqual(
    [availableCredit(account(world)), account(world).reserved, account(world).allowances],
    [20_000, 0, 0],
  );
  assert.deepEqual(world.breaches(), []);

  assert.deepEqual(chain.drain(), { epoch: 2, drained: 5, head: "box-2-4".replace("4", "5") });
  assert.equal(account(world).balance, 23_000, "late money in is credited");
  assert.equal(availableCredit(account(world)), 23_000, "and free everywhere");
  assert.equal(world.rows.filter((row) => isMoneyRow(row) && row.suspense === "release-over").length, 2);
  assert.equal(world.get(keys.job("j3" as JobId)), undefined, "a printed job no longer waits");
  assert.deepEqual(world.breaches(), []);
  assert.equal(world.rows.filter((row) => row.kind === "audit" && row.act === "box declared dead").length, 1);
});

test("a print that was running at a dead box is listed for review, and does not simply print again", () => {
  const world = createCluster(20_000);
  const job = "j1" as JobId;
  world.from = otherBox;
  world.must({ name: "accept-job", by: byBox, job: jobOf(job, buildDocumentFacts(3)) });
  const { id } = world.must({
    name: "reserve",
    by: asAmelie,
    job,
    printer: hall,
    settler: otherBox,
  }) as ReservationAnswer;
  world.from = "box-1" as BoxId;
  world.must({
    name: "declare-dead",
    by: operator,
    box: otherBox,
    epoch: 1,
    reason: "lost",
    reservations: [id],
    accounts: [],
  });
  const row = world.rows.find((each) => each.kind === "job") ?? assert.fail("the job has not ended");
  assert.partialDeepStrictEqual(row, { review: "printer-lost", charged: 0, expected: 3 });
  assert.partialDeepStrictEqual(toExplainedPaper(row), { sides: 3, booked: "late" });
  assert.partialDeepStrictEqual(world.get(keys.job(row.restJob ?? job)), { rest: { mayComeOut: true } });
  assert.equal(availableCredit(account(world)), 20_000);
  assert.deepEqual(world.breaches(), []);
});

test("a box that returns after being declared dead starts with no credit reserved for outages", () => {
  const world = createCluster(20_000);
  grant(world);
  world.must({
    name: "declare-dead",
    by: operator,
    box: otherBox,
    epoch: 1,
    reason: "lost",
    reservations: [],
    accounts: [],
  });
  assert.equal(account(world).allowances, 10_000, "nobody listed it");
  assert.equal(grant(world), 10_000);
  assert.deepEqual([allowance(world)?.epoch, account(world).allowances], [2, 10_000]);
  const chain = new JournalBuilder(world, otherBox);
  // this entry is written in epoch 1, which was closed above when the box was declared lost
  chain.giveBack(10_000);
  chain.epoch = 2;
  chain.giveBack(4_000);
  chain.drain();
  assert.equal(account(world).allowances, 6_000);
  assert.deepEqual(world.breaches(), []);
});

test("the cluster accepts a box's offline payment with a higher generation number than it knew, and adopts that number", () => {
  const world = createCluster(20_000);
  const chain = new JournalBuilder(world, otherBox);
  chain.epoch = 3;
  chain.pay("c-1", 2_000);
  assert.deepEqual(chain.drain(), { epoch: 3, drained: 1, head: "box-2-1" });
});
