// The printer's self-signed certificates, and its check of a client's password.
import { createHash, generateKeyPairSync } from "node:crypto";
import { createSecureContext, type SecureContext } from "node:tls";
import forge from "node-forge";
import { printerLogin } from "./habits.ts";
import type { Head } from "./http-reader.ts";

/** Keys are slow to make, so all printers of a process go through the same series. */
const series = new Map<number, { readonly key: string; readonly cert: string }>();

function makeCertificate(serial: number): { key: string; cert: string } {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const key = String(privateKey.export({ type: "pkcs1", format: "pem" }));
  const signer = forge.pki.privateKeyFromPem(key);
  const certificate = forge.pki.createCertificate();
  const name = [{ name: "commonName", value: "laser.local" }];
  certificate.publicKey = forge.pki.setRsaPublicKey(signer.n, signer.e);
  certificate.serialNumber = `01${serial.toString(16).padStart(4, "0")}`;
  certificate.validity = { notBefore: new Date(Date.UTC(2020, 0)), notAfter: new Date(Date.UTC(2049, 0)) };
  certificate.setSubject(name);
  certificate.setIssuer(name);
  const { md: digests } = forge;
  certificate.sign(signer, digests.sha256.create());
  return { key, cert: forge.pki.certificateToPem(certificate) };
}

export function createTlsContext(serial: number, isOnlyTls1: boolean): SecureContext {
  if (!series.has(serial)) series.set(serial, makeCertificate(serial));
  const old = { minVersion: "TLSv1", maxVersion: "TLSv1", ciphers: "DEFAULT@SECLEVEL=0" } as const;
  return createSecureContext({ ...series.get(serial), ...(isOnlyTls1 && old) });
}

const [realm, nonce] = ["Laser", "5f1c9a7e03b24d68"];

export const challenges = {
  basic: `Basic realm="${realm}"`,
  digest: `Digest realm="${realm}", nonce="${nonce}", qop="auth", algorithm=MD5`,
} as const;

/** Checks a request's Authorization header, by RFC 7617 or RFC 7616. */
export function hasPassword(scheme: keyof typeof challenges, { method, headers }: Head): boolean {
  const { user, password } = printerLogin;
  const given = headers["authorization"] ?? "";
  if (scheme === "basic") return given === `Basic ${btoa(`${user}:${password}`)}`;
  const field = (name: string): string => new RegExp(`\\b${name}="?([^",]*)`).exec(given)?.[1] ?? "";
  const md5 = (...parts: string[]): string => createHash("md5").update(parts.join(":")).digest("hex");
  const counted = field("qop") === "" ? [] : [field("nc"), field("cnonce"), field("qop")];
  return field("response") === md5(md5(user, realm, password), nonce, ...counted, md5(method, field("uri")));
}
