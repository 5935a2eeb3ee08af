// Tests users imported from directories. They are recognised at the next import, are kept apart from other
// users with the same name, and keep their money when they leave.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type BrowserSession, isSessionOfCurrentStay } from "#domain/access/session-lifetime.ts";
import type { AccountId, SourceName, UserId } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import type { User } from "#domain/people/user.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Command } from "#state/commands.ts";
import type { SyncAnswer } from "#state/decide/people/directories.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, createSchool, operator } from "../school.ts";
import { box, type World } from "../world.ts";

const by = operator;
const sciences = "sciences" as SourceName;
const letters = "letters" as SourceName;
const counts = { read: 1, added: 0, changed: 0, left: 1, refused: 0 };

function createWithTwoSources(): World {
  const world = createSchool();
  for (const [order, source] of [sciences, letters].entries()) {
    world.must({ name: "set-source", by, source: { name: source, kind: "directory", order: order + 1 } });
    world.must({ name: "begin-run", by, source, run: 1, box, full: true });
  }
  return world;
}

const sync = (
  world: World,
  source: SourceName,
  id: string,
  login: string,
  more: Partial<Command<"sync-person">> = {},
): SyncAnswer =>
  world.must({
    name: "sync-person",
    by,
    source,
    run: 1,
    user: `u-${source}-${id}` as UserId,
    personId: id,
    returning: `u-back-${world.revision}` as UserId,
    digest: "1",
    login,
    fields: {},
    adopts: true,
    ...more,
  }) as SyncAnswer;

const assertNoBreaches = (world: World): void => assert.deepEqual(world.breaches(), []);

test("a directory sync reuses the existing local user with the same login, whose id stays the same after a later rename", () => {
  const world = createWithTwoSources();
  const first = sync(world, sciences, "7", "amelie", { fields: { name: "Amélie Martin" } });
  assert.equal(first.user.id, amelie);
  const renamed = sync(world, sciences, "7", "amelie.martin");
  assert.deepEqual(
    [renamed.user.id, renamed.user.login, renamed.user.logins],
    [amelie, "amelie.martin", ["amelie"]],
  );
  assert.equal(world.get(keys.login("local", "amelie")), amelie);
  assertNoBreaches(world);
});

test("users with the same login in two directories stay separate, each with their own card", () => {
  const world = createWithTwoSources();
  const cards = [{ index: "1.card" }];
  const one = sync(world, sciences, "1", "paul", { cards });
  const other = sync(world, letters, "9", "paul", { cards });
  assert.equal(one.user.login, "paul");
  assert.equal(other.user.login, "paul@letters");
  assert.deepEqual([other.cardsTaken, other.user.cards], [1, []]);
  assert.deepEqual(world.get(keys.namesakes("paul")), [one.user.id, other.user.id]);
  sync(world, letters, "9", "paul");
  assert.equal((world.get(keys.user(other.user.id)) as User).login, "paul@letters");
  world.must({ name: "close-user", by, user: one.user.id, jobs: [], reason: "gone" });
  assert.equal(
    world.get(keys.login("local", "paul")),
    other.user.id,
    "alone with the name, the second is found by it",
  );
  assertNoBreaches(world);
});

test("a directory can give a former user's login to somebody else", () => {
  const world = createWithTwoSources();
  sync(world, sciences, "1", "martin");
  sync(world, sciences, "1", "martin2");
  const newcomer = sync(world, sciences, "2", "martin");
  assert.equal(newcomer.user.login, "martin");
  assert.equal(world.get(keys.login("local", "martin")), newcomer.user.id);
  assertNoBreaches(world);
});

test("an account closes only when it leaves all its directories, and returns with its credit", () => {
  const world = createWithTwoSources();
  const { user } = sync(world, sciences, "1", "amelie", { cards: [{ index: "1.card" }] });
  world.must({
    name: "sync-person",
    by,
    source: letters,
    run: 1,
    user: "u-letters-1" as UserId,
    personId: "1",
    returning: "u-back" as UserId,
    digest: "1",
    login: "zoe",
    fields: {},
    adopts: false,
  });
  const left = world.must({ name: "leave-source", by, source: sciences, run: 1, user: user.id });
  assert.ok(!isRefusal(left) && left.leavingSince !== undefined && left.cards.length === 0);
  assert.equal(world.get(keys.card("1.card")), undefined);
  world.must({ name: "close-user", by, user: user.id, jobs: [], reason: "left" });
  const back = sync(world, sciences, "1", "amelie");
  assert.deepEqual([back.user.id, back.user.closed, back.user.leavingSince], [user.id, false, undefined]);
  assert.equal((world.get(keys.account(`user.${user.id}` as AccountId)) as Account).balance, 50_000);
  assertNoBreaches(world);
});

test("a directory sync does not give a returning user their old login once somebody else has taken it", () => {
  const world = createWithTwoSources();
  const first = sync(world, sciences, "1", "martin");
  sync(world, sciences, "1", "martin2");
  world.must({ name: "leave-source", by, source: sciences, run: 1, user: first.user.id });
  world.must({ name: "close-user", by, user: first.user.id, jobs: [], reason: "left" });
  const newcomer = sync(world, sciences, "2", "martin");
  sync(world, sciences, "1", "martin2");
  assert.equal(world.get(keys.login("local", "martin")), newcomer.user.id);
  world.must({ name: "change-user", by, user: amelie, change: { roles: ["administrator"] } });
  assert.notEqual(sync(world, letters, "5", "amelie").user.id, amelie);
  assertNoBreaches(world);
});

test("an operator cannot change a user's department when a directory supplies it, but can still edit their comment", () => {
  const world = createWithTwoSources();
  const { user } = sync(world, sciences, "1", "amelie", { fields: { department: "Physics", name: "A" } });
  const refused = world.execute({ name: "change-user", by, user: user.id, change: { department: "Maths" } });
  assert.ok(isRefusal(refused) && refused.refused === "field-synced");
  world.must({
    name: "change-user",
    by,
    user: user.id,
    change: { department: "Physics", comment: "asks for paper" },
  });
});

test("commands from a superseded directory sync do nothing", () => {
  const world = createWithTwoSources();
  world.must({ name: "end-run", by, source: sciences, run: 1, counts });
  const late = {
    name: "sync-person",
    by,
    source: sciences,
    run: 1,
    user: "u-1" as UserId,
    personId: "1",
    returning: "u-back" as UserId,
    digest: "1",
  } as const;
  const refused = world.execute({ ...late, login: "late", fields: {}, adopts: true });
  assert.ok(isRefusal(refused) && refused.refused === "run-over");
  assert.deepEqual((world.get(keys.run(sciences)) as SourceRun).left, [{ at: world.now, people: 1 }]);
});

test("a user whose account is reopened must sign in again", () => {
  const world = createWithTwoSources();
  const { id } = sync(world, sciences, "7", "paul").user;
  const session = (hash: string): BrowserSession => {
    world.must({ name: "open-session", by, hash, user: id, address: "", agent: "" });
    return world.get(keys.session(hash)) as BrowserSession;
  };
  const before = session("one");
  assert.ok(isSessionOfCurrentStay(before, world.get(keys.user(id)) as User));
  world.must({ name: "leave-source", by, source: sciences, run: 1, user: id });
  const { user } = sync(world, sciences, "7", "paul", { digest: "2" });
  assert.ok(!isSessionOfCurrentStay(before, user));
  assert.ok(isSessionOfCurrentStay(session("two"), user));
});

test("a directory reopens an account that reached its last day, but not one that was closed before it", () => {
  const world = createWithTwoSources();
  const endsAt = world.now + 1_000;
  const read = (login: string, fields = {}) => sync(world, sciences, `id-${login}`, login, { fields }).user;
  const close = (user: UserId) => world.must({ name: "close-user", by, user, jobs: [], reason: "closed" });
  const [early, ended] = [read("early", { endsAt }), read("ended", { endsAt })];
  close(early.id);
  world.now = endsAt;
  close(ended.id);
  assert.equal(read("ended").closed, false);
  assert.throws(() => read("early"), /account-closed/);
});

test("a login and a name reopen a leaver's account for 30 days, and later may be a namesake's", () => {
  const world = createWithTwoSources();
  const read = (login: string) =>
    sync(world, sciences, login, login, { fields: { name: "Léa Martin" } }).user;
  for (const { id: user } of [read("soon"), read("late")]) {
    world.must({ name: "leave-source", by, source: sciences, run: 1, user });
    world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
  }
  world.now += 29 * dayMs;
  assert.equal(read("soon").closed, false);
  world.now += dayMs;
  assert.throws(() => read("late"), /account-closed/);
});
