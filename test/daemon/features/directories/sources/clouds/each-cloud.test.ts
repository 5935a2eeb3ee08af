// Tests what is particular to Microsoft Entra ID and to Google Workspace as sources.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { listEndingSecrets } from "#features/directories/index.ts";
import { isSourceProblem } from "#features/directories/sources/source-problem.ts";
import { googleScopes } from "#test/fakes/clouds/google-identity.ts";
import { needs } from "#test/setup/tools.ts";
import { by, setUp, source } from "./cloud-fixture.ts";

const skip = needs("openssl");
const roles = ["User.Read.All", "GroupMember.Read.All"];

test("Microsoft guests, rooms and shared mailboxes are not imported as users", {
  skip,
}, async (t) => {
  const { clouds, configure, read, logins, named } = await setUp(t, "entra");
  const { directory, identity, graph } = clouds.microsoft;
  const onPremisesExtensionAttributes = { extensionAttribute1: "2031-06-30T19:00:00-05:00" };
  const nora = directory.addUser("nora", { employeeId: "C0FFEE", onPremisesExtensionAttributes });
  directory.addGroup("All", [directory.addGuest("parent@home.example"), directory.addDevice("Laptop"), nora]);
  graph.habits.membersPerPage = 1;
  directory.addSharedMailbox("office");
  directory.addUser("hall", { isResourceAccount: true });
  directory.mailboxPurposes.set(directory.addUser("lab"), "room");
  const { clientId, secret } = identity.register({ graphRoles: [...roles, "MailboxSettings.Read"] });
  const attributes = { cards: "employeeId", endsAt: "onPremisesExtensionAttributes.extensionAttribute1" };
  await configure({ clientId, attributes }, secret);
  await read();
  const { groups, cards, endsAt } = named("nora") ?? {};
  assert.deepEqual(
    [logins(), groups, cards, endsAt],
    [["admin", "nora"], ["All"], ["1.C0FFEE"], Date.UTC(2031, 6, 1)],
  );
});

test("the card of somebody who is deleted at Microsoft opens only the account of its next holder", {
  skip,
}, async (t) => {
  const { accounting, clouds, configure, read, logins } = await setUp(t, "entra");
  const { directory } = clouds.microsoft;
  const jose = directory.addUser("jose", { employeeId: "C0FFEE" });
  await configure({ attributes: { cards: "employeeId" } });
  await read();
  directory.remove(jose);
  directory.addUser("olga", { employeeId: "C0FFEE" });
  const { doubts } = await read(false);
  const holder = accounting.query({ name: "user-by-card", indexes: ["1.C0FFEE"] });
  assert.deepEqual([doubts, holder?.login, logins()], [undefined, "olga", ["admin", "olga"]]);
});

test("a removed card that Microsoft still lists stays dead when its owner's name or groups change", {
  skip,
}, async (t) => {
  const { accounting, clouds, configure, read, named } = await setUp(t, "entra");
  const { directory } = clouds.microsoft;
  const dana = directory.addUser("dana", { employeeId: "C0FFEE" });
  await configure({ attributes: { cards: "employeeId" } });
  await read();
  const index = "1.C0FFEE";
  const findHolder = () => accounting.query({ name: "user-by-card", indexes: [index] });
  await accounting.execute({ name: "remove-card", by, user: findHolder()?.id ?? assert.fail(), index });
  directory.change(dana, { displayName: "Dana Ortiz" });
  await read(false);
  assert.deepEqual([named("dana")?.name, findHolder()], ["Dana Ortiz", undefined]);
  directory.addGroup("Party", [dana]);
  await read(false);
  assert.deepEqual([named("dana")?.groups, findHolder()], [["Party"], undefined]);
});

test("Microsoft directory sync uses delta links to avoid a full read until something changes or the link expires", {
  skip,
}, async (t) => {
  const { clouds, configure, read, named } = await setUp(t, "entra");
  const { directory, graph } = clouds.microsoft;
  const [nora, choir] = [directory.addUser("nora"), directory.addGroup("Choir")];
  await read();
  const countRead = async () => (await read(false)).counts?.read;
  assert.deepEqual([await countRead(), await countRead()], [0, 0]);
  directory.addMembers(choir, [nora]);
  assert.deepEqual([await countRead(), named("nora")?.groups], [2, ["Choir"]]);
  for (const how of ["gone", "syncStateNotFound"] as const) {
    graph.expireLinks(how);
    assert.deepEqual([await countRead(), await countRead()], [2, 0]);
  }
  await configure({ groupNames: "Staff" });
  assert.deepEqual([await countRead(), named("nora")?.groups], [2, []], "new settings are a change");
});

test("directory sync follows no link to another host, and ignores incompletely read groups", {
  skip,
}, async (t) => {
  const { clouds, tenant, read, gateway, named } = await setUp(t, "entra");
  tenant.directory.addGroup("Choir", [tenant.add("nora")]);
  await read();
  // The simulator's direct address would answer, and is another host to the box.
  gateway.rewrite = (page) => ({ ...page, "@odata.nextLink": `${clouds.origin}/v1.0/users` });
  assert.equal((await read()).problem, "foreign-link");
  assert.deepEqual(
    new Set(gateway.asked.map((address) => new URL(address).host)),
    new Set(["login.microsoftonline.com", "graph.microsoft.com"]),
  );
  gateway.rewrite = (page, address) => (address.includes("/groups/") ? { value: [] } : page);
  assert.deepEqual([(await read()).problem, named("nora")?.groups], ["cloud-incomplete", ["Choir"]]);
});

test("if two Microsoft directory groups have the same name, sync appends an id to the newer one's name", {
  skip,
}, async (t) => {
  const { clouds, configure, read, runs, named } = await setUp(t, "entra");
  const { directory } = clouds.microsoft;
  const id = "0badc0de-0000-4000-8000-000000000000";
  directory.addGroup("téachers", [directory.addUser("nora")], {
    id,
    createdDateTime: "2026-01-01T00:00:00Z",
  });
  directory.addGroup("Teachers", [directory.addUser("omar")], { createdDateTime: "2020-01-01T00:00:00Z" });
  directory.addGroup("9B Maths", [], { visibility: "HiddenMembership" });
  await read();
  assert.deepEqual([named("nora")?.groups, named("omar")?.groups], [["téachers (0badc0de)"], ["Teachers"]]);
  assert.deepEqual(runs.problems(source), [{ row: "9B Maths", why: "group-hidden", what: "" }]);
  await configure({ only: ["Teachers", "9B*"] });
  assert.equal((await read()).problem, "group-hidden");
});

test("directory sync warns before its OAuth client secret expires, and never reuses the secret for another application", {
  skip,
}, async (t) => {
  const { accounting, clouds, configure, optionsWith, read } = await setUp(t, "entra");
  const application = clouds.microsoft.identity.register();
  await configure({ clientId: application.clientId, secretEndsOn: "2030-03-31" }, application.secret);
  const urgencyOn = (day: string) => listEndingSecrets(accounting, day).map(({ isUrgent }) => isUrgent);
  assert.deepEqual(["2030-02-28", "2030-03-01", "2030-03-24"].map(urgencyOn), [[], [false], [true]]);
  application.secretExpired = true;
  assert.deepEqual([(await read()).problem, urgencyOn("2030-04-01")], ["secret-expired", []]);
  for (const options of [optionsWith(), { address: "ldaps://localhost", preset: "openldap" }]) {
    const moved = await accounting.execute({
      name: "set-source",
      by,
      source: { name: source, kind: "cloud", options },
    });
    assert.equal(isRefusal(moved) && moved.with?.["detail"], "type-again");
  }
});

test("testing a Microsoft connection shows sample users and attributes, or the error", {
  skip,
}, async (t) => {
  const { clouds, tenant, runs, optionsWith } = await setUp(t, "entra");
  for (let n = 0; n < 12; n++) clouds.microsoft.directory.addUser(`p${n}`, { employeeId: `E${n}` });
  const sample = await runs.try(optionsWith(), tenant.secret);
  assert.deepEqual(isSourceProblem(sample) || [sample.people.length, sample.attributes.get("employeeId")], [
    10,
    "E0",
  ]);
  const problemOf = async (changed: object, secret?: string) =>
    ((await runs.try(optionsWith(changed), secret)) as { problem?: string }).problem;
  const { clientId, secret, secretId } = clouds.microsoft.identity.register({
    graphRoles: ["User.Read.All"],
  });
  assert.equal(await problemOf({}), "secret-missing");
  assert.equal(await problemOf({ clientId }, secretId), "secret-wrong");
  assert.equal(await problemOf({ clientId }, secret), "consent-missing");
  assert.equal(await problemOf({ clientId, attributes: { groups: "" } }, secret), undefined);
  assert.equal(await problemOf({ attributes: { cards: "badge" } }, tenant.secret), "attribute-unknown");
});

test("testing a Google connection explains what is wrong", { skip }, async (t) => {
  const { clouds, runs, optionsWith } = await setUp(t, "google");
  const account = clouds.google.identity.register({ delegatedScopes: [googleScopes.users] });
  clouds.google.directory.addUser("nora");
  const problemOf = async (changed: object) =>
    ((await runs.try(optionsWith(changed), account.keyFile)) as { problem?: string }).problem;
  assert.equal(await problemOf({}), "delegation-missing");
  account.delegatedScopes.push(googleScopes.groups);
  assert.equal(await problemOf({}), undefined);
  assert.equal(await problemOf({ administrator: "nora@school.example" }), "not-administrator");
  assert.equal(await problemOf({ attributes: { cards: "badge" } }), "attribute-unknown");
  account.apiEnabled = false;
  assert.equal(await problemOf({}), "api-disabled");
});

test("Google directory sync waits out a rate limit, then imports each user's groups, department and card", {
  skip,
}, async (t) => {
  const { clouds, configure, read, named, logins, pauses } = await setUp(t, "google");
  const { directory, admin } = clouds.google;
  const organizations = [{ department: "Former" }, { department: "Science", primary: true }];
  const zoe = directory.addUser("zoe", { organizations, customSchemas: { Print: { badge: "C0FFEE" } } });
  directory.addUser("nora");
  directory.addUser("gone", { archived: true });
  directory.addGroup("Everybody", [directory.customerId, "parent@home.example"]);
  Object.assign(admin.habits, { pageSize: 2, emptyLastPage: true });
  admin.troubles.add("userRateLimitExceeded");
  await configure({ attributes: { cards: "customSchemas.Print.badge" } });
  await read();
  const { groups, department, cards } = named("zoe") ?? {};
  assert.deepEqual([groups, department, cards, pauses], [["Everybody"], "Science", ["1.C0FFEE"], [1000]]);
  clouds.beforeRequest = ({ url }) => {
    if (/users\?.*pageToken/.test(url.href))
      directory.changeUser(zoe, { primaryEmail: "abby@school.example" });
  };
  assert.deepEqual([(await read()).problem, logins()], ["cloud-incomplete", ["admin", "nora", "zoe"]]);
  assert.deepEqual([(await read()).problem, logins()], [undefined, ["abby", "admin", "nora"]]);
});

test("cloud sync retries a connection that fails mid-read, but not an unreachable service", {
  skip,
}, async (t) => {
  const { read, gateway, pauses } = await setUp(t, "google");
  gateway.refuses = () => true;
  assert.deepEqual([(await read()).problem, pauses], ["cloud-unreachable", []]);
  gateway.refuses = (address) => address.includes("/users?") && pauses.length === 0;
  assert.deepEqual([(await read()).counts?.added, pauses], [1, [1000]]);
});

test("an existing account is linked to the same-named directory user only if the mail address matches", {
  skip,
}, async (t) => {
  const { accounting, tenant, read, named } = await setUp(t, "google");
  const users = [{ login: "nora", email: "Nora@school.example" }, { login: "omar" }, { login: "zoe" }];
  for (const each of users) {
    const user = each.login as UserId;
    await accounting.execute({ name: "add-user", by, user, displayName: each.login, limited: true, ...each });
    tenant.add(each.login);
  }
  for (const name of ["nora", "omar"]) tenant.add(`${name}@pupils.school.example`);
  await read();
  const addresses = ["nora@", "nora@pupils.", "omar@", "omar@pupils.", "zoe@"].map(
    (start) => `${start}school.example`,
  );
  assert.deepEqual(
    addresses.map((address) => named(address)?.login),
    ["nora", "nora@pupils.school.example", "omar@school.example", "omar@pupils.school.example", "zoe"],
  );
  assert.deepEqual(
    [named("nora@school.example")?.id, named("zoe")?.id, (await read()).counts?.changed],
    ["nora", "zoe", 0],
  );
});
