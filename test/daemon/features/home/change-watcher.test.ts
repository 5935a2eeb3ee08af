// Tests when a box compares the changes that nobody watched, and what it stores and shows of them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { storeLimits } from "#cluster/index.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { Reach } from "#domain/access/role-permissions.ts";
import { maxNamed } from "#domain/consequences.ts";
import type { PriceName, UserId } from "#domain/ids.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { toStoredConsequences } from "#domain/reports/noticed-change.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { quietMs, type WatcherParts, watchChanges } from "#features/home/change-watcher.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { Command } from "#state/commands.ts";
import { UnwatchedRecords } from "#state/consequences/unwatched-records.ts";
import { answerQuery } from "#state/queries.ts";
import { silentLog } from "#test/daemon/outages/journals.ts";
import { createFurnishedSite, readSite } from "#test/daemon/state/consequences/furnished-site.ts";
import { letters, setBudget } from "#test/daemon/state/limits/budget-fixtures.ts";
import { sendJob } from "#test/daemon/state/limits/counted-jobs.ts";
import { decideAside, listMailOrders, mustStore, readText } from "#test/daemon/state/stored-world.ts";
import { box, type World } from "#test/daemon/state/world.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const [ben, cleo, dan] = ["ben", "cleo", "dan"] as [UserId, UserId, UserId];
const script: Actor = { kind: "operator", name: "cli" };
const move = (user: UserId, department: string, by = script): Command => ({
  name: "change-user",
  by,
  user,
  change: { department },
});
const setPrice = (mono: number, by = script): Command => ({
  name: "set-price",
  by,
  profile: { name: "default" as PriceName, mono: money(mono) },
});

/** One main box on the site. Its `comparisons` count how often it went through all people. */
function startBox(world: World) {
  const clock = new ManualClock(world.now);
  const unwatched = new UnwatchedRecords();
  const seen = { comparisons: 0, isStoreDown: false };
  const send = (command: Command) => {
    unwatched.note(command, (key) => readText(world, key), decideAside(world, command).writes);
    return mustStore(world, command);
  };
  const accounting = {
    query: (query: Parameters<typeof answerQuery>[0]) => {
      if (query.name === "consequences") seen.comparisons++;
      return answerQuery(query, readSite(world));
    },
    execute: async (command: Command) =>
      seen.isStoreDown ? Promise.reject(new Error("down")) : send(command),
  } as WatcherParts["accounting"];
  const newId = (): string => `change-${world.revision}`;
  const base = { box, clock, log: silentLog, zone: "UTC", indexed: Promise.resolve() };
  watchChanges({ ...base, accounting, unwatched, newId, isClockRight: () => true });
  const wait = async (ms: number): Promise<void> => {
    world.now = clock.now() + ms;
    clock.advance(ms);
    for (let turn = 0; turn < 200; turn++) await yieldToEventLoop();
  };
  return { send, wait, seen, unwatched };
}

const listTasks = (world: World, within: Reach = "everywhere") =>
  finishAtOnce(answerQuery({ name: "noticed-changes", within }, readSite(world)));
const countMails = (world: World): number =>
  listMailOrders(world).filter(({ kind }) => kind === "change").length;

async function moveStaff() {
  const world = createFurnishedSite();
  const main = startBox(world);
  main.send(move(ben, "Art"));
  main.send(move(cleo, "Music"));
  await main.wait(quietMs);
  return { world, main };
}

test("a script that takes people off their budget causes one task and one mail", async () => {
  const { world, main } = await moveStaff();
  assert.partialDeepStrictEqual(listTasks(world), [
    {
      causes: [{ kind: "script" }],
      consequences: {
        harms: [
          { kind: "cannot-print", people: [{ id: cleo }] },
          { kind: "payer", before: { title: "Lettres" }, people: [{ id: ben }] },
          { kind: "payer", behind: "credit", people: [{ id: cleo }] },
        ],
        lines: [{ field: "department", count: 2, named: [{ name: "ben", before: "Lettres", after: "Art" }] }],
      },
    },
  ]);
  await main.wait(10 * minuteMs);
  await startBox(world).wait(10 * minuteMs);
  assert.deepEqual([listTasks(world).length, countMails(world), main.seen.comparisons], [1, 1, 1]);
});

test("requests that follow each other are one change, so a step that is taken back says nothing", async () => {
  const world = createFurnishedSite();
  const main = startBox(world);
  for (const department of ["Art", "Music", "Drama", letters.name]) {
    main.send(move(cleo, department));
    await main.wait(quietMs - 1_000);
  }
  await main.wait(quietMs);
  assert.deepEqual([listTasks(world), countMails(world), main.seen.comparisons], [[], 0, 1]);
});

test("jobs, top-ups, new names, newcomers and an operator's own changes start no comparison", async () => {
  const world = createFurnishedSite();
  const main = startBox(world);
  world.must({ name: "change-user", by: script, user: dan, change: { roles: ["administrator"] } });
  const job = sendJob(world, 1);
  main.send({ name: "cancel-job", by: script, job, reason: "user" });
  main.send({
    name: "top-up",
    by: script,
    id: "t1",
    user: ben,
    amount: money(100),
    reason: "cash",
  } as Command);
  main.send({ name: "change-user", by: script, user: ben, change: { name: "Benjamin" } });
  main.send({
    name: "add-user",
    by: script,
    user: "gus" as UserId,
    login: "gus",
    displayName: "",
    limited: true,
  });
  main.send(move("gus" as UserId, letters.name));
  main.send(move(cleo, "Art", { kind: "operator", name: "dan", user: dan }));
  await main.wait(60 * minuteMs);
  assert.equal(main.seen.comparisons, 0);
});

test("people who change alike share what is kept of them", () => {
  const { send, unwatched } = startBox(createFurnishedSite());
  for (const user of [ben, cleo]) send(move(user, "Art"));
  assert.equal(unwatched.size, 1);
});

test("a task names only those who are still harmed, and goes with the last of them", async () => {
  const { world } = await moveStaff();
  world.must(move(cleo, letters.name));
  const harms = listTasks(world)[0]?.consequences.harms;
  assert.deepEqual(
    harms?.map(({ kind, count, people }) => [kind, count, people]),
    [["payer", 1, [{ id: ben, name: "ben" }]]],
  );
  world.must(move(ben, letters.name));
  assert.deepEqual(listTasks(world), []);
});

test("a limited operator reads only of their own people", async () => {
  const { world } = await moveStaff();
  const seen = JSON.stringify(listTasks(world, { sites: [], departments: ["Art"] }));
  assert.match(seen, /"kind":"payer".*"count":1/);
  assert.doesNotMatch(seen, /cleo|Music/);
  assert.deepEqual(listTasks(world, { sites: [], departments: ["6A"] }), []);
});

test("the stored task holds no name of a person", async () => {
  const world = createFurnishedSite();
  world.must({ name: "change-user", by: script, user: cleo, change: { name: "Cléo Marchand" } });
  const main = startBox(world);
  main.send(move(cleo, "Art"));
  await main.wait(quietMs);
  assert.match(JSON.stringify(listTasks(world)), /Marchand/);
  assert.doesNotMatch(
    JSON.stringify([...world.scan("/q/noticed-change/"), listMailOrders(world)]),
    /Marchand/,
  );
});

test("a task is deleted when it is dismissed, or after two weeks", async () => {
  const { world, main } = await moveStaff();
  main.send(setPrice(900));
  await main.wait(quietMs);
  const [newest, oldest] = listTasks(world);
  assert.partialDeepStrictEqual(newest?.consequences.harms, [{ kind: "price", before: 500, after: 900 }]);
  world.must({ name: "dismiss-change", by: script, change: newest?.id ?? "" });
  assert.deepEqual(listTasks(world), [oldest]);
  await main.wait(14 * dayMs);
  assert.deepEqual([listTasks(world), [...world.scan("/q/noticed-change/")]], [[], []]);
});

test("of two main boxes, one tells of a budget's last day, and so does a box that was off at midnight", async () => {
  const world = createFurnishedSite();
  const [one, other] = [startBox(world), startBox(world)];
  await Promise.all([one.wait(dayMs), other.wait(dayMs)]);
  assert.equal(countMails(world), 0);
  setBudget(world, letters, { lastDay: "2026-01-06" });
  world.now += 3 * dayMs;
  const restarted = [startBox(world), startBox(world)];
  await Promise.all(restarted.map(({ wait }) => wait(minuteMs)));
  assert.partialDeepStrictEqual(listTasks(world), [
    {
      causes: [{ kind: "day" }],
      consequences: { harms: [{ obstacle: "stopped-budget" }, { kind: "money" }] },
    },
  ]);
  assert.deepEqual([listTasks(world).length, countMails(world)], [1, 1]);
});

test("a task that the store could not take is stored once it is back", async () => {
  const world = createFurnishedSite();
  const main = startBox(world);
  main.send(move(cleo, "Art"));
  main.seen.isStoreDown = true;
  await main.wait(quietMs);
  main.seen.isStoreDown = false;
  await main.wait(minuteMs);
  assert.deepEqual([listTasks(world).length, main.seen.comparisons], [1, 1]);
});

test("the task about a very large change fits into one record, and names somebody in every harm", () => {
  const people = Array.from({ length: maxNamed }, (_, n) => ({
    id: `${n}`.padEnd(64, "x") as UserId,
    name: "",
  }));
  const groups = people.map(({ id }) => id);
  const harm = { kind: "money", count: 50_000, total: 1, people, leftGroups: groups } as const;
  const named = people.map(({ id }) => ({ name: "", user: id, before: groups }));
  const line = {
    record: "user",
    way: "changed",
    field: "groups",
    act: "user changed",
    count: 50_000,
    named,
  } as const;
  const stored = toStoredConsequences({ harms: Array(100).fill(harm), lines: Array(100).fill(line) });
  assert.ok(JSON.stringify(stored).length < storeLimits.valueLength);
  assert.ok(stored.harms.every((each) => each.people.length > 0));
});

/** Ben alone approves the long prints of pupils. */
function createSiteWithApprover(): World {
  const world = createFurnishedSite();
  const action = { do: "approve", approver: { kind: "group", name: "heads" } } as const;
  world.must({ name: "change-user", by: script, user: ben, change: { groups: ["staff", "heads"] } });
  world.must({
    name: "set-rules",
    by: script,
    zone: "UTC",
    rules: [{ id: "long", when: { groups: ["pupils"], pagesOver: 5 }, action }],
  });
  return world;
}

const listHarmKinds = (world: World): string[] =>
  listTasks(world).flatMap(({ consequences }) => consequences.harms.map(({ kind }) => kind));

test("a script that ends the last approver's account causes a task, which lasts until that is mended", async () => {
  const world = createSiteWithApprover();
  const main = startBox(world);
  main.send({ name: "change-user", by: script, user: ben, change: { endsAt: world.now - dayMs } });
  await main.wait(quietMs);
  assert.deepEqual(listHarmKinds(world), ["ended", "approver"]);
  world.must({ name: "change-user", by: script, user: ben, change: { endsAt: 0 } });
  assert.deepEqual(listHarmKinds(world), []);
});

test("the last approver's account that reaches its end causes a task when the box closes it", async () => {
  const world = createSiteWithApprover();
  world.must({ name: "change-user", by: script, user: ben, change: { endsAt: world.now + minuteMs } });
  const main = startBox(world);
  await main.wait(2 * minuteMs);
  main.send({
    name: "close-user",
    by: { kind: "box", name: box },
    user: ben,
    jobs: [],
    reason: "account ended",
  });
  await main.wait(quietMs);
  assert.deepEqual(listHarmKinds(world), ["approver", "money"]);
});
