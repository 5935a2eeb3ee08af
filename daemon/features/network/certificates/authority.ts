// The box's own certificate authority. It is created once, and devices trust the box by installing it. It
// issues a new server certificate whenever the box's host names change. The authority has no X.509 name
// constraints, because each new host name would then require a new authority.
import { createPrivateKey, webcrypto, X509Certificate } from "node:crypto";
import type { BoxId } from "../../../domain/ids.ts";
import { dayMs } from "../../../domain/time-units.ts";
import { type Clock, dateOf } from "../../../runtime/clock.ts";
import { type Random, uuidv7 } from "../../../runtime/random.ts";
import { type CertificateBundle, createCertificateBundle } from "./bundle.ts";
import type { CertificateFiles } from "./certificate-files.ts";
import { type CertificateNames, localNameOfBox } from "./host-names.ts";

/** Validity of the authority. It must outlive the box, because it is installed by hand on every device. */
const authorityValidityMs = 20 * 365 * dayMs;
/** Validity of the box's certificate. Apple devices reject any longer than 398 days. */
const leafValidityMs = 397 * dayMs;
/** Certificates are backdated by this much, in case a client's clock is behind. */
const clockSkewMs = dayMs;
/** The date of Quoin's first release. A clock showing an earlier time has not been set yet. */
const firstReleaseAt = 1_795_651_200_000;

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;

export interface CertificateParts {
  readonly clock: Clock;
  readonly random: Random;
}

export interface ServerCertificateParts extends CertificateParts {
  readonly box: BoxId;
  /** Name of the box. */
  readonly boxName: string;
}

/**
 * Loads the box's certificate authority, creating it if missing. Throws a data-damaged Fault if its file is
 * unreadable.
 */
export async function loadOrCreateAuthority(
  files: CertificateFiles,
  parts: ServerCertificateParts,
): Promise<CertificateBundle> {
  await files.open();
  const existing = await files.bundle("authority");
  if (existing) return existing;
  const { box, boxName } = parts;
  const authority = await makeAuthority(
    `Quoin ${localNameOfBox(box).replace("quoin-", "").toUpperCase()} (${boxName})`,
    parts,
  );
  await files.saveBundle("authority", authority);
  return authority;
}

/**
 * Creates the key and self-signed certificate of the box's authority. `name` is what users see in their
 * device's trust store.
 */
export async function makeAuthority(
  name: string,
  { clock, random }: CertificateParts,
): Promise<CertificateBundle> {
  const x509 = await loadX509Library();
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const now = Math.max(clock.now(), firstReleaseAt);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: generateSerialNumber(now, random),
    name: [{ O: ["Quoin"] }, { CN: [name.slice(0, 64)] }],
    keys,
    signingAlgorithm: algorithm,
    // Backdated for devices whose clock is years behind, such as those without a clock battery.
    notBefore: dateOf(firstReleaseAt - 5 * 365 * dayMs),
    notAfter: dateOf(now + authorityValidityMs),
    extensions: [
      // The authority may sign only end certificates, never another authority.
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return createCertificateBundle(await exportPrivateKeyPem(keys.privateKey), [
    new X509Certificate(certificate.toString("pem")),
  ]);
}

/** Issues the box's certificate for these names, with a new key each time. */
export async function issueCertificate(
  authority: CertificateBundle,
  names: CertificateNames,
  { clock, random }: CertificateParts,
): Promise<CertificateBundle> {
  const x509 = await loadX509Library();
  const issuerCertificate = new x509.X509Certificate(authority.chain);
  const signingKey = await webcrypto.subtle.importKey(
    "pkcs8",
    createPrivateKey(authority.key).export({ format: "der", type: "pkcs8" }),
    algorithm,
    false,
    ["sign"],
  );
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const now = Math.max(clock.now(), firstReleaseAt);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: generateSerialNumber(now, random),
    subject: [{ CN: [(names.dns[0] ?? "Quoin").slice(0, 64)] }],
    issuer: issuerCertificate.subject,
    publicKey: keys.publicKey,
    signingKey,
    signingAlgorithm: algorithm,
    notBefore: dateOf(now - clockSkewMs),
    notAfter: dateOf(now - clockSkewMs + leafValidityMs),
    extensions: [
      new x509.SubjectAlternativeNameExtension([
        ...names.dns.map((value) => ({ type: "dns" as const, value })),
        ...names.ip.map((value) => ({ type: "ip" as const, value })),
      ]),
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(issuerCertificate.publicKey),
    ],
  });
  return createCertificateBundle(await exportPrivateKeyPem(keys.privateKey), [
    new X509Certificate(certificate.toString("pem")),
    new X509Certificate(authority.chain),
  ]);
}

/** When to renew a certificate: after two thirds of its validity, which leaves a third for retries. */
export const renewalTimeOf = ({ facts: { from, until } }: CertificateBundle): number =>
  Math.round(from + ((until - from) * 2) / 3);

/**
 * Says whether a certificate needs renewing. That includes a certificate that is not valid yet, because the
 * box's clock must have been changed since the certificate was issued.
 */
export const isRenewalDue = (bundle: CertificateBundle, now: number): boolean =>
  now < bundle.facts.from || now >= renewalTimeOf(bundle);

/** Loads the X.509 library lazily: it takes 22 MB and is needed once or twice a year. */
async function loadX509Library() {
  await import("reflect-metadata");
  return import("@peculiar/x509");
}

/** Generates a serial number from a UUIDv7, which has 122 variable bits and is positive as X.509 requires. */
const generateSerialNumber = (now: number, random: Random): string => uuidv7(now, random).replaceAll("-", "");

async function exportPrivateKeyPem(key: webcrypto.CryptoKey): Promise<string> {
  const pkcs8 = Buffer.from(await webcrypto.subtle.exportKey("pkcs8", key)).toString("base64");
  return `-----BEGIN PRIVATE KEY-----\n${pkcs8.replace(/.{64}/g, "$&\n").trimEnd()}\n-----END PRIVATE KEY-----\n`;
}
