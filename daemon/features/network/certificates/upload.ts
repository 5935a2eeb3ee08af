// Reads a certificate uploaded by an administrator: PEM, DER or PFX files in any order, with an optionally
// encrypted key. The result is a usable bundle or a refusal that says what is wrong.

import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import type { KeyType } from "#runtime/network/client-hello.ts";
import {
  altNamesOf,
  type CertificateBundle,
  commonNameOf,
  createCertificateBundle,
  isSelfSigned,
  splitPemBlocks,
} from "./bundle.ts";
import { coversHost } from "./host-names.ts";

interface BundleContents {
  readonly certificates: X509Certificate[];
  readonly keys: KeyObject[];
}

export interface BundleOptions {
  /** The passphrase of the private key, or "" if it has none. */
  readonly passphrase: string;
  /** The box's names. Unless this is empty, the certificate must cover at least one of them. */
  readonly names: readonly string[];
  readonly now: number;
  /** Keys of this type are passed over. */
  readonly skips?: KeyType;
}

/** Browsers reject shorter RSA keys. */
const minRsaBits = 2048;
/**
 * A certificate is accepted up to this long before its validity starts, in case the box's clock is behind.
 * That does no harm, since clients check validity with their own clocks.
 */
const clockSkewMs = 24 * 60 * 60_000;
/** id-kp-serverAuth, RFC 5280 §4.2.1.12. */
const serverAuth = "1.3.6.1.5.5.7.3.1";

const refuseCertificate = (detail: string, facts: Record<string, string | number> = {}): Refusal =>
  badInput("certificate", `cert-${detail}`, { ...facts });

/** Like `readCertificateFiles`, for files that may hold both an ECDSA and an RSA certificate. ECDSA comes first. */
export async function readUpload(
  files: readonly Uint8Array[],
  options: BundleOptions,
): Promise<CertificateBundle[] | Refusal> {
  const first = await readCertificateFiles(files, options);
  if (isRefusal(first)) return first;
  const second = await readCertificateFiles(files, { ...options, skips: first.keyType });
  if (isRefusal(second)) return second.with?.detail === "cert-other-key" ? [first] : second;
  return first.keyType === "ec" ? [first, second] : [second, first];
}

/** Finds the certificate, its key and its chain in the files, or refuses them with the reason. */
export async function readCertificateFiles(
  files: readonly Uint8Array[],
  options: BundleOptions,
): Promise<CertificateBundle | Refusal> {
  const found: BundleContents = { certificates: [], keys: [] };
  for (const file of files) {
    const refusal = await readFile(Buffer.from(file), options.passphrase, found);
    if (refusal) return refusal;
  }
  if (found.certificates.length === 0) return refuseCertificate("none");
  if (found.keys.length === 0) return refuseCertificate("no-key");
  for (const key of found.keys) {
    if (key.asymmetricKeyType === options.skips) continue;
    const leaf = found.certificates.find((certificate) => certificate.checkPrivateKey(key));
    if (leaf)
      return validateLeaf(leaf, key, options) ?? buildChain(leaf, key, found.certificates, options.now);
  }
  const [first] = found.certificates;
  return refuseCertificate("other-key", { name: commonNameOf(first?.subject) });
}

function validateLeaf(
  leaf: X509Certificate,
  key: KeyObject,
  { names, now }: BundleOptions,
): Refusal | undefined {
  const name = commonNameOf(leaf.subject);
  const altNames = altNamesOf(leaf);
  if (leaf.ca) return refuseCertificate("authority", { name });
  if (leaf.keyUsage !== undefined && !leaf.keyUsage.includes(serverAuth))
    return refuseCertificate("no-server", { name });
  if (altNames.length === 0) return refuseCertificate("no-names", { name });
  if (key.asymmetricKeyType === "rsa" && (key.asymmetricKeyDetails?.modulusLength ?? 0) < minRsaBits)
    return refuseCertificate("weak", { name });
  if (key.asymmetricKeyType !== "rsa" && key.asymmetricKeyType !== "ec")
    return refuseCertificate("kind-of-key", { name });
  if (leaf.validToDate.getTime() <= now)
    return refuseCertificate("ended", { name, day: leaf.validToDate.getTime() });
  if (leaf.validFromDate.getTime() > now + clockSkewMs)
    return refuseCertificate("not-begun", { name, day: leaf.validFromDate.getTime() });
  if (names.length > 0 && !names.some((boxName) => coversHost(altNames, boxName)))
    return refuseCertificate("other-names", { names: altNames.join(", "), own: names.join(", ") });
  return undefined;
}

/**
 * Builds the chain from the leaf upwards, following issuers for as long as they are among the uploaded
 * certificates. Refuses an expired issuer.
 */
function buildChain(
  leaf: X509Certificate,
  key: KeyObject,
  all: readonly X509Certificate[],
  now: number,
): CertificateBundle | Refusal {
  const chain = [leaf];
  for (let last = leaf; !isSelfSigned(last);) {
    const issuer = all.find(
      (certificate) =>
        certificate.ca &&
        !chain.includes(certificate) &&
        last.checkIssued(certificate) &&
        last.verify(certificate.publicKey),
    );
    if (!issuer) break;
    if (issuer.validToDate.getTime() <= now)
      return refuseCertificate("chain-ended", {
        name: commonNameOf(issuer.subject),
        day: issuer.validToDate.getTime(),
      });
    chain.push(issuer);
    last = issuer;
  }
  return createCertificateBundle(String(key.export({ format: "pem", type: "pkcs8" })), chain);
}

async function readFile(
  file: Buffer,
  passphrase: string,
  found: BundleContents,
): Promise<Refusal | undefined> {
  const text = file.toString("latin1");
  const blocks = splitPemBlocks(text);
  if (blocks.length === 0) return readBinary(file, passphrase, found);
  for (const block of blocks) {
    if (block.kind === "PKCS7") return refuseCertificate("pkcs7");
    const refusal =
      block.kind === "CERTIFICATE"
        ? addCertificate(block.text, found)
        : block.kind.endsWith("PRIVATE KEY")
          ? addKey(block.text, passphrase, found)
          : undefined; // other blocks, such as curve parameters or requests, are ignored
    if (refusal) return refusal;
  }
  return undefined;
}

function addCertificate(text: string | Buffer, { certificates }: BundleContents): Refusal | undefined {
  try {
    const certificate = new X509Certificate(text);
    if (!certificates.some(({ fingerprint256 }) => fingerprint256 === certificate.fingerprint256))
      certificates.push(certificate);
    return undefined;
  } catch {
    return refuseCertificate("damaged");
  }
}

function addKey(text: string, passphrase: string, { keys }: BundleContents): Refusal | undefined {
  try {
    keys.push(createPrivateKey({ key: text, passphrase }));
    return undefined;
  } catch {
    const isLocked = /ENCRYPTED/.test(text);
    return refuseCertificate(isLocked ? (passphrase === "" ? "locked" : "passphrase") : "damaged-key");
  }
}

async function readBinary(
  file: Buffer,
  passphrase: string,
  found: BundleContents,
): Promise<Refusal | undefined> {
  if (file[0] !== 0x30) return refuseCertificate("unknown");
  if (addCertificate(file, found) === undefined) return undefined;
  for (const type of ["pkcs8", "sec1", "pkcs1"] as const) {
    try {
      found.keys.push(createPrivateKey({ key: file, format: "der", type, passphrase }));
      return undefined;
    } catch {
      // try the next key format
    }
  }
  const { readPfx } = await import("./pfx.ts");
  const pfx = readPfx(file, passphrase);
  if (typeof pfx === "string") return refuseCertificate(pfx);
  for (const der of pfx.certificates) {
    const refusal = addCertificate(der, found);
    if (refusal) return refusal;
  }
  for (const key of pfx.keys) found.keys.push(createPrivateKey({ key, format: "der", type: "pkcs8" }));
  return undefined;
}
