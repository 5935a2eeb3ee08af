// Authority that signs a backup: the cluster's, which all voters have, or the box's own.
import { createHash, sign, verify, X509Certificate } from "node:crypto";
import { readCa } from "../../boxes/identity-files.ts";
import { CertificateFiles, ownAuthority, type ServerCertificateParts } from "../network/index.ts";

export interface Authority {
  /** PEM, as `certificate`. */
  readonly key: string;
  readonly certificate: string;
}

/** Authority of a running box: made here if nothing needed one before. */
export async function authorityOf(data: string, making: ServerCertificateParts): Promise<Authority> {
  const ofCluster = await readCa(data);
  if (ofCluster) return ofCluster;
  const { key, chain } = await ownAuthority(new CertificateFiles(data), making);
  return { key, certificate: chain };
}

/** Fingerprint of the authority that a data directory knows; undefined: none. */
export async function knownAuthority(data: string): Promise<string | undefined> {
  const certificate =
    (await readCa(data))?.certificate ??
    (await new CertificateFiles(data).bundle("authority").catch(() => undefined))?.chain;
  return certificate === undefined ? undefined : fingerprintOf(certificate);
}

/** SHA-256 of a certificate, as browsers show it. */
export const fingerprintOf = (certificate: string): string => new X509Certificate(certificate).fingerprint256;

/** Signs the hash of all that was written to a backup. */
export const signatureOf = (sha256: string, { key }: Authority): string =>
  sign("sha256", told(sha256), key).toString("base64");

/** Says whether the key of this certificate made the signature over a backup's hash. */
export const isSigned = (sha256: string, signature: string, certificate: string): boolean =>
  verify(
    "sha256",
    told(sha256),
    new X509Certificate(certificate).publicKey,
    Buffer.from(signature, "base64"),
  );

/** Nothing else that it signs reads alike. */
const told = (sha256: string): Buffer => createHash("sha256").update(`quoin backup ${sha256}`).digest();
