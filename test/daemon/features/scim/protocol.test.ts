// Tests SCIM as clients speak it: the requests of Entra ID and Okta, filters, PATCH, paging and errors.
import assert from "node:assert/strict";
import { test } from "node:test";
import { entraSteps, oktaSteps } from "#test/fakes/clouds/scim-clients.ts";
import { enterprise, startScim } from "./scim-fixture.ts";

/** Objects may have more fields than expected. Lists have exactly the expected entries, in any order. */
function contains(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== "object" || expected === null || typeof actual !== "object" || actual === null)
    return actual === expected;
  if (!Array.isArray(expected))
    return Object.entries(expected).every(([name, value]) => contains(Reflect.get(actual, name), value));
  return (
    Array.isArray(actual) &&
    actual.length === expected.length &&
    expected.every((entry) => actual.some((each) => contains(each, entry)))
  );
}

for (const [client, steps] of Object.entries({ "Entra ID": entraSteps, Okta: oktaSteps }))
  test(`${client} gets the SCIM responses that it expects`, async () => {
    await using site = await startScim();
    const ids = new Map<string, string>();
    for (const step of steps) {
      const filled = JSON.stringify(step).replaceAll(/\{(\w+)\}/g, (_, name) => ids.get(name) ?? "");
      const {
        what,
        method,
        path,
        body,
        statuses,
        answer,
        without = [],
        saves,
      }: typeof step = JSON.parse(filled);
      const { status, json, text, headers } = await site.push(`${method} ${encodeURI(path)}`, body);
      assert.ok(statuses.includes(status), `${what}: ${status} ${text}`);
      if (status === 204) continue;
      assert.match(String(headers["content-type"]), /^application\/scim\+json/);
      assert.ok(contains(json, answer ?? {}), `${what}: ${text}`);
      for (const name of without)
        for (const each of json.Resources ?? [json]) assert.ok(!(name in each), what);
      if (saves) ids.set(saves, json.id);
    }
  });

test("SCIM filters return exactly the matching users, with or without an index", async () => {
  await using site = await startScim();
  const work = (value: string) => ({ type: "work", value });
  const nora = await site.addUser("Nora", {
    externalId: "N1",
    title: "Head",
    emails: [work("shared@x.example")],
    [enterprise]: { employeeNumber: "7", manager: "m" },
  });
  const omar = await site.addUser("omar", {
    active: false,
    emails: [{ type: "home", value: "shared@x.example" }, work("o@x.example")],
  });
  const expected: Record<string, string[]> = {
    'USERNAME Eq "nora@SCHOOL.example"': [nora],
    'urn:ietf:params:scim:schemas:core:2.0:User:userName sw "om"': [omar],
    'externalId eq "n1"': [],
    "externalId eq N1": [nora],
    'emails eq "shared@x.example"': [nora, omar],
    'emails[type eq "work" and value eq "shared@x.example"]': [nora],
    'emails[type eq "work"].value ew "O@x.example"': [omar],
    [`${enterprise}:employeeNumber eq "7"`]: [nora],
    [`id eq "${nora}" and manager eq "m"`]: [nora],
    'active eq false or title pr and externalId eq "other"': [omar],
    '(active eq false or title pr) and not (userName co "mar")': [nora],
    'title ne "Head"': [omar],
    "title eq null": [omar],
    'meta.lastModified gt "2001-01-01T00:00:00+01:00"': [nora, omar],
    'meta.created lt "2001-01-01T00:00:00Z"': [],
  };
  for (const [filter, ids] of Object.entries(expected))
    assert.deepEqual(await site.find("/Users", filter), ids.toSorted(), filter);
  const bad = [
    "",
    "userName",
    'userName is "a"',
    'usrName eq "a"',
    'userName eq "a',
    'userName eq "a" x',
    'groups eq "a"',
    'name.givenName.x eq "a"',
    'meta.created gt "soon"',
    `${"(".repeat(500)}title pr${")".repeat(500)}`,
  ];
  for (const filter of bad) {
    const { status, json } = await site.push(`GET /Users?filter=${encodeURIComponent(filter)}`);
    assert.deepEqual([status, json.scimType], [400, "invalidFilter"], filter);
  }
});

test("a SCIM PATCH is atomic, creates missing items and keeps custom attributes", async () => {
  await using site = await startScim();
  const custom = "urn:ietf:params:scim:schemas:extension:School:2.0:User";
  const id = await site.addUser("nora", {
    title: null,
    department: null,
    emails: [{ value: "a@x.example", primary: "True" }],
  });
  const changed = await site.patch(
    `/Users/${id}`,
    { op: "Add", path: 'phoneNumbers[type eq "mobile"].value', value: "06" },
    { op: "Add", path: 'addresses[type eq "work"].locality', value: "Lyon" },
    { op: "Add", path: 'roles[primary eq "True"].value', value: "User" },
    { op: "Add", path: "manager", value: [{ $ref: null, value: "m1" }] },
    { op: "Add", path: `${custom}:badge`, value: "04A1" },
    { op: "add", value: { emails: [{ value: "b@x.example", primary: true }], NAME: { GivenName: "Nora" } } },
    { op: "replace", value: { name: { familyName: "Vidal" }, password: "never kept" } },
    { op: "Remove", path: 'phoneNumbers[type eq "mobile"].value' },
  );
  const { meta: _meta, schemas, ...fields } = changed.json;
  assert.deepEqual(fields, {
    id,
    userName: "nora@school.example",
    active: true,
    emails: [
      { value: "a@x.example", primary: false },
      { value: "b@x.example", primary: true },
    ],
    addresses: [{ type: "work", locality: "Lyon" }],
    roles: [{ primary: true, value: "User" }],
    name: { givenName: "Nora", familyName: "Vidal" },
    [enterprise]: { manager: { value: "m1" } },
    [custom]: { badge: "04A1" },
  });
  assert.deepEqual(schemas.slice(1), [enterprise, custom]);
  const refused: [object, string][] = [
    [{ op: "move", path: "title", value: "x" }, "invalidSyntax"],
    [{ op: "add", path: "titel", value: "x" }, "invalidPath"],
    [{ op: "add", path: "__proto__.x", value: "x" }, "invalidPath"],
    [{ op: "replace", path: "active", value: "no" }, "invalidValue"],
    [{ op: "replace", path: "active", value: null }, "invalidValue"],
    [{ op: "remove", path: "userName" }, "invalidValue"],
    [{ op: "replace", path: "userName", value: "no login" }, "invalidValue"],
    [{ op: "replace", path: "id", value: "x" }, "mutability"],
    [{ op: "add", path: "groups", value: [{ value: "x" }] }, "mutability"],
    [{ op: "remove" }, "noTarget"],
    [{ op: "replace", path: 'emails[value co "zz"].type', value: "x" }, "noTarget"],
  ];
  for (const [operation, scimType] of refused) {
    const { status, json } = await site.patch(
      `/Users/${id}`,
      { op: "add", path: "title", value: "Head" },
      operation,
    );
    assert.deepEqual([status, json.scimType], [400, scimType], JSON.stringify(operation));
  }
  assert.deepEqual((await site.push(`GET /Users/${id}`)).json, changed.json);
  const { json } = await site.push(`GET /Users/${id}?attributes=name.givenName,userName`);
  assert.deepEqual(json, { schemas, id, userName: "nora@school.example", name: { givenName: "Nora" } });
});

test("concurrent SCIM changes are all kept, and a duplicate user name is created only once", async () => {
  await using site = await startScim();
  const id = await site.addUser("nora");
  const names = ["title", "nickName", "locale", "userType", "timezone"];
  await Promise.all(names.map((path) => site.patch(`/Users/${id}`, { op: "add", path, value: "x" })));
  const { json } = await site.push(`GET /Users/${id}`);
  assert.deepEqual(
    names.filter((name) => json[name] !== "x"),
    [],
  );
  const made = await Promise.all(["Omar", "omar"].map((userName) => site.push("POST /Users", { userName })));
  assert.deepEqual(made.map(({ status }) => status).sort(), [201, 409]);
});

test("SCIM paging returns each user once, and a large group changes only by the named members", async () => {
  await using site = await startScim();
  const ids: string[] = [];
  for (let n = 0; n < 260; n++) ids.push(await site.addUser(`p${n}`));
  const listed: string[] = [];
  for (const startIndex of [1, 201]) {
    const { json } = await site.push(`GET /Users?startIndex=${startIndex}&count=1000`);
    assert.deepEqual([json.totalResults, json.itemsPerPage], [260, startIndex === 1 ? 200 : 60]);
    listed.push(...json.Resources.map(({ id }: { id: string }) => id));
  }
  assert.deepEqual(listed.toSorted(), ids.toSorted());
  assert.deepEqual((await site.push("POST /Users/.search", { count: 0 })).json.Resources, []);
  const path = `/Groups/${await site.addGroup("All", ...ids)}`;
  const count = async (): Promise<number> => (await site.push(`GET ${path}`)).json.members.length;
  const [first, second] = ids;
  await site.patch(path, { op: "Remove", path: "members", value: [] });
  await site.push(`PUT ${path}`, { displayName: "Everybody" });
  const unknown = await site.patch(path, {
    op: "replace",
    path: "members",
    value: [{ value: first }, { value: "nobody" }],
  });
  assert.match(unknown.json.detail, /“nobody”/);
  assert.equal(await count(), 260);
  await site.push(`DELETE /Users/${first}`);
  await site.patch(path, { op: "Remove", path: "members", value: [{ value: first }, { value: second }] });
  assert.equal(await count(), 258);
  assert.equal((await site.push("GET /Users?count=1")).json.totalResults, 259);
  await site.patch(path, { op: "remove", path: "members" });
  assert.equal(await count(), 0);
});

test("every refused SCIM request gets a SCIM error with a message, also in French", async () => {
  await using site = await startScim();
  const deep = `{"userName":"a","urn:x:User":${'{"a":'.repeat(5_000)}1${"}".repeat(5_000)}}`;
  const refused: [string, object | string | undefined, number][] = [
    ["POST /Users", "{", 400],
    ["POST /Users", [], 400],
    ["POST /Users", {}, 400],
    ["POST /Users", { userName: "a", shoeSize: 9 }, 400],
    ["POST /Users", { userName: { a: 1 } }, 400],
    ["POST /Users", deep, 413],
    ["POST /Users", { userName: "a", title: "x".repeat(40_000) }, 413],
    ["POST /Groups", "x".repeat(9_000_000), 413],
    ["GET /Users?count=many", undefined, 400],
    ["GET /Users?sortBy=userName", undefined, 400],
    [`GET /Users/${"x".repeat(2_000)}`, undefined, 404],
    ["GET /Printers", undefined, 404],
    ["DELETE /Schemas", undefined, 405],
    ["POST /Bulk", {}, 501],
  ];
  for (const [request, body, expected] of refused) {
    const { status, json } = await site.push(request, body);
    assert.deepEqual(
      [status, json.status, json.schemas],
      [expected, `${expected}`, ["urn:ietf:params:scim:api:messages:2.0:Error"]],
      request,
    );
  }
  assert.equal(
    (await site.push("POST /Users", {}, { "accept-language": "fr" })).json.detail.replaceAll(/\s/g, " "),
    "« userName » est obligatoire.",
  );
  assert.deepEqual(site.storedKeys(), []);
  const bodiless = await site.push(`DELETE /Users/${await site.addUser("nora")}`, undefined, {
    "content-type": "application/scim+json",
  });
  assert.equal(bodiless.status, 204);
});
