// Tests that print rules go on naming the same people when logins change or pass to somebody else.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, UserId } from "#domain/ids.ts";
import { approverOf, listConditionPeople, mapPeople, withoutId } from "#domain/limits/people-in-rules.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { raiseLevel } from "#state/decide/boxes/upgrades.ts";
import { mayApprove } from "#state/limits/print-approvers.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { keys } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import {
  acceptTestJob,
  amelie,
  buildDocumentFacts,
  operator as by,
  createSchool,
  hall,
  jobOf,
} from "../school.ts";
import { box, type World } from "../world.ts";

const [paul, heir] = ["u-paul", "u-heir"] as [UserId, UserId];
const approver = { kind: "person", name: "paul" } as const;
const refusing: Rule = { id: "his", when: { logins: ["paul"] }, action: { do: "refuse" } };
const asking: Rule = { id: "ask", when: { color: true }, action: { do: "approve", approver } };

function addPaul(world: World, user: UserId): World {
  world.now += 1_000;
  world.must({ name: "add-user", by, user, login: "paul", displayName: "Paul", limited: false });
  return world;
}

const save = (world: World, ...rules: Rule[]) => world.must({ name: "set-rules", by, zone: "UTC", rules });
const closePaul = (world: World) =>
  world.must({ name: "close-user", by, user: paul, jobs: [], reason: "left" });
const listRules = (world: World) => readRuleBook(world.reader)?.rules ?? [];
const listNamed = (world: World) =>
  listRules(world).map((rule) =>
    listConditionPeople(rule)
      .concat(approverOf(rule) ?? [])
      .map(({ user }) => user),
  );

function renamePaul(world: World): void {
  for (const change of [{ login: "pierre" }, { logins: [] }])
    world.must({ name: "change-user", by, user: paul, change });
}

function isRefusedByRule(world: World, user: UserId): boolean {
  const job = jobOf(`j${world.revision}`, buildDocumentFacts(1));
  acceptTestJob(world, { ...job, sender: { ...job.sender, user } });
  const outcome = world.execute({ name: "reserve", by, job: job.id as JobId, printer: hall, settler: box });
  return isRefusal(outcome) && outcome.refused === "rule-refuses";
}

function listApproving(world: World): UserId[] {
  const owner = world.reader.get(keys.user(amelie))!;
  const asked = listRules(world).flatMap(({ action }) => (action.do === "approve" ? action.approver : []));
  return [paul, heir].filter((user) =>
    asked.some((each) => mayApprove({ ...world.reader }, each, owner, user)),
  );
}

test("the rules go on naming a renamed person, and not the newcomer who gets their former login", () => {
  const world = addPaul(createSchool(), paul);
  save(world, refusing, asking);
  renamePaul(world);
  addPaul(world, heir);
  assert.deepEqual([isRefusedByRule(world, paul), isRefusedByRule(world, heir)], [true, false]);
  assert.deepEqual(listApproving(world), [paul]);
});

test("saving the rules again names no newcomer in a leaver's place, but a new condition does name them", () => {
  const world = addPaul(createSchool(), paul);
  save(world, refusing, asking);
  closePaul(world);
  addPaul(world, heir);
  save(world, refusing, asking);
  assert.deepEqual([isRefusedByRule(world, heir), listApproving(world)], [false, []]);
  save(world, refusing, { ...refusing, id: "new" });
  assert.equal(isRefusedByRule(world, heir), true);
});

test("two people who have had one login each keep their own rule, and their place in a condition", () => {
  const world = addPaul(createSchool(), paul);
  const hers: Rule = {
    ...asking,
    id: "hers",
    action: { do: "approve", approver: { kind: "person", name: "amelie" } },
  };
  save(world, asking, hers, { ...refusing, when: { logins: ["paul", "amelie"] } });
  closePaul(world);
  world.must({ name: "change-user", by, user: amelie, change: { login: "paul" } });
  save(world, ...listRules(world).map((rule) => mapPeople(rule, withoutId)), { ...asking, id: "new" });
  assert.deepEqual(listNamed(world), [[paul], [amelie], [paul, amelie], [amelie]]);
});

test("a leaver who is put into a further rule as its approver is not replaced there by a newcomer", () => {
  const world = addPaul(createSchool(), paul);
  save(world, asking);
  closePaul(world);
  save(world, asking, { ...asking, id: "new" });
  save(addPaul(world, heir), asking, { ...asking, id: "new" });
  assert.deepEqual(listNamed(world), [[paul], [paul]]);
});

test("a restored version names whom it named then, while the same rules typed again name the newcomer", () => {
  const world = addPaul(createSchool(), paul);
  const rules = [refusing, asking];
  save(world, ...rules);
  save(world);
  renamePaul(world);
  save(addPaul(world, heir), ...rules);
  assert.deepEqual(listNamed(world), [[heir], [heir]]);
  world.must({ name: "set-rules", by, zone: "UTC", rules, restores: 1 });
  assert.deepEqual(listNamed(world), [[paul], [paul]]);
  assert.deepEqual(listRules(world)[0]?.when.logins, ["pierre"]);
  assert.ok(isRefusal(world.execute({ name: "set-rules", by, zone: "UTC", rules, restores: 9 })));
});

test("a rule belongs to the site of the person whom it names, not to that of the login's next holder", () => {
  const world = addPaul(createSchool(), paul);
  const addAdministrator = (site: string) => {
    const user = `u-${site}` as UserId;
    world.must({ name: "add-user", by, user, login: site, displayName: site, limited: false, site });
    world.must({
      name: "change-user",
      by,
      user,
      change: { roles: ["administrator"], scope: { sites: [site] } },
    });
    return (...rules: Rule[]) =>
      world.execute({ name: "set-rules", by: { kind: "operator", name: site, user }, zone: "UTC", rules });
  };
  const [saveAtLyon, saveAtNice] = [addAdministrator("lyon"), addAdministrator("nice")];
  world.must({ name: "change-user", by, user: paul, change: { site: "lyon" } });
  saveAtLyon(refusing);
  closePaul(world);
  addPaul(world, heir).must({ name: "change-user", by, user: heir, change: { site: "nice" } });
  assert.ok(isRefusal(saveAtNice(refusing)));
  assert.ok(isRefusal(saveAtLyon(refusing, { ...refusing, id: "new" })));
  saveAtNice({ ...refusing, id: "new" });
  saveAtLyon({ ...refusing, off: true });
  assert.deepEqual([listNamed(world), listRules(world)[0]?.off], [[[paul], [heir]], true]);
  saveAtLyon();
  world.must({
    name: "set-rules",
    by: { kind: "operator", name: "lyon" },
    zone: "UTC",
    rules: [refusing],
    restores: 1,
  });
  assert.deepEqual(listNamed(world), [[heir], [paul]]);
});

test("a login that nobody had when a rule named it means its first holder, and no later one", () => {
  const world = createSchool();
  save(world, refusing);
  assert.equal(isRefusedByRule(addPaul(world, paul), paul), true);
  renamePaul(world);
  addPaul(world, heir);
  assert.deepEqual([isRefusedByRule(world, paul), isRefusedByRule(world, heir)], [true, false]);
});

/** Stores rules as version 0.5 did, without ids. Then Paul leaves, and a newcomer gets his login. */
function createOlderSchool(level: number): { world: World; leaver: User } {
  const world = addPaul(createSchool(), paul);
  const rules = [refusing, asking, { ...refusing, id: "hers", when: { logins: ["amelie", "later"] } }];
  const book = { rules, zone: "UTC", version: 1, at: world.now };
  const leaver = closePaul(world);
  addPaul(world, heir);
  const meta = { ...world.reader.get(keys.meta), level };
  world.apply(
    new Map<string, object>([
      [keys.rules, book],
      [keys.meta, meta],
    ]),
  );
  return { world, leaver };
}

for (const level of [4, 5])
  test(`raising data of level ${level} gives its rules the ids of those who had their logins when they were saved`, () => {
    const { world, leaver } = createOlderSchool(level);
    const view = new View((key) => ({ value: world.get(key), revision: 0 }), {
      ...world.stamp,
      loginHolder: (login) => (login === "paul" ? leaver : undefined),
    });
    raiseLevel({ name: "raise-level", by }, view);
    world.apply(view.writes);
    assert.partialDeepStrictEqual(listRules(world), [
      { users: [paul] },
      { action: { approver: { user: paul } } },
      { users: [amelie, null] },
    ]);
  });
