// Tests starting a new school year: totals before and after, applying everything as one action, and undoing
// it for all users or one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { closeEndedUsersOnce } from "#features/people/account-closing.ts";
import { requestApi, type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const dayMs = 24 * 60 * 60_000;
const people = [
  ["ann", "2A"],
  ["bob", "2A"],
  ["eve", "3B"],
] as const;

async function startSchool(clock?: ManualClock): Promise<ServedBox> {
  const it = await startTestApi(undefined, fakeBox(clock));
  for (const [login, department] of people)
    await requestApi(it.web, "POST", "/api/v1/users", { body: { login, department, groups: ["students"] } });
  await requestApi(it.web, "POST", "/api/v1/users", { body: { login: "teacher" } });
  await pay(it, "ann", 20_000);
  return it;
}

const pay = (it: ServedBox, login: string, amount: number) =>
  requestApi(it.web, "POST", `/api/v1/users/${login}/top-ups`, {
    body: { amount, reason: "cash" },
    headers: { "idempotency-key": `year-${login}-${amount}` },
  });

const list = {
  raw: "login;classe\nann;3A\nbob;3A\nnew;2A",
  headers: { "content-type": "application/octet-stream" },
};
const query = (it: ServedBox): URLSearchParams =>
  new URLSearchParams({
    group: "students",
    leave: String(it.box.deps.clock.now() + 7 * dayMs),
    amount: "50000",
    until: "2099-06-30",
    pages: "500",
  });

const stateOf = async (it: ServedBox) => {
  const { users } = (await requestApi(it.web, "GET", "/api/v1/users")).json;
  const quotas = it.box.deps.accounting.query({ name: "quotas" }).map(({ limits }) => limits);
  return JSON.stringify([
    users.map(({ login, department, balance, groups, endsAt }: Record<string, unknown>) => [
      login,
      department,
      balance,
      groups,
      endsAt,
    ]),
    quotas,
  ]);
};

test("the preview of the school-year rollover import matches its result, and one step undoes it all", async () => {
  await using it = await startSchool();
  const before = await stateOf(it);
  const tried = (await requestApi(it.web, "POST", `/api/v1/school-year/preview?${query(it)}`, list)).json;
  assert.deepEqual([tried.added, tried.changed, tried.leavers, tried.granted], [1, 2, 1, 3]);
  assert.deepEqual(tried.leaving, [{ login: "eve", name: "eve" }], "the teacher is not of the group");
  assert.deepEqual(
    [tried.before, tried.after],
    [
      { people: 3, credit: 20_000 },
      { people: 3, credit: 170_000 },
    ],
  );
  assert.equal(await stateOf(it), before);

  const begun = (await requestApi(it.web, "POST", `/api/v1/school-year?${query(it)}`, list)).json;
  assert.deepEqual([begun.left, begun.granted, begun.before, begun.after], [1, 3, tried.before, tried.after]);
  assert.notEqual(await stateOf(it), before);
  const undone = await requestApi(it.web, "DELETE", `/api/v1/imports/${begun.id}`);
  assert.deepEqual(undone.json, { undone: 4, kept: 0 });
  assert.equal(await stateOf(it), before);
});

test("the school-year import adds all listed pupils to the chosen group, and refuses to give credit with no expiry date", async () => {
  await using it = await startSchool();
  const groupsOf = async (login: string) =>
    (await requestApi(it.web, "GET", `/api/v1/users/${login}`)).json.groups;
  const choices = new URLSearchParams({ group: "pupils" });
  const begun = (await requestApi(it.web, "POST", `/api/v1/school-year?${choices}`, list)).json;
  assert.deepEqual([begun.before.people, begun.after.people], [0, 3]);
  assert.deepEqual(
    [await groupsOf("ann"), await groupsOf("new"), await groupsOf("eve")],
    [["students", "pupils"], ["pupils"], ["students"]],
  );
  await requestApi(it.web, "DELETE", `/api/v1/imports/${begun.id}`);
  assert.deepEqual(await groupsOf("ann"), ["students"]);
  const refused = await requestApi(
    it.web,
    "POST",
    `/api/v1/school-year/preview?${choices}&amount=50000`,
    list,
  );
  assert.deepEqual([refused.status, refused.json.code], [400, "bad-input"]);
});

test("the school-year rollover import can be undone for one person, but not for one who has paid since", async () => {
  await using it = await startSchool();
  const { id } = (await requestApi(it.web, "POST", `/api/v1/school-year?${query(it)}`, list)).json;
  assert.deepEqual((await requestApi(it.web, "DELETE", `/api/v1/imports/${id}?login=bob`)).json, {
    undone: 1,
    kept: 0,
  });
  const bob = (await requestApi(it.web, "GET", "/api/v1/users/bob")).json;
  assert.deepEqual([bob.department, bob.balance], ["2A", 0]);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users/ann")).json.department, "3A");
  await pay(it, "new", 10_000);
  const rest = (await requestApi(it.web, "DELETE", `/api/v1/imports/${id}`)).json;
  assert.deepEqual(rest, { undone: 2, kept: 1, keptPeople: [{ login: "new", name: "new", why: "changed" }] });
  assert.equal(
    (await requestApi(it.web, "GET", "/api/v1/users/new")).status,
    200,
    "whoever paid keeps the account",
  );
});

test("undoing a school year names the leaver whose account has closed since", async () => {
  const clock = new ManualClock();
  await using it = await startSchool(clock);
  const leave = clock.now() + dayMs;
  const { id } = (await requestApi(it.web, "POST", `/api/v1/school-year?group=students&leave=${leave}`, list))
    .json;
  clock.advance(2 * dayMs);
  it.box.world.now = clock.now();
  await closeEndedUsersOnce(it.box.deps);
  assert.deepEqual((await requestApi(it.web, "DELETE", `/api/v1/imports/${id}`)).json, {
    undone: 3,
    kept: 1,
    keptPeople: [{ login: "eve", name: "eve", why: "closed" }],
  });
});

test("running the school-year rollover import twice gives no pupil the year's credit twice", async () => {
  await using it = await startSchool();
  const path = `/api/v1/school-year?${query(it)}`;
  const { id } = (await requestApi(it.web, "POST", path, list)).json;
  const once = await stateOf(it);
  assert.equal((await requestApi(it.web, "POST", path.replace("?", "/preview?"), list)).json.granted, 0);
  const again = (await requestApi(it.web, "POST", path, list)).json;
  assert.equal(again.granted, 0);
  assert.equal(await stateOf(it), once);
  await requestApi(it.web, "DELETE", `/api/v1/imports/${id}`);
  assert.equal(
    (await requestApi(it.web, "POST", path, list)).json.granted,
    3,
    "taken back, it is given anew",
  );
});

test("the school-year import does not add a pupil to the chosen group if their class already belongs to that group", async () => {
  await using it = await startSchool();
  for (const department of ["2A", "3B"])
    await requestApi(it.web, "PUT", `/api/v1/groups/${department}`, {
      body: { department, parents: ["pupils"] },
    });
  const choices = new URLSearchParams({ group: "pupils", leave: String(it.box.deps.clock.now() + dayMs) });
  const begun = (
    await requestApi(it.web, "POST", `/api/v1/school-year?${choices}`, {
      ...list,
      raw: "login;classe\nann;3B\nbob;3A\nnew;2A",
    })
  ).json;
  assert.deepEqual([begun.before.people, begun.left, begun.after.people], [3, 1, 3]);
  const { users } = (await requestApi(it.web, "GET", "/api/v1/users?group=pupils")).json;
  assert.deepEqual(
    users.map(({ login, groups }: Record<string, unknown>) => `${login}: ${groups}`),
    ["ann: students", "bob: students,pupils", "eve: students", "new: "],
  );
});

test("a page quota set by the school-year import keeps the group's colour limit, and is refused if their periods differ unless it is 0", async () => {
  await using it = await startSchool();
  const begin = async (span: string, color = 20) => {
    const body = { pages: 100, color, span, offered: true };
    await requestApi(it.web, "PUT", "/api/v1/quotas/group/students", { body });
    const { json } = await requestApi(it.web, "POST", `/api/v1/school-year?${query(it)}`, list);
    return [json.code, it.box.deps.accounting.query({ name: "quotas" })[0]?.limits];
  };
  assert.deepEqual(await begin("month"), ["bad-input", { pages: 100, color: 20 }]);
  assert.equal((await requestApi(it.web, "GET", "/api/v1/users/new")).status, 404);
  assert.deepEqual(await begin("year"), [undefined, { pages: 500, color: 20 }]);
  assert.deepEqual(await begin("month", 0), [undefined, { pages: 500, color: 0 }]);
});

test("pupils whose rows name further groups join the school year's group too, or stay in it", async () => {
  await using it = await startSchool();
  const raw = "login;classe;groupes\nann;3A;latin\nbob;3A;\nnew;2A;choir";
  const begun = (await requestApi(it.web, "POST", `/api/v1/school-year?${query(it)}`, { ...list, raw })).json;
  const groupsOf = async (login: string) =>
    (await requestApi(it.web, "GET", `/api/v1/users/${login}`)).json.groups;
  assert.deepEqual(await groupsOf("ann"), ["latin", "students"]);
  assert.deepEqual(await groupsOf("new"), ["choir", "students"]);
  assert.equal(begun.after.people, 3);
});

test("the leaving day brings an unlisted pupil's later end forward, and never postpones an earlier one", async () => {
  await using it = await startSchool();
  const inDays = (n: number): number => it.box.deps.clock.now() + n * dayMs;
  const [early, leave, late] = [inDays(2), inDays(7), inDays(30)];
  await requestApi(it.web, "PATCH", "/api/v1/users/eve", { body: { endsAt: early } });
  await requestApi(it.web, "PATCH", "/api/v1/users/bob", { body: { endsAt: late } });
  const path = `/api/v1/school-year?group=students&leave=${leave}`;
  const begun = (await requestApi(it.web, "POST", path, { ...list, raw: "login;classe\nann;3A" })).json;
  const endOf = async (login: string) =>
    (await requestApi(it.web, "GET", `/api/v1/users/${login}`)).json.endsAt;
  assert.deepEqual([await endOf("eve"), await endOf("bob")], [early, leave]);
  assert.deepEqual([begun.before.people, begun.left, begun.after.people], [3, 1, 1]);
});

test("a group's quota that counts sheets still counts sheets after the school year has set its size", async () => {
  await using it = await startSchool();
  const body = { pages: 300, sheets: true, span: "year", offered: true };
  await requestApi(it.web, "PUT", "/api/v1/quotas/group/students", { body });
  await requestApi(it.web, "POST", `/api/v1/school-year?${query(it)}`, list);
  const [quota] = it.box.deps.accounting.query({ name: "quotas" });
  assert.deepEqual([quota?.limits, quota?.sheets], [{ pages: 500 }, true]);
});

test("the undo of a year that was started a second time counts nobody, and that of the first restores all", async () => {
  await using it = await startSchool();
  const before = await stateOf(it);
  const path = `/api/v1/school-year?${query(it)}`;
  const [first, second] = [
    await requestApi(it.web, "POST", path, list),
    await requestApi(it.web, "POST", path, list),
  ];
  const undo = async (id: string) => (await requestApi(it.web, "DELETE", `/api/v1/imports/${id}`)).json;
  assert.deepEqual(await undo(second.json.id), { undone: 0, kept: 0 });
  await undo(first.json.id);
  assert.equal(await stateOf(it), before);
});
