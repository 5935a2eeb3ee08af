// Tests actions on more people than one page holds: their selection, progress and undo, and what a crash leaves.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { dayMs } from "#domain/time-units.ts";
import { undoWithinMs } from "#domain/undo.ts";
import { checkInterruptions } from "#features/diagnosis/findings/interruptions.ts";
import { finishInterruptedRequests } from "#http/long-requests/resumable.ts";
import { Fault } from "#runtime/faults.ts";
import { webAppOf } from "#test/fakes/api/api-parts.ts";
import {
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "./api-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;

const post = (caller: Endpoint, path: string, body: object, key = "the-same-key") =>
  requestApi(caller, "POST", `/api/v1/${path}`, { body, headers: { "idempotency-key": key } });

const addPupils = ({ box }: ServedBox, length: number): UserId[] =>
  Array.from({ length }, (_, n) => {
    const user = `p${n}` as UserId;
    box.world.must({ name: "add-user", by, user, login: user, displayName: `Pupil ${n}`, limited: true });
    return user;
  });

const countMoved = ({ box }: ServedBox, users: readonly UserId[]): number =>
  users.filter((id) => box.deps.accounting.query({ name: "user", id })?.department === "4A").length;

const listBalances = ({ box }: ServedBox, users: readonly UserId[]) => [
  ...new Set(users.map((user) => box.deps.accounting.query({ name: "user-credit", user })?.balance)),
];

const move = { act: "department", department: "4A" };
const topUp = { act: "top-up", amount: 10_000, reason: "trip" };

/** Calls `meanwhile` before each command that follows the first `n`. Returns the function that ends this. */
function afterCommands({ box }: ServedBox, n: number, meanwhile: () => Promise<unknown>): () => void {
  const { accounting } = box.deps;
  const { execute } = accounting;
  let sent = 0;
  accounting.execute = async (command) => {
    if (++sent > n) await meanwhile();
    return execute(command);
  };
  return () => void (accounting.execute = execute);
}

/** Sends a request during which the store fails after `n` commands. */
async function cut(it: ServedBox, n: number, path: string, body: object, caller = it.web): Promise<string> {
  const mend = afterCommands(it, n, () =>
    Promise.reject(new Fault("store-unavailable", "full", { retry: "later" })),
  );
  const { json } = await post(caller, path, body);
  mend();
  return json.code;
}

const finish = ({ box }: ServedBox) => finishInterruptedRequests(box.deps, webAppOf(box.deps).handlers);
const listTasks = async ({ box }: ServedBox) =>
  (await checkInterruptions(box.deps, "en")).map(({ code }) => code);

test("an action takes all 1,538 matches of a filter, and is undone whole or not at all", async () => {
  await using it = await startFurnishedApi();
  const pupils = addPupils(it, 1_538);
  const { json } = await requestApi(
    it.web,
    "GET",
    "/api/v1/users?search=pupil&sort=credit&limit=50&all=true",
  );
  const users = json.all.map(({ id }: { id: string }) => id);
  assert.deepEqual([json.users.length, users.toSorted()], [50, pupils.toSorted()]);
  const act = (await post(it.web, "users/acts", { users, what: move })).headers["quoin-undo"];
  assert.equal(countMoved(it, pupils), 1_538);
  const comment = (text: string) =>
    requestApi(it.socket, "PATCH", "/api/v1/users/p0", { body: { comment: text } });
  await comment("leaves in May");
  assert.deepEqual((await post(it.web, "undo", { act })).json.with, { changed: "Pupil 0" });
  assert.equal(countMoved(it, pupils), 1_538);
  await comment("");
  assert.deepEqual((await post(it.web, "undo", { act })).json, { done: true });
  assert.equal(countMoved(it, pupils), 0);
});

test("the undo of a large act needs an approval for its total, which no portion reaches", async () => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const partOf = { id: "large", mayBeLarge: true } as const;
  for (const user of addPupils(it, 700)) {
    world.must({ name: "change-user", by, user, change: { overdraft: money(100) } });
    world.must({ name: "change-user", by, user, change: { overdraft: money(0) }, partOf });
  }
  const undoWithin = (limit: number) =>
    deps.accounting.execute({ name: "undo-act", by, act: partOf.id, safeguards: { amount: money(limit) } });
  assert.partialDeepStrictEqual(await undoWithin(69_999), {
    refused: "approval-separate",
    with: { given: 70_000 },
  });
  assert.deepEqual(await undoWithin(70_000), { stepsLeft: 650 });
});

test("only its sender sees the progress of an action, and a repeat waits for the same answer", async () => {
  await using it = await startFurnishedApi();
  const users = addPupils(it, 40);
  const other = await signInBrowser(it, "olga", ["administrator"]);
  const [reached, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  afterCommands(it, 32, () => {
    reached.resolve();
    return released.promise;
  });
  const answers = [1, 2].map(() => post(it.web, "users/acts", { users, what: topUp }));
  await reached.promise;
  const progressOf = async (caller: Endpoint) => (await requestApi(caller, "GET", "/api/v1/progress")).json;
  assert.deepEqual(
    [await progressOf(it.web), await progressOf(other)],
    [{ running: { done: 32, total: 40 } }, {}],
  );
  assert.deepEqual(await listTasks(it), []);
  released.resolve();
  for (const { json } of await Promise.all(answers)) assert.deepEqual(json.done, users);
  assert.deepEqual([await progressOf(it.web), listBalances(it, users)], [{}, [10_000]]);
});

test("payments that were cut are a task until the box has finished them, once for each person", async () => {
  await using it = await startFurnishedApi();
  const users = addPupils(it, 40);
  assert.equal(await cut(it, 20, "users/acts", { users, what: topUp }), "interrupted");
  assert.deepEqual([listBalances(it, users), await listTasks(it)], [[10_000, 0], ["action-interrupted"]]);
  await finish(it);
  assert.deepEqual([listBalances(it, users), await listTasks(it)], [[10_000], []]);
});

test("a gift to a class that was cut is finished for those who were in it", async () => {
  await using it = await startFurnishedApi();
  const pupils = addPupils(it, 50);
  const [first, later] = [pupils.slice(0, 40), pupils.slice(40)];
  await post(it.web, "users/acts", { users: first, what: move }, "key-of-class");
  const gift = { to: { kind: "department", name: "4A" }, amount: 10_000, reason: "trip" };
  assert.equal(await cut(it, 20, "gifts", gift), "interrupted");
  await post(it.web, "users/acts", { users: later, what: move }, "key-of-newcomers");
  await finish(it);
  assert.deepEqual(
    [listBalances(it, first), listBalances(it, later), await listTasks(it)],
    [[10_000], [0], []],
  );
});

test("an action that fails at its first command is not carried out behind its sender's back", async () => {
  await using it = await startFurnishedApi();
  const users = addPupils(it, 40);
  assert.equal(await cut(it, 0, "users/acts", { users, what: topUp }), "store-unavailable");
  await finish(it);
  assert.deepEqual([listBalances(it, users), await listTasks(it)], [[0], []]);
});

test("one undo covers both halves of an action that was cut, and is itself finished after a cut", async () => {
  await using it = await startFurnishedApi();
  const users = addPupils(it, 300);
  await cut(it, 100, "users/acts", { users, what: move });
  await finish(it);
  assert.equal(countMoved(it, users), 300);
  assert.equal(await cut(it, 1, "undo", {}), "interrupted");
  assert.equal(countMoved(it, users), 54);
  it.box.deps.lastActs.clear();
  await finish(it);
  assert.deepEqual([countMoved(it, users), await listTasks(it)], [0, []]);
});

test("an action that is finished after the time for an undo offers none of its second half", async (t) => {
  await using it = await startFurnishedApi();
  const users = addPupils(it, 40);
  await cut(it, 20, "users/acts", { users, what: move });
  const later = it.box.deps.clock.now() + undoWithinMs;
  t.mock.method(it.box.deps.clock, "now", () => later);
  it.box.world.apply(
    new Map(
      [...it.box.world.records.keys()].filter((key) => key.includes("/kept-")).map((key) => [key, undefined]),
    ),
  );
  await finish(it);
  assert.equal((await post(it.web, "undo", {})).json.code, "cannot-undo");
  assert.equal(countMoved(it, users), 40);
});

test("what its sender may no longer do is not finished, and stays a task for a week", async (t) => {
  await using it = await startFurnishedApi();
  const users = addPupils(it, 40);
  await signInBrowser(it, "boss", ["administrator"]);
  await cut(it, 20, "users/acts", { users, what: move }, await signInBrowser(it, "olga", ["administrator"]));
  it.box.world.must({ name: "change-user", by, user: "u-olga" as UserId, change: { roles: [] } });
  await finish(it);
  await finish(it);
  assert.deepEqual([countMoved(it, users), await listTasks(it)], [20, ["action-unfinished"]]);
  const later = it.box.deps.clock.now() + 8 * dayMs;
  t.mock.method(it.box.deps.clock, "now", () => later);
  await finish(it);
  assert.deepEqual(await listTasks(it), []);
});
