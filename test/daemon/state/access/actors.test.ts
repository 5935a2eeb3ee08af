// Tests that decisions, searches and erasures tell people by their ids, and programs from people.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ErasedPeople, findFieldsDueForDeletion, hashUserIdentifiers } from "#books/index.ts";
import { createChangeFilter } from "#books/searches/change-search.ts";
import { type Actor, mayUndo, programNames } from "#domain/access/actor.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { noSpanEnd } from "#domain/people/login-spans.ts";
import { defaultRetention } from "#domain/people/personal-data-retention.ts";
import { isRefusal } from "#domain/refusal.ts";
import { amelie, createSchool, desk, operator } from "../school.ts";
import type { World } from "../world.ts";

const codeOf = (outcome: unknown): string => (isRefusal(outcome) ? outcome.refused : "done");

function addCashier(world: World, login: string, user = `u-${login}` as UserId): Required<Actor> {
  world.must({ name: "add-user", by: operator, user, login, displayName: "", limited: true });
  world.must({ name: "change-user", by: operator, user, change: { roles: ["cashier"] } });
  return { kind: "operator", name: login, user };
}

const topUp = (world: World, by: Actor, till = {}): string =>
  codeOf(
    world.execute({
      name: "top-up",
      by,
      id: `c-${world.revision}` as CommandId,
      user: amelie,
      amount: money(10_000),
      reason: "cash",
      ...till,
    }),
  );

for (const login of programNames)
  test(`a cashier whose login is ${login} has a cashier's rights, no more and no less`, () => {
    const world = createSchool();
    const by = addCashier(world, login);
    assert.equal(topUp(world, by), "done");
    const promotion = world.execute({
      name: "change-user",
      by,
      user: amelie,
      change: { roles: ["cashier"] },
    });
    assert.equal(codeOf(promotion), "account-authorization-failed");
  });

test("a caller who has not signed in gets no rights from a person whose login is anonymous", () => {
  const world = createSchool();
  addCashier(world, "anonymous");
  assert.equal(topUp(world, { kind: "operator", name: "anonymous" }), "account-authorization-failed");
});

test("an open till stays with its renamed cashier, and does not pass to the heir of her login", () => {
  const world = createSchool();
  const marie = addCashier(world, "marie");
  world.must({ name: "set-till", by: operator, till: desk });
  world.must({ name: "open-till", by: marie, id: "open" as CommandId, till: desk.name, float: money(0) });
  for (const change of [{ login: "maria" }, { logins: [] }])
    world.must({ name: "change-user", by: operator, user: marie.user, change });
  const heir = addCashier(world, "marie", "u-heir" as UserId);
  const till = { till: { name: desk.name, form: "cash" } };
  assert.equal(topUp(world, heir, till), "till-open");
  assert.equal(topUp(world, { ...marie, name: "maria" }, till), "done");
});

test("a renamed person may undo their own deletion, and the heir of their login may not", () => {
  const author: Actor = { kind: "user", name: "amelie", user: amelie };
  assert.equal(mayUndo(author, { ...author, name: "amy" }), true);
  assert.equal(mayUndo(author, { ...author, user: "u-heir" as UserId }), false);
  assert.equal(mayUndo({ kind: "user", name: "amelie" }, author), true);
});

/** Returns the rows of two top-ups: one by the command line, and one by a cashier whose login is `cli`. */
function bookAsNamesakes() {
  const world = createSchool();
  const person = addCashier(world, "cli");
  for (const by of [operator, person]) topUp(world, by);
  return { user: person.user, rows: world.rows.slice(-2), now: world.now };
}

test("the audit's search for a person whose login is cli finds their rows, and not the command line's", () => {
  const { user, rows } = bookAsNamesakes();
  const by = { id: user, logins: [{ login: "cli", from: 0, until: noSpanEnd }] };
  assert.deepEqual(rows.map(createChangeFilter({ by, limit: 9 })), [false, true]);
});

test("erasing a person whose login is cli empties their name, and leaves the command line's", () => {
  const { user, rows, now } = bookAsNamesakes();
  const marks = hashUserIdentifiers("salt", { user, logins: ["cli"], names: [], since: 0 });
  const deadlines = {
    retention: defaultRetention,
    erased: new ErasedPeople([{ user, at: now, marks }]),
    now,
  };
  assert.deepEqual(
    rows.map((row) => findFieldsDueForDeletion(row, deadlines)),
    [[], ["by"]],
  );
});
