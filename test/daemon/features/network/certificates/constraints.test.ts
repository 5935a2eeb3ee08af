// Tests the name constraints of the box's authority with OpenSSL and GnuTLS: what a stolen key cannot sign,
// and that devices go on with whichever certificate of the authority they hold.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { connect, createServer } from "node:tls";
import { promisify } from "node:util";
import type { BoxId } from "#domain/ids.ts";
import { loadBackupAuthority, readAuthorityFingerprint } from "#features/backup/authority.ts";
import { issueCertificate, makeAuthority, readAuthority } from "#features/network/certificates/authority.ts";
import type { CertificateBundle } from "#features/network/certificates/bundle.ts";
import { CertificateFiles } from "#features/network/certificates/certificate-files.ts";
import { Certificates } from "#features/network/certificates/certificate-selection.ts";
import {
  localDomains,
  permitsHost,
  privateNetworks,
  readNameConstraints,
} from "#features/network/certificates/name-constraints.ts";
import { describeUncoveredHosts } from "#features/network/uncovered-hosts.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";
import { serveWith } from "#test/fakes/tls.ts";
import { needs } from "#test/setup/tools.ts";

const run = promisify(execFile);
const identity = {
  box: "0193a5b2-1111-7222-8333-44445555ab12" as BoxId,
  boxName: "corridor",
  clock: systemClock,
  random: systemRandom,
};

async function makeDirectory(t: TestContext): Promise<string> {
  const data = await mkdtemp(join(tmpdir(), "quoin-constraints-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  return data;
}

/** Opens the certificates of `data` behind a TLS listener. */
async function startListener(t: TestContext, data: string, names: string[], domains: string[] = []) {
  const certificates = await Certificates.open({
    ...identity,
    data,
    tls: true,
    announced: true,
    names: () => names,
    domains: () => domains,
    http: testHttpClient(),
    log: createLog({ level: "error", sink: { write: () => undefined } }),
  });
  const server = createServer((socket) => socket.on("error", () => undefined).end());
  serveWith(server, certificates.tls ?? assert.fail());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => certificates.close().then(() => void server.close()));
  const { port } = server.address() as AddressInfo;
  /** Says whether a client that trusts only `ca` accepts the box under a name, or else by its address. */
  const accepts = (ca: string, servername?: string): Promise<boolean> =>
    new Promise((resolve) => {
      const socket = connect({ host: "127.0.0.1", port, ca, ...(servername ? { servername } : {}) });
      socket.on("secureConnect", () => resolve(true)).on("error", () => resolve(false));
      socket.resume();
    });
  return { certificates, accepts, pem: () => certificates.authority()?.pem ?? assert.fail() };
}

test("the box's CA can sign only the site's names and private addresses", {
  skip: needs("openssl", "certtool"),
}, async (t) => {
  const data = await makeDirectory(t);
  const constraints = {
    domains: [...localDomains, "school", "print.school.example"],
    networks: [...privateNetworks, "2001:db8::7/128"],
  };
  const authority = await makeAuthority("corridor", identity, constraints);
  assert.deepEqual(readNameConstraints(new X509Certificate(authority.chain)), constraints);
  const [ca, leaf] = [join(data, "ca.pem"), join(data, "leaf.pem")];
  await writeFile(ca, authority.chain);
  const succeeds = (program: string, ...args: string[]) =>
    run(program, args).then(
      () => true,
      () => false,
    );
  const expected = {
    "print.school.example": true,
    "quoin-ab12.local": true,
    school: true,
    "172.31.255.1": true,
    "fd00::1": true,
    "2001:db8::7": true,
    "www.bank.example": false,
    "mail.school.example": false,
    "xprint.school.example": false,
    "portal.school": false,
    "172.32.0.1": false,
    "2001:db8::8": false,
  };
  for (const [host, isPermitted] of Object.entries(expected)) {
    const names = /^[\d.]+$|:/.test(host) ? { dns: ["localhost"], ip: [host] } : { dns: [host], ip: [] };
    await writeFile(leaf, (await issueCertificate(authority, names, identity)).chain);
    const verdicts = [
      permitsHost(constraints, host),
      await succeeds("openssl", "verify", "-x509_strict", "-purpose", "sslserver", "-CAfile", ca, leaf),
      await succeeds("certtool", "--verify", "--load-ca-certificate", ca, "--infile", leaf),
    ];
    assert.deepEqual(verdicts, [isPermitted, isPermitted, isPermitted], host);
  }
});

test("adding name constraints to an existing CA breaks no device, pinned certificate or backup", async (t) => {
  const data = await makeDirectory(t);
  const files = new CertificateFiles(data);
  const old = await makeAuthority("Quoin AB12 (salle d'étude, 1)", identity);
  await files.saveBundle("authority", old);
  const { accepts, pem, certificates } = await startListener(t, data, ["print.school.example"]);
  const [before, after] = [new X509Certificate(old.chain), new X509Certificate(pem())];
  assert.equal(after.subject, before.subject);
  assert.ok(after.publicKey.equals(before.publicKey));
  assert.equal(pem().match(/BEGIN/g)?.length, 1, "the unconstrained certificate is not handed out again");
  assert.ok(readNameConstraints(after)?.domains.includes("print.school.example"));
  for (const ca of [old.chain, pem()])
    for (const name of ["print.school.example", "quoin-ab12.local", undefined])
      assert.ok(await accepts(ca, name), name);
  assert.equal(certificates.state().constraints?.wasUnconstrained, true);
  assert.equal(certificates.authority()?.identity, before.fingerprint256);
  assert.equal((await loadBackupAuthority(data, identity)).certificate, old.chain);
  assert.equal(await readAuthorityFingerprint(data), before.fingerprint256);
  const restarted = await startListener(t, data, ["print.school.example"]);
  assert.deepEqual(restarted.certificates.state(), certificates.state());
});

test("a host name outside the CA's constraints gives a warning, and existing names stay trusted", async (t) => {
  const data = await makeDirectory(t);
  const names: string[] = [];
  const { accepts, pem, certificates } = await startListener(t, data, names, ["it.school.example"]);
  const announced = (typed: string) =>
    describeUncoveredHosts({ certificates }, typed, "en").map(({ host }) => host);
  assert.deepEqual(announced("- A.example\n- a.it.school.example, x.local 10.1.2.3 192.0.2.7"), [
    "a.example",
    "192.0.2.7",
  ]);
  const held = [pem()];
  const pinned = certificates.state().inForce?.fingerprint;
  for (const name of ["a.example", "b.example"]) {
    names.push(name);
    await certificates.checkNow();
    held.push(pem());
  }
  const verdicts = (name?: string) => Promise.all(held.map((ca) => accepts(ca, name)));
  assert.deepEqual(await verdicts(), [true, true, true]);
  assert.deepEqual(await verdicts("quoin-ab12.local"), [true, true, true]);
  assert.deepEqual(await verdicts("a.example"), [false, true, true]);
  assert.deepEqual(await verdicts("b.example"), [false, false, true]);
  assert.deepEqual(certificates.state().constraints?.addedNames, ["a.example", "b.example"]);
  assert.deepEqual(announced("a.example"), []);
  names.splice(0, 2);
  await certificates.checkNow();
  assert.equal(certificates.state().inForce?.fingerprint, pinned);
  assert.deepEqual(await readdir(join(data, "secrets", "tls", "names")), []);
  names.push("a.it.school.example");
  await certificates.checkNow();
  assert.equal(pem(), held.at(-1), "a name below a domain needs no new certificate of the authority");
  assert.deepEqual(await verdicts("a.it.school.example"), [true, true, true]);
});

test("the box issues a certificate for a queue's advertised host, but not for any name a client asks for", async (t) => {
  const { accepts, pem, certificates } = await startListener(t, await makeDirectory(t), []);
  certificates.certifyQueueHosts(new Set(["quoin-ab12-0c5e77d1s.local"]));
  assert.ok(await accepts(pem(), "quoin-ab12-0c5e77d1s.local"));
  assert.ok(!(await accepts(pem(), "router.local")));
});

test("after a restore replaces the CA, certificates from the old CA are no longer served", async (t) => {
  const data = await makeDirectory(t);
  const names: string[] = [];
  const replaced = await startListener(t, data, names);
  names.push("a.example");
  await replaced.certificates.checkNow();
  const other = await makeDirectory(t);
  const otherNames: string[] = [];
  const backedUp = await startListener(t, other, otherNames);
  otherNames.push("a.example");
  await backedUp.certificates.checkNow();
  const stored = (await new CertificateFiles(other).bundle("authority")) as CertificateBundle;
  await new CertificateFiles(data).saveBundle("authority", stored);
  const { accepts } = await startListener(t, data, names);
  assert.equal((await readAuthority(new CertificateFiles(data)))?.chain, backedUp.pem());
  for (const name of ["a.example", undefined]) assert.ok(await accepts(backedUp.pem(), name), name);
});
