// Tests SAML answers that Apache Santuario from Debian has encrypted and signed, in the ways that Keycloak offers.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import type { SignInRequest } from "#features/sign-in/providers/protocol.ts";
import { saml } from "#features/sign-in/providers/saml.ts";
import { createIdentity, startSamlProvider } from "#test/fakes/sign-in/saml-provider.ts";
import { toolPath } from "#test/setup/tools.ts";

const jars = ["xmlsec", "slf4j-api", "commons-codec"].map((name) => `/usr/share/java/${name}.jar`);
const skip =
  !(toolPath("javac") && jars.every(existsSync)) &&
  "needs Santuario: apt-get install default-jdk-headless libxml-security-java";

test("the encryptions that Keycloak offers are read, except RSA 1.5", {
  skip,
  timeout: 300_000,
}, async (t) => {
  const provider = await startSamlProvider({ amelie: { cn: "Amélie" } });
  t.after(() => provider.close());
  const { key, certificate } = await createIdentity();
  const box = generateKeyPairSync("rsa", { modulusLength: 3072 });
  const request = {
    provider: { kind: "saml", address: provider.address, certificate },
    own: { answer: "https://box.example/answer", entity: "box" },
    state: "s",
    at: Date.now(),
    key: box.privateKey.export({ type: "pkcs8", format: "pem" }),
  } as SignInRequest;
  provider.flaws = { unsigned: true };
  const program = join(import.meta.dirname, "../../identity-providers/SantuarioAnswers.java");
  const inputs = [
    provider.answer(new URL(await saml.begin(request)), "amelie").form.SAMLResponse,
    box.publicKey.export({ type: "spki", format: "der" }).toString("base64"),
    key.export({ type: "pkcs8", format: "der" }).toString("base64"),
  ];
  const { stdout } = await promisify(execFile)("java", ["-cp", jars.join(":"), program, ...inputs], {
    maxBuffer: 2 ** 24,
  });
  const lines = stdout.trim().split("\n");
  assert.equal(lines.length, 16 * 6 * 2);
  const failed: string[] = [];
  for (const [choices = "", SAMLResponse = ""] of lines.map((line) => line.split("\t"))) {
    const outcome = await saml
      .check(request, { query: "", form: { SAMLResponse } })
      .then(JSON.stringify, String);
    const expected = choices.includes("rsa-1_5") ? "RSA 1.5" : '{"nameID":["amelie"],"cn":["Amélie"]}';
    if (!outcome.includes(expected)) failed.push(`${choices}: ${outcome}`);
  }
  assert.deepEqual(failed, []);
});
