// Tests that no operator or API key gains rights through the people, groups and settings that they change.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Actor } from "#domain/access/actor.ts";
import type { KeyScope } from "#domain/access/api-key.ts";
import type { CommandId, ScannerName, SourceName, UserId } from "#domain/ids.ts";
import { noScanning, type Scanning } from "#domain/jobs/scans/scan.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, CommandName } from "#state/commands.ts";
import { findCommandEntry } from "#state/decide/command-list.ts";
import { keys } from "#state/storage/keys.ts";
import { letters, setBudget, setPayer, theatre } from "../limits/budget-fixtures.ts";
import { group, physics, setQuota } from "../limits/counted-jobs.ts";
import { amelie, createSchool, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";
import { samples } from "./authority-samples.ts";

type Change = Command<"change-user">["change"];

const named = (name: string): Actor => ({ kind: "operator", name });

function addPerson(world: World, login: string, change: Change = {}): UserId {
  const user = `u-${login}` as UserId;
  world.must({
    name: "add-user",
    by: operator,
    user,
    login,
    displayName: login,
    limited: true,
    site: "lyon",
  });
  world.must({ name: "change-user", by: operator, user, change });
  return user;
}

function addKey(world: World, ...scopes: KeyScope[]): Actor {
  const name = scopes.join("-");
  world.must({ name: "add-api-key", by: operator, key: { name, hash: name, scopes } });
  return named(`key:${name}`);
}

function addSiteAdministrator(world: World): Actor {
  addPerson(world, "paul", { roles: ["administrator"], scope: { sites: ["lyon"] } });
  return named("paul");
}

/** Returns "done", the reason of a refused right, or the code of another refusal. */
function resultOf(world: World, command: Command): string {
  const outcome = world.execute(command);
  if (!isRefusal(outcome)) return "done";
  if (outcome.refused !== "account-authorization-failed") return outcome.refused;
  return Object.keys(outcome.with ?? {})[0] ?? "no right";
}

const change = (world: World, by: Actor, user: UserId, fields: Change): string =>
  resultOf(world, { name: "change-user", by, user, change: fields });

test("a caller who is neither an active user nor an API key has no rights", () => {
  const world = createSchool();
  const gone = addPerson(world, "mia", { roles: ["administrator"] });
  const ended = addPerson(world, "eva", { roles: ["administrator"], endsAt: world.now });
  world.must({ name: "close-user", by: operator, user: gone, jobs: [], reason: "left" });
  for (const name of ["mia", "eva", "nobody", "", "kiosk", "anonymous", "key:none"])
    assert.equal(change(world, named(name), ended, { endsAt: 0 }), "no right", name);
});

test("an operator with fewer rights can change nothing about an administrator except their credit, jobs and orders", () => {
  const reached = new Set<string>();
  for (const name of Object.keys(samples) as CommandName[]) {
    const sample = samples[name][1];
    const rule = findCommandEntry(name)?.permission;
    if (!("user" in sample) || rule === "none" || name === "add-user") continue;
    for (const kind of ["site", "key"]) {
      const world = createSchool();
      const by =
        kind === "site"
          ? addSiteAdministrator(world)
          : addKey(world, "people", "jobs", "money", "technician");
      const user = addPerson(world, "chief", { roles: ["administrator"] });
      const command = { name, by, id: "c-1" as CommandId, ...sample, user } as Command;
      const result = resultOf(world, command);
      if (!["above", "no right", "run-over"].includes(result)) reached.add(String(rule));
    }
  }
  assert.ok(reached.has("money.add"));
  assert.deepEqual(
    [...reached].filter((rule) => !/^(money|jobs|orders)\./.test(rule)),
    [],
  );
});

test("an imported list cannot take an administrator's login or change a directory's settings", () => {
  const world = createSchool();
  const by = addKey(world, "people");
  addPerson(world, "chief", { roles: ["administrator"], logins: ["boss"] });
  const source = "staff" as SourceName;
  world.must({ name: "set-source", by, source: { name: source, kind: "list" } });
  world.must({ name: "begin-run", by, source, run: 1, box, full: true });
  const sync = (login: string): string => {
    const user = `u-new-${login}` as UserId;
    const person = { user, returning: user, personId: login, digest: "d", login, fields: {}, adopts: true };
    return resultOf(world, { name: "sync-person", by, source, run: 1, ...person });
  };
  assert.deepEqual([sync("boss"), sync("chief"), sync("lea")], ["above", "above", "done"]);
  const name = "ad" as SourceName;
  world.must({ name: "set-source", by: operator, source: { name, kind: "directory" } });
  assert.equal(resultOf(world, { name: "set-source", by, source: { name, kind: "list" } }), "no right");
});

test("an API key for managing users cannot give another user the email address with which an administrator signs in", () => {
  const world = createSchool();
  const by = addKey(world, "people");
  const holders: Record<string, UserId> = {
    "chief@school.example": addPerson(world, "chief", { roles: ["administrator"] }),
    "family@home.example": addPerson(world, "lea"),
  };
  world.userSigningInBy = (email) => holders[email];
  const twin = { user: "u-twin" as UserId, login: "twin", displayName: "Twin", limited: true };
  assert.equal(resultOf(world, { name: "add-user", by, ...twin, email: "chief@school.example" }), "above");
  assert.deepEqual(
    Object.keys(holders).map((email) => change(world, by, amelie, { email, enteredEmail: email })),
    ["above", "done"],
  );
});

test("giving somebody more free pages through a group or department needs the right to give money", () => {
  const world = createSchool();
  const people = addKey(world, "people");
  const lea = addPerson(world, "lea", { groups: ["pupils"] });
  const offered = { beyond: "refuse" } as const;
  setQuota(world, group("pupils"), { pages: 100 }, { offered });
  setQuota(world, group("staff"), { pages: 500 }, { offered });
  setQuota(world, group("guests"), { pages: 10 }, { offered });
  setQuota(world, physics, { pages: 10 }, { offered });
  const changes = [{ groups: ["staff"] }, { department: physics.name }, { groups: ["guests"] }];
  const tryAll = (by: Actor): string[] => changes.map((each) => change(world, by, lea, each));
  assert.deepEqual(tryAll(people), ["groups", "groups", "done"]);
  assert.deepEqual(tryAll(addKey(world, "people", "money")), ["done", "done", "done"]);
});

test("only an operator who could grant a group's rights and credit directly can add people to it", () => {
  const world = createSchool();
  const site = addSiteAdministrator(world);
  const people = addKey(world, "people");
  const lea = addPerson(world, "lea");
  const rights = { desk: { all: {}, printers: { [hall]: { admin: true } } }, staff: { all: { free: true } } };
  const plan = { group: "pupils", amount: money(50_000), span: "month", zone: "UTC" };
  world.apply(
    new Map<string, unknown>([
      [keys.rights, rights],
      [keys.grantPlans, { pupils: plan }],
    ]),
  );
  const join = (by: Actor): string[] =>
    ["Desk", "staff", "pupils", "choir"].map((group) => change(world, by, lea, { groups: [group] }));
  assert.deepEqual(join(people), ["groups", "groups", "groups", "done"]);
  assert.deepEqual(join(addKey(world, "people", "money")), ["groups", "done", "done", "done"]);
  assert.deepEqual(join(site), ["groups", "done", "done", "done"]);
  const enrol = (login: string, group: string): string => {
    const person = { user: `u-${login}` as UserId, login, displayName: login, limited: true };
    return resultOf(world, { name: "add-user", by: people, ...person, groups: [group] });
  };
  assert.deepEqual(
    [enrol("a", "desk"), enrol("b", "staff"), enrol("c", "pupils")],
    ["groups", "groups", "done"],
  );

  const tom = addPerson(world, "tom", { groups: ["desk"] });
  assert.equal(change(world, people, tom, { password: "hash" }), "above", "Tom releases everybody's jobs");
  assert.equal(change(world, people, tom, { name: "Tom R." }), "done");

  const denied = { "*": { all: { free: true } }, pupils: { all: { free: false } } };
  world.apply(new Map([[keys.rights, denied]]));
  assert.equal(change(world, people, "u-c" as UserId, { groups: [] }), "groups", "leaving can give a right");
});

test("a technician cannot add a printer to a printer group where somebody prints for free", () => {
  const world = createSchool();
  addPerson(world, "theo", { roles: ["technician"] });
  world.apply(new Map([[keys.rights, { staff: { all: {}, printerGroups: { office: { free: true } } } }]]));
  const set = (group: string): string =>
    resultOf(world, {
      name: "set-printer",
      by: named("theo"),
      printer: hall,
      uri: "folder:/x",
      groups: [group],
    });
  assert.deepEqual([set("office"), set("library")], ["groups", "done"]);
});

test("a site's administrator neither makes nor becomes the head of a department beyond their scope", () => {
  const world = createSchool();
  const site = addSiteAdministrator(world);
  const lea = addPerson(world, "lea");
  world.must({ name: "set-unit", by: operator, unit: { kind: "department", name: "physics", manager: lea } });
  const head: Change = { roles: ["department-head"], scope: { sites: ["lyon"] } };
  assert.equal(change(world, site, lea, { email: "paul@school.example" }), "above", "she gets its reports");
  assert.equal(change(world, site, lea, head), "no right");
  assert.equal(change(world, site, lea, { password: "one" }), "done");
  assert.equal(change(world, operator, lea, head), "done");
  assert.equal(change(world, site, lea, { password: "two" }), "above");
});

test("only those who may release a person's documents name a delegate for them", () => {
  const world = createSchool();
  const site = addSiteAdministrator(world);
  const lea = addPerson(world, "lea");
  const chief = addPerson(world, "chief", { roles: ["administrator"] });
  const delegate = (by: Actor, user: UserId, to: UserId): string =>
    resultOf(world, { name: "set-delegation", by, user, to, endsAt: world.now + 60_000 });
  assert.equal(delegate(addKey(world, "people"), lea, amelie), "no right");
  assert.equal(delegate(addKey(world, "people", "jobs"), lea, amelie), "done");
  assert.equal(delegate(site, chief, lea), "above");
  assert.equal(delegate(site, lea, amelie), "no right", "Amélie is of no site");
  assert.equal(delegate(site, lea, chief), "done");
});

test("only an administrator changes where scans go", () => {
  const world = createSchool();
  const site = addSiteAdministrator(world);
  const people = addKey(world, "people");
  addPerson(world, "theo", { roles: ["technician"] });
  const lea = addPerson(world, "lea");
  const set = (by: Actor, part: Partial<Scanning>): string =>
    resultOf(world, { name: "set-scanning", by, scanning: { ...noScanning, ...part } });
  const folder = { path: "//server/home/{login}", user: "scans" };
  assert.equal(change(world, people, lea, { email: "a@school.example" }), "done", "nothing scans yet");
  for (const part of [{ folder }, { to: "mail" }, { groups: { staff: "mail" } }] as const)
    assert.equal(set(named("theo"), part), "no right");
  for (const part of [{ cloudServers: ["https://dav.example"] }, { recipients: ["town.example"] }])
    assert.equal(set(named("theo"), part), "no right");
  const scanners = [{ name: "hall" as ScannerName }];
  assert.equal(set(named("theo"), { scanners }), "done");
  assert.equal(change(world, people, lea, { email: "b@school.example" }), "scans");
  assert.equal(change(world, site, lea, { email: "b@school.example" }), "done");
  assert.equal(set(operator, { scanners, folder }), "done");
  assert.equal(set(named("theo"), { scanners }), "no right", "leaving the folder out removes it");
  assert.equal(change(world, people, lea, { homeFolder: "//server/home/tom" }), "scans");
});

test("an administrator with a scope lets people charge only the budgets of their own departments", () => {
  const world = createSchool();
  const paul = addSiteAdministrator(world);
  addPerson(world, "lise", {
    roles: ["administrator"],
    scope: { sites: ["lyon"], departments: [letters.name] },
  });
  const lise = named("lise");
  const pupil = addPerson(world, "tom");
  for (const owner of [letters, theatre]) setBudget(world, owner, { pays: true });
  setPayer(world, { kind: "group", name: "staff" }, { pays: "establishment" });
  setPayer(world, { kind: "group", name: "actors" }, { pays: "activity:theatre" });
  for (const by of [paul, lise])
    for (const fields of [
      { activities: ["theatre"] },
      { activities: ["*"] },
      { groups: ["staff"] },
      { groups: ["actors"] },
    ])
      assert.equal(change(world, by, pupil, fields), "purses", JSON.stringify(fields));
  const newcomer = { user: "u-new" as UserId, login: "new", displayName: "New", limited: true, site: "lyon" };
  assert.equal(
    resultOf(world, { name: "add-user", by: paul, ...newcomer, department: letters.name }),
    "purses",
  );
  assert.deepEqual(
    [paul, lise].map((by) => change(world, by, pupil, { department: letters.name })),
    ["purses", "done"],
  );
  assert.equal(change(world, paul, pupil, { groups: ["chess"] }), "done", "a budget that he has already");
});

test("a site's administrator gives nobody the login of somebody from elsewhere as a Windows name", () => {
  const world = createSchool();
  const [site, lea] = [addSiteAdministrator(world), addPerson(world, "lea")];
  addPerson(world, "tom");
  assert.equal(change(world, site, lea, { windowsNames: "SCHOOL\\amelie" }), "no right");
  assert.equal(change(world, site, lea, { windowsNames: "SCHOOL\\tom" }), "done");
});

test("a request stored under a program's name is not approved by who has or had that login, but by others", () => {
  const world = createSchool();
  const [namesake, other] = ["cli", "mia"].map((login) =>
    addPerson(world, login, { roles: ["administrator"] }),
  ) as [UserId, UserId];
  world.now += 1_000;
  const act = { id: "a", kind: "credit", box, people: 1 } as const;
  assert.deepEqual(world.must({ name: "ask-approval", by: named("cli"), act }).authors, []);
  const approve = (name: string, user: UserId): string =>
    resultOf(world, { name: "judge-act", by: { ...named(name), user }, act: "a", approved: true });
  assert.equal(approve("cli", namesake), "approval-own");
  world.now += 1_000;
  for (const fields of [{ login: "clio" }, { logins: [] }])
    assert.equal(change(world, operator, namesake, fields), "done");
  assert.equal(approve("clio", namesake), "approval-own");
  assert.equal(approve("mia", other), "done");
});

test("a secretary sets a pupil's password, but neither an operator's nor a role, and an operator sets none", () => {
  const world = createSchool();
  const sonia = addPerson(world, "sonia", { roles: ["secretary", "operator", "cashier"] });
  const olga = addPerson(world, "olga", { roles: ["operator", "cashier"] });
  const pupil = addPerson(world, "pupil");
  const password = { password: "a hash" };
  assert.equal(change(world, named("sonia"), pupil, password), "done");
  assert.equal(change(world, named("sonia"), olga, password), "above");
  assert.equal(change(world, named("olga"), pupil, password), "no right");
  for (const user of [pupil, sonia])
    assert.equal(change(world, named("sonia"), user, { roles: ["technician"] }), "no right");
});

test("a secretary changes neither the end nor the credit limit of their own account, as an administrator may", () => {
  const world = createSchool();
  const endsAt = world.now + 1_000;
  const sonia = addPerson(world, "sonia", { roles: ["secretary"], endsAt });
  const paul = addSiteAdministrator(world);
  for (const fields of [{ endsAt: endsAt + 1 }, { limited: false }]) {
    assert.equal(change(world, named("sonia"), sonia, fields), "no right");
    assert.equal(change(world, paul, "u-paul" as UserId, fields), "done");
  }
  assert.equal(change(world, named("sonia"), sonia, { name: "Sonia Roy" }), "done");
});
