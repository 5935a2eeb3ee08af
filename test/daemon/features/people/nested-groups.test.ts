// Tests nested groups, classes, the right `never` and the preview of bulk actions over HTTP.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, type ServedBox, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

let keyCount = 0;
const call = (it: ServedBox, method: string, path: string, body?: unknown) =>
  requestApi(it.socket, method, `/api/v1/${encodeURI(path)}`, {
    ...(body === undefined ? {} : { body }),
    headers: { "idempotency-key": `nested-groups-${keyCount++}`, "accept-language": "en" },
  });
const get = async (it: ServedBox, path: string) => (await call(it, "GET", path)).json;

/** Ann is in the department 6A, Bob in the group 6B. Both classes are in Sixièmes, which is in Élèves. */
async function addClasses(it: ServedBox): Promise<string[]> {
  const ann = await call(it, "PATCH", "users/ann", { name: "Ann", department: "6A" });
  const bob = await call(it, "POST", "users", { login: "bob", name: "Bob", groups: ["6B", "chess"] });
  await call(it, "POST", "departments/6A/group");
  await call(it, "PUT", "groups/Sixièmes", { parents: ["Élèves"] });
  for (const name of ["6A", "6B"]) await call(it, "PUT", `groups/${name}`, { parents: ["sixiemes"] });
  return [ann.json.id, bob.json.id];
}

test("group member counts, filters and user records include pupils who belong to a group only because their class does", async () => {
  await using it = await startFurnishedApi();
  await addClasses(it);
  const { members, groups, parents } = await get(it, "groups/Sixièmes");
  assert.deepEqual([members, groups, parents], [2, ["6A", "6B"], ["Élèves"]]);
  assert.equal((await get(it, "users?group=Élèves")).total, 2);
  await call(it, "PUT", "prices/default", { mono: 500, color: 2000, groups: { Élèves: 500 } });
  assert.deepEqual((await get(it, "groups/6A")).prices, [{ price: "default", permille: 500 }]);
  const ann = await get(it, "users/ann");
  assert.deepEqual([ann.groups, ann.inheritedGroups], [[], ["6A", "Sixièmes", "Élèves"]]);
  assert.equal((await call(it, "DELETE", "groups/Élèves")).status, 409);
  assert.equal((await call(it, "PUT", "groups/Élèves", { parents: ["6B"] })).status, 409);
  assert.equal((await call(it, "PUT", "groups/6C", { department: "6C" })).status, 404);
});

test("a department gets one group of its own, and never takes over an existing group of that name", async () => {
  await using it = await startFurnishedApi();
  await call(it, "PATCH", "users/ann", { department: "Art, music" });
  await call(it, "POST", "users", { login: "bob", groups: ["Art music"] });
  for (let i = 0; i < 2; i++) {
    const { name, department, members } = (await call(it, "POST", "departments/Art, music/group")).json;
    assert.deepEqual([name, department, members], ["Art music 2", "Art, music", 1]);
  }
});

test("the preview of a bulk action shows who leaves and joins which group, and changes nothing", async () => {
  await using it = await startFurnishedApi();
  const users = await addClasses(it);
  const preview = async (what: object): Promise<string[][]> => {
    const { changed, unchanged, failed } = (await call(it, "POST", "users/acts/preview", { users, what }))
      .json;
    return [changed, unchanged, failed].map((people) =>
      people.map(({ name, sentence }: { name: string; sentence?: string }) =>
        `${name} ${sentence ?? ""}`.trim(),
      ),
    );
  };
  assert.deepEqual(await preview({ act: "join", kind: "group", unit: "chess" }), [
    ["Ann Joins chess."],
    ["Bob"],
    [],
  ]);
  assert.deepEqual((await preview({ act: "department", department: "5A" }))[0], [
    "Ann Leaves 6A, Sixièmes, Élèves. Joins 5A.",
    "Bob Joins 5A.",
  ]);
  const leave = { act: "leave", kind: "group", unit: "Élèves" };
  assert.equal((await preview(leave))[2]?.length, 2);
  assert.equal((await call(it, "POST", "users/acts", { users, what: leave })).json.failed.length, 2);
  assert.equal((await get(it, "groups/Élèves")).members, 2);
});

test("a group permission set to `never` reads as false in the API, and stays `never` when a client sends that false back", async () => {
  await using it = await startFurnishedApi();
  await addClasses(it);
  await call(it, "PUT", "rights/6A", { ticks: { "print-color": true } });
  const { all } = (await call(it, "PUT", "rights/Élèves", { ticks: { "print-color": "never" } })).json;
  assert.deepEqual(all, { "print-color": false });
  assert.deepEqual((await call(it, "PUT", "rights/Élèves", { ticks: all })).json.never.all, ["print-color"]);
  assert.equal((await call(it, "PUT", "rights/Élèves", { ticks: { "print-color": true } })).status, 409);
  assert.deepEqual((await get(it, "users/ann/rights")).rights[1], {
    function: "print-color",
    allowed: false,
    group: "Élèves",
    never: true,
  });
});
