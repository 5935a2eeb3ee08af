// Tests that an activity and its budget have one list of members, and that what the budget pays bears its code.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { noActivity } from "#domain/people/organisational-unit.ts";
import { isRefusal } from "#domain/refusal.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, operator as by } from "../school.ts";
import type { World } from "../world.ts";
import {
  accountOf,
  allocate,
  createBudgetSchool,
  lastJobRow,
  setBudget,
  setPayer,
  theatre,
} from "./budget-fixtures.ts";
import { changeAmelie, print, sendJob, settle, tryRelease } from "./counted-jobs.ts";

/** Amélie's department pays for her. The theatre has a budget of 5.00. */
function createSchoolWithGrant(): World {
  const world = createBudgetSchool();
  setBudget(world, theatre, { pays: true });
  allocate(world, theatre, 50_000);
  return world;
}

const setMember = (world: World, isMember: boolean): void =>
  void world.must({ name: "set-budget-member", by, owner: theatre, member: amelie, isMember });

/** Returns the refusal of a release, or else its purse and activity. */
function release(world: World, job: JobId): unknown {
  const outcome = tryRelease(world, job);
  if (isRefusal(outcome)) return outcome.refused;
  settle(world, outcome.id, 1);
  return [lastJobRow(world)?.purse, lastJobRow(world)?.activity];
}

function answer(world: World, ...activities: string[]): unknown {
  const job = sendJob(world, 1, 0);
  for (const activity of activities) world.must({ name: "change-job", by, job, activity });
  return release(world, job);
}

test("a session that is no longer recent adds and removes a member of an activity's budget", () => {
  const world = createSchoolWithGrant();
  const command = { by, owner: theatre, member: amelie, safeguards: { lacksProof: true } } as const;
  world.must({ name: "set-budget-member", ...command, isMember: true });
  assert.deepEqual(world.reader.get(keys.user(amelie))?.activities, ["theatre"]);
  world.must({ name: "set-budget-member", ...command, isMember: false });
  assert.equal(world.reader.get(keys.user(amelie))?.activities, undefined);
});

const isAsked = (world: World, named: { readonly activity?: string }): boolean =>
  answerQuery({ name: "activity-asked", user: amelie, named }, world.reader) !== undefined;

test("somebody who is added to an activity's budget is in the activity, and prints as before unless they choose it", () => {
  const world = createSchoolWithGrant();
  setMember(world, true);
  const { activities, asksActivity } = world.reader.get(keys.user(amelie)) ?? {};
  assert.deepEqual([activities, asksActivity], [["theatre"], undefined]);
  assert.equal(world.reader.get(keys.budgetMember(amelie)), undefined);
  assert.deepEqual(answerQuery({ name: "activities-of", user: amelie, limit: 9 }, world.reader).activities, [
    { name: "theatre" },
    { name: noActivity },
  ]);
  assert.deepEqual(answer(world), ["department:Lettres", undefined]);
  assert.deepEqual(answer(world, "theatre"), ["activity:theatre", "theatre"]);
  assert.deepEqual(answer(world, "theatre", noActivity), ["department:Lettres", undefined]);
  assert.deepEqual(answer(world, noActivity, "theatre"), ["activity:theatre", "theatre"]);
  assert.deepEqual(release(world, sendJob(world, 1, 0, { purse: "credit" })), [undefined, undefined]);
});

test("a member who is asked, as version 0.5 stored every member, gets the question but prints without an answer", () => {
  for (const usual of [undefined, "choir"]) {
    const world = createSchoolWithGrant();
    changeAmelie(world, { activities: usual ? [usual] : [], asksActivity: true });
    setMember(world, true);
    assert.deepEqual([isAsked(world, {}), isAsked(world, { activity: usual ?? noActivity })], [true, false]);
    assert.deepEqual(answer(world), ["department:Lettres", usual]);
    assert.equal(release(world, sendJob(world, 1, 0, { activity: "mistyped" })), "purse-not-allowed");
  }
});

test("somebody for whom nothing else pays is not asked", () => {
  const world = createSchoolWithGrant();
  changeAmelie(world, { department: "" });
  setMember(world, true);
  assert.deepEqual(answer(world), ["activity:theatre", "theatre"]);
});

test("a head cannot make somebody who prints without an activity choose one for every page", () => {
  const world = createSchoolWithGrant();
  changeAmelie(world, { activities: ["choir", "chess"] });
  setMember(world, true);
  assert.deepEqual(answer(world), ["department:Lettres", undefined]);
});

test("a member who must choose among their usual activities still must, and cannot answer 'none'", () => {
  const world = createSchoolWithGrant();
  changeAmelie(world, { activities: ["choir", "chess"], asksActivity: true });
  setMember(world, true);
  assert.deepEqual([answer(world), answer(world, noActivity)], ["activity-needed", "activity-needed"]);
  assert.deepEqual(answer(world, "choir"), ["department:Lettres", "choir"]);
});

test("setting a member's activities leaves the one whose budget they were added to", () => {
  const world = createSchoolWithGrant();
  changeAmelie(world, { department: "" });
  setMember(world, true);
  for (const activities of [["choir"], ["choir", "theatre"], []]) {
    changeAmelie(world, { activities });
    assert.deepEqual(world.reader.get(keys.user(amelie))?.optionalActivities, ["theatre"]);
    assert.deepEqual(answer(world), ["activity:theatre", "theatre"]);
  }
  assert.deepEqual(world.reader.get(keys.user(amelie))?.activities, ["theatre"]);
});

test("leaving the activity ends its budget's membership, and the reverse", () => {
  const world = createSchoolWithGrant();
  setMember(world, true);
  changeAmelie(world, { activities: [], optionalActivities: [] });
  assert.equal(world.reader.get(keys.user(amelie))?.optionalActivities, undefined);
  assert.deepEqual(answer(world), ["department:Lettres", undefined]);
  changeAmelie(world, { activities: ["theatre"] });
  setMember(world, false);
  assert.equal(world.reader.get(keys.user(amelie))?.activities, undefined);
  assert.equal(world.reader.get(keys.budgetMember(amelie)), undefined);
});

test("pages bear the activity's code where its budget pays as a group's payer", () => {
  const world = createSchoolWithGrant();
  changeAmelie(world, { groups: ["actors"] });
  setPayer(world, { kind: "group", name: "actors" }, { pays: "activity:theatre" });
  print(world, 2);
  assert.equal(accountOf(world, theatre).balance, 49_000);
  assert.equal(lastJobRow(world)?.activity, "theatre");
});

test("a member whom an older box listed joins the activity, and the same purses pay", () => {
  for (const before of [
    {},
    { department: "" },
    { activities: ["choir"] },
    { activities: ["choir"], asksActivity: true },
  ]) {
    const world = createSchoolWithGrant();
    changeAmelie(world, before);
    world.records.set(keys.budgetMember(amelie), {
      value: { user: amelie, joined: [theatre], left: [] },
      revision: 1,
    });
    const tryBoth = () => [
      answer(world),
      release(world, sendJob(world, 1, 0, { purse: "activity:theatre" })),
    ];
    const listed = tryBoth();
    assert.deepEqual(listed[1], ["activity:theatre", "theatre"]);
    assert.deepEqual(answerQuery({ name: "members-to-merge" }, world.reader), [amelie]);
    world.must({ name: "merge-activity-member", by: { kind: "box", name: "box" }, member: amelie });
    assert.equal(world.reader.get(keys.user(amelie))?.activities?.at(-1), "theatre");
    assert.deepEqual(answerQuery({ name: "members-to-merge" }, world.reader), []);
    assert.deepEqual(tryBoth(), listed);
  }
});

test("a budget's activity becomes a member's usual one only if they are removed before it is given", () => {
  const world = createSchoolWithGrant();
  setMember(world, true);
  changeAmelie(world, { activities: ["theatre"] });
  assert.deepEqual(answer(world), ["department:Lettres", undefined]);
  setMember(world, false);
  changeAmelie(world, { activities: ["theatre"] });
  assert.deepEqual(answer(world), ["activity:theatre", "theatre"]);
});
