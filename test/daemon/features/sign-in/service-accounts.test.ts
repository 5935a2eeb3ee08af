// Tests whom a sign-in service may sign in: one account for each person, and operators only if it is trusted.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { SourceName, UserId } from "#domain/ids.ts";
import { keys } from "#state/storage/keys.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { operator as by } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { startOidcProvider } from "#test/fakes/sign-in/oidc-provider.ts";
import { enter, logIn, setUp } from "./sign-in-services-fixture.ts";

const email = "amelie@school.example";

/** Starts a box and a service at which the accounts 1 and 2 both claim to be Amélie. */
async function startWithService(t: TestContext, settings: object = {}) {
  const here = await setUp();
  t.after(() => here[Symbol.asyncDispose]());
  const claims = { preferred_username: "amelie", email, email_verified: true };
  const oidc = await startOidcProvider({ "1": claims, "2": claims });
  t.after(() => oidc.close());
  const { issuer: address, client, secret } = oidc;
  await here.offer("sso", { kind: "oidc", address, client, secret, ...settings });
  const signIn = async (account: string) => {
    const visitor = here.visitor();
    const outcome = await visitor.back(await logIn(await visitor.leave("sso"), "user", account));
    if (outcome === "done") await enter(visitor);
    return { outcome, status: async (path: string) => (await visitor.ask("GET", `/api/v1${path}`)).status };
  };
  return { it: here.it, socket: here.it.socket, signIn };
}

test("a second single sign-on account with the same name is refused until the user is unlinked", async (t) => {
  const { socket, signIn } = await startWithService(t);
  const first = await signIn("1");
  assert.equal(await first.status("/me"), 200);
  assert.deepEqual((await must(socket, "GET /users/amelie")).signInServices, ["sso"]);
  assert.equal((await signIn("2")).outcome, "provider-other-account");
  assert.equal((await signIn("1")).outcome, "done");
  await must(socket, "DELETE /users/amelie/sign-in-services");
  assert.equal(await first.status("/me"), 401);
  assert.equal(await (await signIn("2")).status("/me"), 200);
  assert.equal((await signIn("1")).outcome, "provider-other-account");
});

test("a first sign-in makes no second account beside a local one, until an administrator has said who it is", async (t) => {
  const { socket, signIn } = await startWithService(t, { attribute: "email", addsPeople: true });
  assert.equal(await (await signIn("1")).status("/me"), 401);
  await must(socket, "PATCH /users/amelie", { logins: [email] });
  assert.equal(await (await signIn("1")).status("/me"), 200);
  assert.equal((await must(socket, `GET /users/${email}`)).login, "amelie");
});

test("a service signs nobody in to an account whose directory entry may have gone to a stranger", async (t) => {
  const { it, signIn } = await startWithService(t);
  const { world } = it.box;
  const [source, user] = ["school" as SourceName, "u-entry" as UserId];
  const run = { by, source, run: 1 };
  world.must({ name: "set-source", by, source: { name: source, kind: "directory" } });
  world.must({ name: "begin-run", ...run, box, full: true });
  const entry = { user, returning: user, personId: "old", digest: "d", login: "amelie", fields: {} };
  const { id } = world.must({ name: "sync-person", ...run, ...entry, adopts: true }).user;
  const earlier = await signIn("1");
  world.must({ name: "doubt-entry", ...run, user: id, successor: { id: "new", login: "amelie", name: "A" } });
  assert.equal(await (await signIn("1")).status("/me"), 401);
  world.must({ name: "confirm-entry", by, source, user: id, entry: "u-new" as UserId });
  assert.equal(await earlier.status("/me"), 401);
  assert.equal(await (await signIn("2")).status("/me"), 200, "the new entry has a new subject");
});

test("erasure removes a person's links to single sign-on accounts", async (t) => {
  const { it, socket, signIn } = await startWithService(t);
  await signIn("1");
  const { id } = await must(socket, "DELETE /users/amelie");
  const { world } = it.box;
  assert.ok(it.box.deps.accounting.query({ name: "user", id })?.subjects);
  const by = { kind: "operator", name: "cli" } as const;
  world.must({
    name: "erase-user",
    by,
    user: id,
    marks: { salt: "s", hashes: [] },
    tokens: [],
    sessions: [],
  });
  assert.equal(it.box.deps.accounting.query({ name: "user", id })?.subjects, undefined);
});

test("a new sign-in service cannot sign in anybody with a role until it is trusted for operators", async (t) => {
  const { socket, signIn } = await startWithService(t);
  const earlier = await signIn("1");
  await must(socket, "PATCH /users/amelie", { roles: ["administrator"] });
  assert.equal(await earlier.status("/users"), 401);
  assert.equal((await signIn("1")).outcome, "provider-untrusted");
  await must(socket, "PUT /sign-in-services/sso", { forOperators: true });
  assert.equal(await (await signIn("1")).status("/users"), 200);
});

test("a service whose trust for operators was never set signs in only the administrators who already use it", async (t) => {
  const { it, socket, signIn } = await startWithService(t);
  // As an earlier release has stored it.
  const [{ operators: _said, ...stored } = assert.fail()] = it.box.deps.accounting.query({
    name: "providers",
  });
  it.box.world.apply(new Map([[keys.provider(stored.name), stored]]));
  await must(socket, "PUT /sign-in-services/sso", { title: "School" });
  assert.partialDeepStrictEqual(await must(socket, "GET /sign-in-services"), {
    services: [{ forOperators: true, onlyLinkedOperators: true }],
  });
  await must(socket, "PATCH /users/amelie", { roles: ["administrator"] });
  assert.equal((await signIn("1")).outcome, "provider-untrusted");
  await must(socket, "PATCH /users/amelie", { roles: [] });
  await signIn("1");
  await must(socket, "PATCH /users/amelie", { roles: ["administrator"] });
  assert.equal(await (await signIn("1")).status("/users"), 200);
  assert.equal((await signIn("2")).outcome, "provider-other-account");
  const hasFinding = async (): Promise<boolean> =>
    JSON.stringify(await must(socket, "GET /findings")).includes("service-operators");
  assert.equal(await hasFinding(), true);
  await must(socket, "PUT /sign-in-services/sso", { forOperators: true });
  assert.equal(await hasFinding(), false);
});

test("signing in by a mail address that an API key set unlocks no role granted later, until an administrator resaves it", async (t) => {
  const { it, socket, signIn } = await startWithService(t, {
    finds: "email",
    attribute: "email",
    forOperators: true,
  });
  const { token } = await must(socket, "POST /api-keys", { name: "intranet", scopes: ["people"] });
  await must({ url: it.api.addresses.http, token }, "PATCH /users/amelie", { email });
  const earlier = await signIn("1");
  assert.deepEqual((await must(socket, "PATCH /users/amelie", { roles: ["auditor"] })).untrusted, ["email"]);
  assert.equal((await signIn("1")).outcome, "provider-untrusted");
  await must(socket, "PATCH /users/amelie", { email });
  assert.equal(await earlier.status("/users"), 401);
  assert.equal(await (await signIn("2")).status("/users"), 200);
});

test("signing in by a mail address that an API key set gives no access to jobs delegated to the user later", async (t) => {
  const { it, socket, signIn } = await startWithService(t, { finds: "email", attribute: "email" });
  const { token } = await must(socket, "POST /api-keys", { name: "intranet", scopes: ["people"] });
  const { id: user } = await must({ url: it.api.addresses.http, token }, "PATCH /users/amelie", { email });
  const { id: principal } = await must(socket, "POST /users", { login: "principal" });
  await must(socket, "PATCH /users/principal", { roles: ["auditor"] });
  const until = new Date(it.box.world.now + 2 * 86_400_000).toISOString().slice(0, 10);
  await must(socket, "PUT /users/principal/delegations/amelie", { until });
  it.box.hold("Salaries", principal);
  const countShared = (): number =>
    it.box.deps.accounting.query({ name: "shared-jobs", user, operates: false }).length;
  const intruder = await signIn("1");
  assert.deepEqual([await intruder.status("/me"), countShared()], [200, 0]);
  assert.deepEqual((await must(socket, "GET /users/amelie")).untrusted, ["email"]);
  await must(socket, "PATCH /users/amelie", { email });
  assert.deepEqual([await intruder.status("/me"), countShared()], [401, 1]);
});
