// Tests opening several budgets at once, and who counts as staff for them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

const fillUp = (amount: number) => ({ way: "fill-up", amount, span: "year" });

test("fifty budgets and their heads are opened together, or not at all if one is refused", async () => {
  await using it = await startFurnishedApi();
  const others = Array.from({ length: 49 }, (_, n) => ({
    name: `Unit ${n}`,
    refill: fillUp(20_000),
    manager: "ann",
  }));
  const body = { pays: true, groups: ["teachers"], refill: fillUp(10_000), others };
  const listBudgets = async () => (await must(it.socket, "GET /budgets")).budgets;
  const lastIsWrong = [...others.slice(1), { name: "Optics", refill: fillUp(0) }];
  for (const wrong of [lastIsWrong, [{ name: "lettres" }], [{ name: "Optics", manager: "nobody" }]]) {
    const { status } = await ask(it.socket, "PATCH /budgets/department/Lettres", { ...body, others: wrong });
    assert.ok(status >= 400 && status < 500, `${status}`);
    assert.deepEqual(await listBudgets(), []);
  }
  await must(it.socket, "PATCH /budgets/department/Lettres", body);
  assert.equal((await listBudgets()).length, 50);
  assert.partialDeepStrictEqual(await must(it.socket, "GET /budgets/department/Unit%2048"), {
    balance: 20_000,
    groups: ["teachers"],
    manager: "ann",
    pays: true,
  });
});

test("somebody who is both a student and staff is counted and paid for as staff alone", async () => {
  await using it = await startFurnishedApi();
  await must(it.socket, "PATCH /users/ann", { department: "Lettres", groups: ["students", "teachers"] });
  await must(it.socket, "PUT /payers/group/students", { pays: "establishment" });
  await must(it.socket, "PUT /payers/group/teachers", { pays: "credit" });
  const findPayer = async () => (await must(it.socket, "GET /users/ann/purses")).preset;
  assert.equal(await findPayer(), "establishment");
  await must(it.socket, "PUT /groups/students", { audience: "pupils" });
  await must(it.socket, "PUT /groups/teachers", { audience: "staff" });
  assert.equal(await findPayer(), "credit");
  assert.partialDeepStrictEqual((await must(it.socket, "GET /budgets?for=teachers")).unbudgeted.departments, [
    { name: "Lettres", people: 1 },
  ]);
  await must(it.socket, "PUT /groups/teachers", { audience: "others" });
  assert.equal(await findPayer(), "establishment");
});
