// Tests the box's undo through the API: what comes back, when it is refused, and that it gives no right.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CopierName, PrinterName, SourceName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import { minuteMs } from "#domain/time-units.ts";
import { finishUndoWithinMs, undoWithinMs } from "#domain/undo.ts";
import { keys } from "#state/storage/keys.ts";
import {
  type ApiAnswer,
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;
let requests = 0;

function ask(caller: Endpoint, line: string, body?: object): Promise<ApiAnswer> {
  const [method = "", path = ""] = line.split(" ");
  const headers = { "idempotency-key": `undo-test-${++requests}` };
  return requestApi(caller, method, `/api/v1/${path}`, { body, headers });
}

/** Sends a change that has to succeed, and returns the act by which it can be undone, if any. */
async function change(caller: Endpoint, line: string, body?: object): Promise<unknown> {
  const answer = await ask(caller, line, body);
  assert.equal(answer.status, 200, `${line}: ${answer.text}`);
  return answer.headers["quoin-undo"];
}

const undo = (caller: Endpoint, act: unknown): Promise<ApiAnswer> => ask(caller, "POST undo", { act });

const readAll = ({ box }: ServedBox, pattern: RegExp): object =>
  Object.fromEntries(
    [...box.world.records].flatMap(([key, { value }]) => (pattern.test(key) ? [[key, value]] : [])),
  );

async function assertComesBack(it: ServedBox, removal: string, pattern: RegExp, n: number): Promise<void> {
  const before = readAll(it, pattern);
  assert.equal(Object.keys(before).length, n);
  const act = await change(it.web, removal);
  assert.notDeepEqual(readAll(it, pattern), before);
  assert.equal((await undo(it.web, act)).status, 200);
  assert.deepEqual(readAll(it, pattern), before);
}

test("a removed copier comes back with the trial that made it controlled", async () => {
  await using it = await startFurnishedApi();
  await change(it.web, "PUT copiers/library", { address: "simulated:library", terminal: "hall" });
  const key = keys.copier("library" as CopierName);
  const trial = { counted: 3, made: 3, at: it.box.world.now };
  it.box.world.apply(new Map([[key, { ...(it.box.world.get(key) as object), trial }]]));
  await assertComesBack(it, "DELETE copiers/library", /^\/q\/copier\//, 1);
});

test("a removed activity comes back with its budget, and the audit log has both acts", async () => {
  await using it = await startFurnishedApi();
  await change(it.web, "PUT activities/choir", { title: "Choir" });
  await change(it.web, "PATCH budgets/activity/choir", { code: "2421" });
  await assertComesBack(it, "DELETE activities/choir", /choir$|count\/activity-budget/, 4);
  assert.deepEqual(
    it.box.world.rows.slice(-4).map((row) => row.kind === "audit" && [row.act, row.undone]),
    [
      ["budget removed", undefined],
      ["activity removed", undefined],
      ["budget removed", true],
      ["activity removed", true],
    ],
  );
});

test("a removed directory comes back with the secret that only voters hold", async () => {
  await using it = await startFurnishedApi();
  const source = { name: "staff" as SourceName, kind: "cloud", secret: "sealed 00ff", options: {} } as const;
  it.box.world.must({ name: "set-source", by, source });
  await assertComesBack(it, "DELETE sources/staff", /source\/staff$/, 2);
});

test("an act on many people is undone whole, or not at all if one of them was changed again", async () => {
  await using it = await startFurnishedApi();
  const ids = [
    (await ask(it.web, "GET users/ann")).json.id,
    (await ask(it.web, "POST users", { login: "bob" })).json.id,
  ];
  const move = (department: string) =>
    change(it.web, "POST users/acts", { users: ids, what: { act: "department", department } });
  const listDepartments = async () =>
    (await ask(it.web, "GET users")).json.users.map(({ department }: { department?: string }) => department);
  await move("maths");
  await undo(it.web, await move("letters"));
  assert.deepEqual(await listDepartments(), ["maths", "maths"]);
  const act = await move("letters");
  await change(it.web, "PATCH users/ann", { comment: "moves in May" });
  const { json } = await undo(it.web, act);
  assert.deepEqual([json.code, json.with], ["cannot-undo", { changed: "Ann Martin" }]);
  assert.deepEqual(await listDepartments(), ["letters", "letters"]);
});

const addCrowd = ({ box }: ServedBox): UserId[] =>
  Array.from({ length: 500 }, (_, n) => {
    const user = `p${n}` as UserId;
    box.world.must({ name: "add-user", by, user, login: user, displayName: `Pupil ${n}`, limited: true });
    return user;
  });

const countMembers = ({ box }: ServedBox, users: readonly UserId[], department: string): number =>
  users.filter((id) => box.deps.accounting.query({ name: "user", id })?.department === department).length;

test("an act on 500 people is undone in transactions that the store takes, with a row for each person", async () => {
  await using it = await startFurnishedApi();
  const users = addCrowd(it);
  const act = await change(it.web, "POST users/acts", {
    users,
    what: { act: "department", department: "4A" },
  });
  assert.equal(countMembers(it, users, "4A"), 500);
  const { revision } = it.box.world;
  assert.deepEqual((await undo(it.web, act)).json, { done: true });
  assert.equal(countMembers(it, users, "4A"), 0);
  assert.equal(it.box.world.revision - revision, 3);
  assert.equal(it.box.world.rows.filter((row) => row.kind === "audit" && row.undone).length, 500);
});

test("nobody of 500 people is restored if one in the last portion was changed again", async () => {
  await using it = await startFurnishedApi();
  const users = addCrowd(it);
  const act = await change(it.web, "POST users/acts", {
    users,
    what: { act: "department", department: "4A" },
  });
  await change(it.web, "PATCH users/p0", { email: "p0@example.org" });
  assert.match((await undo(it.web, act)).json.detail, /Pupil 0/);
  assert.equal(countMembers(it, users, "4A"), 500);
});

test("an undo that stopped after its first portion goes on when it is asked for again", async () => {
  await using it = await startFurnishedApi();
  const users = addCrowd(it);
  const partOf = { id: "large" };
  for (const user of users)
    it.box.world.must({ name: "change-user", by, user, change: { department: "4A" }, partOf });
  const undoPortion = () => it.box.world.must({ name: "undo-act", by, act: partOf.id });
  assert.deepEqual(undoPortion(), { stepsLeft: 254 });
  it.box.world.now += undoWithinMs;
  assert.deepEqual([undoPortion(), undoPortion()], [{ stepsLeft: 8 }, { stepsLeft: 0 }]);
  assert.equal(countMembers(it, users, "4A"), 0);
});

test("the repeat of an interrupted undo says that a part is undone, whatever stops the rest", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const users = addCrowd(it);
  const partOf = { id: "large" };
  for (const user of users)
    world.must({ name: "change-user", by, user, change: { department: "4A" }, partOf });
  world.must({ name: "undo-act", by, act: partOf.id });
  await change(it.web, "PATCH users/p253", { email: "p253@example.org" });
  assert.deepEqual((await undo(it.socket, partOf.id)).json.with, { partly: 1 });
  world.now += finishUndoWithinMs;
  assert.deepEqual((await undo(it.socket, partOf.id)).json.with, { partly: 1 });
  assert.equal(countMembers(it, users, "4A"), 254);
});

test("an undo in portions needs an approval if their total is over the limit", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const users = addCrowd(it);
  const partOf = { id: "large" };
  for (const user of users) {
    world.must({ name: "change-user", by, user, change: { overdraft: money(100) } });
    world.must({ name: "change-user", by, user, change: { overdraft: money(0) }, partOf });
  }
  const undoWithin = (limit: number) =>
    it.box.deps.accounting.execute({
      name: "undo-act",
      by,
      act: partOf.id,
      safeguards: { amount: money(limit) },
    });
  assert.partialDeepStrictEqual(await undoWithin(49_999), {
    refused: "approval-separate",
    with: { given: 50_000 },
  });
  assert.equal(isRefusal(await undoWithin(50_000)), false);
});

test("a removed printer comes back into its terminal and its rights", async () => {
  await using it = await startFurnishedApi();
  await change(it.web, "PUT printers/annex", { uri: "folder:/srv/annex" });
  await change(it.web, "PUT terminals/hall", { printers: ["hall", "annex"] });
  const printer = "annex" as PrinterName;
  it.box.world.must({ name: "set-right", by, group: "pupils", printer, ticks: { print: false } });
  const read = async () => [
    (await ask(it.web, "GET rights")).json,
    (it.box.world.get("/q/terminal/hall") as Terminal).printers,
  ];
  const before = await read();
  const act = await change(it.web, "DELETE printers/annex");
  assert.notDeepEqual(await read(), before);
  assert.equal((await undo(it.web, act)).status, 200);
  assert.deepEqual(await read(), before);
});

test("nothing is undone if a later record rests on the change, or what it would name is gone", async () => {
  await using it = await startFurnishedApi();
  const usePrice = (price: string) => change(it.web, "PUT printers/hall", { uri: "folder:/srv/hall", price });
  const added = await change(it.web, "PUT prices/photo", { mono: 900, color: 3000 });
  await usePrice("photo");
  assert.deepEqual((await undo(it.web, added)).json.with, { used: "photo" });
  const left = await usePrice("default");
  assert.equal((await undo(it.web, added)).status, 200);
  assert.deepEqual((await undo(it.web, left)).json.with, { gone: "photo" });
});

test("a cleared right does not come back once its printer is gone", async () => {
  await using it = await startFurnishedApi();
  await change(it.web, "PUT printers/annex", { uri: "folder:/srv/annex" });
  await change(it.web, "PUT rights/pupils", { printer: "annex", ticks: { print: false } });
  const cleared = await change(it.web, "PUT rights/pupils", { printer: "annex", ticks: { print: null } });
  await change(it.web, "DELETE printers/annex");
  assert.equal((await undo(it.web, cleared)).json.code, "cannot-undo");
});

test("the closing of an account is undone, but not once the person is erased", async () => {
  await using it = await startFurnishedApi();
  const { id } = (await ask(it.web, "POST users", { login: "bob" })).json;
  await change(it.web, "POST users/bob/cards", { number: "04FFEE11" });
  await assertComesBack(it, "DELETE users/bob", /^\/q\/(card\/|login\/local\/bob|count\/user)/, 3);
  const closing = await change(it.web, "DELETE users/bob");
  assert.equal(await change(it.web, `DELETE users/${id}/data`), undefined);
  assert.deepEqual((await undo(it.web, closing)).json.with, { erased: 1 });
});

test("money offers no undo, and a payment since stops the undo of an account's terms", async () => {
  await using it = await startFurnishedApi();
  const act = await change(it.web, "PATCH users/ann", { overdraft: 10_000 });
  assert.equal(await change(it.web, "POST users/ann/top-ups", { amount: 100, reason: "cash" }), undefined);
  assert.deepEqual((await undo(it.web, act)).json.with, { moved: "ann" });
  assert.equal((await ask(it.web, "GET users/ann")).json.balance, 50_100);
});

test("without an act the caller's last change is undone, and a repeated undo changes nothing", async () => {
  await using it = await startFurnishedApi();
  const act = await change(it.socket, "PATCH users/ann", { department: "maths" });
  assert.equal((await undo(it.web, undefined)).json.code, "cannot-undo");
  assert.equal((await undo(it.socket, undefined)).status, 200);
  assert.equal((await ask(it.web, "GET users/ann")).json.department, undefined);
  const { revision } = it.box.world;
  assert.deepEqual([(await undo(it.socket, act)).status, it.box.world.revision], [200, revision]);
});

test("a change is too old to be undone after a quarter of an hour", async () => {
  await using it = await startFurnishedApi();
  const act = await change(it.web, "PATCH users/ann", { department: "maths" });
  it.box.world.now += undoWithinMs;
  assert.deepEqual((await undo(it.web, act)).json.with, { old: 1 });
});

test("only its author undoes a change, and only while they may still make it", async () => {
  await using it = await startFurnishedApi();
  await change(it.web, "PATCH users/ann", { site: "north" });
  const nora = await signInBrowser(it, "nora", ["administrator"], { sites: ["north"] });
  const boss = await signInBrowser(it, "boss", ["administrator"]);
  assert.equal((await undo(nora, await change(nora, "PATCH users/ann", { comment: "one" }))).status, 200);
  const act = await change(nora, "PATCH users/ann", { comment: "two" });
  assert.equal((await undo(boss, act)).json.code, "account-authorization-failed");
  await change(it.web, "PATCH users/nora", { scope: { sites: ["south"] } });
  assert.equal((await undo(nora, act)).status, 404);
  assert.equal((await ask(it.web, "GET users/ann")).json.comment, "two");
});

test("an operator cannot give back by an undo a payer that they may only take away", async () => {
  await using it = await startFurnishedApi();
  await change(it.web, "PATCH users/ann", { site: "north" });
  await change(it.web, "PUT payers/user/ann", { pays: "establishment" });
  const nora = await signInBrowser(it, "nora", ["administrator"], { sites: ["north"] });
  const { json } = await undo(nora, await change(nora, "DELETE payers/user/ann"));
  assert.deepEqual([json.code, json.with], ["account-authorization-failed", { purses: "ann" }]);
});

test("giving a card back needs re-authentication, and giving an administrator back an approval", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss } = site;
  await signInBrowser(it, "third", ["administrator"]);
  await site.switchOnApprovals();
  const demotion = await change(boss, "PATCH users/third", { roles: [] });
  assert.equal((await undo(boss, demotion)).json.code, "approval-needed");
  assert.equal((await undo(boss, undefined)).json.code, "bad-input", "what is approved must name its act");
  site.skip(10 * minuteMs);
  await change(boss, "POST users/ann/cards", { number: "04FFEE11" });
  const removal = await change(boss, "POST users/ann/cards/remove", { number: "04FFEE11" });
  site.skip(10 * minuteMs);
  assert.equal((await undo(boss, removal)).json.code, "proof-needed");
});
