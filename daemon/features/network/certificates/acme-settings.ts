// Checks the settings of an ACME order before it is placed.
import { X509Certificate } from "node:crypto";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { NetworkContext } from "../service.ts";
import type { AcmeSettings } from "./acme.ts";
import { isDnsName } from "./host-names.ts";

/** Validates ACME settings here, because the schema's own errors would not say what is wrong. */
export function validateAcmeSettings(
  { certificates }: NetworkContext,
  { directory, email, names, keyId, hmac, root }: AcmeSettings,
): Refusal | undefined {
  const refuseField = (field: string, facts: Record<string, string> = {}): Refusal =>
    badInput(`acme-${field}`, `acme-${field}`, { ...facts });
  if (URL.parse(directory)?.protocol !== "https:") return refuseField("directory");
  if (!/^[^\s@,]+@[^\s@,]+\.[^\s@,]+$/.test(email)) return refuseField("email");
  const wrong = names.find((name) => !isDnsName(name));
  if (wrong !== undefined) return refuseField("names", { name: wrong });
  const before = certificates.state().acme;
  const isKnown = before?.directory === directory && before.keyId === keyId;
  if (keyId !== undefined && hmac === undefined && !isKnown) return refuseField("hmac");
  if (hmac !== undefined && (keyId === undefined || !/^[\w+/-]{8,}={0,2}$/.test(hmac)))
    return refuseField(keyId === undefined ? "key" : "hmac");
  return root === undefined || isCertificate(root) ? undefined : refuseField("root");
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).ca;
  } catch {
    return false;
  }
}
