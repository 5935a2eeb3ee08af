// Tests that a date in the past, a rename and the last approver's leaving are announced, and can be undone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { closeEndedUsersOnce } from "#features/people/account-closing.ts";
import type { HarmView } from "#http/schemas/consequences.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { purseAmount } from "#words/money/purses.ts";
import { type ServedBox, startFurnishedApi } from "./api-fixture.ts";
import { ask, change, listSentences, undo } from "./request-lines.ts";

test("the preview of an end in the past foresees the closing, and that of a later end is simple", async () => {
  await using it = await startFurnishedApi();
  const { now } = it.box.world;
  const { json } = await ask(it.web, "PATCH previews/users/ann", { endsAt: now - dayMs });
  assert.deepEqual(listSentences({ ...json, lines: [] }), [
    "1 account would end at once, since the date has passed",
    "€5.00 would be left in a closed account",
  ]);
  assert.equal((await ask(it.web, "PATCH previews/users/ann", { endsAt: now + dayMs })).json.isSimple, true);
});

test("an account with an end in the past is closed only once that can no longer be undone", async () => {
  const clock = new ManualClock();
  await using it = await startFurnishedApi(clock);
  const isClosedAfter = async (ms: number): Promise<boolean> => {
    clock.advance(ms);
    it.box.world.now = clock.now();
    await closeEndedUsersOnce(it.box.deps);
    return it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) === undefined;
  };
  const endsAt = clock.now() - dayMs;
  const ending = await change(it, "PATCH users/ann", { endsAt });
  assert.equal(await isClosedAfter(14 * minuteMs), false);
  await undo(it, ending);
  assert.equal(await isClosedAfter(2 * minuteMs), false);
  await change(it, "PATCH users/ann", { endsAt });
  assert.equal(await isClosedAfter(16 * minuteMs), true);
});

test("a budget's last day in the past names its money and its people, and is undone", async () => {
  await using it = await startFurnishedApi();
  await change(it, "PATCH users/ann", { department: "Art" });
  await change(it, "PATCH budgets/department/Art", { pays: true });
  await change(it, "POST budgets/department/Art/allocations", { amount: 394_000, reason: "year" });
  const body = { lastDay: "2001-01-31" };
  const { json } = await ask(it.web, "PATCH previews/budgets/department/Art", body);
  assert.ok(listSentences(json).includes("€39.40 in the budget Art could no longer be spent"));
  const describeBudget = async () => {
    const { purses } = (await ask(it.web, "GET users/ann/purses")).json;
    return purseAmount(
      "en",
      purses.find(({ title }: { title?: string }) => title === "Art"),
      String,
    );
  };
  const ending = await change(it, "PATCH budgets/department/Art", body);
  assert.equal(await describeBudget(), "Does not pay now");
  await undo(it, ending);
  assert.equal(await describeBudget(), "394000");
});

test("the preview of prices from a past day names the new price, which a later day's does not", async () => {
  await using it = await startFurnishedApi();
  const preview = async (from: string) =>
    (await ask(it.web, "PUT previews/prices/default", { mono: 900, from })).json;
  assert.deepEqual((await preview("2001-01-31")).harms[0].details, [
    "Ann Martin.",
    "A black A4 page: €0.05 → €0.09.",
  ]);
  assert.deepEqual((await preview("2099-01-31")).harms, []);
});

test("a department cannot get the name by which another is shown, and a rename is undone", async () => {
  await using it = await startFurnishedApi();
  await change(it, "PATCH users/ann", { department: "5A" });
  await change(it, "PUT departments/6A", {});
  assert.equal((await ask(it.web, "PUT departments/6A", { title: "5a" })).json.code, "already-exists");
  const rename = await change(it, "PUT departments/5A", { title: "4A" });
  assert.equal((await ask(it.web, "PUT departments/4A", {})).json.code, "already-exists");
  await undo(it, rename);
  assert.equal((await ask(it.web, "GET departments/5A")).json.title, undefined);
  await change(it, "PUT departments/5A", { title: "4A" });
  await change(it, "PUT departments/6A", { title: "5A" });
  assert.equal((await ask(it.web, "PUT departments/5A", { title: "" })).json.code, "already-exists");
});

/** Eve is in the group Approvers, and heads Ann's department. The rule concerns that department, and so not Ben. */
async function startWithApprover(approver: object): Promise<ServedBox> {
  const it = await startFurnishedApi();
  await change(it, "PATCH users/ann", { department: "Art" });
  await change(it, "POST users", { login: "ben", name: "Ben" });
  await change(it, "POST users", { login: "eve", name: "Eve", groups: ["Approvers"] });
  await change(it, "PUT departments/Art", { manager: "eve" });
  const when = { pagesOver: 5, departments: ["Art"] };
  await change(it, "PUT rules", {
    rules: [{ id: "long", title: "Long jobs", when, action: { do: "approve", approver } }],
  });
  return it;
}

const listUnapproved = async (it: ServedBox, line: string, body?: object): Promise<string[]> =>
  (await change(it, line, body)).json.harms.flatMap(({ kind, details }: HarmView) =>
    kind === "approver" ? details : [],
  );
const unapproved = ["Ann Martin.", "The rule “Long jobs” asks for an approval."];
const approvers = { kind: "group", name: "Approvers" };

for (const approver of [
  approvers,
  { kind: "person", name: "eve" },
  { kind: "department-head" },
  { kind: "class-head" },
])
  test(`closing or ending the last approver's account names the rule and its people (${approver.kind})`, async () => {
    await using it = await startWithApprover(approver);
    assert.deepEqual(await listUnapproved(it, "DELETE previews/users/eve"), unapproved);
    assert.deepEqual(await listUnapproved(it, "PATCH previews/users/eve", { endsAt: 1 }), unapproved);
    assert.deepEqual(await listUnapproved(it, "DELETE previews/users/ben"), []);
  });

test("leaving the group of approvers harms only if no other member is left", async () => {
  await using it = await startWithApprover(approvers);
  assert.deepEqual(await listUnapproved(it, "PATCH previews/users/eve", { groups: [] }), unapproved);
  await change(it, "PATCH users/ben", { groups: ["Approvers"] });
  assert.deepEqual(await listUnapproved(it, "PATCH previews/users/eve", { groups: [] }), []);
});

test("the closing of the last approver's account is undone", async () => {
  await using it = await startWithApprover(approvers);
  await undo(it, await change(it, "DELETE users/eve"));
  assert.equal((await ask(it.web, "GET users/eve")).json.closed, false);
});
