// Tests what is believed of a federation's signed list.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readSamlMetadata } from "#features/sign-in/providers/metadata-reader.ts";
import { listOf, signList } from "#test/fakes/sign-in/federation.ts";
import { createIdentity, describeSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";

const [federation, stranger] = await Promise.all([createIdentity(), createIdentity()]);
const issuer = "https://idp.school.example/sso";
const school = describeSamlProvider(issuer, federation.certificate);
const impostor = describeSamlProvider(issuer, stranger.certificate);
const other = describeSamlProvider("https://idp.other.example/sso", stranger.certificate);
const signed = signList(listOf([other, school]), federation.key);

/** Returns whose key the list gives the school, or the problem. */
async function read(text: string, choice: object = {}, pieceLength = text.length): Promise<string> {
  const pieces = text.match(new RegExp(`.{1,${pieceLength}}`, "gs")) ?? [];
  const found = await readSamlMetadata(pieces, { issuer, signers: federation.certificate, ...choice });
  if ("problem" in found) return found.problem;
  return found.described.certificate === federation.certificate.trim() ? "its own key" : "another key";
}

test("the chosen SAML provider is read from federation metadata however it is chunked or formatted", async () => {
  for (const length of [1, 7, 1_000]) assert.equal(await read(signed, {}, length), "its own key");
  const rewritten = signed.replaceAll("\n", "\r\n").replaceAll(' use="signing"', " use = 'sign&#105;ng' ");
  const commented = rewritten.replace("</md:IDPSSODescriptor>", `<!-- ${impostor} -->$&`);
  assert.equal(await read(`<?xml version="1.0"?>\n${commented}\n`, {}, 5), "its own key");
});

test("federation metadata that does not match its signature is refused", async () => {
  const cases = {
    signature: [signed.replace(issuer, `${issuer}x`), signList(listOf([impostor]), stranger.key)],
    unsigned: [listOf([school]), listOf([impostor, signed]), listOf([])],
    algorithm: [signList(listOf([school]), federation.key, "sha1")],
    unreadable: [signed.slice(0, -30), signed + impostor, `<!DOCTYPE a>${signed}`, "Not found", "{}"],
  };
  for (const [problem, texts] of Object.entries(cases))
    for (const [i, text] of texts.entries()) assert.equal(await read(text), problem, `${problem} ${i}`);
});

test("a SAML provider hidden inside the signature or inside another entity is ignored", async () => {
  assert.equal(await read(signed.replace("</Signature>", `<Object>${impostor}</Object>$&`)), "its own key");
  const hiding = other.replace(
    "<md:IDPSSODescriptor",
    `<md:Extensions>${listOf([impostor]).replace(' ID="list"', "")}</md:Extensions>$&`,
  );
  assert.equal(await read(signList(listOf([hiding, school]), federation.key)), "its own key");
  assert.equal(await read(signList(listOf([hiding]), federation.key)), "not-listed");
  assert.equal(await read(signList(listOf([impostor, school]), federation.key)), "unreadable");
});

test("if federation metadata lacks the requested SAML provider, similar ones are suggested", async () => {
  assert.equal(await read(signed, { issuer: undefined }), "needs-choice");
  assert.deepEqual(await readSamlMetadata([signed], { issuer: "School" }), {
    problem: "not-listed",
    told: issuer,
  });
});
