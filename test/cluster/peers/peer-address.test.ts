// Tests that a voter can join when it connects from an address that its certificate does not list, as behind
// NAT.
import "reflect-metadata";
import { webcrypto, X509Certificate } from "node:crypto";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import * as x509 from "@peculiar/x509";
import { EtcdCredentials } from "#cluster/etcd/etcd-credentials.ts";
import type { EtcdMember } from "#cluster/etcd/etcd-member.ts";
import {
  buildRevocationList,
  type KeyAndCertificate,
  makeCa,
  makeCertificateRequest,
  signCertificate,
  votersDnsName,
} from "#cluster/index.ts";
import { openMembership } from "#cluster/members/membership.ts";
import { nodeDnsName } from "#cluster/peers/certificate-authority.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { runMember } from "#test/fakes/etcd.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { tools } from "#test/fakes/nodes.ts";
import { needs } from "#test/setup/tools.ts";
import { until } from "../until.ts";

const skip = needs("etcd");

/** Issues a voter certificate that lists only ::1. */
async function issueIpv6Certificate(ca: KeyAndCertificate): Promise<KeyAndCertificate> {
  const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const above = new X509Certificate(ca.certificate);
  const pkcs8 = x509.PemConverter.decodeFirst(ca.key);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: "CN=away",
    issuer: new x509.X509Certificate(ca.certificate).subject,
    notBefore: above.validFromDate,
    notAfter: above.validToDate,
    publicKey: keys.publicKey,
    signingKey: await webcrypto.subtle.importKey("pkcs8", pkcs8, algorithm, false, ["sign"]),
    signingAlgorithm: algorithm,
    extensions: [
      new x509.SubjectAlternativeNameExtension([
        { type: "dns", value: votersDnsName },
        { type: "ip", value: "::1" },
      ]),
      new x509.ExtendedKeyUsageExtension([
        x509.ExtendedKeyUsage.serverAuth,
        x509.ExtendedKeyUsage.clientAuth,
      ]),
    ],
  });
  const key = x509.PemConverter.encode(
    await webcrypto.subtle.exportKey("pkcs8", keys.privateKey),
    "PRIVATE KEY",
  );
  return { key, certificate: certificate.toString("pem") };
}

test("a voting cluster member is admitted by its certificate, whatever IP address it connects from", {
  skip,
  timeout: 60_000,
}, async (t) => {
  const ca = await makeCa("House", tools);
  const list = await buildRevocationList(ca, [], tools);
  const member = async (
    name: string,
    host: string,
    { key, certificate }: KeyAndCertificate,
  ): Promise<EtcdMember> => {
    const directory = await mkdtemp(join(tmpdir(), "quoin-etcd-"));
    const files = {
      ca: join(directory, "ca.pem"),
      own: join(directory, "own.pem"),
      crl: join(directory, "crl.pem"),
    };
    await writeFile(files.ca, ca.certificate);
    await writeFile(files.own, `${key.trimEnd()}\n${certificate.trimEnd()}\n`);
    await writeFile(files.crl, list);
    const peer = `https://${host}:${await freePort()}`;
    return {
      name,
      directory,
      joins: false,
      token: "test",
      members: { [name]: peer },
      peer: { listen: peer, advertised: peer },
      client: `https://127.0.0.1:${await freePort()}`,
      tls: { ca: files.ca, certificate: files.own, key: files.own, peersName: votersDnsName, crl: files.crl },
    };
  };
  const { key, csr } = await makeCertificateRequest();
  const certificate = await signCertificate(ca, csr, { node: "home", addresses: [], voter: true }, tools);
  const home = await member("home", "127.0.0.1", { key, certificate });
  const first = runMember(home);
  t.after(() => first.stop());
  const tls = {
    credentials: new EtcdCredentials({
      ca: Buffer.from(ca.certificate),
      certificate: Buffer.from(certificate),
      key: Buffer.from(key),
    }),
    serverName: nodeDnsName("home"),
  };
  const membership = openMembership({ address: new URL(home.client).host, tls, clock });
  t.after(() => membership.close());

  const away = await member("away", "[::1]", await issueIpv6Certificate(ca));
  const members = await membership.add("away", away.peer.advertised);
  const second = runMember({ ...away, members, joins: true });
  t.after(() => second.stop());
  await until("it to join", async () => (await membership.members()).some(({ name }) => name === "away"));
});
