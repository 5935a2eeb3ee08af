// Tests the cluster's CA with openssl: certificates name the right box, addresses and validity, and contain
// nothing that the requesting box chose.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import {
  buildRevocationList,
  isDueForRenewal,
  type KeyAndCertificate,
  makeCa,
  makeCertificateRequest,
  type SigningTools,
  serialOf,
  signCertificate,
  votersDnsName,
} from "#cluster/index.ts";
import { tools } from "#test/fakes/nodes.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("openssl");
const run = promisify(execFile);
const day = 24 * 60 * 60_000;
const node = "0193a5b2-1111-7222-8333-44445555ab12";

const toolsWithOffset = (ms: number): SigningTools => ({ ...tools, now: () => tools.now() + ms });

async function signed(
  ca: KeyAndCertificate,
  addresses: readonly string[] = [],
  voter = false,
  at: SigningTools = tools,
): Promise<string> {
  const { csr } = await makeCertificateRequest();
  return signCertificate(ca, csr, { node, addresses, voter }, at);
}

/** Runs openssl and returns its output, ignoring the exit code. */
async function openssl(
  t: TestContext,
  files: Record<string, string>,
  args: readonly string[],
): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-pki-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) await writeFile(join(directory, name), text);
  const output = await run("openssl", [...args], { cwd: directory }).catch(
    (error: { stdout: string; stderr: string }) => error,
  );
  return output.stdout + output.stderr;
}

const namesOf = (certificate: string): string[] =>
  (new X509Certificate(certificate).subjectAltName ?? "").split(", ");

test("a box's certificate passes openssl's strict check as server and client, for each name and address", {
  skip,
}, async (t) => {
  const ca = await makeCa("House", tools);
  const leaf = await signed(ca, ["192.168.7.9:7443", "[fd00::9]:7443", "corridor.school.example:7443"], true);
  const files = { "ca.pem": ca.certificate, "leaf.pem": leaf };
  for (const purpose of ["sslserver", "sslclient"]) {
    const verifyArgs = ["verify", "-x509_strict", "-purpose", purpose, "-CAfile", "ca.pem"];
    assert.match(await openssl(t, files, [...verifyArgs, "leaf.pem"]), /leaf\.pem: OK/);
    for (const name of [`${node}.quoin.internal`, votersDnsName, "corridor.school.example"])
      assert.match(
        await openssl(t, files, [...verifyArgs, "-verify_hostname", name, "leaf.pem"]),
        /OK/,
        name,
      );
    for (const ip of ["192.168.7.9", "fd00::9", "127.0.0.1", "::1"])
      assert.match(await openssl(t, files, [...verifyArgs, "-verify_ip", ip, "leaf.pem"]), /OK/, ip);
    assert.match(
      await openssl(t, files, [...verifyArgs, "-verify_hostname", "other.quoin.internal", "leaf.pem"]),
      /mismatch/,
    );
  }
  assert.match(
    await openssl(t, { ...files, "other.pem": (await makeCa("House", tools)).certificate }, [
      "verify",
      "-CAfile",
      "other.pem",
      "leaf.pem",
    ]),
    /failed/,
    "an authority of the same name is another",
  );
});

test("a box cannot get a reserved name, another box's name or a wildcard into its certificate", async () => {
  const ca = await makeCa("House", tools);
  const tried = [
    votersDnsName,
    `${votersDnsName}:7443`,
    "VOTERS.Quoin.Internal",
    "another.quoin.internal:1",
    "quoin.internal",
    "*",
    "*.quoin.internal",
  ];
  for (const address of [
    ...tried,
    "*.example",
    `a\0.${votersDnsName}`,
    "",
    "a b",
    "x,DNS:voters.quoin.internal",
    "é.example",
    `${"a.".repeat(200)}a`,
  ])
    assert.deepEqual(
      namesOf(await signed(ca, [address])),
      [`DNS:${node}.quoin.internal`, "IP Address:127.0.0.1", "IP Address:0:0:0:0:0:0:0:1"],
      address,
    );
});

test("a box's certificate is valid from years before its issue, and is due for renewal after two thirds of a year", {
  skip,
}, async (t) => {
  const ca = await makeCa("House", tools);
  const leaf = await signed(ca);
  const good = async (certificate: string, ms: number): Promise<boolean> => {
    const when = ["-attime", String(Math.floor((tools.now() + ms) / 1000))];
    return /OK/.test(
      await openssl(t, { "ca.pem": ca.certificate, "leaf.pem": certificate }, [
        "verify",
        ...when,
        "-CAfile",
        "ca.pem",
        "leaf.pem",
      ]),
    );
  };
  for (const days of [-4 * 365, -1, 0, 1, 364]) assert.ok(await good(leaf, days * day), `${days} days`);
  assert.ok(!(await good(leaf, 366 * day)));
  assert.deepEqual(
    [0, 240, 245, 366].map((days) => isDueForRenewal(leaf, tools.now() + days * day)),
    [false, false, true, true],
  );
  // A box whose clock was reset to the distant past must still issue a valid certificate. It can, because it
  // knows when the CA was created, and so knows that the real time cannot be earlier.
  assert.ok(await good(await signed(ca, [], false, toolsWithOffset(-50 * 365 * day)), 300 * day));
  assert.ok(await good(await signed(ca, [], false, toolsWithOffset(29 * 365 * day)), (29 * 365 + 300) * day));
  // A certificate signed by a box whose clock is a year ahead still becomes due for renewal.
  assert.ok(
    isDueForRenewal(await signed(ca, [], false, toolsWithOffset(365 * day)), tools.now() + (365 + 250) * day),
  );
});

test("the CA takes only the key from a signing request, and refuses a wrong key type or signature", {
  skip,
}, async (t) => {
  const ca = await makeCa("House", tools);
  const { csr, key } = await makeCertificateRequest();
  const asks = [
    "req",
    "-new",
    "-key",
    "key.pem",
    "-subj",
    "/O=Evil/CN=another",
    "-addext",
    `subjectAltName=DNS:${votersDnsName}`,
  ];
  const evil = await openssl(t, { "key.pem": key }, [
    ...asks,
    "-addext",
    "basicConstraints=critical,CA:TRUE",
  ]);
  const leaf = new X509Certificate(
    await signCertificate(ca, evil, { node, addresses: [], voter: false }, tools),
  );
  assert.deepEqual(
    [leaf.subject, leaf.ca, namesOf(leaf.toString()).includes(`DNS:${votersDnsName}`)],
    [`O=Quoin\nCN=${node}`, false, false],
  );
  const request = (pem: string): Promise<string> =>
    openssl(t, { "key.pem": pem }, ["req", "-new", "-key", "key.pem", "-subj", "/CN=a"]);
  const pem = { type: "pkcs8", format: "pem" } as const;
  const others = [
    generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export(pem),
    generateKeyPairSync("ec", { namedCurve: "secp384r1" }).privateKey.export(pem),
    generateKeyPairSync("ed25519").privateKey.export(pem),
  ];
  const der = Buffer.from(csr.replace(/-----.*-----/g, ""), "base64");
  der[der.length - 1] = (der.at(-1) ?? 0) ^ 1;
  const forged = `-----BEGIN CERTIFICATE REQUEST-----\n${der.toString("base64")}\n-----END CERTIFICATE REQUEST-----\n`;
  const bad = [
    ...(await Promise.all(others.map((one) => request(String(one))))),
    forged,
    "",
    "nonsense",
    ca.certificate,
    csr.slice(0, 200),
    csr.repeat(99),
  ];
  for (const one of bad)
    await assert.rejects(
      signCertificate(ca, one, { node, addresses: [], voter: false }, tools),
      TypeError,
      one.slice(0, 60),
    );
});

test("openssl rejects exactly the certificates on the revocation list", { skip }, async (t) => {
  const ca = await makeCa("House", tools);
  const gone = await signed(ca);
  const there = await signed(ca);
  const files = { "ca.pem": ca.certificate, "gone.pem": gone, "there.pem": there };
  for (const [serials, expected] of [
    [[serialOf(gone)], /certificate revoked/],
    [[], /gone\.pem: OK/],
  ] as const) {
    const verifyArgs = ["verify", "-crl_check", "-CAfile", "ca.pem", "-CRLfile", "crl.pem"];
    const listed = { ...files, "crl.pem": await buildRevocationList(ca, serials, tools) };
    assert.match(await openssl(t, listed, [...verifyArgs, "gone.pem"]), expected);
    assert.match(await openssl(t, listed, [...verifyArgs, "there.pem"]), /there\.pem: OK/);
  }
});
