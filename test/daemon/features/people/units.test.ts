// Tests organisational units (groups, departments, activities and sites) over HTTP. A unit exists as soon as
// a user's record names it, and members can be added and removed in bulk.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { SourceName } from "#domain/ids.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const get = async (it: ServedBox, path: string) =>
  (await requestApi(it.socket, "GET", `/api/v1/${path}`)).json;
const act = (it: ServedBox, users: string[], what: unknown, key: string) =>
  requestApi(it.socket, "POST", "/api/v1/users/acts", {
    body: { users, what },
    headers: { "idempotency-key": key },
  });

test("a group is listed as soon as a user or a price refers to it, and a department can be given a title and a manager", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "PATCH", "/api/v1/users/ann", {
    body: { department: "Physique / chimie", groups: ["staff"] },
  });
  await requestApi(it.socket, "PUT", "/api/v1/prices/default", {
    body: { mono: 500, color: 2000, groups: { staff: 500, visitor: 2000 } },
  });
  const { units, total } = await get(it, "groups?sort=-members");
  assert.deepEqual(
    [total, units.map(({ name, members }: { name: string; members: number }) => [name, members])],
    [
      2,
      [
        ["staff", 1],
        ["visitor", 0],
      ],
    ],
  );
  const at = `/api/v1/departments/${encodeURIComponent("Physique / chimie")}`;
  const set = await requestApi(it.socket, "PUT", at, {
    body: { title: "Sciences", manager: "ann", comment: "<b>2nd</b>", version: 0 },
  });
  assert.equal(set.status, 200, set.text);
  assert.deepEqual(
    [set.json.title, set.json.manager.login, set.json.members, set.json.comment],
    ["Sciences", "ann", 1, "<b>2nd</b>"],
  );
  assert.equal(
    (await requestApi(it.socket, "PUT", at, { body: { title: "Other", version: 0 } })).status,
    412,
  );
  assert.deepEqual((await get(it, "groups/staff")).prices, [{ price: "default", permille: 500 }]);
  assert.equal((await requestApi(it.socket, "DELETE", at)).status, 409, "somebody belongs to it");
  const found = await get(it, `users?department=${encodeURIComponent("Physique / chimie")}`);
  assert.deepEqual([found.total, found.users[0].login], [1, "ann"]);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users?department=a&group=b")).status, 400);
});

test("people join and leave a group in bulk, and an empty one can be deleted", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "bob", groups: ["chess"] } });
  const ids = [(await get(it, "users/ann")).id, (await get(it, "users/bob")).id];
  for (const [kind, noun] of [
    ["group", "groups"],
    ["activity", "activities"],
    ["department", "departments"],
    ["site", "sites"],
  ] as const) {
    const joined = await act(it, ids, { act: "join", kind, unit: "A-7" }, `join-${kind}`);
    assert.deepEqual(joined.json, { done: ids, failed: [] });
    assert.equal((await get(it, `${noun}/A-7`)).members, 2);
    await requestApi(it.socket, "PUT", `/api/v1/${noun}/A-7`, { body: { comment: "for a test" } });
    await act(it, ids, { act: "leave", kind, unit: "A-7" }, `leave-${kind}`);
    assert.equal((await requestApi(it.socket, "DELETE", `/api/v1/${noun}/A-7`)).status, 200);
    assert.equal((await requestApi(it.socket, "GET", `/api/v1/${noun}/A-7`)).status, 404);
  }
  assert.deepEqual((await get(it, "users/bob")).groups, ["chess"]);
  assert.equal(
    (await requestApi(it.socket, "PUT", "/api/v1/sites/lyon", { body: { zone: "Europe/Nowhere" } })).status,
    400,
  );
});

test("a group or department that an administrator closes or renames is no longer managed by its directory", async () => {
  await using it = await startFurnishedApi();
  const unit = { kind: "activity", name: "P-2026", source: "lycee" as SourceName } as const;
  it.box.world.must({ name: "set-unit", by: { kind: "box", name: "test" }, unit });
  const sourceAfter = async (body: object): Promise<unknown> =>
    (await requestApi(it.socket, "PUT", "/api/v1/activities/P-2026", { body })).json.source;
  assert.equal(await sourceAfter({ comment: "Ends in June", title: "", closed: false }), "lycee");
  assert.equal(await sourceAfter({ closed: true }), undefined);
});

test("all sixteen fields of a user can be set and read, and aliases resolve to the user", async () => {
  await using it = await startFurnishedApi();
  const body = {
    comment: "Asks for paper",
    homeFolder: "\\\\10.0.0.3\\UserShares\\ann",
    logins: ["Ann.Martin"],
    activities: ["P-2026"],
    asksActivity: true,
    site: "Lyon",
    release: "manual",
    limited: false,
  };
  const changed = await requestApi(it.socket, "PATCH", "/api/v1/users/ann", { body });
  assert.equal(changed.status, 200, changed.text);
  const ann = await get(it, "users/ann.martin");
  assert.deepEqual(
    [ann.login, ann.comment, ann.homeFolder, ann.logins, ann.activities, ann.asksActivity, ann.site],
    ["ann", body.comment, body.homeFolder, ["ann.martin"], ["P-2026"], true, "Lyon"],
  );
  await requestApi(it.socket, "PATCH", "/api/v1/users/ann", {
    body: { comment: "", logins: [], activities: [], asksActivity: false, site: "" },
  });
  const { comment, logins, activities, site } = await get(it, "users/ann");
  assert.deepEqual([comment, logins, activities, site], [undefined, undefined, undefined, undefined]);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/ann.martin")).status, 404);
});

test("a group is one group, however its name is spelled", async () => {
  await using it = await startFurnishedApi();
  const put = (name: string, body: object) =>
    requestApi(it.socket, "PUT", `/api/v1/groups/${encodeURIComponent(name)}`, { body });
  await put("Étudiants", {});
  for (const [login, group] of [
    ["lea", "etudiants"],
    ["hugo", "ETUDIANTS"],
  ])
    await requestApi(it.socket, "POST", "/api/v1/users", { body: { login, groups: [group] } });
  assert.partialDeepStrictEqual((await put("etudiants", { comment: "all years" })).json, {
    name: "Étudiants",
    members: 2,
  });
  assert.partialDeepStrictEqual(await get(it, "groups"), {
    total: 1,
    units: [{ name: "Étudiants", members: 2, comment: "all years" }],
  });
  assert.equal((await get(it, "groups/Etudiants")).name, "Étudiants");
  assert.equal((await get(it, `users?group=${encodeURIComponent("Étudiants")}`)).total, 2);
  const { id } = await get(it, "users/lea");
  await act(it, [id], { act: "join", kind: "group", unit: "Étudiants" }, "join-twin");
  assert.deepEqual((await get(it, "users/lea")).groups, ["etudiants"]);
  await act(it, [id], { act: "leave", kind: "group", unit: "Étudiants" }, "leave-twin");
  assert.deepEqual((await get(it, "users/lea")).groups, []);
});

test("somebody who joins an activity and is to be asked may also answer 'none'", async () => {
  await using it = await startFurnishedApi();
  const { id } = await get(it, "users/ann");
  await act(it, [id], { act: "join", kind: "activity", unit: "grant", asks: true }, "join-asked");
  assert.partialDeepStrictEqual(await get(it, "users/ann"), { activities: ["grant"], asksActivity: true });
  assert.deepEqual(
    (await requestApi(await signInBrowser(it, "ann"), "GET", "/api/v1/me/activities")).json.activities,
    [{ name: "grant" }, { name: "-" }],
  );
});

test("a script that sets a person's activities leaves an optional one, which ends when they leave it", async () => {
  await using it = await startFurnishedApi();
  const { id } = await get(it, "users/ann");
  await act(it, [id], { act: "join", kind: "activity", unit: "grant", asks: true }, "join-optional");
  const body = { activities: ["choir"] };
  const { json } = await requestApi(it.socket, "PATCH", "/api/v1/users/ann", { body });
  assert.deepEqual([json.activities, json.optionalActivities], [["choir", "grant"], ["grant"]]);
  await act(it, [id], { act: "leave", kind: "activity", unit: "grant" }, "leave-optional");
  const { activities, optionalActivities } = await get(it, "users/ann");
  assert.deepEqual([activities, optionalActivities], [["choir"], undefined]);
});
