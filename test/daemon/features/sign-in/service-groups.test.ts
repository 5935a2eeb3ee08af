// Tests the groups and the department that a sign-in supplies, and the fence of its domain.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { ProviderName, SourceName, UserId } from "#domain/ids.ts";
import { keys } from "#state/storage/keys.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { startOidcProvider } from "#test/fakes/sign-in/oidc-provider.ts";
import { enter, logIn, setUp } from "./sign-in-services-fixture.ts";

async function startWithService(t: TestContext, settings: object) {
  const here = await setUp();
  t.after(() => here[Symbol.asyncDispose]());
  const people: Record<string, Record<string, unknown>> = {};
  const oidc = await startOidcProvider(people);
  t.after(() => oidc.close());
  const { issuer: address, client, secret } = oidc;
  await here.offer("sso", { kind: "oidc", address, client, secret, ...settings });
  /** Returns the login, or the refusal's code. */
  const signIn = async (name: string, claims: object = {}): Promise<string> => {
    people[name] = { preferred_username: name, ...claims };
    const visitor = here.visitor();
    const outcome = await visitor.back(await logIn(await visitor.leave("sso"), "user", name));
    return outcome === "done" ? (await enter(visitor)).json.login : outcome;
  };
  return { ...here.it, signIn };
}

test("each single sign-on replaces the groups that the provider gave the user earlier, and leaves manually added groups", async (t) => {
  const { socket, api, box, signIn } = await startWithService(t, {
    groupsAttribute: "groups",
    departmentAttribute: "unit",
  });
  const bring = async (claims: object): Promise<string> => {
    assert.equal(await signIn("amelie", claims), "amelie");
    const { groups, department } = await must(socket, "GET /users/amelie");
    return `${groups.join(" ")} / ${department}`;
  };
  await must(socket, "PATCH /users/amelie", { groups: ["choir"] });
  assert.equal(
    await bring({ groups: ["CN=pupils,OU=groups", "Choir", "a=b"], unit: "2A" }),
    "choir pupils / 2A",
  );
  assert.equal(
    await bring({ _claim_names: { groups: "src1" } }),
    "choir pupils / 2A",
    "too many for a token",
  );
  assert.equal(await bring({}), "choir / 2A");

  await must(socket, "PUT /rights/desk", { ticks: { admin: true } });
  assert.equal(await bring({ groups: ["DESK", "staff"] }), "choir staff / 2A");
  await must(socket, "PUT /sign-in-services/sso", { forOperators: true });
  assert.equal(await bring({ groups: ["desk"] }), "choir desk / 2A");
  const { token } = await must(socket, "POST /api-keys", { name: "intranet", scopes: ["people"] });
  const byKey = await ask({ url: api.addresses.http, token }, "PUT /sign-in-services/sso", {
    groupsAttribute: "name",
  });
  assert.equal(byKey.status, 403);

  const by = { kind: "operator", name: "cli" } as const;
  const source = "school" as SourceName;
  box.world.must({ name: "set-source", by, source: { name: source, kind: "directory" } });
  box.world.must({ name: "begin-run", by, source, run: 1, box: box.deps.box, full: true });
  const person = {
    user: "u-a" as UserId,
    returning: "u-b" as UserId,
    personId: "1",
    digest: "d",
    login: "amelie",
  };
  box.world.must({
    name: "sync-person",
    by,
    source,
    run: 1,
    ...person,
    adopts: true,
    fields: { groups: ["ldap"] },
  });
  assert.equal(await bring({ groups: ["staff"], unit: "3B" }), "ldap / 3B");
});

test("single sign-on refuses other domains, but a provider set up before that check still admits its existing users", async (t) => {
  const { socket, box, signIn } = await startWithService(t, { domain: "school.example", addsPeople: true });
  await must(socket, "POST /users", { login: "leo@partner.example" });
  const signInAll = async (): Promise<string[]> => [
    await signIn("amelie@school.example"),
    await signIn("leo@partner.example"),
    await signIn("eve@other.example"),
    await signIn("bruno", { email: "bruno@other.example", hd: "other.example" }),
  ];
  const outside = "provider-outsider";
  assert.deepEqual(await signInAll(), ["amelie", outside, outside, outside]);

  const provider = "sso" as ProviderName;
  const stored = box.deps.accounting.query({ name: "provider", provider });
  box.world.apply(new Map([[keys.provider(provider), { ...stored, fence: undefined }]]));
  await must(socket, "PUT /sign-in-services/sso", { domain: "school.example", title: "School" });
  assert.deepEqual(await signInAll(), ["amelie", outside, outside, outside]);

  await must(socket, "PUT /sign-in-services/sso", { otherDomains: ["partner.example"] });
  assert.deepEqual(await signInAll(), ["amelie", "leo@partner.example", outside, outside]);
});
