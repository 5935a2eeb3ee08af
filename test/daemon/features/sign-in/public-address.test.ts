// Tests single sign-on at a place that has a public address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { startCasServer } from "#test/fakes/sign-in/cas-server.ts";
import { startOidcProvider } from "#test/fakes/sign-in/oidc-provider.ts";
import { startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { enter, logIn, setUp, Visitor } from "./sign-in-services-fixture.ts";

test("a single sign-on that begins at the box's own name goes on at the public address", async (t) => {
  await using here = await setUp();
  const cas = await startCasServer({ amelie: {} });
  t.after(() => cas.close());
  await here.offer("cas", { kind: "cas", address: cas.address });
  const publicAddress = here.it.api.addresses.http;
  await must(here.it.socket, "PUT /establishment", { publicAddress });
  assert.equal((await here.visitor().leave("cas")).origin, publicAddress);
  const visitor = new Visitor(publicAddress);
  const answer = await logIn(await visitor.leave("cas"), "username", "amelie");
  assert.equal(answer.origin, publicAddress);
  await visitor.back(answer);
  assert.equal((await enter(visitor)).json.login, "amelie");
});

test("OpenID and SAML return to the public address behind a proxy that replaces the Host header", async (t) => {
  await using here = await setUp();
  const oidc = await startOidcProvider({ "1": { preferred_username: "amelie" } });
  const saml = await startSamlProvider({ bruno: {} });
  t.after(() => Promise.all([oidc.close(), saml.close()]));
  await here.offer("sso", { kind: "oidc", address: oidc.issuer, client: oidc.client, secret: oidc.secret });
  await here.offer("idp", { kind: "saml", metadata: saml.metadata });
  const publicAddress = "https://print.school.example";
  await must(here.it.socket, "PUT /establishment", { publicAddress });
  /** Follows redirects to the public address as the proxy passes them on: to the box, under its own name. */
  const follow = async (visitor: Visitor, path: string): Promise<URL> => {
    const next = new URL(String((await visitor.ask("GET", path)).headers["location"]), visitor.origin);
    return next.origin === publicAddress ? follow(visitor, next.pathname + next.search) : next;
  };
  const [amelie, bruno, looping] = [here.visitor(), here.visitor(), here.visitor()];

  const answer = await logIn(await follow(amelie, "/sign-in/sso"), "user", "1");
  await amelie.back(answer);
  assert.deepEqual([answer.origin, (await enter(amelie)).json.login], [publicAddress, "amelie"]);

  const { action, form } = saml.answer(await follow(bruno, "/sign-in/idp"), "bruno");
  await bruno.back(new URL(action), form);
  assert.deepEqual([new URL(action).origin, (await enter(bruno)).json.login], [publicAddress, "bruno"]);

  await follow(looping, "/sign-in/idp?from=service");
  assert.match((await follow(looping, "/sign-in/idp?from=service")).hash, /provider-refused/);
});
