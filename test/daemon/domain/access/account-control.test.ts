// Tests which changes let one person act as another, and for how long that counts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gainsRole, gainsSignInMeans, listRecent, withRecent } from "#domain/access/account-control.ts";
import { weekMs } from "#domain/time-units.ts";
import { amelie, directory } from "#test/daemon/state/school.ts";
import { buildUser } from "../people/user-builder.ts";

test("an act counts for exactly a week, and an older act does not shorten that", () => {
  assert.deepEqual(listRecent({ ann: 0, bob: 1 }, weekMs), ["bob"]);
  assert.deepEqual(withRecent({ ann: 0, bob: 1 }, [amelie], weekMs), { bob: 1, [amelie]: weekMs });
  assert.deepEqual(withRecent({ [amelie]: 9 }, [amelie], 10, 5), { [amelie]: 9 });
});

test("a role is gained when it is new, wider, longer or active again", () => {
  const cashier = buildUser({ roles: ["cashier"], scope: { sites: ["north", "south"] }, endsAt: 100 });
  for (const [change, gains] of [
    [{}, false],
    [{ roles: ["cashier", "auditor"] }, true],
    [{ scope: { sites: ["north"] } }, false],
    [{ scope: { sites: ["east"] } }, true],
    [{ endsAt: 101 }, true],
    [{ endsAt: 99 }, false],
    [{ roles: [], endsAt: 101 }, false],
  ] as const)
    assert.equal(gainsRole(cashier, { ...cashier, ...change }, 0), gains, JSON.stringify(change));
  assert.equal(gainsRole({ ...cashier, closed: true }, cashier, 0), true);
  assert.equal(gainsRole(undefined, cashier, 0, "cashier"), true);
  assert.equal(gainsRole(undefined, cashier, 0, "administrator"), false);
});

test("a new password, login, address or directory entry is a new way to sign in, and losing one is not", () => {
  for (const change of [
    { password: "hash" },
    { logins: ["ann"] },
    { email: "a@example.org", enteredEmail: "a@example.org" },
    { sources: [{ name: directory, id: "1", fields: [], digest: "" }] },
  ]) {
    assert.equal(gainsSignInMeans(buildUser(), buildUser(change)), true);
    assert.equal(gainsSignInMeans(buildUser(change), buildUser()), false);
  }
  assert.equal(gainsSignInMeans(buildUser(), buildUser({ email: "self-typed@example.org" })), false);
});

test("lifting the binding to a sign-in service is a new way to sign in, unless the account closes", () => {
  const bound = buildUser({ subjects: { school: { issuer: "school", subject: "1" } } });
  assert.equal(gainsSignInMeans(bound, bound), false);
  assert.equal(gainsSignInMeans(bound, buildUser()), true);
  assert.equal(gainsSignInMeans(bound, buildUser({ closed: true })), false);
});
