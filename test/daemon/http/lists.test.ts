// Tests that all of the API's list endpoints paginate, sort and search alike, and that each refuses a cursor
// issued by another.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, signInBrowser, startFurnishedApi } from "./api-fixture.ts";
import { must } from "./safeguards-fixture.ts";

test("the user list supports sorting, accent-insensitive search, paging and a total count", async () => {
  await using it = await startFurnishedApi();
  for (const [login, name] of [
    ["zoe", "Zoé Éluard"],
    ["yann", "Yann Brunel"],
    ["xavier", "Xavier Brunel"],
  ])
    await requestApi(it.socket, "POST", "/api/v1/users", { body: { login, name } });
  const users = async (query: string) => (await requestApi(it.socket, "GET", `/api/v1/users?${query}`)).json;
  assert.deepEqual(
    (await users("search=ELUARD")).users.map(({ login }: { login: string }) => login),
    ["zoe"],
  );
  const first = await users("search=brunel&sort=-name&limit=1");
  assert.deepEqual([first.users[0].login, first.total], ["yann", 2]);
  const second = await users(`search=brunel&sort=-name&limit=1&after=${first.next}`);
  assert.deepEqual([second.users[0].login, second.total, second.next], ["xavier", 2, undefined]);
  for (const wrong of [
    `sort=name&after=${first.next}`,
    "after=nonsense",
    "sort=secret",
    "limit=1001",
    "limit=0",
  ])
    assert.equal((await requestApi(it.socket, "GET", `/api/v1/users?${wrong}`)).status, 400, wrong);
});

test("jobs can be sorted by title and searched, but finished jobs have a fixed order", async () => {
  await using it = await startFurnishedApi();
  for (const title of ["Éssai", "essai 2", "Zebra"]) it.box.hold(title, undefined);
  const jobs = async (query: string) =>
    (await requestApi(it.socket, "GET", `/api/v1/jobs?unclaimed=true&${query}`)).json;
  const first = await jobs("sort=-number&limit=2");
  assert.deepEqual([first.jobs.length, first.total], [2, 3]);
  const rest = await jobs(`sort=-number&limit=2&after=${first.next}`);
  assert.deepEqual(
    [...first.jobs, ...rest.jobs].map(({ number }) => number),
    [102, 101, 100],
  );
  assert.equal((await jobs("search=101")).total, 1);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/jobs?ended=true&sort=title")).status, 400);
});

test("the lists of a user's jobs and of budgets are paginated only if the API client asks for it", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const { id } = await must(it.socket, "GET /users/ann");
  for (const title of ["Thèse 1", "Plan", "Thèse 2"]) it.box.hold(title, id);
  const whole = await must(ann, "GET /me/jobs");
  const first = await must(ann, "GET /me/jobs?limit=2");
  const rest = await must(ann, `GET /me/jobs?limit=2&after=${first.next}`);
  assert.deepEqual({ jobs: [...first.jobs, ...rest.jobs] }, whole);
  assert.deepEqual([whole.jobs.length, first.total, rest.next], [3, 3, undefined]);
  assert.equal((await must(ann, "GET /me/jobs?search=these")).total, 2);

  for (let n = 10; n < 70; n++) {
    await must(it.socket, `PUT /activities/P-${n}`, { title: `Project ${99 - n}` });
    await must(it.socket, `PATCH /budgets/activity/P-${n}`, {});
  }
  const namesOf = (rows: readonly { name: string }[]) => rows.map(({ name }) => name);
  assert.equal((await must(it.socket, "GET /budgets")).budgets.length, 60);
  assert.deepEqual(namesOf((await must(it.socket, "GET /budgets?limit=2")).budgets), ["P-69", "P-68"]);
  assert.deepEqual(namesOf((await must(it.socket, "GET /activities?names=P-12%0AP-1")).units), ["P-12"]);

  await must(it.socket, "PATCH /users/ann", { activities: ["*"] });
  const listed = await must(ann, "GET /me/purses");
  assert.deepEqual([listed.purses.length, listed.hasMore], [51, true], "her credit and fifty budgets");
  const found = await must(ann, "GET /me/purses?search=project+30");
  assert.partialDeepStrictEqual(found.purses, [{ purse: "credit" }, { purse: "activity:P-69" }]);
});

test("asking the API for groups' permissions at one printer omits their permissions at other printers", async () => {
  await using it = await startFurnishedApi();
  const [{ name: printer }] = (await must(it.socket, "GET /printers")).printers;
  await must(it.socket, "PUT /rights/club", { ticks: { fax: "never" } });
  await must(it.socket, "PUT /rights/club", { ticks: { print: true }, printer });
  const read = async (name: string) => (await must(it.socket, `GET /rights?printer=${name}`)).rights[0];
  assert.deepEqual((await read(printer)).printers, { [printer]: { print: true } });
  const { printers, onlyNever } = await read("");
  assert.deepEqual([printers, onlyNever], [{}, false]);
});
