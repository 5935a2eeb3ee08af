// Tests importing certificates as openssl and Windows write them, both valid and with all the usual mistakes.
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { test } from "node:test";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { CertificateBundle } from "#features/network/certificates/bundle.ts";
import { readCertificateFiles } from "#features/network/certificates/upload.ts";
import { readDateOfPeers } from "#test/fakes/clock.ts";
import { needs } from "#test/setup/tools.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { createSchoolCa, rsaKeyArgs, type SchoolCa } from "./openssl.ts";

const skip = needs("openssl");
const host = "print.school.example";

async function importFiles(
  it: SchoolCa,
  names: readonly string[],
  passphrase = "",
  own: readonly string[] = [],
): Promise<CertificateBundle | Refusal> {
  const files = await Promise.all(names.map((name) => it.file(name)));
  return readCertificateFiles(files, { passphrase, names: own, now: readDateOfPeers() });
}

function assertAccepted(read: CertificateBundle | Refusal): CertificateBundle {
  if (isRefusal(read)) throw new Error(refusalSentence("en", read, "EUR"));
  return read;
}

/**
 * Returns the refusal's code, after checking that it has a message in both languages without empty
 * placeholders.
 */
function assertRefused(read: CertificateBundle | Refusal): string {
  assert.ok(isRefusal(read));
  for (const language of ["fr", "en"] as const)
    assert.doesNotMatch(refusalSentence(language, read, "EUR"), /\{|cert-/);
  return String(read.with?.["detail"]).replace("cert-", "");
}

const subjects = (chain: string): string[] =>
  (chain.match(/-----BEGIN[\s\S]+?-----END CERTIFICATE-----/g) ?? []).map(
    (pem) => /CN=(.*)/.exec(new X509Certificate(pem).subject)?.[1] ?? "",
  );

test("an uploaded PEM chain is sorted, and unrelated certificates are dropped", {
  skip,
}, async (t) => {
  const it = await createSchoolCa(t);
  await it.leaf(host, { names: [host, "impression.school.example"] });
  await it.leaf("other", { names: ["other.example"] });
  const read = assertAccepted(
    await importFiles(it, ["root.pem", `${host}.key`, "middle.pem", "other.pem", `${host}.pem`], "", [host]),
  );
  assert.deepEqual(subjects(read.chain), [host, "middle", "root"]);
  assert.deepEqual(read.facts.names, [host, "impression.school.example"]);
  assert.equal(read.facts.issuer, "middle");
  assert.equal(read.facts.end, "given");
  const alone = assertAccepted(await importFiles(it, [`${host}.pem`, `${host}.key`]));
  assert.equal(alone.facts.end, "open", "the one who signed it is not here");
});

test("certificate upload accepts encrypted keys, DER and old or new PFX, with EC or RSA keys", {
  skip,
}, async (t) => {
  const it = await createSchoolCa(t);
  for (const [name, key] of [
    ["elliptic", undefined],
    ["rsa", rsaKeyArgs(2048)],
  ] as const) {
    await it.leaf(name, { names: [host], ...(key ? { key } : {}) });
    const pem = await it.file(`${name}.pem`);
    const certificate = new X509Certificate(pem).fingerprint256;
    const crt = `${name}.pem`;
    const private_ = `${name}.key`;
    await it.openssl(
      "pkcs8",
      "-topk8",
      "-in",
      private_,
      "-out",
      `${name}.locked.key`,
      "-passout",
      "pass:sésame",
    );
    await it.openssl("x509", "-in", crt, "-outform", "DER", "-out", `${name}.der`);
    await it.openssl(
      "pkcs8",
      "-topk8",
      "-nocrypt",
      "-in",
      private_,
      "-outform",
      "DER",
      "-out",
      `${name}.key.der`,
    );
    const pfx = ["pkcs12", "-export", "-inkey", private_, "-in", crt, "-certfile", "middle.pem"];
    await it.openssl(...pfx, "-out", `${name}.pfx`, "-passout", "pass:sesame");
    await it.openssl(...pfx, "-legacy", "-out", `${name}.old.pfx`, "-passout", "pass:sesame");
    await it.openssl(...pfx, "-out", `${name}.open.pfx`, "-passout", "pass:");
    for (const [files, passphrase] of [
      [[crt, `${name}.locked.key`, "middle.pem"], "sésame"],
      [[`${name}.key.der`, `${name}.der`], ""],
      [[`${name}.pfx`], "sesame"],
      [[`${name}.old.pfx`], "sesame"],
      [[`${name}.open.pfx`], ""],
    ] as const) {
      const read = assertAccepted(await importFiles(it, files, passphrase));
      assert.equal(read.facts.fingerprint, certificate, files.join());
      assert.match(read.key, /^-----BEGIN PRIVATE KEY-----/);
    }
    assert.equal(assertRefused(await importFiles(it, [crt, `${name}.locked.key`], "no")), "passphrase");
    assert.equal(assertRefused(await importFiles(it, [crt, `${name}.locked.key`])), "locked");
    assert.equal(assertRefused(await importFiles(it, [`${name}.pfx`], "no")), "passphrase");
    assert.equal(assertRefused(await importFiles(it, [`${name}.pfx`])), "locked");
  }
});

test("each mistake in an uploaded certificate gets a specific error message", { skip }, async (t) => {
  const it = await createSchoolCa(t);
  await it.leaf(host, { names: [host] });
  await it.leaf("other", { names: [host] });
  await it.leaf("nameless");
  await it.leaf("short", { names: [host], key: rsaKeyArgs(1024) });
  await it.leaf("strange", { names: [host], key: ["-newkey", "ed25519"] });
  await it.leaf("client", { names: [host], extensions: ["extendedKeyUsage=clientAuth"] });
  await it.leaf("old", { names: [host], days: ["20200101000000Z", "20210101000000Z"] });
  await it.leaf("early", { names: [host], days: ["20400101000000Z", "20410101000000Z"] });
  await it.openssl("crl2pkcs7", "-nocrl", "-certfile", `${host}.pem`, "-out", "chain.p7b");
  const pair = (name: string): string[] => [`${name}.key`, `${name}.pem`];
  for (const [files, what] of [
    [["root.key"], "none"],
    [[`${host}.pem`, "middle.pem"], "no-key"],
    [["other.key", `${host}.pem`], "other-key"],
    [pair("root"), "authority"],
    [pair("nameless"), "no-names"],
    [pair("short"), "weak"],
    [pair("strange"), "kind-of-key"],
    [pair("client"), "no-server"],
    [pair("old"), "ended"],
    [pair("early"), "not-begun"],
    [["chain.p7b"], "pkcs7"],
    [["index.txt"], "unknown"],
  ] as const)
    assert.equal(assertRefused(await importFiles(it, files)), what, files.join());
  assert.equal(assertRefused(await importFiles(it, pair(host), "", ["impression.example"])), "other-names");
  const cut = (await it.file(`${host}.pfx`).catch(() => it.file(`${host}.pem`))).subarray(0, 200);
  assert.equal(
    assertRefused(await readCertificateFiles([cut], { passphrase: "", names: [], now: 0 })),
    "unknown",
  );
  const corrupted = Buffer.from(String(await it.file(`${host}.pem`)).replace(/[A-Z]/g, "A"));
  assert.ok(isRefusal(await readCertificateFiles([corrupted], { passphrase: "", names: [], now: 0 })));
});
