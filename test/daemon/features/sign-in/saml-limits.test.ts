// Tests that costly SAML messages are refused unread, and that a person with very many attributes signs in.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import type { SignInRequest } from "#features/sign-in/providers/protocol.ts";
import { saml } from "#features/sign-in/providers/saml.ts";
import { startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { enter, setUp } from "./sign-in-services-fixture.ts";

const request = {
  provider: { kind: "saml", address: "https://provider.example/", certificate: "AAAA" },
  own: { answer: "https://box.example/answer", entity: "box", signOut: "https://box.example/out" },
  state: "s",
  at: 0,
} as SignInRequest;
const signOut = (message: object) => saml.ended(request, { query: "", form: {}, at: 0, ...message });
const redirect = (xml: string) => ({
  query: `${new URLSearchParams({ SAMLRequest: deflateRawSync(xml).toString("base64"), Signature: "a" })}`,
});

test("a SAML message with too many XML nodes is refused before its signature is checked", async () => {
  const xml = `<LogoutRequest>${"<a/>".repeat(4_000)}</LogoutRequest>`;
  for (const message of [{ form: { SAMLRequest: btoa(xml) } }, { document: xml }, redirect(xml)])
    await assert.rejects(signOut(message), /more than 200 nodes/);
  await assert.rejects(signOut(redirect(`<a>${" ".repeat(1_000_000)}</a>`)), /unpacks to more/);
  await assert.rejects(saml.check(request, { query: "", form: { SAMLResponse: btoa(xml) } }), /3000 nodes/);
});

test("an encrypted SAML response cannot inject a query through its key id", async () => {
  const xml = `<Response><EncryptedAssertion><EncryptedData><KeyInfo><RetrievalMethod URI="#' or //*[//*] or '"/></KeyInfo></EncryptedData></EncryptedAssertion></Response>`;
  const answer = { query: "", form: { SAMLResponse: btoa(xml) } };
  await assert.rejects(saml.check({ ...request, key: "unused" }, answer), /0 encrypted keys/);
});

test("a SAML response with 400 attributes signs the user in, unless it was altered", async (t) => {
  await using here = await setUp();
  const groups = Object.fromEntries(Array.from({ length: 400 }, (_, i) => [`group${i}`, "member"]));
  const provider = await startSamlProvider({ amelie: groups });
  t.after(() => provider.close());
  await here.offer("idp", { kind: "saml", metadata: provider.metadata });
  const visitor = here.visitor();
  const signIn = async () => {
    const { action, form } = provider.answer(await visitor.leave("idp"), "amelie");
    return visitor.back(new URL(action), form);
  };
  assert.equal(await signIn(), "done");
  assert.equal((await enter(visitor)).json.login, "amelie");
  provider.flaws = { renamed: "bruno" };
  assert.equal(await signIn(), "provider-refused");
});
