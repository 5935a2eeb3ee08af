// Tests the offer of all activities to groups, and the codes by which people name them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { amelie, operator as by, createSchool } from "../school.ts";
import type { World } from "../world.ts";
import { lastJobRow } from "./budget-fixtures.ts";
import { changeAmelie, print, sendJob, tryRelease } from "./counted-jobs.ts";

function createFirm(needsActivity: boolean, world = createSchool()): World {
  changeAmelie(world, { groups: ["Architects"] });
  world.must({ name: "set-unit", by, unit: { kind: "group", name: "Architects", parents: ["Staff"] } });
  world.must({ name: "set-establishment", by, description: { activityGroups: ["staff"], needsActivity } });
  for (const unit of [
    { name: "2421 / Library", code: "2421", title: "Library", client: "Town hall" },
    { name: "2430", code: "2430", title: "Surgery", closed: true },
  ])
    world.must({ name: "set-unit", by, unit: { kind: "activity", ...unit } });
  return world;
}

const listOffered = (world: World, search = ""): string[] =>
  answerQuery({ name: "activities-of", user: amelie, search, limit: 9 }, world.reader).activities.map(
    ({ name }) => name,
  );

function explainWaiting(world: World, job: Parameters<typeof sendJob>[3]): string {
  const refusal = tryRelease(world, sendJob(world, 1, 0, job));
  assert.ok(isRefusal(refusal));
  return refusalSentence("en", refusal, "EUR");
}

test("a group that is offered the activities finds the open ones, and prints on one by its code alone", () => {
  const world = createFirm(true);
  assert.deepEqual(
    [listOffered(world), listOffered(world, "town")],
    [["2421 / Library"], ["2421 / Library"]],
  );
  print(world, 1, 0, { activity: "2421" });
  assert.equal(lastJobRow(world)?.activity, "2421 / Library");
  assert.deepEqual(world.reader.get(keys.user(amelie))?.activities ?? [], []);
  changeAmelie(world, { groups: [] });
  assert.deepEqual(listOffered(world), []);
});

test("a search finds a code without its punctuation, after a code that is exactly what was typed", () => {
  const world = createFirm(true);
  for (const code of ["27-002", "27.003", "27003"])
    world.must({ name: "set-unit", by, unit: { kind: "activity", name: code, code } });
  assert.deepEqual(
    ["27002", "27-002", "27003"].map((search) => listOffered(world, search)),
    [["27-002"], ["27-002"], ["27003", "27.003"]],
  );
});

test("the question of which activity pays names a code that is unknown or closed", () => {
  const world = createFirm(true);
  assert.equal(explainWaiting(world, {}), "Choose what this document is for.");
  assert.match(explainWaiting(world, { activity: "2412" }), /“2412” is unknown/);
  assert.match(explainWaiting(world, { activity: "2430" }), /“2430” is closed/);
});

test("a tracked queue does not drop an unknown code where activities are offered", () => {
  const world = createFirm(true, createSchool(money(50_000), "tracked"));
  world.must({
    name: "set-payer",
    by,
    owner: { kind: "user", name: amelie },
    setting: { pays: "establishment" },
  });
  const sender = { user: amelie, strength: "proven", named: "amelie", address: "192.0.2.1" } as const;
  assert.match(explainWaiting(world, { activity: "2412", sender }), /“2412” is unknown/);
});

test("an offer that may be declined makes no document wait, and leaves a person's usual activity", () => {
  const world = createFirm(false);
  assert.deepEqual(listOffered(world), ["2421 / Library", "-"]);
  for (const [activities, counted] of [
    [[], undefined],
    [["choir"], "choir"],
    [["choir", "chess"], undefined],
  ] as const) {
    changeAmelie(world, { activities });
    print(world, 1, 0);
    assert.equal(lastJobRow(world)?.activity, counted);
  }
});

test("a closed activity is not offered to its members, and takes no page of theirs if it has a code", () => {
  const world = createFirm(false);
  changeAmelie(world, { groups: [], activities: ["2430"] });
  assert.deepEqual(listOffered(world), []);
  print(world, 1, 0);
  assert.equal(lastJobRow(world)?.activity, undefined);
  world.must({ name: "set-unit", by, unit: { kind: "activity", name: "2430", code: "" } });
  print(world, 1, 0);
  assert.equal(lastJobRow(world)?.activity, "2430");
});
