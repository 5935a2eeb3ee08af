// Tests that the overview of groups says "cannot print" exactly where the trial of one page is refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ExceptionsView, OverviewView } from "#features/who-may-what/routes/overview.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";

test("the group overview says why a group cannot print: no credit, an empty budget, no quota left or no permission", async () => {
  await using it = await startFurnishedApi();
  const call = (route: string, body?: object) => must(it.socket, route, body);
  for (const login of ["eve", "max"]) await call("POST /users", { login, name: login });
  for (const login of ["eve", "max"])
    await call(`PATCH /users/${login}`, { groups: ["staff"], department: "Vie" });
  const read = async () => (await call("GET /limits/overview")) as unknown as OverviewView;
  const printer = (await read()).printers[0]?.name;
  const expect = async (obstacle: string | undefined, purses = ["credit"]): Promise<void> => {
    const card = (await read()).cards.find(({ name }) => name === "staff");
    assert.deepEqual([card?.people, card?.obstacle, card?.purses], [2, obstacle, purses]);
    const trial = await call("POST /limits/trial", { login: "max", printer });
    assert.equal(trial["verdict"], obstacle ? "refused" : "allowed");
  };
  await expect("credit");
  await call("PUT /quotas/user/max", { pages: 5, offered: true });
  await expect(undefined);
  await call("DELETE /quotas/user/max");
  await call("PUT /quotas/group/staff", { pages: 5 });
  await expect("credit");
  await call("PATCH /budgets/department/Vie", { pays: true });
  await expect("budget", ["department:Vie"]);
  await call("PATCH /budgets/department/Vie", { unlimited: true });
  await expect(undefined, ["department:Vie"]);
  await call("PUT /payers/group/staff", { pays: "establishment" });
  await expect(undefined, ["establishment"]);
  await call("PUT /quotas/group/staff", { pages: 0, now: true });
  await expect("quota", ["establishment"]);
  await call("PUT /rights/staff", { ticks: { print: "never" } });
  await expect("right", ["establishment"]);
});

test("a department head's group overview counts only their department's people", async () => {
  await using it = await startFurnishedApi();
  await must(it.socket, "POST /users", { login: "eve", name: "Eve" });
  await must(it.socket, "PATCH /users/eve", { groups: ["staff"], department: "Vie" });
  const head = await signInBrowser(it, "head", ["department-head"]);
  await must(it.socket, "PATCH /users/head", { groups: ["staff"], department: "Lettres" });
  await must(it.socket, "PUT /departments/Lettres", { manager: "head" });
  const { cards } = (await must(head, "GET /limits/overview")) as unknown as OverviewView;
  assert.deepEqual(
    cards.map(({ name, people }) => [name, people]),
    [
      ["staff", 1],
      ["*", 1],
    ],
  );
});

test("the group overview lists people with an individual quota or payer, within the viewer's scope", async () => {
  await using it = await startFurnishedApi();
  for (const [login, name, department] of [
    ["zoe", "Anne Zoé", "Lettres"],
    ["bob", "Bob", "Vie"],
    ["eve", "Eve", "Lettres"],
  ])
    await must(it.socket, "POST /users", { login, name, department });
  await must(it.socket, "PUT /quotas/user/zoe", { pages: 5 });
  await must(it.socket, "PUT /quotas/department/Lettres", { pages: 500 });
  await must(it.socket, "PUT /payers/user/bob", { pays: "establishment" });
  const head = await signInBrowser(it, "head", ["department-head"]);
  await must(it.socket, "PUT /departments/Lettres", { manager: "head" });
  const list = async (query: string, caller = it.socket) => {
    const { people, total } = (await must(
      caller,
      `GET /limits/exceptions${query}`,
    )) as unknown as ExceptionsView;
    return [total, ...people.map(({ name, quota, payer }) => `${name}: ${quota?.pages ?? payer?.pays}`)];
  };
  assert.deepEqual(await list(""), [2, "Anne Zoé: 5", "Bob: establishment"]);
  assert.deepEqual(await list("?limit=1"), [2, "Anne Zoé: 5"]);
  assert.deepEqual(await list("?search=BOB"), [1, "Bob: establishment"]);
  assert.deepEqual(await list("", head), [1, "Anne Zoé: 5"]);
  await must(it.socket, "PATCH /budgets/department/Vie", {});
  const countBudgets = async (query: string): Promise<number> =>
    ((await must(it.socket, `GET /limits/exceptions${query}`)) as unknown as ExceptionsView).budgets.length;
  assert.deepEqual([await countBudgets(""), await countBudgets("?budgets=false")], [1, 0]);
  await must(it.socket, "PUT /payers/user/bob", { pays: "department:Vie" });
  await must(it.socket, "DELETE /budgets/department/Vie");
  assert.deepEqual(await list(""), [1, "Anne Zoé: 5"], "Bob's payer ended with its budget");
  await must(it.socket, "PUT /payers/user/bob", { pays: "credit", version: 0 });
});

test("the overview of groups' printing limits details only the groups searched for or requested, and summarises the rest", async () => {
  await using it = await startFurnishedApi();
  for (const name of ["art", "band", "choir"]) await must(it.socket, `PUT /groups/${name}`, {});
  await must(it.socket, "PATCH /users/ann", { groups: ["band", "choir"] });
  await must(it.socket, "PUT /rights/band", { ticks: { print: true } });
  await must(it.socket, "PUT /rights/choir", { ticks: { print: "never" } });
  await must(it.socket, "PUT /payers/group/art", { pays: "credit" });
  const read = async (query: string) =>
    (await must(it.socket, `GET /limits/overview?${query}`)) as unknown as OverviewView;
  const listNames = async (query: string) => (await read(query)).cards.map(({ name }) => name);
  assert.deepEqual(await listNames("limit=1&include=Choir"), ["band", "choir", "*"]);
  assert.deepEqual(await listNames("search=AND"), ["band", "*"]);
  assert.deepEqual(await listNames("warned=true&limit=1"), ["band", "*"]);
  const whole = await read("");
  assert.equal(whole.outline, undefined);
  const { cards, outline } = await read("limit=0&include=choir");
  assert.deepEqual(cards, [whole.cards[1], whole.cards[3]]);
  assert.deepEqual([outline?.groups.length, outline?.found, outline?.warned], [4, 3, 2]);
  assert.deepEqual(
    outline?.groups.map(({ payer, prepays }) => [payer, prepays]),
    whole.cards.map(({ payer, prepays }) => [payer, prepays]),
  );
  assert.deepEqual([outline?.groups[2]?.payer?.pays, outline?.groups[2]?.prepays], ["credit", true]);
  assert.deepEqual(outline?.disputes, [{ group: "choir", function: "print" }]);
});

test("the group overview lists the largest groups first, and folds classes with the same settings into one card", async () => {
  await using it = await startFurnishedApi();
  const call = (route: string, body?: object) => must(it.socket, route, body);
  const sizes = { adults: 1, "5A": 1, "6A": 1, "6B": 2, "6C": 1, "6D": 1 };
  for (const [group, size] of Object.entries(sizes)) {
    const isClass = group !== "adults";
    await call(`PUT /groups/${group}`, { parents: isClass ? ["pupils"] : [] });
    await call(`PUT /quotas/group/${group}`, { pages: group === "5A" ? 80 : 50, offered: true });
    await call(`PUT /rights/${group}`, { ticks: { "print-color": group === "6D" ? false : "never" } });
    for (let n = 0; n < size; n++) {
      const login = `${group}-${n}`.toLowerCase();
      await call("POST /users", { login, name: login });
      await call(`PATCH /users/${login}`, { groups: [group] });
    }
  }
  const list = async (query: string) => {
    const { cards } = (await call(`GET /limits/overview?${query}`)) as unknown as OverviewView;
    return cards.map(({ name, alike = [] }) => [name, ...alike].join(" "));
  };
  assert.deepEqual(await list("alike=true"), ["pupils", "6B", "5A", "6A", "6C", "6D", "adults", "*"]);
  assert.deepEqual(await list("alike=false"), ["pupils", "6B 6A 6C", "5A", "6D", "adults", "*"]);
  assert.deepEqual(await list("alike=false&include=6C"), [
    "pupils",
    "6B 6A",
    "5A",
    "6C",
    "6D",
    "adults",
    "*",
  ]);
});
