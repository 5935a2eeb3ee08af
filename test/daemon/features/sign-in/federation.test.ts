// Tests SAML as federations use it: encryption, signed requests, sign-out, and keys that change by themselves.
import assert from "node:assert/strict";
import { verify, X509Certificate } from "node:crypto";
import { test } from "node:test";
import { inflateRawSync } from "node:zlib";
import type { ProviderName } from "#domain/ids.ts";
import { keys } from "#state/storage/keys.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { listOf, serveList, signList } from "#test/fakes/sign-in/federation.ts";
import { createIdentity, type SamlProvider, startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { enter, setUp, type Visitor } from "./sign-in-services-fixture.ts";

const messageIn = ({ searchParams }: URL): string =>
  inflateRawSync(Buffer.from(searchParams.get("SAMLRequest") ?? "", "base64")).toString();

function isSignedBy(certificate: string, { search, searchParams }: URL): boolean {
  const { publicKey } = new X509Certificate(Buffer.from(certificate, "base64"));
  const signature = Buffer.from(searchParams.get("Signature") ?? "", "base64");
  return verify("sha256", Buffer.from(search.slice(1).replace(/&Signature=.*/, "")), publicKey, signature);
}

/** Returns the session, or the refusal's code. */
async function signIn(
  visitor: Visitor,
  saml: SamlProvider,
  login = "amelie",
  request = visitor.leave("idp"),
) {
  const { action, form } = saml.answer(await request, login);
  const outcome = await visitor.back(new URL(action), form);
  return outcome === "done" ? (await enter(visitor)).json : { code: outcome };
}

test("at a shared computer the service is asked for a password again, although nobody signed out", async (t) => {
  await using here = await setUp();
  const saml = await startSamlProvider({ amelie: {} });
  t.after(() => saml.close());
  await here.offer("idp", { kind: "saml", metadataAddress: `${saml.address}/metadata` });
  const visitor = here.visitor();
  const { action, form } = saml.answer(await visitor.leave("idp"), "amelie");
  await visitor.back(new URL(action), form);
  assert.equal((await enter(visitor, false)).json.login, "amelie");
  assert.match(messageIn(await visitor.leave("idp")), /ForceAuthn="true"/);
  saml.flaws = { authenticationAge: 3_600_000 };
  assert.equal((await signIn(visitor, saml)).code, "provider-still-signed-in");
});

test("SAML sign-in and sign-out work with encryption, signed requests and automatic key rollover", async (t) => {
  await using here = await setUp();
  const crowded = Object.fromEntries(Array.from({ length: 1_600 }, (_, i) => [`a${i}`, ""]));
  const saml = await startSamlProvider({ amelie: {}, bruno: crowded });
  t.after(() => saml.close());
  await here.offer("idp", { kind: "saml", metadataAddress: `${saml.address}/metadata` });
  const visitor = here.visitor();
  const { text: own } = await visitor.ask("GET", "/sign-in/idp/metadata");
  const certificate = /X509Certificate>([^<]+)/.exec(own)?.[1] ?? "";
  saml.encryptsFor = certificate;
  const first = await visitor.leave("idp");
  assert.ok(isSignedBy(certificate, first));
  assert.doesNotMatch(messageIn(first), /ForceAuthn/);
  const { csrf, login } = await signIn(visitor, saml);
  assert.equal(login, "amelie");

  const out = new URL(
    (await visitor.ask("DELETE", "/api/v1/session", { headers: { "quoin-csrf": csrf } })).json.next,
  );
  assert.ok(isSignedBy(certificate, out));
  assert.match(messageIn(out), /LogoutRequest.*>amelie<.*>s-amelie</);
  assert.match(messageIn(await visitor.leave("idp")), /ForceAuthn="true"/);
  saml.flaws = { authenticationAge: 3_600_000 };
  assert.equal((await signIn(visitor, saml)).code, "provider-still-signed-in");
  saml.flaws = {};

  await saml.changeKey();
  assert.equal((await signIn(visitor, saml)).login, "amelie");
  assert.doesNotMatch(messageIn(await visitor.leave("idp")), /ForceAuthn/);
  const body = new URLSearchParams({ SAMLRequest: btoa(saml.logoutRequest("amelie", "all")) });
  await fetch(`${visitor.origin}/sign-in/idp/sign-out`, { method: "POST", body, redirect: "manual" });
  assert.equal((await visitor.ask("GET", "/api/v1/me")).status, 401);
  assert.match(
    messageIn(await visitor.leave("idp")),
    /ForceAuthn="true"/,
    "her session was ended from elsewhere",
  );
  assert.equal(
    (await signIn(visitor, saml, "bruno")).code,
    "provider-refused",
    "too many nodes once decrypted",
  );
  saml.flaws = { unsigned: true };
  assert.equal((await signIn(visitor, saml)).code, "provider-refused", "encryption proves nobody");

  const unasked = { SAMLResponse: btoa("<Response>for bruno</Response>"), RelayState: "portal" };
  const restart = await visitor.back(new URL(`${visitor.origin}/sign-in/idp/answer`), unasked);
  const follow = async (): Promise<string> => String((await visitor.ask("GET", restart)).headers["location"]);
  assert.match(messageIn(new URL(await follow())), /AuthnRequest/);
  assert.equal(await follow(), "/#sign-in=provider-refused", "it does not go round for ever");
});

test("only the chosen provider in SAML federation metadata is trusted, and only while that is valid", async (t) => {
  await using here = await setUp();
  const { socket, box } = here.it;
  const [school, other, federation, list] = await Promise.all([
    startSamlProvider({}),
    startSamlProvider({}),
    createIdentity(),
    serveList(t),
  ]);
  t.after(() => Promise.all([school.close(), other.close()]));
  const publish = (validUntil: string, members = [other, school]): void => {
    const entities = members.map(({ metadata }) => metadata.replace(/<\?.*\?>/, ""));
    list.text = signList(listOf(entities, ` validUntil="${validUntil}"`), federation.key);
  };
  const settings = { kind: "saml", metadataAddress: list.address, issuer: school.address };
  const signed = { ...settings, metadataCertificate: federation.certificate };
  const refusalOf = async (body: object): Promise<string> =>
    (await ask(socket, "PUT /sign-in-services/idp", body)).json.with.detail;
  assert.equal(await refusalOf(signed), "metadata-unreachable");
  publish("2001-01-01T00:00:00Z");
  assert.equal(await refusalOf(signed), "metadata-expired");
  publish("2999-01-01T00:00:00Z");
  assert.equal(await refusalOf(settings), "metadata-needs-certificate");
  const pasted = { kind: "saml", metadata: school.metadata, metadataCertificate: federation.certificate };
  assert.equal(await refusalOf(pasted), "metadata-unsigned");
  await here.offer("idp", signed);
  assert.equal((await signIn(here.visitor(), school)).login, "amelie");
  assert.equal((await signIn(here.visitor(), other)).code, "provider-refused");

  const findings = async (): Promise<string[]> =>
    JSON.stringify(await must(socket, "GET /findings")).match(/service-metadata[\w-]*/g) ?? [];
  list.text = undefined;
  assert.equal((await ask(socket, "POST /sign-in-services/idp/refresh")).json.with.told, "HTTP 503");
  assert.deepEqual(await findings(), ["service-metadata"]);
  await must(socket, "PUT /sign-in-services/idp", { ...signed, title: "University" });
  assert.equal((await signIn(here.visitor(), school)).login, "amelie", "the known keys still hold");

  const provider = "idp" as ProviderName;
  const stored = box.deps.accounting.query({ name: "provider", provider });
  box.world.apply(
    new Map([[keys.provider(provider), { ...stored, metadataRead: { at: 1, validUntil: 2 } }]]),
  );
  assert.equal((await signIn(here.visitor(), school)).code, "provider-refused");
  assert.deepEqual(await findings(), ["service-metadata-expired"]);
  publish("2999-01-01T00:00:00Z");
  await box.deps.providers.metadata.refreshDue();
  assert.deepEqual(await findings(), []);
  assert.equal((await signIn(here.visitor(), school)).login, "amelie");

  publish("2999-01-01T00:00:00Z", [other]);
  await ask(socket, "POST /sign-in-services/idp/refresh");
  assert.equal((await signIn(here.visitor(), school)).code, "provider-refused", "it was taken off the list");
  assert.deepEqual(await findings(), ["service-metadata-expired"]);
});

test("adding a SAML provider needs an administrator and approval, but its key rollovers do not", async (t) => {
  await using site = await startWithTwoAdministrators();
  const saml = await startSamlProvider({});
  t.after(() => saml.close());
  const address = `${saml.address}/metadata`;
  const settings = { kind: "saml", metadataAddress: address, groupsAttribute: "isMemberOf", offered: true };
  const operator = await site.makeKey(site.boss, "desk", "operator");
  assert.equal((await ask(operator, "PUT /sign-in-services/idp", settings)).status, 403);
  await site.switchOnApprovals();
  assert.equal((await ask(site.boss, "PUT /sign-in-services/idp", settings)).json.code, "approval-needed");
  assert.equal(await site.judge(site.other), undefined);
  const { services } = await must(site.boss, "GET /sign-in-services");
  await saml.changeKey();
  const { certificate } = await must(site.boss, "POST /sign-in-services/idp/refresh");
  assert.notEqual(certificate, services[0].certificate);
});
