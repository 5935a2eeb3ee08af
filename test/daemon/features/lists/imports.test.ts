// Tests imports of users over the API: previewed, applied, undone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

const list = (lines: readonly string[]) => ({
  raw: lines.join("\n"),
  headers: { "content-type": "application/octet-stream" },
});

test("a user import can be previewed, applied in one step and fully undone", async () => {
  await using it = await startTestApi();
  const people = async (): Promise<string[]> => {
    const { users } = (await requestApi(it.web, "GET", "/api/v1/users")).json;
    return users.map(({ login, name, department = "", cards }: Record<string, unknown>) =>
      [login, name, department, cards].join(),
    );
  };
  await requestApi(it.web, "POST", "/api/v1/users", {
    body: { login: "ann", name: "Ann", department: "2a" },
  });
  const before = await people();
  const file = list([
    "login;nom complet;classe;carte",
    "ann;Ann;3a;",
    "bob;Bob Lee;3a;C0FFEE",
    ";;;",
    "bob;Again;;",
    "eve;Eve;3b;9,1E+15",
  ]);

  const preview = (await requestApi(it.web, "POST", "/api/v1/imports/preview", file)).json;
  assert.deepEqual(
    preview.columns.map(({ field }: { field: string }) => field),
    ["login", "name", "department", "card"],
  );
  assert.deepEqual([preview.added, preview.changed, preview.refusedInAll], [1, 1, 2]);
  assert.deepEqual(preview.refused[0], { row: 5, why: "This login is already on row 3." });
  assert.match(preview.refused[1].why, /Excel shortened this number \(9,1E\+15\)/);
  assert.deepEqual(await people(), before);

  const done = (await requestApi(it.web, "POST", "/api/v1/imports", file)).json;
  assert.deepEqual([done.added, done.changed, done.refused.length], [1, 1, 2]);
  assert.deepEqual(await people(), ["ann,Ann,3a,0", "bob,Bob Lee,3a,1"]);
  const again = (await requestApi(it.web, "POST", "/api/v1/imports", file)).json;
  assert.deepEqual(
    [again.added, again.changed, again.unchanged],
    [0, 0, 2],
    "the same list again changes nothing",
  );

  const undone = await requestApi(it.web, "DELETE", `/api/v1/imports/${done.id}`);
  assert.deepEqual(undone.json, { undone: 2, kept: 0 });
  assert.deepEqual(await people(), before);
  assert.equal((await requestApi(it.web, "DELETE", `/api/v1/imports/${done.id}`)).status, 404, "once");
});

test("undoing an import keeps users who were given credit since", async () => {
  await using it = await startTestApi();
  const done = (await requestApi(it.web, "POST", "/api/v1/imports", list(["login", "bob", "eve"]))).json;
  const paid = { body: { amount: 50_000, reason: "cash" }, headers: { "idempotency-key": "import-test-1" } };
  await requestApi(it.web, "POST", "/api/v1/users/bob/top-ups", paid);
  assert.deepEqual((await requestApi(it.web, "DELETE", `/api/v1/imports/${done.id}`)).json, {
    undone: 1,
    kept: 1,
    keptPeople: [{ login: "bob", name: "bob", why: "changed" }],
  });
});

test("import columns can be mapped by hand, and an invalid file is refused with advice", async () => {
  await using it = await startTestApi();
  const headless = list(["3a,Bob Lee,bob", "3a,Eve,eve"]);
  const { added } = (
    await requestApi(it.web, "POST", "/api/v1/imports/preview?columns=department,name,login", headless)
  ).json;
  assert.equal(added, 2);
  const wrong = await requestApi(it.web, "POST", "/api/v1/imports", { ...headless, raw: "\0\0" });
  assert.equal(wrong.status, 400);
  assert.match(wrong.json.detail, /neither Excel nor CSV/);
});

test("two concurrent imports of one list add each user once and report the conflict", async () => {
  await using it = await startTestApi();
  const file = list(["login", "bob", "eve"]);
  const [one, two] = await Promise.all(
    [1, 2].map(async () => (await requestApi(it.web, "POST", "/api/v1/imports", file)).json),
  );
  assert.equal(one.added + two.added, 2);
  for (const { why } of [...one.refused, ...two.refused]) assert.match(why, /^(bob|eve) · .*(taken|already)/);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users")).json.total, 2);
});

test("a price list without colour keeps a colour price or says that it is black's, and may be named in Cyrillic", async () => {
  await using it = await startTestApi();
  await requestApi(it.web, "PUT", "/api/v1/prices/hall", { body: { mono: 500, color: 2500 } });
  const file = list(["Name;Black", "Hall;0.06", "Зал 2;0.07"]);
  const { prices, unused } = (await requestApi(it.web, "POST", "/api/v1/prices/preview", file)).json;
  assert.deepEqual(prices, [
    { name: "hall", mono: 600, color: 2500 },
    { name: "zal-2", mono: 700, color: 700 },
  ]);
  assert.deepEqual(unused, ["The list has no column for colour. Colour costs the same as black in: zal-2."]);
});
