// Tests the ways in which SAML providers encrypt, and those that the box refuses.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { decryptXml } from "#features/sign-in/providers/xml-decryption.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { type Encryption, encryptXml, keycloakDefault } from "#test/fakes/sign-in/xml-encryption.ts";
import { enter, setUp } from "./sign-in-services-fixture.ts";

const { publicKey, privateKey } = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});
const name = "<NameID>amélie</NameID>";
const encrypt = (how: Encryption): string => encryptXml(name, publicKey, how);
const decrypt = (content: string): string => decryptXml(`<EncryptedID>${content}</EncryptedID>`, privateKey);

test("AES of each size and mode is decrypted, with any digest and mask, wherever the key stands", () => {
  const keys: Encryption[] = [
    {},
    { digest: "sha256" },
    { mask: "sha384" },
    { digest: "sha512", mask: "sha1", isKeyBeside: true },
    keycloakDefault,
  ];
  for (const key of keys)
    for (const bits of [128, 192, 256] as const)
      for (const mode of ["gcm", "cbc"] as const)
        assert.equal(decrypt(encrypt({ ...key, bits, mode })), name);
});

test("the unofficial name of SHA-256 in rsa-oaep-mgf1p stands for the mask as well", () => {
  const content = encrypt(keycloakDefault)
    .replace("2009/xmlenc11#rsa-oaep", "2001/04/xmlenc#rsa-oaep-mgf1p")
    .replace("2001/04/xmlenc#sha256", "2000/09/xmldsig#sha256");
  assert.equal(decrypt(content), name);
});

test("the box's key is found among four, and more are refused", () => {
  const [other = ""] = /<EncryptedKey.*<\/EncryptedKey>/.exec(encrypt({})) ?? [];
  assert.equal(decrypt(other.repeat(3) + encrypt(keycloakDefault)), name);
  assert.throws(() => decrypt(other.repeat(4) + encrypt(keycloakDefault)), /5 encrypted keys/);
});

test("RSA 1.5, Triple DES and unknown algorithms are refused by name, and all damage in the same words", () => {
  const damaged = /cannot be decrypted with the boxes' key$/;
  for (const [from, to, expected] of [
    ["2009/xmlenc11#rsa-oaep", "2001/04/xmlenc#rsa-1_5", { advice: "weak-encryption" }],
    ["2009/xmlenc11#aes256-gcm", "2001/04/xmlenc#tripledes-cbc", { advice: "weak-encryption" }],
    ["#sha256", "#ripemd160", /unknown algorithm.*ripemd160/],
    ["mgf1sha256", "mgf1sha1", damaged],
    ["<MGF", "<OAEPparams>AAAA</OAEPparams><MGF", damaged],
    ["aes256", "aes128", damaged],
    [/<\/KeyInfo><CipherData><CipherValue>/, "$&AAAA", damaged],
  ] as const)
    assert.throws(() => decrypt(encrypt(keycloakDefault).replace(from, to)), expected);
});

test("a signed response with an encrypted assertion signs in with all its groups, and an encrypted name signs out", async (t) => {
  await using here = await setUp();
  const saml = await startSamlProvider({ amelie: { Role: ["choir", "pupils"] } });
  t.after(() => saml.close());
  await here.offer("idp", { kind: "saml", metadata: saml.metadata, groupsAttribute: "Role" });
  const { text: own } = await here.visitor().ask("GET", "/sign-in/idp/metadata");
  saml.encryptsFor = /X509Certificate>([^<]+)/.exec(own)?.[1];
  const signIn = async () => {
    const visitor = here.visitor();
    const { action, form } = saml.answer(await visitor.leave("idp"), "amelie");
    return { visitor, outcome: await visitor.back(new URL(action), form) };
  };
  for (const encryption of [keycloakDefault, { mode: "cbc", isKeyBeside: true } as const]) {
    saml.habits = { encryption, signsResponse: true, encryptsNames: true };
    const { visitor } = await signIn();
    assert.equal((await enter(visitor)).json.login, "amelie");
    const body = new URLSearchParams({ SAMLRequest: btoa(saml.logoutRequest("amelie", "all")) });
    await fetch(`${visitor.origin}/sign-in/idp/sign-out`, { method: "POST", body, redirect: "manual" });
    assert.equal((await visitor.ask("GET", "/api/v1/me")).status, 401);
  }
  assert.deepEqual((await requestApi(here.it.socket, "GET", "/api/v1/users/amelie")).json.groups, [
    "choir",
    "pupils",
  ]);
  saml.flaws = { unsigned: true };
  assert.equal((await signIn()).outcome, "provider-refused");
});
