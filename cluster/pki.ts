// The cluster's own authority and what it signs: a certificate for each node, for its names, renewed long before it ends. No internet and
// no correct clock are needed: certificates begin years ago.
import { createPrivateKey, createPublicKey, webcrypto, X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { X509CertificateCreateParams } from "@peculiar/x509";

/** A key and its certificate, in PEM. */
export interface KeyAndCertificate {
  readonly key: string;
  readonly certificate: string;
}

/** Identity that a node shows to the others. */
export interface NodeIdentity extends KeyAndCertificate {
  readonly node: string;
  /** The authority of the cluster, in PEM. */
  readonly ca: string;
}

export interface SigningTools {
  /** ms since 1970. */
  readonly now: () => number;
  readonly random: (bytes: number) => Uint8Array;
  /** The library asks for Dates. */
  readonly dateOf: (at: number) => NonNullable<X509CertificateCreateParams["notAfter"]>;
}

const dayMs = 24 * 60 * 60_000;
/** Validity of the authority, longer than any box it signs for. */
const caMs = 30 * 365 * dayMs;
/** A box that is put away over a school's summer, just before it is due, comes back. One that is lost is removed, not waited for. */
const nodeMs = 365 * dayMs;
/** Tolerance for clocks: a box without a battery believes in the year of its image, and one a day off must not shut the others out. */
const slackMs = 5 * 365 * dayMs;
/** Time of the first release, before which no box existed. */
const writtenAt = 1_795_737_600_000;

/** Name that only voters have in their certificates, and that etcd asks for. */
export const votersName = "voters.quoin.internal";
/** DNS name of a node in its certificate. */
export const nameOf = (node: string): string => `${node.toLowerCase()}.quoin.internal`;

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;

/** 22 MB, needed where something is signed. */
async function library() {
  await import("reflect-metadata");
  return import("@peculiar/x509");
}

/** Time of signing. A clock that was never set counts as the first release, or the beginning of the authority. */
const when = ({ now }: SigningTools, notBefore = 0): number => Math.max(now(), writtenAt, notBefore);
/** Above 0 in its first byte, as a serial number must be. */
const serial = ({ random }: SigningTools): string => `01${Buffer.from(random(15)).toString("hex")}`;

/** Makes the key and the self-signed certificate of a cluster's authority. */
export async function makeCa(name: string, tools: SigningTools): Promise<KeyAndCertificate> {
  const x509 = await library();
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: serial(tools),
    name: [{ O: ["Quoin"] }, { CN: [name.slice(0, 64)] }],
    keys,
    signingAlgorithm: algorithm,
    notBefore: tools.dateOf(when(tools) - slackMs),
    notAfter: tools.dateOf(when(tools) + caMs),
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return { key: await pemOf(keys.privateKey), certificate: certificate.toString("pem") };
}

/** Makes a node's key, and the request to sign it, which says nothing else. */
export async function makeRequest(): Promise<{ readonly key: string; readonly csr: string }> {
  const x509 = await library();
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const csr = await x509.Pkcs10CertificateRequestGenerator.create({
    name: "CN=quoin",
    keys,
    signingAlgorithm: algorithm,
  });
  return { key: await pemOf(keys.privateKey), csr: csr.toString("pem") };
}

export interface CertificateSubject {
  readonly node: string;
  /** `host:port`, or hosts. */
  readonly addresses: readonly string[];
  readonly voter: boolean;
}

/**
 * Signs a request. Only its key counts, once its signature shows that the sender has it; names are set here, since a wildcard, the voters'
 * name or another box's would open etcd to it. Throws TypeError for any other.
 */
export async function sign(
  ca: KeyAndCertificate,
  csr: string,
  { node, addresses, voter }: CertificateSubject,
  tools: SigningTools,
): Promise<string> {
  const x509 = await library();
  const request = await readRequest(csr);
  const above = new x509.X509Certificate(ca.certificate);
  const hosts = [...new Set(["127.0.0.1", "::1", ...addresses.map(hostOf).filter(isHost)])];
  const from = above.notBefore.getTime();
  const now = when(tools, from + slackMs);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: serial(tools),
    subject: [{ O: ["Quoin"] }, { CN: [node] }],
    issuer: above.subject,
    publicKey: request.publicKey,
    signingKey: await signingKeyOf(ca),
    signingAlgorithm: algorithm,
    notBefore: tools.dateOf(from),
    notAfter: tools.dateOf(Math.min(now + nodeMs, above.notAfter.getTime())),
    extensions: [
      new x509.SubjectAlternativeNameExtension([
        { type: "dns", value: nameOf(node) },
        ...(voter ? [{ type: "dns" as const, value: votersName }] : []),
        ...hosts.map((host) =>
          isIP(host)
            ? { type: "ip" as const, value: host }
            : { type: "dns" as const, value: host.toLowerCase() },
        ),
      ]),
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([
        x509.ExtendedKeyUsage.serverAuth,
        x509.ExtendedKeyUsage.clientAuth,
      ]),
      await x509.SubjectKeyIdentifierExtension.create(request.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(above.publicKey),
    ],
  });
  return certificate.toString("pem");
}

/** Accepts the addresses that a box gives itself, but no name of a box or of the voters, and no wildcard, which would cover all of them. */
const isHost = (host: string): boolean =>
  isIP(host) !== 0 ||
  (/^(?!-)[a-z0-9-]+(\.[a-z0-9-]+)*$/i.test(host) &&
    host.length < 254 &&
    !/(^|\.)quoin\.internal$/i.test(host));

const longestRequest = 8_192;

async function readRequest(csr: string) {
  const x509 = await library();
  if (csr.length > longestRequest) throw new TypeError("the certificate request is too long");
  let isGood = false;
  let request: InstanceType<typeof x509.Pkcs10CertificateRequest> | undefined;
  try {
    request = new x509.Pkcs10CertificateRequest(csr);
    const key = createPublicKey({ key: Buffer.from(request.publicKey.rawData), format: "der", type: "spki" });
    isGood =
      key.asymmetricKeyType === "ec" &&
      key.asymmetricKeyDetails?.namedCurve === "prime256v1" &&
      (await request.verify());
  } catch {
    // told below
  }
  if (request === undefined || !isGood)
    throw new TypeError("this is no certificate request for a key on P-256 that its sender holds");
  return request;
}

/** Revocation list for etcd, with valid certificates whose boxes were removed. */
export async function crl(
  ca: KeyAndCertificate,
  serials: readonly string[],
  tools: SigningTools,
): Promise<string> {
  const x509 = await library();
  const above = new x509.X509Certificate(ca.certificate);
  const list = await x509.X509CrlGenerator.create({
    issuer: above.subject,
    // Valid for any clock: the list is written anew when it changes.
    thisUpdate: above.notBefore,
    nextUpdate: above.notAfter,
    signingAlgorithm: algorithm,
    signingKey: await signingKeyOf(ca),
    entries: serials.map((serialNumber) => ({ serialNumber, revocationDate: tools.dateOf(when(tools)) })),
  });
  // Go, and so etcd, knows it by this name only.
  return list.toString("pem").replaceAll(/(BEGIN|END) CRL/g, "$1 X509 CRL");
}

/** Says whether the certificate is that authority's, for this node and this key. */
export function isWhole({ node, key, certificate, ca }: NodeIdentity): boolean {
  try {
    const leaf = new X509Certificate(certificate);
    const above = new X509Certificate(ca);
    const isSigned = leaf.checkIssued(above) && leaf.verify(above.publicKey);
    return (
      isSigned &&
      leaf.checkPrivateKey(createPrivateKey(key)) &&
      leaf.subject.split("\n").includes(`CN=${node}`)
    );
  } catch {
    return false;
  }
}

/** SHA-256 of a certificate, in hex. */
export const fingerprintOf = (certificate: string): string =>
  new X509Certificate(certificate).fingerprint256.replaceAll(":", "").toLowerCase();

/** Says whether a certificate is due for renewal: a third of its time is left for whatever may go wrong. */
export const isDue = (certificate: string, now: number): boolean =>
  now >= new X509Certificate(certificate).validToDate.getTime() - nodeMs / 3;

/** The host of `host`, `host:port`, `[v6]` or `[v6]:port`. */
export function hostOf(address: string): string {
  const bracketed = /^\[([^\]]+)\](?::\d+)?$/.exec(address)?.[1];
  if (bracketed !== undefined) return bracketed;
  return isIP(address) ? address : address.replace(/:\d+$/, "");
}

const signingKeyOf = ({ key }: KeyAndCertificate): Promise<webcrypto.CryptoKey> =>
  webcrypto.subtle.importKey(
    "pkcs8",
    createPrivateKey(key).export({ format: "der", type: "pkcs8" }),
    algorithm,
    false,
    ["sign"],
  );

async function pemOf(key: webcrypto.CryptoKey): Promise<string> {
  const pkcs8 = Buffer.from(await webcrypto.subtle.exportKey("pkcs8", key)).toString("base64");
  return `-----BEGIN PRIVATE KEY-----\n${pkcs8.replace(/.{64}/g, "$&\n").trimEnd()}\n-----END PRIVATE KEY-----\n`;
}

/** Serial number as a revocation list names it, in hex. */
export const serialOf = (certificate: string): string =>
  new X509Certificate(certificate).serialNumber.toLowerCase();
