// Tests what operators may do to whom, based on the records of the operator and of the affected user.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { CommandId, JobId, PriceName, TerminalName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { type Role, type RoleScope, roles, type User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import { acceptTestJob, amelie, createSchool, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";

/** Adds a user with these roles. */
function addStaff(
  world: World,
  login: string,
  roles: readonly Role[],
  scope?: RoleScope,
  site?: string,
): UserId {
  const user = `u-${login}` as UserId;
  world.must({
    name: "add-user",
    by: operator,
    user,
    login,
    displayName: login,
    limited: true,
    ...(site ? { site } : {}),
  });
  world.must({
    name: "change-user",
    by: operator,
    user,
    change: { roles, ...(scope ? { scope } : {}) },
  });
  return user;
}

const asOperator = (login: string) => ({ kind: "operator", name: login }) as const;
const refusal = (world: World, command: Command): string =>
  (world.execute(command) as Partial<Refusal>).refused ?? "done";
let serial = 0;
const topUp = (login: string, user: UserId = amelie): Command => ({
  name: "top-up",
  by: asOperator(login),
  id: `c-${serial++}` as CommandId,
  user,
  amount: money(100),
  reason: "cash",
});

test("each staff role is refused commands outside its job: a cashier may top up but not edit printers, an auditor neither", () => {
  const price: Omit<Command<"set-price">, "by"> = {
    name: "set-price",
    profile: { name: "special" as PriceName, mono: money(1), color: money(1), sizes: {} },
  };
  const acts: Readonly<Record<string, (login: string) => Command>> = {
    "top-up": (login) => topUp(login),
    card: (login) => ({ name: "add-card", by: asOperator(login), user: amelie, index: `1.${serial++}` }),
    release: (login) => ({
      name: "reserve",
      by: asOperator(login),
      job: "j1" as JobId,
      printer: hall,
      settler: box,
    }),
    printer: (login) => ({
      name: "set-printer",
      by: asOperator(login),
      printer: hall,
      uri: "folder:/paper/hall",
    }),
    price: (login) => ({ ...price, by: asOperator(login) }),
    person: (login) => ({
      name: "change-user",
      by: asOperator(login),
      user: amelie,
      change: { name: "Amélie R." },
    }),
  };
  const may: Readonly<Record<Role, readonly string[]>> = {
    administrator: Object.keys(acts),
    operator: ["card", "release"],
    cashier: ["top-up"],
    "department-head": [],
    technician: ["printer"],
    auditor: [],
    director: [],
    "print-room": [],
    secretary: ["card", "person"],
  };
  for (const role of roles) {
    const world = acceptTestJob(createSchool());
    addStaff(world, "paul", [role]);
    for (const [name, act] of Object.entries(acts)) {
      const expected = may[role].includes(name) ? "done" : "account-authorization-failed";
      assert.equal(refusal(world, act("paul")), expected, `${role}: ${name}`);
    }
  }
});

test("ordinary and expired users cannot top up an account, but the API token and the command line can", () => {
  const world = createSchool();
  addStaff(world, "paul", []);
  const gone = addStaff(world, "mia", ["cashier"]);
  world.must({ name: "change-user", by: operator, user: gone, change: { endsAt: world.now - 1 } });
  assert.equal(refusal(world, topUp("paul")), "account-authorization-failed");
  assert.equal(refusal(world, topUp("mia")), "account-authorization-failed");
  assert.equal(refusal(world, topUp("api")), "done");
  assert.equal(refusal(world, topUp("cli")), "done");
});

test("a site's manager cannot see people of other sites", () => {
  const world = createSchool();
  addStaff(world, "paul", ["administrator"], { sites: ["lyon"] }, "lyon");
  const here = addStaff(world, "lea", [], undefined, "lyon");
  const there = addStaff(world, "tom", [], undefined, "paris");
  assert.equal(refusal(world, topUp("paul", here)), "done");
  assert.equal(refusal(world, topUp("paul", there)), "no-such-thing");
  assert.equal(refusal(world, topUp("paul")), "no-such-thing", "nor somebody without a site");
  const moved = {
    name: "change-user",
    by: asOperator("paul"),
    user: here,
    change: { site: "paris" },
  } as const;
  assert.equal(refusal(world, moved), "bad-input", "nobody is sent away");
  const added = (login: string, site?: string): Command => ({
    name: "add-user",
    by: asOperator("paul"),
    user: `u-${login}` as UserId,
    login,
    displayName: login,
    limited: true,
    ...defined({ site }),
  });
  assert.equal(refusal(world, added("eve", "paris")), "bad-input");
  assert.equal(refusal(world, added("eve", "lyon")), "done");
  const price = {
    name: "remove-price",
    by: asOperator("paul"),
    price: "default" as PriceName,
  } as const;
  assert.equal(refusal(world, price), "account-authorization-failed", "what all sites share is not theirs");
});

test("nobody can grant a role or scope that they lack, or take over a more privileged account", () => {
  const world = createSchool();
  addStaff(world, "paul", ["administrator"], { sites: ["lyon"] }, "lyon");
  const lea = addStaff(world, "lea", [], undefined, "lyon");
  const chief = addStaff(world, "chief", ["administrator"], undefined, "lyon");
  const give = (change: Command<"change-user">["change"], user = lea): string =>
    refusal(world, { name: "change-user", by: asOperator("paul"), user, change });
  assert.equal(give({ roles: ["cashier"] }), "account-authorization-failed", "that would be everywhere");
  assert.equal(
    give({ roles: ["cashier"], scope: { sites: ["lyon", "paris"] } }),
    "account-authorization-failed",
  );
  assert.equal(give({ roles: ["cashier"], scope: {} }), "account-authorization-failed");
  assert.equal(give({ roles: ["cashier"], scope: { sites: ["lyon"] } }), "done");
  assert.equal(give({ scope: {} }, "u-paul" as UserId), "account-authorization-failed", "nor to themselves");
  assert.equal(give({ password: "hash" }, chief), "account-authorization-failed");
  addStaff(world, "olga", ["operator"]);
  assert.equal(
    refusal(world, { name: "change-user", by: asOperator("olga"), user: chief, change: { pin: "hash" } }),
    "account-authorization-failed",
  );
  assert.equal(
    refusal(world, { name: "change-user", by: asOperator("olga"), user: amelie, change: { pin: "hash" } }),
    "done",
  );
});

test("clearing an operator's scope gives access to all sites", () => {
  const world = createSchool();
  const paul = addStaff(world, "paul", ["cashier"], { sites: ["lyon"] });
  world.must({ name: "change-user", by: operator, user: paul, change: { scope: { sites: [] } } });
  assert.equal((world.get(keys.user(paul)) as User).scope, undefined);
  assert.equal(refusal(world, topUp("paul")), "done");
});

test('commands sent as "api" are still accepted when a user also has that login', () => {
  const world = createSchool();
  addStaff(world, "api", ["cashier"]);
  // Commands sent with the API token carry the operator name "api", so this layer cannot tell them from the
  // commands of a user whose login is "api". Such a user is stopped by the HTTP listener instead
  // (`hasPermission`).
  assert.equal(refusal(world, topUp("api")), "done");
});

test("an administrator cannot lock themselves out, but another administrator can", () => {
  const world = acceptTestJob(createSchool());
  const id = addStaff(world, "paul", ["administrator"]);
  addStaff(world, "mia", ["administrator"]);
  const changes = [
    { roles: [] },
    { roles: ["cashier"] },
    { scope: { sites: ["lyon"] } },
    { endsAt: 1_000 },
  ] as const;
  const losses = (login: string): Command[] => [
    { name: "close-user", by: asOperator(login), user: id, jobs: [], reason: "left" },
    ...changes.map((change): Command => ({ name: "change-user", by: asOperator(login), user: id, change })),
  ];
  for (const act of losses("paul")) assert.equal(refusal(world, act), "shuts-you-out", JSON.stringify(act));
  for (const act of losses("mia").reverse()) assert.equal(refusal(world, act), "done", JSON.stringify(act));
});

test("a site's operators can change only that site's printers", () => {
  const world = createSchool();
  addStaff(world, "theo", ["technician"], { sites: ["lyon"] });
  const set = (login: string, printer: string, site?: string): Command => ({
    name: "set-printer",
    by: asOperator(login),
    printer: printer as typeof hall,
    uri: "folder:/paper/x",
    ...defined({ site }),
  });
  assert.equal(refusal(world, set("theo", hall)), "no-such-thing", "a printer without a site is everybody's");
  world.must(set("api", hall, "lyon"));
  assert.equal(refusal(world, set("theo", hall)), "done");
  assert.equal(refusal(world, set("theo", hall, "paris")), "bad-input", "it is not sent away");
  assert.deepEqual(
    [refusal(world, set("theo", "new")), refusal(world, set("theo", "new", "lyon"))],
    ["bad-input", "done"],
  );
  world.must(set("api", "attic", "paris"));
  assert.equal(
    refusal(world, {
      name: "remove-printer",
      by: asOperator("theo"),
      printer: "attic" as typeof hall,
    }),
    "no-such-thing",
  );
  const terminal = { name: "desk" as TerminalName, printers: [hall] };
  assert.equal(
    refusal(world, { name: "set-terminal", by: asOperator("theo"), terminal }),
    "account-authorization-failed",
  );
});
