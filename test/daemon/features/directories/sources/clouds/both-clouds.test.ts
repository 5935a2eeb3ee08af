// Tests what holds for Microsoft Entra ID and Google Workspace alike: who comes, who leaves, and that a cloud which
// answers badly makes nobody leave.
import assert from "node:assert/strict";
import { test } from "node:test";
import { cloudPresets } from "#features/directories/sources/clouds/cloud-settings.ts";
import { isSourceProblem } from "#features/directories/sources/source-problem.ts";
import { needs } from "#test/setup/tools.ts";
import { by, setUp } from "./cloud-fixture.ts";

const skip = needs("openssl");
const isUserList = (address: string): boolean => address.includes("/users?");

for (const preset of cloudPresets) {
  test(`${preset}: sync imports users with nested groups, and follows renames, departures and returns`, {
    skip,
  }, async (t) => {
    const { tenant, runs, configure, read, named, logins } = await setUp(t, preset);
    const { directory } = tenant;
    const [nora, omar, zoe] = [tenant.add("nora", "/Élèves/3e B"), tenant.add("omar"), tenant.add("zoe")];
    tenant.disable(tenant.add("blocked"));
    const inner = directory.addGroup("Choir", [nora]);
    const outer = directory.addGroup("Music", [inner, omar]);
    directory.addMembers(inner, [outer]);
    directory.addGroup("Arts", [outer]);
    tenant.service.habits.pageSize = 3;
    const preview = await runs.preview(await configure({ attributes: { site: "ou:1" } }));
    assert.deepEqual([!isSourceProblem(preview) && preview.added.length, logins()], [4, []]);
    assert.deepEqual((await read()).counts, { read: 4, added: 4, changed: 0, left: 0, refused: 0 });
    const { id, groups, department, site, email } = named("nora") ?? {};
    assert.deepEqual(
      { groups, department, site, email },
      {
        groups: ["Arts", "Choir", "Music"],
        department: "3e B",
        site: "Élèves",
        email: "nora@school.example",
      },
    );
    const omarBefore = named("omar")?.id;
    tenant.rename(nora, "nora.roy@school.example");
    tenant.disable(omar);
    directory.remove(zoe);
    directory.removeMembers(inner, [nora]);
    assert.deepEqual((await read(false)).counts, { read: 3, added: 0, changed: 1, left: 2, refused: 0 });
    assert.deepEqual(
      [logins(), named("nora.roy")?.id, named("nora.roy")?.groups],
      [["admin", "nora.roy"], id, []],
    );
    if ("change" in directory) directory.change(omar, { accountEnabled: true });
    else directory.changeUser(omar, { suspended: false });
    await read(false);
    assert.equal(named("omar")?.id, omarBefore);
  });

  test(`${preset}: only selected groups are synced, and a deleted group closes no account`, {
    skip,
  }, async (t) => {
    const { tenant, configure, read, named, logins } = await setUp(t, preset);
    const { directory } = tenant;
    for (const [name, unit] of Object.entries({
      nora: "/Pupils/9",
      kiosk: "/Pupils/Shared",
      old: "/Pupils 2020",
    }))
      tenant.add(name, unit);
    const staff = directory.addGroup("Staff", [directory.addGroup("Science", [tenant.add("omar")])]);
    await configure({ only: ["staff", "/pupils"], except: ["/Pupils/Shared"], groupNames: "Sta*" });
    await read();
    assert.deepEqual([logins(), named("omar")?.groups], [["nora", "omar"], ["Staff"]]);
    directory.remove(staff);
    const { problem, detail } = await read();
    assert.deepEqual([problem, detail], ["group-unknown", "staff"]);
    await configure({ only: ["/Pupils", "/Teachers"] });
    assert.deepEqual([(await read()).problem, logins()], ["unit-unknown", ["nora", "omar"]]);
  });

  test(`${preset}: sync recovers from throttling, an expired token and an expired page`, {
    skip,
  }, async (t) => {
    const { clouds, tenant, read, pauses } = await setUp(t, preset);
    for (const name of ["a", "b", "c"]) tenant.add(name);
    tenant.service.habits.pageSize = 2;
    tenant.service.troubles.add("throttled", { at: /users\?/, retryAfter: 2.5 });
    tenant.service.troubles.add("unavailable", { at: /users\?/, times: 2, retryAfter: null });
    const events = [() => tenant.identity.expireTokens(), tenant.expirePages];
    clouds.beforeRequest = ({ url }) =>
      void (/users\?.*(skiptoken|pageToken)/.test(url.href) && events.shift()?.());
    assert.deepEqual((await read()).counts, { read: 4, added: 4, changed: 0, left: 0, refused: 0 });
    assert.deepEqual([pauses, events], [[2500, 2000, 4000], []]);
    tenant.service.troubles.add("throttled", { retryAfter: 3600 });
    assert.deepEqual([(await read()).problem, pauses.length], ["cloud-busy", 3]);
  });

  test(`${preset}: a partial or empty response closes no account`, { skip }, async (t) => {
    const { tenant, configure, read, gateway, logins } = await setUp(t, preset);
    for (const name of ["a", "b", "c"]) tenant.add(name);
    await configure({ attributes: { groups: "" } });
    await read();
    tenant.service.habits.pageSize = 2;
    const problems = [];
    for (const kind of ["broken", "html", "denied"] as const) {
      tenant.service.troubles.add(kind, { at: /users\?/, after: 1, times: Number.POSITIVE_INFINITY });
      problems.push((await read()).problem);
      tenant.service.troubles.clear();
    }
    const rewrites = [
      ({ "@odata.nextLink": _link, nextPageToken: _token, ...page }: Record<string, unknown>) => page,
      () => ({}),
      () => ({ kind: "admin#directory#users", value: [] }),
    ];
    for (const rewrite of rewrites) {
      gateway.rewrite = (page, address) => (isUserList(address) ? rewrite(page) : page);
      problems.push((await read()).problem);
    }
    const denied = preset === "entra" ? "consent-missing" : "not-administrator";
    assert.deepEqual(problems, [
      "cloud-garbled",
      "cloud-garbled",
      denied,
      "cloud-incomplete",
      "cloud-incomplete",
      "cloud-nobody",
    ]);
    assert.deepEqual(logins(), ["a", "admin", "b", "c"]);
  });

  test(`${preset}: group members missing from one response are kept, and really removed ones are dropped`, {
    skip,
  }, async (t) => {
    const { tenant, configure, read, gateway, logins } = await setUp(t, preset);
    const { directory } = tenant;
    const [nora, omar] = [tenant.add("nora"), tenant.add("omar")];
    const science = directory.addGroup("Science", [omar]);
    directory.addGroup("Staff", [nora, science]);
    directory.addGroup("Choir", [omar]);
    await configure({ only: ["Staff"] });
    await read();
    for (const lost of [omar, science]) {
      const withoutLost = (name: string, value: unknown) =>
        /^members(@delta)?$/.test(name) ? (value as { id: string }[]).filter(({ id }) => id !== lost) : value;
      gateway.rewrite = (page) => JSON.parse(JSON.stringify(page, withoutLost));
      assert.deepEqual([(await read()).problem, logins()], ["cloud-incomplete", ["nora", "omar"]]);
    }
    gateway.rewrite = undefined;
    directory.removeMembers(science, [omar]);
    assert.deepEqual([(await read()).problem, logins()], [undefined, ["nora"]]);
  });

  test(`${preset}: mass departures wait for an administrator's confirmation, across later syncs`, {
    skip,
  }, async (t) => {
    const { tenant, read, logins } = await setUp(t, preset);
    const pupils = Array.from({ length: 51 }, (_, n) => tenant.add(`p${n}`));
    await read();
    for (const [n, id] of pupils.entries()) n < 2 ? tenant.directory.remove(id) : tenant.disable(id);
    assert.deepEqual([(await read(false)).awaits, (await read(false)).awaits, logins().length], [51, 51, 52]);
    assert.deepEqual([(await read(true, 51)).counts?.left, logins()], [51, ["admin"]]);
  });

  test(`${preset}: the same name in two domains gives two users, and a reused address a question, then a new user`, {
    skip,
  }, async (t) => {
    const { tenant, read, named, logins } = await setUp(t, preset);
    const teacher = tenant.add("nora");
    const omar = tenant.add("omar");
    await read();
    const before = { nora: named("nora")?.id, omar: named("omar")?.id };
    const pupil = tenant.add("nora@pupils.school.example");
    tenant.directory.remove(omar);
    tenant.add("omar");
    const doubt = { kind: "person", name: before.omar ?? "" } as const;
    assert.partialDeepStrictEqual(await read(), { counts: { added: 1, left: 0 }, doubts: [doubt] });
    const { counts: answered } = await read(true, undefined, { ...doubt, isSame: false });
    assert.deepEqual(answered, { read: 4, added: 1, changed: 0, left: 1, refused: 0 });
    assert.deepEqual(logins(), ["admin", "nora", "nora@pupils.school.example", "omar"]);
    assert.equal(named("nora@school.example")?.id, before.nora);
    assert.equal(named("nora"), undefined, "a computer may send this name for both");
    assert.notEqual(named("omar")?.id, before.omar);
    tenant.rename(pupil, "nora.roy@pupils.school.example");
    await read();
    assert.equal(named("nora")?.id, before.nora);
    tenant.rename(teacher, "!nora@school.example");
    const { counts } = await read();
    assert.deepEqual(
      [counts?.left, counts?.refused],
      [0, 1],
      "a login that cannot be used makes nobody leave",
    );
  });

  test(`${preset}: a mail alias resolves to its user, and follows when it is reassigned`, {
    skip,
  }, async (t) => {
    const { accounting, tenant, read, named } = await setUp(t, preset);
    const [nora, omar] = [tenant.add("nora"), tenant.add("omar")];
    const email = "head@school.example";
    const findBoth = () => [named(email)?.login, accounting.query({ name: "user-by-email", email })?.login];
    tenant.setAliases(omar, ["Head@school.example"]);
    await read();
    assert.deepEqual(findBoth(), ["omar", "omar"]);
    const { id: user, logins = [] } = named("omar") ?? assert.fail();
    await accounting.execute({ name: "change-user", by, user, change: { logins: [...logins, "o.said"] } });
    tenant.setAliases(omar, []);
    tenant.setAliases(nora, [email]);
    await read();
    assert.deepEqual(named("omar")?.logins, ["o.said", "omar@school.example"]);
    await read();
    assert.deepEqual([findBoth(), (await read()).counts?.changed], [["nora", "nora"], 0]);
    await accounting.execute({ name: "change-user", by, user, change: { roles: ["administrator"] } });
    tenant.directory.remove(omar);
    await read();
    assert.deepEqual(named("omar")?.logins, ["o.said"], "an administrator stays, without their aliases");
  });
}
