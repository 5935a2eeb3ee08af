// Tests who counts as being from outside a sign-in service's domain.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { findOutsiderSign } from "#domain/access/provider-fence.ts";

const tenant = "11111111-2222-3333-4444-555555555555";
const otherTenant = "9188040d-6c67-4c5b-b112-36a304b66dad";
const issuer = `https://login.microsoftonline.com/${tenant}/v2.0`;
const google = { address: "https://accounts.google.com" };
const amelie = "amelie@school.example";

function getsIn(named: string, claims: Record<string, string> = {}, settings: object = {}): boolean {
  const provider = { kind: "oidc", address: issuer, domain: "School.example", fence: "on", ...settings };
  const facts = Object.fromEntries(Object.entries(claims).map(([name, value]) => [name, [value]]));
  return findOutsiderSign(provider as IdentityProvider, { named, facts, issuer }) === undefined;
}

test("single sign-on accepts names in the provider's domain or in an added domain", () => {
  assert.ok(getsIn("Amelie@SCHOOL.example"));
  for (const domain of [
    "other.example",
    "evilschool.example",
    "x.school.example",
    "school.example@other.example",
  ])
    assert.ok(!getsIn(`amelie@${domain}`), domain);
  assert.ok(getsIn("leo@pupils.example", {}, { otherDomains: ["pupils.example"] }));
  assert.ok(getsIn("leo@other.example", {}, { fence: "off" }));
});

test("single sign-on refuses a login without a domain if the user's principal name, or else email, is in a foreign domain", () => {
  assert.ok(getsIn("amelie"));
  assert.ok(!getsIn("amelie", { email: "amelie@other.example" }));
  assert.ok(getsIn("amelie", { eduPersonPrincipalName: amelie, mail: "amelie@home.example" }));
  assert.ok(!getsIn("amelie", { eduPersonPrincipalName: "amelie@other.example", mail: amelie }));
  assert.ok(getsIn("amelie", { mail: amelie }, { domain: "pupils" }), "this domain names a directory");
});

test("a private Google account cannot sign in, even with a school address", () => {
  assert.ok(getsIn(amelie, { hd: "school.example" }, google));
  assert.ok(!getsIn(amelie, {}, google));
  assert.ok(!getsIn(amelie, { hd: "other.example" }));
});

test("Microsoft guests and users of other tenants cannot sign in, whatever their names", () => {
  assert.ok(getsIn(amelie, { tid: tenant, acct: "0", idp: `https://sts.windows.net/${tenant}/` }));
  for (const claims of [
    { tid: otherTenant },
    { tid: tenant, acct: "1" },
    { tid: tenant, idp: "live.com" },
    { tid: tenant, idp: `https://sts.windows.net/${otherTenant}/` },
    { upn: "eve_other.example#EXT#@school.example" },
  ])
    assert.ok(!getsIn(amelie, claims), JSON.stringify(claims));
});
