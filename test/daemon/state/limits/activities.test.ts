// Tests searching for an activity (such as a project) to charge a print to, among a user's own few activities
// or a site's five thousand. The most recently used activity comes first, and a user can charge only
// permitted activities.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { answerQuery, type Query } from "#state/queries.ts";
import type { StateReader } from "#state/storage/reader.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  operator as by,
  createSchool,
  hall,
  jobOf,
} from "../school.ts";
import { box, type World } from "../world.ts";

const searchActivities = (world: World, query: Partial<Query<"activities-of">> = {}): readonly string[] =>
  answerQuery(
    { name: "activities-of", user: amelie, limit: 9, ...query },
    world as unknown as StateReader,
  ).activities.map(({ name }) => name);

const choose = (world: World, job: string, activity: string): void =>
  void world.must({ name: "change-job", by: asAmelie, job: job as JobId, activity });

function release(world: World, job: string): string {
  const held = world.execute({
    name: "reserve",
    by: asAmelie,
    job: job as JobId,
    printer: hall,
    settler: box,
  });
  return isRefusal(held) ? held.refused : "printed";
}

test("a user's billing codes are listed with the most recently used first", () => {
  const world = createSchool();
  world.must({
    name: "change-user",
    by,
    user: amelie,
    change: { activities: ["P-1", "P-2", "P-3"], asksActivity: true },
  });
  assert.deepEqual(searchActivities(world), ["P-1", "P-2", "P-3"]);
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(1)));
  assert.equal(release(world, "j1"), "activity-needed");
  choose(world, "j1", "P-3");
  assert.equal(release(world, "j1"), "printed");
  assert.deepEqual(searchActivities(world), ["P-3", "P-1", "P-2"]);
});

test("search finds billing codes by code or title among 5,000, but no closed or unavailable ones", () => {
  const world = createSchool();
  for (let n = 0; n < 5_000; n++) {
    const name = `P-${String(n).padStart(4, "0")}`;
    world.must({
      name: "set-unit",
      by,
      unit: { kind: "activity", name, ...(n === 4_711 ? { title: "Étude des Alpes" } : {}) },
    });
  }
  world.must({ name: "set-unit", by, unit: { kind: "activity", name: "P-0001", closed: true } });
  world.must({ name: "change-user", by, user: amelie, change: { activities: ["*"], asksActivity: true } });
  assert.equal(
    answerQuery({ name: "activities-of", user: amelie, limit: 9 }, world as unknown as StateReader).total,
    4_999,
  );
  assert.deepEqual(searchActivities(world, { search: "4711" }), ["P-4711"]);
  assert.deepEqual(searchActivities(world, { search: "alpes etude" }), ["P-4711"]);
  assert.deepEqual(searchActivities(world, { search: "P-0001" }), []);
  assert.deepEqual(searchActivities(world, { search: "P-47", from: 90 }).length, 9);
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(1)));
  for (const wrong of ["P-0001", "Q-1", "*"]) {
    choose(world, "j1", wrong);
    assert.equal(release(world, "j1"), "activity-needed", wrong);
  }
  choose(world, "j1", "P-4711");
  assert.equal(release(world, "j1"), "printed");
  assert.deepEqual(searchActivities(world)[0], "P-4711");
});
