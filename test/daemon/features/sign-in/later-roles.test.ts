// Tests that a credential set by somebody with fewer rights does not open a role that is given later.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signInBrowser } from "#test/daemon/http/api-fixture.ts";
import {
  ask,
  type Caller,
  chosenPassword,
  must,
  startWithTwoAdministrators,
} from "#test/daemon/http/safeguards-fixture.ts";

const listsUsers = async (caller: Caller): Promise<number> => (await ask(caller, "GET /users")).status;
const listFindings = async (caller: Caller): Promise<string[]> =>
  (await must(caller, "GET /findings")).findings
    .map(({ code }: { code: string }) => code)
    .filter((code: string) => code.endsWith("-untrusted"));

test("a password set by an API key unlocks no role granted later, until an administrator resets it", async () => {
  await using site = await startWithTwoAdministrators();
  const earlier = await site.become(await site.makeKey(site.boss, "intranet", "people"), "ann");
  await must(earlier, "PUT /me/password", { before: chosenPassword, password: `${chosenPassword}!` });
  await must(earlier, "PUT /me/password", { before: `${chosenPassword}!`, password: chosenPassword });
  const promoted = await must(site.boss, "PATCH /users/ann", { roles: ["administrator"] });
  assert.deepEqual(promoted.untrusted, ["password"]);
  assert.deepEqual(await listFindings(site.boss), ["credentials-untrusted"]);
  const later = await site.signIn("ann");
  assert.deepEqual([await listsUsers(earlier), await listsUsers(later)], [403, 403]);
  assert.partialDeepStrictEqual(await must(later, "GET /session"), { needsNewPassword: true });

  const reset = await must(site.boss, "PUT /users/ann/password", { password: "a quite different one" });
  assert.equal(reset.untrusted, undefined);
  assert.deepEqual(
    [await listsUsers(earlier), await listsUsers(await site.become(site.boss, "ann"))],
    [401, 200],
  );
  assert.deepEqual(await listFindings(site.boss), []);
});

test("a password set by somebody else gives access only to those of the user's roles that the setter could grant", async () => {
  await using site = await startWithTwoAdministrators();
  const scope = { sites: ["north"] };
  const paul = await signInBrowser(site.it, "paul", ["administrator"], scope);
  await must(paul, "POST /users", { login: "nora" });
  const nora = await site.become(paul, "nora");
  await must(paul, "PATCH /users/nora", { roles: ["auditor"], scope });
  assert.equal(await listsUsers(nora), 200);
  await must(site.boss, "PATCH /users/nora", { scope: {} });
  assert.equal(await listsUsers(nora), 403);

  const ann = await site.become(site.it.web, "ann");
  await must(site.it.web, "PATCH /users/ann", { roles: ["administrator"] });
  assert.equal(
    await listsUsers(ann),
    200,
    "a script's token sets the password first and gives the role then",
  );
});

test("an API key cannot gain delegated access to an administrator's jobs, in any order of steps", async () => {
  await using site = await startWithTwoAdministrators();
  const key = await site.makeKey(site.boss, "intranet", "people");
  const until = { until: new Date(site.it.box.world.now + 2 * 86_400_000).toISOString().slice(0, 10) };
  await must(key, "PUT /users/ann/pin", { pin: "8642" });
  assert.equal((await ask(site.boss, "PUT /users/boss/delegations/ann", until)).status, 403);
  await must(site.boss, "POST /users", { login: "tom" });
  await must(site.boss, "PUT /users/tom/delegations/ann", until);
  await must(site.boss, "PATCH /users/tom", { roles: ["administrator"] });
  assert.deepEqual(await listFindings(site.boss), ["delegate-untrusted"]);

  await must(site.boss, "PUT /users/ann/pin", { pin: "9753" });
  await must(site.boss, "PUT /users/boss/delegations/ann", until);
  assert.deepEqual(await listFindings(site.boss), []);
  assert.equal((await ask(key, "PUT /users/ann/password", { password: chosenPassword })).status, 403);
  assert.equal((await ask(key, "POST /users/ann/cards", { number: "04A1B2C3" })).status, 403);
  await must(key, "PATCH /users/ann", { name: "Ann Durand" });
});
