// Tests groups in groups in the state: what a person inherits, and which nesting is refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { storeLimits } from "#cluster/store.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { CopierName, JobId, PriceName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { hasAdminRightAt } from "#state/decide/jobs/delegations.ts";
import { quotaLimitsFor } from "#state/limits/remaining-quota.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { groupsOf } from "#state/people/groups.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  operator as by,
  byBox,
  createSchool,
  hall,
  jobOf,
} from "../school.ts";
import { decideAside } from "../stored-world.ts";
import { box, type World } from "../world.ts";

type GroupChange = Pick<Unit, "parents" | "department" | "title"> & { readonly closed?: boolean };

const setGroup = (name: string, change: GroupChange, actor: Actor = by): Command<"set-unit"> => ({
  name: "set-unit",
  by: actor,
  unit: { kind: "group", name, ...change },
});
const codeOf = (outcome: object): string =>
  isRefusal(outcome) ? [outcome.refused, ...Object.keys(outcome.with ?? {})].join(" ") : "done";
const stateOf = (world: World) => ({ get: (key) => world.get(key) }) as StateReader;
const amelieIn = (world: World) => stateOf(world).get(keys.user(amelie)) ?? assert.fail();
const release = { name: "reserve", by: asAmelie, job: "j1" as JobId, printer: hall, settler: box } as const;

/** Amélie's class 6A came in as a department. It is in Sixièmes, which is in Élèves. */
function createClasses(): World {
  const world = createSchool(money(0));
  world.must({ name: "change-user", by, user: amelie, change: { department: "6A", groups: ["chess"] } });
  world.must(setGroup("Class 6A", { department: "6a", parents: ["Sixièmes"] }));
  world.must(setGroup("SIXIEMES", { parents: ["Élèves"] }));
  return world;
}

test("a user inherits their class's group and its parents without their record being rewritten", () => {
  const world = createClasses();
  const before = world.records.get(keys.user(amelie));
  assert.deepEqual(groupsOf(stateOf(world), amelieIn(world)), ["chess", "Class 6A", "Sixièmes", "Élèves"]);
  world.must(setGroup("SIXIEMES", { title: "Year 7", closed: true }));
  assert.ok(
    groupsOf(stateOf(world), amelieIn(world)).includes("Élèves"),
    "a title or closing changes nothing",
  );
  world.must(setGroup("Class 6A", { department: "" }));
  assert.deepEqual(groupsOf(stateOf(world), amelieIn(world)), ["chess"]);
  assert.equal(world.records.get(keys.user(amelie)), before);
  assert.deepEqual(world.breaches(), []);
});

test("a pupil in nested groups inherits the outermost group's free credit, price, print rule, permission and quota", () => {
  const world = createClasses();
  const plan = { amount: money(20_000), span: "month", zone: "UTC" } as const;
  world.must({ name: "set-grant-plan", by, group: "Élèves", plan });
  world.must({ name: "set-price", by, profile: { name: "default" as PriceName, groups: { Élèves: 500 } } });
  world.must({ name: "set-right", by, group: "Élèves", ticks: { admin: true } });
  const rule = { id: "r1", when: { groups: ["Élèves"] }, action: { do: "price", permille: 500 } } as const;
  world.must({ name: "set-rules", by, zone: "UTC", rules: [rule] });
  for (const owner of [
    { kind: "group", name: "Élèves" },
    { kind: "department", name: "6A" },
  ] as const)
    world.must({
      name: "set-quota",
      by,
      quota: { owner, limits: { pages: 10 }, span: "month", zone: "UTC" },
    });
  const state = stateOf(world);
  assert.equal(computeCurrentCredit(state, amelie, world.now)?.account.balance, 20_000);
  assert.ok(hasAdminRightAt(state, amelieIn(world), hall));
  assert.deepEqual(
    quotaLimitsFor(state, amelieIn(world), undefined).map(({ owner, quota }) => [
      owner.kind,
      quota.owner.name,
    ]),
    [
      ["user", "Élèves"],
      ["department", "6A"],
    ],
  );
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(4)));
  world.must(release);
  assert.equal(computeCurrentCredit(state, amelie, world.now)?.account.reserved, 500);
});

test("a ledger row for copies lists the user's inherited groups", () => {
  const world = createClasses();
  const copies = { copier: "library" as CopierName, job: "c1" as JobId, number: 1, title: "Copies" };
  const sides = [{ color: false, size: "a4", count: 1 }] as const;
  world.must({ name: "book-copies", by: byBox, ...copies, service: "copy", sides, user: amelie });
  const row = world.rows.find((each) => each.kind === "job");
  assert.deepEqual(row?.report?.groups, ["chess", "Class 6A", "Sixièmes", "Élèves"]);
});

test("group nesting refuses a cycle, a ninth level and a closed parent", () => {
  const world = createSchool();
  for (let level = 1; level < 8; level++) world.must(setGroup(`g${level}`, { parents: [`g${level + 1}`] }));
  assert.equal(groupsOf(stateOf(world), { groups: ["g1"] }).at(-1), "g8");
  world.must(setGroup("old", { closed: true }));
  const nest = (name: string, parent: string): string =>
    codeOf(world.execute(setGroup(name, { parents: [parent] })));
  assert.deepEqual(
    [nest("g8", "G1"), nest("x", "x"), nest("g8", "g9"), nest("g0", "g1"), nest("x", "old"), nest("x", "g2")],
    [...["circle", "circle", "n", "n", "closed"].map((why) => `nesting-impossible ${why}`), "done"],
  );
});

test("two concurrent changes that would form a group cycle conflict with each other", () => {
  const world = createSchool();
  const one = decideAside(world, setGroup("a", { parents: ["b"] }));
  const other = decideAside(world, setGroup("b", { parents: ["a"] }));
  for (const [first, second] of [
    [one, other],
    [other, one],
  ] as const)
    assert.ok([...first.writes.keys()].some((key) => key.startsWith("/q/table/") && second.reads.has(key)));
});

test("a group with subgroups cannot be deleted, and a deleted group leaves its parents", () => {
  const world = createClasses();
  const remove = (unit: string): string =>
    codeOf(world.execute({ name: "remove-unit", by, kind: "group", unit }));
  assert.equal(remove("SIXIEMES"), "still-in-use kind name titles removedKind removed");
  assert.deepEqual([remove("Class 6A"), remove("SIXIEMES")], ["done", "done"]);
  assert.deepEqual(groupsOf(stateOf(world), { groups: ["Sixièmes"], department: "6A" }), ["Sixièmes"]);
  assert.deepEqual(world.breaches(), []);
});

test("a user can be put in 1,000 groups and still release a job, but 1,001 groups are refused", () => {
  const world = createSchool();
  const namesOf = (stem: string, length: number): string[] =>
    Array.from({ length }, (_, i) => `${stem} ${i}`);
  const change = (groups: string[]) =>
    ({ name: "change-user", by, user: amelie, change: { groups } }) as const;
  world.must(change(namesOf("a course with quite a long name last year", 1000)));
  const groups = namesOf("a course with quite a long name this year", 1000);
  const changed = decideAside(world, change(groups));
  assert.ok([...changed.writes.values()].every((value = "") => value.length <= storeLimits.valueLength));
  world.must(change(groups));
  assert.equal(codeOf(world.execute(change(namesOf("g", 1001)))), "bad-input field detail n");
  world.must(setGroup(groups[999] ?? "", { parents: ["students"] }));
  world.must({ name: "set-right", by, group: "students", ticks: { free: true } });
  acceptTestJob(world);
  assert.ok(decideAside(world, release).reads.size < 100);
  world.must(release);
  assert.equal(computeCurrentCredit(stateOf(world), amelie, world.now)?.account.reserved, 0);
});

test("a site's administrator gains no rights by nesting groups, or by linking a school class to a group", () => {
  const world = createClasses();
  const paul = { user: "u-paul" as UserId, login: "paul", displayName: "Paul", limited: true, site: "lyon" };
  world.must({ name: "add-user", by, ...paul });
  const role = { roles: ["administrator"], scope: { sites: ["lyon"] } } as const;
  world.must({ name: "change-user", by, user: paul.user, change: role });
  world.must({ name: "set-right", by, group: "Élèves", ticks: { admin: true } });
  const asPaul = { kind: "operator", name: "paul" } as const;
  assert.deepEqual(
    [{ parents: ["Élèves"] }, { department: "6A" }].map((links) =>
      codeOf(world.execute(setGroup("mine", links, asPaul))),
    ),
    ["account-authorization-failed groups", "account-authorization-failed shared"],
  );
  for (const change of [{ department: "6A" }, { groups: ["Sixièmes"] }])
    assert.equal(
      codeOf(world.execute({ name: "change-user", by: asPaul, user: paul.user, change })),
      "account-authorization-failed groups",
    );
});
