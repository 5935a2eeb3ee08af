// Tests what pushes by SCIM do to people, and what the token may do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addRecentLeavers } from "#domain/people/user-source.ts";
import { dayMs } from "#domain/time-units.ts";
import type { SourceRuns } from "#features/directories/sources/sync-runner.ts";
import { systemClock } from "#runtime/clock.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { until } from "#test/runner/deadline.ts";
import { enterprise, source, startScim } from "./scim-fixture.ts";

const setActive = (value: string) => ({ op: "Replace", path: "active", value });

test("a user pushed by SCIM gets an account with their name, mail address, department, card and nested groups", async () => {
  await using site = await startScim({ attributes: { cards: "badge" }, groupNames: "Year*,Pupils" });
  const nora = await site.addUser("Nora", {
    name: { givenName: "Nora", familyName: "Vidal" },
    title: "Delegate",
    emails: [{ value: "home@x.example" }, { value: "n.vidal@school.example", primary: true }],
    [enterprise]: { department: "Science" },
    "urn:ietf:params:scim:schemas:extension:School:2.0:User": { badge: "04A1B2C3" },
  });
  await site.addUser("nora", { userName: "nora@staff.example", emails: [{ value: "no address" }] });
  const year = await site.addGroup("Year 9", nora);
  const pupils = await site.addGroup("Pupils", year);
  await site.addGroup("Choir", nora);
  await site.patch(`/Groups/${year}`, { op: "add", path: "members", value: [{ value: pupils }] });
  const { refused } = await site.apply();
  const { login, name, email, department, groups, cards } = site.person("n.vidal@school.example") ?? {};
  assert.deepEqual(
    [login, name, email, department, groups, cards?.length],
    ["nora", "Nora Vidal", "n.vidal@school.example", "Science", ["Pupils", "Year 9"], 1],
  );
  assert.equal(site.person("home@x.example"), undefined);
  assert.equal(site.person("nora@staff.example")?.login, "nora@staff.example");
  assert.deepEqual(refused, [{ row: "nora@staff.example", why: "“no address” is not an e-mail address." }]);
  assert.deepEqual((await must(site.boss, `POST /sources/${source}/sample`, {})).unused, ["title"]);
  await site.patch(`/Groups/${year}`, { op: "Replace", path: "displayName", value: "Year 10" });
  await site.push(`DELETE /Groups/${pupils}`);
  const { source: after } = await site.apply();
  assert.deepEqual(site.person("nora@school.example")?.groups, ["Year 10"]);
  assert.equal((await site.apply()).source.run.run, after.run.run, "nothing is due without a push");
});

test("a user disabled by SCIM returns with their credit, but a new user of the same name who is another gets none", async () => {
  await using site = await startScim();
  const ann = await site.addUser("ann");
  const { id } = site.person("ann") ?? {};
  await site.apply();
  await site.patch(`/Users/${ann}`, setActive("False"));
  await site.push(`PUT /Users/${ann}`, { userName: "ann@school.example" });
  await site.apply();
  assert.equal(site.person("ann"), undefined);
  await site.patch(`/Users/${ann}`, setActive("True"));
  await site.apply();
  assert.equal(site.person("ann")?.id, id);
  assert.equal((await must(site.boss, "GET /users/ann")).balance, 50_000);
  await site.push(`DELETE /Users/${ann}`);
  await site.tidy();
  await site.addUser("ann");
  const [{ kind, name }] = (await site.apply()).source.run.doubts;
  await must(site.boss, `POST /sources/${source}/runs`, { answer: { kind, name, isSame: false } });
  await until(
    "the run's end",
    async () => (await must(site.boss, `GET /sources/${source}`)).source.run.endedAt,
  );
  assert.equal((await must(site.boss, "GET /users/ann")).balance, 0);
});

test("a user whom SCIM deletes and creates again keeps the account once an operator says that they are the same", async (t) => {
  const { it, addUser, push, apply, person } = await startScim();
  t.after(() => it[Symbol.asyncDispose]());
  const old = await addUser("nora");
  await apply();
  const id = person("nora")?.id;
  await push(`DELETE /Users/${old}`);
  await addUser("nora");
  assert.partialDeepStrictEqual((await apply()).source.run.doubts, [{ kind: "person", name: id }]);
  await must(it.socket, "POST /sources/cloud/runs", { answer: { kind: "person", name: id, isSame: true } });
  const { doubts } = await until("the run's end", async () => {
    const { run } = (await must(it.socket, "GET /sources/cloud")).source;
    return run.endedAt ? run : undefined;
  });
  assert.deepEqual([doubts, person("nora")?.id], [undefined, id]);
});

test("a SCIM user in doubt is closed at once if disabled, and after 30 days without a push if deleted", async (t) => {
  const { it, addUser, push, patch, apply, person, skip } = await startScim();
  t.after(() => it[Symbol.asyncDispose]());
  const emails = [{ value: "desk@school.example", type: "work", primary: true }];
  const [ann, nora] = [await addUser("ann", { emails }), await addUser("nora")];
  await apply();
  const ids = ["ann", "nora"].map((login) => person(login)?.id ?? assert.fail(login));
  const { accounting, sources } = it.box.deps;
  const listClosed = () => ids.map((id) => accounting.query({ name: "user", id })?.closed);
  await patch(`/Users/${ann}`, setActive("False"));
  await push(`DELETE /Users/${nora}`);
  await addUser("bea", { emails });
  await addUser("nora");
  assert.deepEqual([(await apply()).source.run.doubts.length, listClosed()], [2, [true, false]]);
  skip(31 * dayMs);
  await (sources as SourceRuns).runDue();
  assert.deepEqual(listClosed(), [true, true]);
});

test("mass deactivation by SCIM closes no account until an administrator confirms", async () => {
  await using site = await startScim();
  const ids: string[] = [];
  for (let n = 0; n < 60; n++) ids.push(await site.addUser(`p${n}`));
  await site.apply();
  for (const [n, id] of ids.entries())
    await (n % 2 ? site.push(`DELETE /Users/${id}`) : site.patch(`/Users/${id}`, setActive("False")));
  assert.equal((await site.apply()).source.run.awaits, 60);
  await site.tidy();
  await site.addUser("new");
  assert.equal((await site.apply()).source.run.awaits, 60);
  assert.ok(site.person("p1") && site.person("p2") && site.person("new"));
  await must(site.boss, `POST /sources/${source}/runs`, { leavers: 60 });
  while ((await site.apply()).source.run.endedAt === undefined) await systemClock.sleep(5);
  assert.ok(!site.person("p1") && !site.person("p2"));
  await site.tidy();
  assert.equal(site.storedKeys().filter((key) => key.includes("/User/")).length, 31);
});

test("after 5,000 SCIM syncs that each remove a user, the removal history totals 5,000 in under 270 entries", () => {
  let left: ReturnType<typeof addRecentLeavers> = [];
  for (let n = 0; n < 5_000; n++) left = addRecentLeavers(left, { at: n * 100_000, people: 1 });
  assert.equal(
    left.reduce((sum, { people }) => sum + people, 0),
    5_000,
  );
  assert.ok(left.length < 270);
});

test("a paused SCIM connection previews pushed users and adds them once resumed", async () => {
  await using site = await startScim();
  await must(site.boss, `PUT /sources/${source}`, { paused: true });
  await site.addUser("nora", { displayName: "Nora Vidal" });
  await site.apply();
  assert.equal(site.person("nora"), undefined);
  assert.deepEqual((await must(site.boss, `POST /sources/${source}/preview`)).added.names, ["Nora Vidal"]);
  await must(site.boss, `PUT /sources/${source}`, { paused: false });
  await site.apply();
  assert.equal(site.person("nora")?.name, "Nora Vidal");
});

test("removing a SCIM connection deletes its records, and its users keep their accounts if it is re-added", async () => {
  await using site = await startScim();
  await site.addGroup("Staff", await site.addUser("nora"), await site.addUser("omar"));
  await site.apply();
  const { id } = site.person("nora") ?? {};
  await must(site.boss, `DELETE /sources/${source}`);
  await site.tidy();
  assert.deepEqual(site.storedKeys(), []);
  await must(site.boss, `PUT /sources/${source}`, { scim: {} });
  assert.equal((await site.push("GET /Users")).status, 401);
  await site.makeToken();
  await site.addUser("nora");
  await site.apply();
  assert.equal(site.person("nora")?.id, id);
  assert.ok(site.person("omar"), "somebody who was not sent again stays");
});

test("a SCIM token gives access only to its own connection's data, and SCIM accepts no other credential", async () => {
  await using site = await startScim();
  const nora = await site.addUser("nora");
  assert.equal((await requestApi(site.client, "GET", "/api/v1/users")).status, 401);
  const key = await site.makeKey(site.boss, "all");
  for (const caller of [site.it.web, site.boss, key])
    assert.equal((await requestApi(caller, "GET", "/scim/v2/Users")).status, 401);
  await must(site.boss, "PUT /sources/second", { scim: {} });
  const second = site.withToken((await must(site.boss, "POST /sources/second/token")).token);
  assert.equal((await requestApi(second, "GET", `/scim/v2/Users/${nora}`)).status, 404);
  await site.addUser("boss", { displayName: "Not the boss" });
  await site.apply();
  assert.deepEqual(
    [(await must(site.it.web, "GET /users/u-boss")).name, site.person("boss@cloud")?.roles],
    ["boss", undefined],
  );
  assert.ok(!JSON.stringify([...site.it.box.world.records]).includes(site.client.token));
  const former = { ...site.client };
  await site.makeToken();
  const statuses = new Set<number>();
  for (let n = 0; n < 25; n++) statuses.add((await requestApi(former, "GET", "/scim/v2/Users")).status);
  assert.deepEqual([...statuses], [401, 429]);
  assert.equal((await site.push("GET /Users")).status, 200);
  await must(site.boss, `DELETE /sources/${source}/token`);
  assert.notEqual((await site.push("GET /Users")).status, 200);
});

test("SCIM pushes run as the token's creator, and stop when that person loses their rights", async () => {
  await using site = await startScim();
  await site.addUser("nora");
  await site.apply();
  const added = [...site.it.box.world.scan("/k/row/")].find(
    (row) => row.kind === "audit" && row.subject === "nora",
  );
  assert.deepEqual(added?.by, { kind: "operator", name: "boss", user: "u-boss" });
  await site.addUser("omar");
  await must(site.other, "PATCH /users/boss", { scope: { sites: ["north"] } });
  assert.equal((await site.push("GET /Users")).status, 403);
  assert.equal((await site.apply()).source.run.problem.code, "token-ended");
  assert.equal(site.person("omar"), undefined);
  await site.makeToken(await site.makeKey(site.other, "setup"));
  await site.apply();
  assert.ok(site.person("omar"));
  await must(site.other, "DELETE /api-keys/setup");
  await site.makeKey(site.other, "setup");
  assert.equal((await site.push("GET /Users")).status, 403, "a new key of that name is not the maker");
});

test("a SCIM token that can affect an administrator needs a second approval, but revoking it does not", async () => {
  await using site = await startScim();
  await site.addUser("nora");
  await site.apply();
  await must(site.it.web, "PATCH /users/nora", { roles: ["administrator"] });
  await site.switchOnApprovals();
  await must(site.boss, `DELETE /sources/${source}/token`);
  assert.equal((await ask(site.boss, `POST /sources/${source}/token`)).json.code, "approval-then-repeat");
  await site.judge(site.other);
  await site.makeToken();
  assert.equal((await site.push("GET /Users")).status, 200);
});

test("adding one user by SCIM reads no more records in a large directory than in a small one", async () => {
  await using site = await startScim();
  const { world } = site.it.box;
  const path = `/Groups/${await site.addGroup("All")}`;
  const scan = world.scan.bind(world);
  let reads = 0;
  world.scan = (prefix, options) => {
    reads += [...scan(prefix, options)].length;
    return scan(prefix, options);
  };
  const pushOne = async (n: number): Promise<number> => {
    reads = 0;
    for (const name of ["userName", "externalId", 'emails[type eq "work"].value'])
      await site.find("/Users", `${name} eq "p${n}"`);
    const value = await site.addUser(`p${n}`);
    await site.patch(path, { op: "Add", path: "members", value: [{ value }] });
    await site.push(
      `GET /Groups?excludedAttributes=members&filter=displayName eq "All" and members eq "${value}"`,
    );
    return reads;
  };
  const first = await pushOne(0);
  for (let n = 1; n < 20; n++) await pushOne(n);
  assert.equal(await pushOne(20), first);
});
