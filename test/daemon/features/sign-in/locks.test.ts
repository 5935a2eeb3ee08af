// Tests the limits through the API: known browsers, the list of locks and who may lift them, common passwords.

import assert from "node:assert/strict";
import { dirname } from "node:path";
import { test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { createSignIn, type SignIn } from "#features/sign-in/credential-check.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import {
  type ApiAnswer,
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startTestApi,
} from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";

const password = "a long enough secret";

/** Starts the API with the product's own check of passwords and cards. */
async function startWithLimits(): Promise<ServedBox & { readonly signIn: SignIn }> {
  const box = fakeBox();
  const secrets = { ...box.deps.secrets, codeIndexes: () => [], bucket: () => "00" };
  const signIn = createSignIn({ ...box.deps, secrets });
  Object.assign(box.deps, { signIn });
  return Object.assign(await startTestApi(undefined, box), { signIn });
}

const signIn = ({ api }: ServedBox, login: string, typed: string, cookie = ""): Promise<ApiAnswer> =>
  requestApi({ url: api.addresses.http }, "POST", "/api/v1/session", {
    body: { login, password: typed },
    headers: { cookie },
  });

async function lockOut(it: ServedBox, login: string): Promise<void> {
  for (let tried = 0; tried < 5; tried++) await signIn(it, login, "guess");
  assert.equal((await signIn(it, login, password)).json.code, "locked");
}

const knownCookieOf = ({ headers }: ApiAnswer): string =>
  /quoin-known=[^;]+/.exec(String(headers["set-cookie"]))?.[0] ?? assert.fail("no cookie");

const listLocks = async (endpoint: Endpoint): Promise<string[]> =>
  (await requestApi(endpoint, "GET", "/api/v1/locks")).json.locks
    .map(({ kind, name }: Record<string, string>) => `${kind} ${name}`)
    .sort();

test("a locked administrator signs in with their usual browser, also after changing their password in it", async () => {
  await using it = await startWithLimits();
  const page = await signInBrowser(it, "boss", ["administrator"]);
  const usual = knownCookieOf(await signIn(it, "boss", password));
  await lockOut(it, "boss");
  assert.equal((await signIn(it, "boss", password, usual)).status, 200);
  const body = { before: password, password: "another long secret" };
  const changed = await requestApi(page, "PUT", "/api/v1/me/password", { body });
  assert.equal((await signIn(it, "boss", body.password, usual)).json.code, "locked");
  assert.equal((await signIn(it, "boss", body.password, knownCookieOf(changed))).status, 200);
});

test("an administrator can lift lockouts only in their sites, and not for more privileged users", async () => {
  await using it = await startWithLimits();
  for (const login of ["ann", "bob"]) await signInBrowser(it, login);
  const boss = await signInBrowser(it, "boss", ["administrator"]);
  const north = await signInBrowser(it, "north", ["administrator"], { sites: ["north"] });
  for (const login of ["ann", "boss"])
    await requestApi(it.socket, "PATCH", `/api/v1/users/${login}`, { body: { site: "north" } });
  for (const login of ["ann", "bob", "boss", "nobody"]) await lockOut(it, login);
  for (let n = 0; n < 20; n++) await it.signIn.byCard(`DEAD${n}`, "hall");
  assert.deepEqual(await listLocks(boss), ["login ann", "login bob", "login boss", "reader hall"]);
  assert.deepEqual(await listLocks(north), ["login ann", "login boss"]);
  const lift = async (endpoint: Endpoint, path: string): Promise<number> =>
    (await requestApi(endpoint, "DELETE", `/api/v1/${path}`)).status;
  const statuses = [];
  for (const path of ["users/bob/locks", "users/boss/locks", "locks/reader/hall", "users/ann/locks"])
    statuses.push(await lift(north, path));
  assert.deepEqual(statuses, [404, 403, 403, 200]);
  assert.equal((await signIn(it, "ann", password)).status, 200);
  assert.deepEqual(
    [await lift(boss, "locks/login/u-bob"), await lift(boss, "locks/reader/hall")],
    [404, 200],
  );
  const unknown = await it.signIn.byCard("DEAD", "hall");
  assert.equal(isRefusal(unknown) && unknown.refused, "sign-in-failed");
  assert.deepEqual(await listLocks(boss), ["login bob", "login boss"]);
  const audited = it.box.world.rows.flatMap((row) =>
    row.kind === "audit" && /lock/.test(row.act) ? [`${row.by.name}: ${row.act} ${row.subject}`] : [],
  );
  assert.deepEqual(audited, ["north: user unlocked ann", "boss: lock lifted hall"]);
  assert.equal(it.box.securityEvents.filter(({ kind }) => kind === "lock-lifted").length, 2);
});

test("the command line lifts a terminal's lock by the name in its list", async () => {
  await using it = await startWithLimits();
  for (let n = 0; n < 20; n++) await it.signIn.byCard(`DEAD${n}`, "hall");
  assert.deepEqual(await listLocks(it.socket), ["reader hall"]);
  assert.ok("socketPath" in it.socket);
  const { stderr } = await runQuoinInProcess([
    "lock",
    "lift",
    "hall",
    "--data",
    dirname(it.socket.socketPath),
  ]);
  assert.deepEqual(await listLocks(it.socket), [], stderr);
});

test("the portal allows five wrong voucher codes and five card numbers, without locking card readers", async () => {
  await using it = await startWithLimits();
  const ann = await signInBrowser(it, "ann");
  const answers: string[] = [];
  for (let n = 0; n < 6; n++) {
    const voucher = await requestApi(ann, "POST", "/api/v1/me/vouchers", {
      body: { code: `AAAA-BBBB-CCC${n}` },
      headers: { "idempotency-key": `voucher-number-${n}` },
    });
    const card = await requestApi(ann, "POST", "/api/v1/me/cards", { body: { number: `04A1B2C${n}` } });
    answers.push(`${voucher.json.code} ${card.json.code ?? card.status}`);
  }
  assert.deepEqual(answers, [...Array(5).fill("voucher-unknown 200"), "locked locked"]);
  assert.deepEqual(await listLocks(it.socket), ["card-numbers ann", "vouchers ann"]);
  assert.ok(![...it.box.world.records.keys()].some((key) => /^\/q\/lock\/(box|place)\./.test(key)));
});

test("a common password is refused from its owner and from an administrator, and the old one stays", async () => {
  await using it = await startWithLimits();
  const ann = await signInBrowser(it, "ann");
  const own = await requestApi(ann, "PUT", "/api/v1/me/password", {
    body: { before: password, password: "password123" },
  });
  const given = await requestApi(it.socket, "PUT", "/api/v1/users/ann/password", {
    body: { password: "Ann-2026" },
  });
  assert.deepEqual([own.status, own.json.code, given.json.code], [400, "password-common", "password-common"]);
  assert.equal((await signIn(it, "ann", password)).status, 200);
});
