// Tests which commands an observer (a box that does not vote in the cluster) is allowed to send, given that
// such a box could be stolen. Each command is in one of three groups: the box can send it on its own, only
// with a user's browser session, or never.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Actor } from "#domain/access/actor.ts";
import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { type BoxId, type CommandId, type ReservationId, type UserId, userAccount } from "#domain/ids.ts";
import type { Settlement } from "#domain/jobs/charges/final-charge.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, CommandName } from "#state/commands.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import type { DrainPosition } from "#state/journal.ts";
import { JournalBuilder } from "../boxes/journal-builder.ts";
import { listSuspenseAlarms, suspenseBalanceOf } from "../money/suspense-rows.ts";
import {
  amelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  jobOf,
  operator,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";
import { ann, otherBox, samples } from "./authority-samples.ts";

/**
 * Builds a state with a voter and an observer. Ann is the administrator, and she and Amélie are signed in at
 * the voter.
 */
function createCluster(): World {
  const world = createSchool();
  const by = { kind: "operator", name: "cli" } as const;
  world.must({ name: "report-box", by, box, role: "voter" });
  world.must({ name: "claim-box", by, user: ann, login: "ann", displayName: "Ann", password: "hash" });
  for (const [user, hash] of [
    [ann, "of-ann"],
    [amelie, "of-amelie"],
  ] as const)
    world.must({ name: "open-session", by, user, hash, address: "", agent: "", ownDevice: true });
  world.must({ name: "add-join-token", by, hash: "secret" });
  const facts = {
    boxName: "away",
    fingerprint: "f",
    serial: "2",
    addresses: [],
    version: "1",
    level: ownFeatureLevel,
  };
  world.must({ name: "join-box", by, hash: "secret", box: otherBox, ...facts });
  return world;
}

interface Origin {
  readonly from: BoxId;
  readonly session?: string;
  readonly login?: string;
}

/** Tells whether the box had the authority for the command. Other refusals of the sample are ignored. */
function isAuthorized(name: CommandName, { from, session, login = "ann" }: Origin): boolean {
  const world = createCluster();
  world.from = from;
  world.session = session;
  const by = { kind: "operator", name: login } as const;
  const outcome = world.execute({ name, by, id: "c-1" as CommandId, ...samples[name][1] } as Command);
  return !isRefusal(outcome) || (outcome.refused !== "browser-needed" && outcome.refused !== "box-observes");
}

test("a session at an observer proves the id that it claims, and never that a program acts", () => {
  const world = createCluster();
  world.must({ name: "change-user", by: operator, user: ann, change: { login: "cli" } });
  world.from = otherBox;
  world.session = "of-ann";
  const isProven = (by: Actor): boolean =>
    !isRefusal(world.execute({ name: "change-user", by, user: amelie, change: { name: "Amy" } }));
  assert.deepEqual([{ ...operator, user: ann }, { ...operator, user: amelie }, operator].map(isProven), [
    true,
    false,
    false,
  ]);
});

test("a voting box may send the cluster any command, a non-voting box only its own reports or a signed-in user's actions", () => {
  for (const name of Object.keys(samples) as CommandName[]) {
    const [may] = samples[name];
    assert.ok(isAuthorized(name, { from: box }), `${name}, at a box that decides`);
    const there = {
      alone: isAuthorized(name, { from: otherBox }),
      amelie: isAuthorized(name, { from: otherBox, session: "of-amelie", login: "amelie" }),
      ann: isAuthorized(name, { from: otherBox, session: "of-ann" }),
    };
    const allowed = {
      alone: may === "the box",
      amelie: may === "the box" || may === "the person",
      ann: may !== "nobody there",
    };
    assert.deepEqual(there, allowed, `${name} is for ${may}`);
  }
});

test("the cluster refuses a session from a non-voting box if it is another user's, expired, or created by that box itself", () => {
  assert.ok(
    !isAuthorized("top-up", { from: otherBox, session: "of-ann", login: "amelie" }),
    "under another's name",
  );
  assert.ok(!isAuthorized("top-up", { from: otherBox, session: "of-nobody" }));
  const world = createCluster();
  world.from = otherBox;
  const asAnn = { kind: "operator", name: "ann" } as const;
  const topUp = {
    name: "top-up",
    by: asAnn,
    id: "c-1" as CommandId,
    user: amelie,
    amount: money(100),
    reason: "cash",
  } as const;
  world.must({ name: "open-session", by: asAnn, user: ann, hash: "forged", address: "", agent: "" });
  world.session = "forged";
  assert.deepEqual(world.execute(topUp), { refused: "browser-needed", with: { openedAlone: 1 } });
  world.session = "of-amelie";
  const asAmelie = { kind: "user", name: "amelie" } as const;
  assert.deepEqual(
    world.execute({ name: "change-user", by: asAmelie, user: ann, change: { password: "x" } }),
    {
      refused: "browser-needed",
    },
  );
  assert.deepEqual(
    world.execute({ name: "change-user", by: asAmelie, user: amelie, change: { roles: ["administrator"] } }),
    {
      refused: "browser-needed",
    },
  );
  world.session = "of-ann";
  world.must(topUp);
  world.now += 13 * 60 * 60_000;
  assert.deepEqual(
    world.execute({ ...topUp, id: "c-2" as CommandId }),
    { refused: "browser-needed" },
    "a browser left alone",
  );
});

test("at a non-voting box a signed-in cashier can add credit and nothing else", () => {
  const world = createCluster();
  const by = { kind: "operator", name: "cli" } as const;
  const user = "u-carl" as UserId;
  world.must({ name: "add-user", by, user, login: "carl", displayName: "Carl", limited: true });
  world.must({ name: "change-user", by, user, change: { roles: ["cashier"] } });
  world.must({ name: "open-session", by, user, hash: "of-carl", address: "", agent: "" });
  world.from = otherBox;
  const asCarl = { kind: "operator", name: "carl" } as const;
  const credit = { by: asCarl, user: amelie, amount: money(100), reason: "cash" } as const;
  assert.deepEqual(world.execute({ name: "top-up", id: "c-1" as CommandId, ...credit }), {
    refused: "browser-needed",
  });
  world.session = "of-carl";
  world.must({ name: "top-up", id: "c-2" as CommandId, ...credit });
  assert.deepEqual(world.execute({ name: "adjust", id: "c-3" as CommandId, ...credit }), {
    refused: "account-authorization-failed",
  });
});

test("each non-voting box has its own daily limit on payments", () => {
  const world = createCluster();
  const by = { kind: "operator", name: "ann" } as const;
  let n = 0;
  const pay = (amount: number) =>
    world.execute({
      name: "top-up",
      by,
      id: `c-${n++}` as CommandId,
      user: amelie,
      amount: money(amount),
      reason: "cash",
    });
  assert.ok(!isRefusal(pay(2 * dailyTakingsLimit)), "the first box decides");
  world.from = otherBox;
  world.session = "of-ann";
  assert.ok(!isRefusal(pay(dailyTakingsLimit - 100)));
  assert.deepEqual(pay(101), { refused: "box-takes-no-more", with: { most: dailyTakingsLimit, left: 100 } });
  assert.ok(!isRefusal(pay(100)));
  const gift = {
    name: "adjust",
    by,
    id: "c-gift" as CommandId,
    user: amelie,
    amount: money(1),
    reason: "error",
  } as const;
  assert.equal((world.execute(gift) as { refused?: string }).refused, "box-takes-no-more");
  assert.ok(
    !isRefusal(world.execute({ ...gift, amount: money(-1) })),
    "what goes out is bounded by what is there",
  );
  world.now += 6 * 60 * 60_000;
  assert.ok(!isRefusal(pay(dailyTakingsLimit / 4)), "a quarter of a day later");
  assert.ok(isRefusal(pay(1)));
  assert.deepEqual(world.breaches(), []);
});

test("a box's offline top-ups beyond seven times its daily limit go to the suspense account instead of the user", () => {
  const world = createCluster();
  const chain = new JournalBuilder(world, otherBox);
  const balance = (): number => (world.get(`/q/account/user.${amelie}`) as { balance: number }).balance;
  const before = balance();
  for (let day = 0; day < 8; day++) chain.pay(`c-${day}`, dailyTakingsLimit);
  chain.drain();
  assert.equal(balance() - before, 7 * dailyTakingsLimit);
  const last = world.rows.filter(isMoneyRow).at(-1);
  assert.deepEqual([last?.suspense, last?.login, last?.legs.length], ["box-takes-no-more", "amelie", 2]);
  assert.deepEqual(
    [listSuspenseAlarms(world.rows), suspenseBalanceOf(world.rows)],
    [["box-takes-no-more"], dailyTakingsLimit],
  );
  chain.drain();
  assert.equal(balance() - before, 7 * dailyTakingsLimit, "told again it is the same");
  assert.deepEqual(world.breaches(), []);
});

test("a negative amount in a forged offline transaction log creates no money and is reported", () => {
  const world = createCluster();
  const account = (): unknown => world.get(`/q/account/user.${amelie}`);
  world.from = otherBox;
  world.must({
    name: "grant-allowance",
    by: byBox,
    box: otherBox,
    account: userAccount(amelie),
    wanted: money(10_000),
  });
  world.must({
    name: "accept-job",
    by: byBox,
    job: { ...jobOf("j1", buildDocumentFacts(3)), spoolBox: otherBox },
  });
  world.from = box;
  const chain = new JournalBuilder(world, otherBox);
  const reservation = chain.reserve("j1");
  chain.drain();
  const before = account();
  const less = money(-1_000_000);
  chain.pay("c-1", less);
  chain.giveBack(less);
  const forged: Partial<Settlement> = {
    evidence: printedEvidence(3),
    lines: [],
    charges: [{ account: userAccount(amelie), amount: less }],
  };
  const command = {
    name: "settle",
    by: byBox,
    reservation: reservation.id,
    evidence: printedEvidence(3),
  } as const;
  chain.write({
    kind: "settled",
    command,
    settlement: forged as Settlement,
    of: { job: reservation.job, by: byBox },
  });
  const [hold = assert.fail()] = reservation.holds;
  const holds = [{ ...hold, amount: less }];
  chain.write({
    kind: "reserved",
    command: {} as Command<"reserve">,
    reservation: { ...reservation, id: "other" as ReservationId, holds },
    instead: "none" as ReservationId,
  });
  assert.equal((chain.drain() as DrainPosition).drained, 5, "none holds up what is behind it");
  assert.deepEqual(account(), before);
  assert.equal(listSuspenseAlarms(world.rows).length, 4);
  assert.deepEqual(world.breaches(), []);
});

test("an API key at a non-voting box cannot escape its scopes by posing as a box or a user", () => {
  const world = createCluster();
  const key = { name: "intranet", hash: "of-key", scopes: ["people"] } as const;
  world.must({ name: "add-api-key", by: { kind: "operator", name: "cli" }, key });
  world.from = otherBox;
  world.session = key.hash;
  const refusals = (["box", "user", "operator"] as const).map((kind) => {
    const by = { kind, name: "key:intranet" };
    return world.execute({ name: "change-user", by, user: amelie, change: { roles: ["administrator"] } });
  });
  assert.deepEqual(refusals, [
    { refused: "browser-needed" },
    { refused: "browser-needed" },
    { refused: "account-authorization-failed" },
  ]);
});
