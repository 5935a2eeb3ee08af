// The cluster's own certificate authority. It signs a certificate for each node, which is renewed long before
// it expires. Needs no internet and no correct clock, because certificates are backdated by years.
import { createPrivateKey, createPublicKey, KeyObject, webcrypto, X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { X509CertificateCreateParams } from "@peculiar/x509";

/** A key and its certificate, in PEM. */
export interface KeyAndCertificate {
  readonly key: string;
  readonly certificate: string;
}

/** The identity that a node presents to other nodes. */
export interface NodeIdentity extends KeyAndCertificate {
  readonly node: string;
  /** The certificate of the cluster's authority, in PEM. */
  readonly ca: string;
}

export interface SigningTools {
  /** ms since 1970. */
  readonly now: () => number;
  readonly random: (bytes: number) => Uint8Array;
  /** Converts ms since 1970 to a Date, which the X.509 library requires. */
  readonly dateOf: (at: number) => NonNullable<X509CertificateCreateParams["notAfter"]>;
  /** How long new certificates are valid; {@link defaultLifetimes} if absent. */
  readonly lifetimes?: Lifetimes;
}

export interface Lifetimes {
  readonly certificateMs: number;
  readonly authorityMs: number;
}

const dayMs = 24 * 60 * 60_000;
/**
 * The authority outlives any box. A node's certificate is valid long enough that a box which was switched off
 * for a school's summer holidays, just before its renewal was due, still has a valid one.
 */
const defaultLifetimes: Lifetimes = { certificateMs: 365 * dayMs, authorityMs: 30 * 365 * dayMs };
const lifetimesOf = ({ lifetimes }: Pick<SigningTools, "lifetimes">): Lifetimes =>
  lifetimes ?? defaultLifetimes;
/**
 * How far certificates are backdated, for wrong clocks: a box without a clock battery starts in the year of
 * its image, and a box that is a day off must not reject the others.
 */
const backdateMs = 5 * 365 * dayMs;
/**
 * Time of Quoin's first release, in ms since 1970. No box existed before it, so an earlier clock time is
 * wrong.
 */
const firstReleaseAt = 1_795_737_600_000;

/**
 * A DNS name that only voters (the boxes that run etcd) have in their certificates. etcd requires it of its
 * peers.
 */
export const votersDnsName = "voters.quoin.internal";
/** DNS name of a node in its certificate. */
export const nodeDnsName = (node: string): string => `${node.toLowerCase()}.quoin.internal`;

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;

/** Loads the X.509 library on demand: it takes 22 MB and is needed only for signing. */
async function loadX509() {
  await import("reflect-metadata");
  return import("@peculiar/x509");
}

/**
 * Returns the time to use when signing. It is the clock's time, but never earlier than Quoin's first release
 * or `notBefore`, because the clock may never have been set.
 */
const signingTime = ({ now }: SigningTools, notBefore = 0): number =>
  Math.max(now(), firstReleaseAt, notBefore);
/** A random serial number. The leading 01 keeps it positive, as X.509 requires. */
const randomSerial = ({ random }: SigningTools): string => `01${Buffer.from(random(15)).toString("hex")}`;

/** Makes the key and the self-signed certificate of a cluster's authority. */
export async function makeCa(name: string, tools: SigningTools): Promise<KeyAndCertificate> {
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const subject = [{ O: ["Quoin"] }, { CN: [name.slice(0, 64)] }];
  const certificate = await signAuthority(subject, keys, signingTime(tools) - backdateMs, tools);
  return { key: pemOf(keys.privateKey), certificate };
}

/**
 * Gives the authority a new certificate. Its key, name and start date stay, so the old and the new
 * certificate each vouch for every node, and the boxes need not change over at the same time.
 */
export async function renewCa(ca: KeyAndCertificate, tools: SigningTools): Promise<KeyAndCertificate> {
  const x509 = await loadX509();
  const { subjectName, notBefore } = new x509.X509Certificate(ca.certificate);
  const spki = createPublicKey(ca.key).export({ format: "der", type: "spki" });
  const keys = {
    privateKey: await signingKeyOf(ca),
    publicKey: await webcrypto.subtle.importKey("spki", spki, algorithm, true, ["verify"]),
  };
  return { ...ca, certificate: await signAuthority(subjectName, keys, notBefore.getTime(), tools) };
}

async function signAuthority(
  name: NonNullable<X509CertificateCreateParams["subject"]>,
  keys: webcrypto.CryptoKeyPair,
  from: number,
  tools: SigningTools,
): Promise<string> {
  const x509 = await loadX509();
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: randomSerial(tools),
    name,
    keys,
    signingAlgorithm: algorithm,
    notBefore: tools.dateOf(from),
    notAfter: tools.dateOf(signingTime(tools, from + backdateMs) + lifetimesOf(tools).authorityMs),
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return certificate.toString("pem");
}

/** Makes a node's key, and a signing request that contains nothing but the public key. */
export async function makeCertificateRequest(): Promise<{ readonly key: string; readonly csr: string }> {
  const x509 = await loadX509();
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const csr = await x509.Pkcs10CertificateRequestGenerator.create({
    name: "CN=quoin",
    keys,
    signingAlgorithm: algorithm,
  });
  return { key: pemOf(keys.privateKey), csr: csr.toString("pem") };
}

export interface CertificateSubject {
  readonly node: string;
  /** The node's addresses, as `host:port` or plain hosts. */
  readonly addresses: readonly string[];
  readonly voter: boolean;
}

/**
 * Signs a certificate request. Only the public key is taken from the request. The certificate's host names
 * are set here, because a sender that could choose them could gain access to etcd: by asking for a wildcard,
 * the DNS name reserved for voters, or another box's name. Throws TypeError unless the request is validly
 * signed with a P-256 key.
 */
export async function signCertificate(
  ca: KeyAndCertificate,
  csr: string,
  { node, addresses, voter }: CertificateSubject,
  tools: SigningTools,
): Promise<string> {
  const x509 = await loadX509();
  const request = await parseCertificateRequest(csr);
  const authority = new x509.X509Certificate(ca.certificate);
  const hosts = [...new Set(["127.0.0.1", "::1", ...addresses.map(hostOf).filter(isAllowedHost)])];
  const from = authority.notBefore.getTime();
  const now = signingTime(tools, from + backdateMs);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: randomSerial(tools),
    subject: [{ O: ["Quoin"] }, { CN: [node] }],
    issuer: authority.subject,
    publicKey: request.publicKey,
    signingKey: await signingKeyOf(ca),
    signingAlgorithm: algorithm,
    notBefore: tools.dateOf(from),
    notAfter: tools.dateOf(Math.min(now + lifetimesOf(tools).certificateMs, authority.notAfter.getTime())),
    extensions: [
      new x509.SubjectAlternativeNameExtension([
        { type: "dns", value: nodeDnsName(node) },
        ...(voter ? [{ type: "dns" as const, value: votersDnsName }] : []),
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
      await x509.AuthorityKeyIdentifierExtension.create(authority.publicKey),
    ],
  });
  return certificate.toString("pem");
}

/**
 * Says whether a box may have this host in its certificate: any IP address or host name, except wildcards and
 * the internal names of boxes and voters.
 */
const isAllowedHost = (host: string): boolean =>
  isIP(host) !== 0 ||
  (/^(?!-)[a-z0-9-]+(\.[a-z0-9-]+)*$/i.test(host) &&
    host.length < 254 &&
    !/(^|\.)quoin\.internal$/i.test(host));

const maxRequestLength = 8_192;

async function parseCertificateRequest(csr: string) {
  const x509 = await loadX509();
  if (csr.length > maxRequestLength) throw new TypeError("the certificate request is too long");
  let isValid = false;
  let request: InstanceType<typeof x509.Pkcs10CertificateRequest> | undefined;
  try {
    request = new x509.Pkcs10CertificateRequest(csr);
    const key = createPublicKey({ key: Buffer.from(request.publicKey.rawData), format: "der", type: "spki" });
    isValid =
      key.asymmetricKeyType === "ec" &&
      key.asymmetricKeyDetails?.namedCurve === "prime256v1" &&
      (await request.verify());
  } catch {
    // the parse failure is reported by the check below
  }
  if (request === undefined || !isValid)
    throw new TypeError("this is no certificate request for a key on P-256 that its sender holds");
  return request;
}

/** Builds the revocation list for etcd, from the unexpired certificates of removed boxes. */
export async function buildRevocationList(
  ca: KeyAndCertificate,
  serials: readonly string[],
  tools: SigningTools,
): Promise<string> {
  const x509 = await loadX509();
  const authority = new x509.X509Certificate(ca.certificate);
  const list = await x509.X509CrlGenerator.create({
    issuer: authority.subject,
    // The revocation list is valid for the certificate authority's whole lifetime, so that wrong clocks do
    // not matter. It is rewritten whenever its content changes.
    thisUpdate: authority.notBefore,
    nextUpdate: authority.notAfter,
    signingAlgorithm: algorithm,
    signingKey: await signingKeyOf(ca),
    entries: serials.map((serialNumber) => ({
      serialNumber,
      revocationDate: tools.dateOf(signingTime(tools)),
    })),
  });
  // Go, and so etcd, accepts only the PEM label "X509 CRL".
  return list.toString("pem").replaceAll(/(BEGIN|END) CRL/g, "$1 X509 CRL");
}

/** Says whether the certificate was signed by `ca` and matches this node and this key. */
export function isValidIdentity({ node, key, certificate, ca }: NodeIdentity): boolean {
  try {
    const leaf = new X509Certificate(certificate);
    const authority = new X509Certificate(ca);
    const isSigned = leaf.checkIssued(authority) && leaf.verify(authority.publicKey);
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

/** When a certificate expires, in ms since 1970. */
export const expiryOf = (certificate: string): number =>
  new X509Certificate(certificate).validToDate.getTime();

/** Says whether a clock that shows `now` accepts the certificate's dates. */
export function isValidAt(certificate: string, now: number): boolean {
  const { validFromDate, validToDate } = new X509Certificate(certificate);
  return validFromDate.getTime() <= now && now < validToDate.getTime();
}

/** Says whether a node's certificate is due for renewal: only a third of its validity is left. */
export const isDueForRenewal = (
  certificate: string,
  now: number,
  tools: Pick<SigningTools, "lifetimes"> = {},
): boolean => now >= expiryOf(certificate) - lifetimesOf(tools).certificateMs / 3;

/**
 * Says whether the authority's certificate is due for renewal: about a third of its validity is left. Each
 * voter passes another `turn`, counted from 0, because a renewal restarts its etcd.
 */
export const isCaDueForRenewal = (certificate: string, tools: SigningTools, turn = 0): boolean =>
  tools.now() >= expiryOf(certificate) - lifetimesOf(tools).authorityMs * (1 / 3 + turn / 24);

/**
 * Chooses between the authority's certificate that a box has and one that it is offered. The offered one
 * wins only if it has the same key and expires later.
 */
export function chooseNewerCa(own: string, offered: string | undefined): string {
  try {
    const { publicKey } = new X509Certificate(own);
    const isSameAuthority = offered !== undefined && new X509Certificate(offered).verify(publicKey);
    return isSameAuthority && new X509Certificate(offered).ca && expiryOf(offered) > expiryOf(own)
      ? offered
      : own;
  } catch {
    return own;
  }
}

/** What a certificate of the cluster's authority says about the node that presented it. */
export interface Credential {
  readonly node: string;
  readonly fingerprint: string;
  /** ms since 1970. */
  readonly until: number;
  readonly isVoter: boolean;
}

/** Reads a node's certificate, whatever its dates. Returns undefined unless the authority `ca` signed it. */
export function readCredential(leaf: X509Certificate | undefined, ca: string): Credential | undefined {
  if (!leaf || leaf.ca || !leaf.verify(new X509Certificate(ca).publicKey)) return undefined;
  return {
    node: /^CN=(.*)$/m.exec(leaf.subject)?.[1] ?? "",
    fingerprint: leaf.fingerprint256.replaceAll(":", "").toLowerCase(),
    until: leaf.validToDate.getTime(),
    isVoter: leaf.checkHost(votersDnsName) !== undefined,
  };
}

/** Says whether a certificate lets its node take part in etcd. */
export const isVoterCertificate = (certificate: string): boolean =>
  new X509Certificate(certificate).checkHost(votersDnsName) !== undefined;

/** Lists the host names and IPv4 addresses that a certificate is valid for. */
export const addressesOf = (certificate: string): string[] =>
  (new X509Certificate(certificate).subjectAltName ?? "")
    .split(", ")
    .flatMap((entry) => /^(?:DNS|IP Address):([^:]+)$/.exec(entry)?.[1] ?? []);

/** The port of `host:port` or `[v6]:port`; 443 if the address has none. */
export const portOf = (address: string): number => Number(/:(\d+)$/.exec(address)?.[1] ?? 443);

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

const pemOf = (key: webcrypto.CryptoKey): string =>
  KeyObject.from(key).export({ format: "pem", type: "pkcs8" }).toString();

/** Serial number as a revocation list names it, in hex. */
export const serialOf = (certificate: string): string =>
  new X509Certificate(certificate).serialNumber.toLowerCase();
