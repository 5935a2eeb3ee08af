// Tests whom a sign-in service may sign in.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { maySignInAt } from "#domain/access/provider-trust.ts";
import type { ProviderName } from "#domain/ids.ts";
import { partial } from "#test/fakes/partial.ts";
import { buildUser } from "../people/user-builder.ts";

test("a user with a role needs a trusted service that finds them by a name set with enough rights", () => {
  const cashier = buildUser({ roles: ["cashier"], setWith: { email: {} } });
  for (const [operators, finds, isAllowed] of [
    ["trusted", "login", true],
    [undefined, "login", false],
    ["refused", "login", false],
    ["trusted", "email", false],
  ] as const) {
    const provider = partial<IdentityProvider>({ name: "sso" as ProviderName, operators, finds });
    assert.equal(maySignInAt(provider, cashier), isAllowed);
    assert.equal(maySignInAt(provider, { ...cashier, roles: [] }), true);
  }
  assert.equal(maySignInAt(undefined, cashier), false);
});
