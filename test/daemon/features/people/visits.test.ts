// Tests visits (printing without an account): allowed requests, codes, expiry, and rate limits.

import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, type UserId, uuidTimeOf } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { maxVisitHours, maxVisits, visitDigits } from "#domain/people/visit.ts";
import { isRefusal } from "#domain/refusal.ts";
import { closeEndedUsersOnce } from "#features/people/account-closing.ts";
import { createSignIn } from "#features/sign-in/credential-check.ts";
import type { TillPersonView } from "#features/tills/routes.ts";
import { keys } from "#state/storage/keys.ts";
import { maxDigits } from "#terminals/states-and-timeouts.ts";
import {
  cookieOf,
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
  startTestApi,
} from "#test/daemon/http/api-fixture.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { operator as by, byBox, colorCapabilities, hall } from "#test/daemon/state/school.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const minute = 60_000;

async function visitAt({ api }: ServedBox): Promise<Extract<Endpoint, { url: string }>> {
  const url = api.addresses.http;
  const phone = { url, headers: { "user-agent": "Mozilla/5.0 (iPhone) Mobile/15E148" } };
  const begun = await requestApi(phone, "POST", "/api/v1/visits", { body: {} });
  assert.equal(begun.status, 200, begun.text);
  return { url, headers: { cookie: cookieOf(begun), "quoin-csrf": begun.json.csrf } };
}

const userOf = ({ box }: ServedBox, code: string) =>
  box.deps.accounting.query({ name: "user-by-code", indexes: [box.deps.secrets.codeIndex(code)] }) ??
  assert.fail("nobody has the code");

test("an anonymous visitor sees only their own jobs, and is signed out and has those jobs deleted when the visit expires", async () => {
  const clock = new ManualClock();
  await using it = await startTestApi(undefined, fakeBox(clock));
  const url = it.api.addresses.http;
  assert.deepEqual((await requestApi({ url }, "GET", "/api/v1/visits")).json.open, false);
  assert.equal((await requestApi({ url }, "POST", "/api/v1/visits", { body: {} })).json.code, "visits-off");
  it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "visitor", offered: false };
  const one = await visitAt(it);
  const other = await visitAt(it);
  const { code, endsAt } = (await requestApi(one, "GET", "/api/v1/me/visit")).json;
  assert.match(code, /^\d{6}$/);
  assert.notEqual((await requestApi(other, "GET", "/api/v1/me/visit")).json.code, code);
  const user = userOf(it, code);
  assert.deepEqual(user.groups, ["visitor"]);
  const job = it.box.hold("Essay", user.id);
  assert.equal((await requestApi(one, "GET", "/api/v1/me/jobs")).json.jobs.length, 1);
  assert.deepEqual((await requestApi(other, "GET", "/api/v1/me/jobs")).json.jobs, []);
  assert.equal((await requestApi(other, "DELETE", `/api/v1/me/jobs/${job.id}`)).status, 404);
  for (const path of ["me/printers", "me/data", "me/browsers", "users", "jobs"])
    assert.equal((await requestApi(one, "GET", `/api/v1/${path}`)).status, 403, path);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users")).json.total, 0);
  assert.deepEqual(it.box.world.breaches(), []);

  const paid = { name: "top-up", by: { kind: "operator", name: "cli" }, id: "paid-1" as CommandId } as const;
  it.box.world.must({ ...paid, user: user.id, amount: money(4_000), reason: "coins" });
  clock.advance(endsAt - clock.now());
  assert.ok(endsAt < clock.now() + 60 * minute);
  it.box.world.now = clock.now();
  assert.equal((await requestApi(one, "GET", "/api/v1/me/jobs")).status, 401);
  await closeEndedUsersOnce({ ...it.box.deps, box: it.box.deps.box });
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/jobs?held=true")).json.total, 0);
  const left = (await requestApi(it.socket, "GET", "/api/v1/users?closed=true")).json.users;
  assert.deepEqual([left.length, left[0].balance], [1, 4_000]);
  assert.deepEqual(it.box.world.breaches(), []);
});

test("a six-digit code signs a visitor in at a terminal, however many accounts exist", async () => {
  const it = fakeBox();
  it.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  it.world.records.set("/q/count/user", { value: 20_000, revision: 1 });
  const visit = await it.deps.visits.begin({ hash: "h", address: "192.0.2.1", agent: "", language: "en" });
  assert.ok(!isRefusal(visit));
  const code = it.deps.visits.codeOf(visit) ?? assert.fail("no code");
  const secrets = { ...it.deps.secrets, codeIndexes: (typed: string) => [it.deps.secrets.codeIndex(typed)] };
  const signIn = createSignIn({ ...it.deps, secrets: { ...secrets, bucket: () => "0" } });
  const found = await signIn.byCode(code, "hall");
  assert.equal(!isRefusal(found) && found.id, visit.id);
});

test("a new anonymous visitor session is refused after 40 from one IP address, or when the overall maximum is reached", async () => {
  const it = fakeBox();
  it.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  const begin = (address: string, n: number) =>
    it.deps.visits.begin({ hash: `${address} ${n}`, address, agent: "", language: "fr" });
  for (let n = 0; n < 40; n++) assert.ok(!isRefusal(await begin("192.0.2.1", n)));
  const late = await begin("192.0.2.1", 40);
  assert.equal(isRefusal(late) && late.refused, "locked");
  assert.ok(!isRefusal(await begin("192.0.2.2", 0)));
  it.world.records.set("/q/count/visit", { value: 500, revision: 1 });
  const visit = await begin("192.0.2.2", 1);
  assert.ok(!isRefusal(visit));
  assert.match(it.deps.visits.codeOf(visit) ?? "", /^\d{7}$/);
  it.world.records.set("/q/count/visit", { value: maxVisits, revision: 1 });
  const full = await begin("192.0.2.2", 2);
  assert.equal(isRefusal(full) && full.refused, "visits-full");
});

test("an anonymous visitor can turn their leftover credit into a voucher, and a repeated request returns the same voucher", async () => {
  await using it = await startTestApi();
  it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  const endpoint = await visitAt(it);
  const { code } = (await requestApi(endpoint, "GET", "/api/v1/me/visit")).json;
  const by = { kind: "operator", name: "cli" } as const;
  const user = userOf(it, code);
  it.box.world.must({
    name: "top-up",
    by,
    id: "paid-2" as CommandId,
    user: user.id,
    amount: money(1_000),
    reason: "coins",
  });
  const give = () =>
    requestApi(endpoint, "POST", "/api/v1/me/visit/voucher", {
      headers: { "idempotency-key": "the-same-press" },
    });
  const first = await give();
  const again = await give();
  assert.equal(first.status, 200, first.text);
  assert.deepEqual(again.json, first.json);
  assert.equal(first.json.amount, 1_000);
  assert.deepEqual(it.box.world.breaches(), []);
  it.box.world.must({
    name: "add-user",
    by,
    user: "u-ann" as UserId,
    login: "ann",
    displayName: "Ann",
    limited: true,
  });
  const redeem = { body: { code: first.json.code }, headers: { "idempotency-key": "redeemed-at-desk" } };
  assert.equal(
    (await requestApi(it.socket, "POST", "/api/v1/users/ann/vouchers", redeem)).json.balance,
    1_000,
  );
  const batch = { id: "b", title: "B" };
  const refused = it.box.world.execute({
    name: "give-voucher",
    by,
    id: "x-1" as CommandId,
    user: "u-ann" as UserId,
    batch,
    voucher: "v",
  });
  assert.equal(isRefusal(refused) && refused.refused, "account-authorization-failed");
});

test("a cashier can take a visitor's payment by six-digit code, which reveals no account holder", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  const { code } = (await requestApi(await visitAt(it), "GET", "/api/v1/me/visit")).json;
  await requestApi(it.socket, "PUT", "/api/v1/tills/desk", { body: {} });
  const people = async (search: string) =>
    (await requestApi(it.socket, "GET", `/api/v1/tills/desk/people?search=${search}`)).json.people;
  const [visit, ...others] = await people(code);
  assert.deepEqual([visit.spendable, others.length], [0, 0]);
  const ann = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" });
  it.box.world.must({
    name: "set-code",
    by: { kind: "operator", name: "cli" },
    user: ann?.id ?? ("" as UserId),
    index: it.box.deps.secrets.codeIndex("1234567"),
    digits: 7,
  });
  assert.deepEqual(await people("1234567"), []);
  const paying = (path: string, body: object) =>
    requestApi(it.socket, "POST", `/api/v1/tills/desk/${path}`, {
      body,
      headers: { "idempotency-key": `desk-${path}` },
    });
  assert.equal((await paying("opening", { float: 0 })).status, 200);
  assert.equal((await paying("payments", { login: visit.login, amount: 4_000 })).json.balance, 4_000);
});

test("a cashier finds a running visit by its whole login, and not by a part of it", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  const { code } = await must(await visitAt(it), "GET /me/visit");
  const { login } = userOf(it, code);
  await must(it.socket, "PUT /tills/desk", {});
  const carl = await signInBrowser(it, "carl", ["cashier"]);
  const find = async (search: string): Promise<string[]> =>
    (await must(carl, `GET /tills/desk/people?search=${search}`)).people.map(
      (person: TillPersonView) => person.login,
    );
  assert.deepEqual([await find(login), await find("visit-")], [[login], []]);
});

test("a cashier finds an ended visit by its code, receipt or login, and its refund leaves the drawer right", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  const { code } = await must(await visitAt(it), "GET /me/visit");
  const { id, login } = userOf(it, code);
  await must(it.socket, "PUT /tills/desk", { paysOut: true });
  const carl = await signInBrowser(it, "carl", ["cashier"]);
  const post = async (path: string, body: object) => {
    const headers = { "idempotency-key": `desk-${path}-${it.box.world.rows.length}` };
    const answer = await requestApi(carl, "POST", `/api/v1/tills/desk/${path}`, { body, headers });
    assert.equal(answer.status, 200, answer.text);
  };
  const findLastRow = () => it.box.world.rows.findLastIndex(({ kind }) => kind === "top-up") + 1;
  const findClosed = async (search: string | number): Promise<(string | undefined)[]> =>
    (await must(carl, `GET /tills/desk/people?search=${encodeURIComponent(search)}`)).people.map(
      ({ closedId }: TillPersonView) => closedId,
    );
  await post("opening", { float: 0 });
  await post("payments", { login, amount: 8_000 });
  const row = findLastRow();
  const reference = `ref. ${row}`;
  await post("payments", { login: "ann", amount: 10_000 });
  await must(it.socket, `DELETE /users/${login}`);
  for (const search of [code, reference, login]) assert.deepEqual(await findClosed(search), [id]);
  await post("payouts", { login: id, amount: 8_000, reason: "Smudged" });
  assert.equal((await must(carl, "GET /tills")).tills[0].held.cash, 10_000);
  // With nothing left, only the code and the receipt lead to the visit.
  for (const search of [code, reference, `Réf.${row}`, `rif ${row}`])
    assert.deepEqual(await findClosed(search), [id]);
  // A bare number may be a mistyped code or an unknown card.
  for (const search of [login, row, `000${row}`, `ref. ${findLastRow()}`, "ref. 0", `ref. ${"9".repeat(30)}`])
    assert.deepEqual(await findClosed(search), []);
});

test("an anonymous visitor gets their group's free pages, or prints at the site's expense, only if a setting allows it", async () => {
  await using it = await startFurnishedApi();
  const tryPrinting = async (offered: boolean): Promise<string> => {
    it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "visitor", offered };
    const visit = await visitAt(it);
    const job = it.box.hold("Essay", userOf(it, (await must(visit, "GET /me/visit")).code).id);
    const outcome = it.box.world.execute({
      name: "reserve",
      by,
      job: job.id,
      printer: hall,
      settler: it.box.deps.box,
    });
    return isRefusal(outcome) ? outcome.refused : "printed";
  };
  const quota = {
    owner: { kind: "group", name: "visitor" },
    limits: { pages: 10 },
    span: "month",
    zone: "UTC",
  } as const;
  it.box.world.must({ name: "set-quota", by, quota: { ...quota, offered: { beyond: "refuse" } } });
  assert.deepEqual([await tryPrinting(false), await tryPrinting(true)], ["account-limit-reached", "printed"]);

  await must(it.socket, "PUT /payers/group/visitor", { pays: "establishment" });
  assert.equal(await tryPrinting(false), "account-limit-reached");
  it.box.config.visits = { ...it.box.config.visits, offered: true };
  const { id } = userOf(it, (await must(await visitAt(it), "GET /me/visit")).code);
  assert.equal(it.box.deps.accounting.query({ name: "purses", user: id })?.preset.purse, "establishment");

  it.box.world.must({ name: "set-quota", by, quota: { ...quota, limits: { pages: 1 }, span: "day" } });
  assert.equal(await tryPrinting(false), "quota-reached", "a quota that only caps still binds");
});

const forADay = { open: true, keepHours: 24, queue: "", group: "", offered: false };

test("the guesses of a long visit's whole life are no likelier to hit than those of an hour", () => {
  for (let hours = 1; hours <= maxVisitHours; hours++)
    for (const visits of [1, 100, 101, 1_000, 1_001, maxVisits]) {
      const codes = 10 ** visitDigits(visits, hours);
      assert.ok(hours * 1_000_000 <= codes, `a given code, in ${hours} h`);
      assert.ok(hours * visits * 10_000 <= codes, `any of ${visits} codes, in ${hours} h`);
    }
  assert.ok(visitDigits(maxVisits, maxVisitHours) <= maxDigits, "a terminal takes the longest code");
});

test("a visit of a day keeps its browser and its longer code overnight, and ends within the day", async () => {
  const clock = new ManualClock();
  await using it = await startFurnishedApi(clock);
  it.box.config.visits = forADay;
  const phone = await visitAt(it);
  const { code, endsAt } = await must(phone, "GET /me/visit");
  assert.match(code, /^\d{8}$/);
  assert.equal(Math.round((endsAt - clock.now()) / minute), 24 * 60 - 2);
  it.box.config.visits = { ...forADay, keepHours: 1 };
  clock.advance(23 * 60 * minute);
  it.box.world.now = clock.now();
  assert.equal((await must(phone, "GET /me/visit")).code, code);
  clock.advance(59 * minute);
  assert.equal((await requestApi(phone, "GET", "/api/v1/me/visit")).status, 401);
});

test("phone, till and release agree on the amount, after each document, choice of printer and payment", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = forADay;
  await must(it.socket, "PUT /prices/dear", { mono: 3_000, color: 9_000 });
  await must(it.socket, "PUT /printers/photo", { uri: "folder:/srv/photo", price: "dear" });
  await must(it.socket, "PUT /queues/main", { mode: "pull", printers: ["photo", "hall"] });
  await must(it.socket, "PUT /terminals/photo", { printers: ["photo"] });
  await must(it.socket, "PUT /tills/desk", {});
  const phone = await visitAt(it);
  const { code } = await must(phone, "GET /me/visit");
  const user = userOf(it, code).id;
  const job = it.box.hold("Divorce", user).id;
  const readDue = async (): Promise<number> => {
    const { bill } = await must(phone, "GET /me/visit");
    const found = await must(
      it.socket,
      `GET /tills/desk/people?search=${code.slice(0, 4)}%20${code.slice(4)}`,
    );
    assert.deepEqual(found.people[0].visit, bill);
    assert.doesNotMatch(JSON.stringify(found), /Divorce/);
    return bill.due;
  };
  const second = it.box.hold("Divorce, annex", user).id;
  assert.equal(await readDue(), 2_000);
  await must(phone, `DELETE /me/jobs/${second}`);
  assert.equal(await readDue(), 1_000);
  const { printer } = await must(phone, "PATCH /me/visit", { printer: "photo" });
  assert.equal(await readDue(), 6_000);
  for (const due of [3_000, 0]) {
    it.box.world.must({
      name: "top-up",
      by,
      id: `paid-${due}` as CommandId,
      user,
      amount: money(3_000),
      reason: "coins",
    });
    assert.equal(await readDue(), due);
  }
  it.box.world.must({ name: "reserve", by, job, printer, shown: money(6_000), settler: it.box.deps.box });
});

test("a visitor is asked and charged whole coins", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = { ...forADay, group: "visitor" };
  await must(it.socket, "PUT /prices/default", { mono: 1_125, color: 3_000 });
  await must(it.socket, "PUT /tills/desk", { paysOut: true });
  const post = async (path: string, body: object) => {
    const headers = { "idempotency-key": `desk-${path}-${JSON.stringify(body).length}` };
    return (await requestApi(it.socket, "POST", `/api/v1/tills/desk/${path}`, { body, headers })).json;
  };
  await post("opening", { float: 0 });
  const phone = await visitAt(it);
  const { id, login } = userOf(it, (await must(phone, "GET /me/visit")).code);
  const job = it.box.hold("Essay", id).id;
  assert.equal((await must(phone, "GET /me/visit")).bill.due, 2_300);
  assert.equal((await post("payments", { login, amount: 2_300 })).balance, 2_300);
  await must(it.socket, "PUT /prices/default", { groups: { visitor: 500 } });
  assert.equal((await must(phone, "GET /me/visit")).bill.total, 1_200);
  const settler = it.box.deps.box;
  it.box.world.must({ name: "reserve", by, job, printer: hall, shown: money(1_200), settler });
});

test("a visit that began before older data was raised keeps its prices, and a later one pays whole coins", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = { ...forADay, group: "visitor" };
  await must(it.socket, "PUT /prices/default", { mono: 1_125, color: 3_000 });
  const phone = await visitAt(it);
  const { id } = userOf(it, (await must(phone, "GET /me/visit")).code);
  it.box.hold("Essay", id);
  const { world } = it.box;
  const readDueIfRaisedAt = async (lastingCodesSince: number): Promise<number> => {
    world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as object), lastingCodesSince }]]));
    return (await must(phone, "GET /me/visit")).bill.total;
  };
  assert.equal(await readDueIfRaisedAt(uuidTimeOf(id) + 1), 2_250);
  assert.equal(await readDueIfRaisedAt(uuidTimeOf(id) - 1), 2_300);
});

test("a visitor is offered only the printers where they can type their code", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = forADay;
  await must(it.socket, "PUT /prices/cheap", { mono: 100, color: 100 });
  await must(it.socket, "PUT /printers/office", { uri: "folder:/srv/office", price: "cheap" });
  await must(it.socket, "PUT /queues/main", { mode: "pull", printers: ["office", "hall"] });
  await must(it.socket, "PUT /terminals/hall", { printers: ["hall"] });
  const phone = await visitAt(it);
  it.box.hold("Essay", userOf(it, (await must(phone, "GET /me/visit")).code).id);
  const { printer, total, choices } = await must(phone, "PATCH /me/visit", { printer: "office" });
  assert.deepEqual([printer, total, choices], ["hall", 1_000, ["hall"]]);
  assert.deepEqual((await must(phone, "GET /visits")).prices[0].mono, { least: 500, most: 500 });
});

test("the prices shown before any document are those of the visitors' group, and none while visits are off", async () => {
  await using it = await startFurnishedApi();
  const readPrices = async () => (await must({ url: it.api.addresses.http }, "GET /visits")).prices;
  assert.deepEqual(await readPrices(), []);
  it.box.config.visits = { ...forADay, group: "visitor" };
  await must(it.socket, "PUT /prices/default", { mono: 500, color: 2_000, groups: { visitor: 2_000 } });
  assert.deepEqual((await readPrices())[0], {
    size: "a4",
    paper: "a4",
    mono: { least: 1_000, most: 1_000 },
    color: { least: 4_000, most: 4_000 },
  });
});

test("where the paper is Letter, the prices shown before any document are those of Letter and Tabloid", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = forADay;
  await must(it.socket, "PUT /establishment", { name: "Cedar Falls", region: "US", paper: "letter" });
  const media = ["na_letter_8.5x11in", "na_ledger_11x17in"];
  const capabilities = { ...colorCapabilities, media };
  it.box.world.must({ name: "report-printer", by: byBox, printer: hall, capabilities });
  const { prices } = await must({ url: it.api.addresses.http }, "GET /visits");
  assert.partialDeepStrictEqual(prices, [
    { size: "a4", paper: "letter", mono: { least: 500, most: 500 } },
    { size: "a3", paper: "ledger" },
  ]);
});

test("one long visit cannot fill the room that all visitors share", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = forADay;
  it.box.config.spool = { ...it.box.config.spool, maxBytesPerPerson: 16 * 5_000 };
  const phone = await visitAt(it);
  const send = () =>
    fetch(new URL("/api/v1/me/documents?title=Essay", it.api.addresses.http), {
      method: "POST",
      headers: { ...phone.headers, "content-type": "application/pdf" },
      body: "%PDF-",
    });
  assert.match(await (await send()).text(), /Essay/);
  assert.match(await (await send()).text(), /spool-quota-reached/);
  assert.equal((await must(phone, "GET /me/jobs")).jobs.length, 1);
});

test("the key that a shared browser keeps shows and gives no voucher without the visit's code", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = forADay;
  const phone = await visitAt(it);
  const { code } = await must(phone, "GET /me/visit");
  const { key } = await must(phone, "GET /me/visit/receipt");
  const { id: user, login } = userOf(it, code);
  const pay = (amount: number) =>
    it.box.world.must({
      name: "top-up",
      by,
      id: `paid-${amount}` as CommandId,
      user,
      amount: money(amount),
      reason: "desk",
    });
  const ask = (path: string, more = {}) =>
    requestApi({ url: phone.url }, "POST", `/api/v1/visits/${path}`, { body: { key, ...more } });
  pay(1_000);
  const first = (await ask("receipt/voucher", { code })).json;
  pay(2_000);
  await must(it.socket, `DELETE /users/${login}`);
  const { text, json } = await ask("receipt");
  assert.partialDeepStrictEqual(json.visit, { ended: true, left: 2_000, vouchers: [{ amount: 1_000 }] });
  assert.ok(!text.includes(first.code));
  assert.equal((await ask("receipt/voucher")).status, 400);
  assert.equal((await ask("receipt/voucher", { code: "" })).status, 404);
  const second = (await ask("receipt/voucher", { code })).json;
  assert.deepEqual((await ask("receipt", { code })).json.visit.vouchers, [first, second]);
  for (const wrong of "abcd") assert.equal((await ask("receipt", { code: wrong.repeat(6) })).status, 404);
  assert.equal((await ask("receipt", { code })).json.code, "locked");
});

test("an operator gives a job without an owner to a visitor by their code, and takes it from the visit again", async () => {
  await using it = await startFurnishedApi();
  it.box.config.visits = { open: true, keepHours: 1, queue: "", group: "", offered: false };
  const visitor = await visitAt(it);
  const { code } = (await requestApi(visitor, "GET", "/api/v1/me/visit")).json;
  const { id } = it.box.hold("Form", undefined);
  const olga = await signInBrowser(it, "olga", ["operator"]);
  const assign = (login: string) =>
    requestApi(olga, "POST", `/api/v1/jobs/${id}/assignment`, { body: { login, reason: "asked" } });
  const readSender = () => it.box.deps.accounting.query({ name: "job", id })?.sender;
  assert.equal((await assign(`${code}0`)).status, 404);
  assert.equal((await assign(code)).status, 200);
  assert.deepEqual([readSender()?.user, readSender()?.visit], [userOf(it, code).id, true]);
  assert.equal((await assign("ann")).status, 200);
  assert.equal(readSender()?.visit, undefined);
});
