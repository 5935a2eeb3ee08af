// Tests the account that a sender types in a print dialog: how it is found, and when the job waits.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, SourceName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { noActivity } from "#domain/people/organisational-unit.ts";
import { isRefusal } from "#domain/refusal.ts";
import { answerQuery } from "#state/queries.ts";
import { Rehearsal } from "#state/release/release-explanation.ts";
import { keys } from "#state/storage/keys.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { amelie, asAmelie, byBox, createSchool, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";
import { lastJobRow, letters, setBudget, setPayer, theatre } from "./budget-fixtures.ts";
import { changeAmelie, print, release, sendJob, settle, tryRelease } from "./counted-jobs.ts";

const accounts = [
  { name: "Physics", title: "Labo électricité", code: "4711" },
  { name: "Choir", title: "Music", code: "4712" },
  { name: "Band", title: "Music", code: "4713" },
  { name: "Trip", title: "Rome", code: "4714", closed: true },
  { name: "Board", title: "Dismissals", code: "4715" },
];

function createWorld(activities = ["Physics", "Choir", "Band", "Trip"]): World {
  const world = createSchool();
  changeAmelie(world, { activities });
  for (const { code, ...unit } of accounts) {
    const owner = { kind: "activity", name: unit.name } as const;
    world.must({ name: "set-budget", by: operator, owner, change: { code, pays: true, unlimited: true } });
    world.must({ name: "set-unit", by: operator, unit: { ...owner, ...unit } });
  }
  return world;
}

test("an account is found by name, code or title, whatever its capitals, accents and spaces", () => {
  for (const world of [createWorld(), createWorld(["*"])])
    for (const activity of ["Physics", " physics", "activity:Physics", "4711", "labo  ELECTRICITE"]) {
      print(world, 1, 0, { activity });
      assert.partialDeepStrictEqual(lastJobRow(world), { purse: "activity:Physics", activity: "Physics" });
    }
});

test("a title that two accounts share means the one that the sender has", () => {
  const world = createWorld(["Physics", "Band"]);
  print(world, 1, 0, { activity: "Music" });
  assert.equal(lastJobRow(world)?.purse, "activity:Band");
});

for (const [activity, sentence] of [
  ["Physcis", /“Physcis” is unknown/],
  ["4715", /“4715” is unknown/],
  ["Music", /several accounts/],
  ["Trip", /“Trip” is closed/],
  ["4714", /“4714” is closed/],
] as const)
  test(`a job with the account ${activity} waits until its owner chooses who pays`, () => {
    const world = createWorld();
    const job = sendJob(world, 1, 0, { activity });
    const refusal = tryRelease(world, job);
    assert.ok(isRefusal(refusal));
    assert.match(refusalSentence("en", refusal, "EUR"), sentence);
    const held = world.reader.get(keys.job(job));
    assert.ok(held);
    for (const isAlone of [false, true]) {
      const [explained] = new Rehearsal({ ...world.reader, isAlone }, "verdict").explain(held, held.ticket, [
        hall,
      ]);
      assert.deepEqual(explained?.refusal, refusal);
    }
    world.must({ name: "change-job", by: asAmelie, job, purse: "credit" });
    settle(world, release(world, job), 1);
    assert.deepEqual([lastJobRow(world)?.charged, lastJobRow(world)?.purse], [500, undefined]);
  });

test("somebody who was removed from an activity's budget does not pay for it unasked", () => {
  const world = createWorld();
  const owner = { kind: "activity", name: "Physics" } as const;
  world.must({ name: "set-budget-member", by: operator, owner, member: amelie, isMember: false });
  const job = sendJob(world, 1, 0, { activity: "Physics" });
  assert.partialDeepStrictEqual(tryRelease(world, job), { refused: "purse-not-allowed" });
});

test("a tracked queue holds a job with an unknown account if its sender's credit would pay", () => {
  const world = createSchool(money(50_000), "tracked");
  const sender = { user: amelie, strength: "proven", named: "amelie", address: "192.0.2.1" } as const;
  const job = sendJob(world, 1, 0, { activity: "4711", sender });
  assert.partialDeepStrictEqual(tryRelease(world, job), { refused: "purse-not-allowed" });
});

test("a tracked queue also holds the job of somebody who was removed from the budget that they typed", () => {
  const world = createSchool(money(50_000), "tracked");
  const owner = { kind: "activity", name: "Physics" } as const;
  changeAmelie(world, { activities: ["Physics"] });
  world.must({ name: "set-budget", by: operator, owner, change: { pays: true, unlimited: true } });
  world.must({ name: "set-budget-member", by: operator, owner, member: amelie, isMember: false });
  const sender = { user: amelie, strength: "proven", named: "amelie", address: "192.0.2.1" } as const;
  const job = sendJob(world, 1, 0, { activity: "Physics", sender });
  assert.partialDeepStrictEqual(tryRelease(world, job), { refused: "purse-not-allowed" });
  world.must({ name: "change-job", by: asAmelie, job, purse: "credit" });
  release(world, job);
});

test("a word for the own credit keeps its meaning in a department of that name without a budget", () => {
  const world = createSchool();
  changeAmelie(world, { department: "Personnel" });
  const owner = { kind: "user", name: amelie } as const;
  world.must({ name: "set-payer", by: operator, owner, setting: { pays: "establishment" } });
  print(world, 1, 0, { activity: "personnel" });
  assert.deepEqual([lastJobRow(world)?.charged, lastJobRow(world)?.purse], [500, undefined]);
});

/** The establishment pays for Amélie, who may also choose her credit or the budget of her department. */
function createFirm(activities: string[]): World {
  const world = createSchool();
  changeAmelie(world, { department: letters.name, activities, asksActivity: true });
  setBudget(world, letters, { unlimited: true });
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  return world;
}

const answer = (world: World, job: JobId, activity: string): void =>
  void world.must({ name: "change-job", by: asAmelie, job, activity });

/** Prints a job, and returns who paid and for which activity. */
function printJob(world: World, job: JobId): unknown {
  settle(world, release(world, job), 1);
  return [lastJobRow(world)?.purse ?? "credit", lastJobRow(world)?.activity];
}

for (const [purse, named] of [
  ["credit", { activity: "personal" }],
  ["credit", { purse: "credit" }],
  ["department:Lettres", { activity: "Lettres" }],
  ["department:Lettres", { purse: "department:Lettres" }],
] as const) {
  const payer = `${purse}, ${"purse" in named ? "chosen on a screen" : "typed in a print dialog"},`;

  test(`${payer} still pays after the activity is answered and changed`, () => {
    for (const answers of [["choir"], ["chess", "choir"], ["mistyped", "choir"]]) {
      const world = createFirm(["choir", "chess"]);
      const job = sendJob(world, 1, 0, named);
      assert.partialDeepStrictEqual(tryRelease(world, job), { refused: "activity-needed" });
      for (const activity of answers) answer(world, job, activity);
      assert.deepEqual(printJob(world, job), [purse, "choir"]);
    }
  });

  test(`${payer} still pays after the answer "no activity"`, () => {
    const world = createFirm([]);
    setBudget(world, theatre, { unlimited: true });
    world.must({ name: "set-budget-member", by: operator, owner: theatre, member: amelie, isMember: true });
    const job = sendJob(world, 1, 0, named);
    answer(world, job, noActivity);
    assert.deepEqual(printJob(world, job), [purse, undefined]);
  });

  test(`${payer} still pays after a print that did not start`, () => {
    const world = createFirm(["choir"]);
    const job = sendJob(world, 1, 0, named);
    world.must({ name: "void", by: byBox, reservation: release(world, job), job, reason: "printer off" });
    assert.deepEqual(printJob(world, job), [purse, "choir"]);
  });
}

test("a typed payer gives way to another payer, whether that is chosen or typed", () => {
  const world = createFirm(["choir"]);
  const chosen = sendJob(world, 1, 0, { activity: "personal" });
  world.must({ name: "change-job", by: asAmelie, job: chosen, activity: "choir", purse: "establishment" });
  assert.deepEqual(printJob(world, chosen), ["establishment", "choir"]);
  const typed = sendJob(world, 1, 0, { activity: "Lettres" });
  answer(world, typed, "personal");
  assert.deepEqual(printJob(world, typed), ["credit", "choir"]);
});

test("an activity replaces the typed budget of another activity, and a payer that the sender may not use", () => {
  const world = createWorld();
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment", forbidsCredit: true });
  for (const activity of ["4711", "personal"]) {
    const job = sendJob(world, 1, 0, { activity });
    answer(world, job, "Choir");
    assert.deepEqual(printJob(world, job), ["activity:Choir", "Choir"]);
  }
});

/** Choir and Band have each other's name as their code. */
function createSwapped(activities: string[]): World {
  const world = createSchool();
  changeAmelie(world, { activities });
  world.must({ name: "set-unit", by: operator, unit: { kind: "activity", name: "Choir", code: "Band" } });
  world.must({ name: "set-unit", by: operator, unit: { kind: "activity", name: "Band", code: "Choir" } });
  return world;
}

test("a code that is another activity's name never charges that one, even if the sender has no other", () => {
  const world = createSwapped(["Choir"]);
  const activity = answerQuery({ name: "typed-account", text: "choir " }, world.reader);
  assert.equal(activity, "Band");
  const job = sendJob(world, 1, 0, { activity });
  assert.partialDeepStrictEqual(tryRelease(world, job), { refused: "purse-not-allowed" });
});

test("a search offers the activity with that code before the one with that name", () => {
  const { reader } = createSwapped(["*"]);
  for (const search of ["Choir", "Band"]) {
    const { activities } = answerQuery({ name: "activities-of", user: amelie, search, limit: 1 }, reader);
    assert.equal(activities[0]?.code, search);
  }
});

test("a membership that is given by an activity's new code leads to that activity, and makes no second one", () => {
  const world = createSchool();
  world.must({ name: "set-unit", by: operator, unit: { kind: "activity", name: "27-002", code: "MR-100" } });
  const activities = ["mr-100", "27-002", "chess"];
  const expected = ["27-002", "chess"];
  const change = { name: "change-user", by: operator, user: amelie, change: { activities } } as const;
  assert.deepEqual(world.must(change).activities, expected);
  const joined = world.must({ ...change, change: { activities, optionalActivities: ["MR-100"] } });
  assert.deepEqual([joined.activities, joined.optionalActivities], [expected, ["27-002"]]);

  const leo = { user: "u-leo" as UserId, login: "leo", displayName: "Leo", limited: true };
  assert.deepEqual(world.must({ name: "add-user", by: operator, ...leo, activities }).activities, expected);

  const run = { by: operator, source: "firm" as SourceName, run: 1 };
  world.must({ name: "set-source", by: operator, source: { name: run.source, kind: "directory" } });
  world.must({ name: "begin-run", ...run, box, full: true });
  const user = "u-mia" as UserId;
  const entry = { user, returning: user, personId: "1", digest: "1", login: "mia", fields: { activities } };
  assert.deepEqual(
    world.must({ name: "sync-person", ...run, ...entry, adopts: true }).user.activities,
    expected,
  );
});
