// Tests that an OpenID Connect or SAML service can end a session at the box, and that nobody else can.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readDateOfPeers } from "#test/fakes/clock.ts";
import { startOidcProvider } from "#test/fakes/sign-in/oidc-provider.ts";
import { startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { enter, logIn, setUp } from "./sign-in-services-fixture.ts";

test("OpenID Connect: the provider ends a session from server to server, by a token that only it can sign", async (t) => {
  await using here = await setUp();
  const oidc = await startOidcProvider({ "7": { preferred_username: "amelie" } });
  t.after(() => oidc.close());
  const { issuer: address, client, secret } = oidc;
  await here.offer("sso", { kind: "oidc", address, client, secret });
  const visitor = here.visitor();
  assert.equal(await visitor.back(await logIn(await visitor.leave("sso"), "user", "7")), "done");
  assert.equal((await enter(visitor)).json.login, "amelie");
  const sendLogout = async (token: string): Promise<number> => {
    const body = new URLSearchParams({ logout_token: token });
    return (await fetch(`${visitor.origin}/sign-in/sso/sign-out`, { method: "POST", body })).status;
  };
  const isIn = async (): Promise<boolean> => (await visitor.ask("GET", "/api/v1/me")).status === 200;
  const old = Math.floor(readDateOfPeers() / 1000) - 3600;
  for (const changed of [
    { aud: "other" },
    { nonce: "n" },
    { events: {} },
    { iat: old, exp: old + 60 },
    { iss: "http://localhost:1" },
  ])
    assert.deepEqual(
      [await sendLogout(oidc.logoutToken("7", changed)), await isIn()],
      [400, true],
      JSON.stringify(changed),
    );
  oidc.forge = true;
  assert.deepEqual([await sendLogout(oidc.logoutToken("7")), await isIn()], [400, true]);
  oidc.forge = false;
  assert.deepEqual(
    [await sendLogout(oidc.logoutToken("8")), await isIn()],
    [200, true],
    "somebody else signed out",
  );
  assert.deepEqual([await sendLogout(oidc.logoutToken("7")), await isIn()], [200, false]);
});

test("SAML: a signed logout request ends the session, by back channel or by form", async (t) => {
  await using here = await setUp();
  const saml = await startSamlProvider({ amelie: {} });
  t.after(() => saml.close());
  await here.offer("idp", { kind: "saml", metadata: saml.metadata, signOut: `${saml.address}/out` });
  const visitor = here.visitor();
  const signedIn = async (): Promise<void> => {
    const { action, form } = saml.answer(await visitor.leave("idp"), "amelie");
    assert.equal(await visitor.back(new URL(action), form), "done");
    assert.equal((await enter(visitor)).json.login, "amelie");
  };
  const isIn = async (): Promise<boolean> => (await visitor.ask("GET", "/api/v1/me")).status === 200;
  const send = (body: string | URLSearchParams, headers = {}): Promise<Response> =>
    fetch(`${visitor.origin}/sign-in/idp/sign-out`, { method: "POST", body, headers, redirect: "manual" });
  const envelope = (request: string): string =>
    `<soap:Envelope xmlns:soap="http://schemas.xmlsoap.org/soap/envelope/"><soap:Body>${request}</soap:Body></soap:Envelope>`;
  await signedIn();
  const xml = { "content-type": "text/xml" };
  const forged = await send(envelope(saml.logoutRequest("bruno").replaceAll("bruno", "amelie")), xml);
  assert.deepEqual([forged.status, await isIn()], [400, true]);
  for (const flaws of [{ age: 3_600_000 }, { recipient: "https://elsewhere.example/sign-out" }]) {
    saml.flaws = flaws;
    const copied = await send(envelope(saml.logoutRequest("amelie")), xml);
    assert.deepEqual([copied.status, await isIn()], [400, true], JSON.stringify(flaws));
  }
  saml.flaws = { recipient: `${visitor.origin}/sign-in/idp/sign-out` };
  const logoutResponse = await send(envelope(saml.logoutRequest("amelie")), xml);
  assert.match(await logoutResponse.text(), /LogoutResponse.*status:Success/);
  assert.equal(await isIn(), false);
  saml.flaws = {};
  await signedIn();
  const form = new URLSearchParams({
    SAMLRequest: Buffer.from(saml.logoutRequest("amelie")).toString("base64"),
    RelayState: "r",
  });
  const { status, headers } = await send(form);
  const back = new URL(headers.get("location") ?? "");
  assert.deepEqual([status, back.pathname, back.searchParams.get("RelayState")], [303, "/sso/out", "r"]);
  assert.ok(back.searchParams.has("SAMLResponse"));
  assert.equal(await isIn(), false);
});
