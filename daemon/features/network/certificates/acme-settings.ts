// Checks the settings of an ACME order before it is placed.
import { X509Certificate } from "node:crypto";
import type { AcmeSettings } from "./acme.ts";
import { isDnsName } from "./names.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { NetworkContext } from "../service.ts";

/** Refusals for values that a schema rejects without a sentence of its own. */
export function unfit(
  { certificates }: NetworkContext,
  { directory, email, names, keyId, hmac, root }: AcmeSettings,
): Refusal | undefined {
  const no = (field: string, facts: Record<string, string> = {}): Refusal =>
    refuse("bad-input", { field: `acme-${field}`, detail: `acme-${field}`, ...facts });
  if (URL.parse(directory)?.protocol !== "https:") return no("directory");
  if (!/^[^\s@,]+@[^\s@,]+\.[^\s@,]+$/.test(email)) return no("email");
  const wrong = names.find((name) => !isDnsName(name));
  if (wrong !== undefined) return no("names", { name: wrong });
  const before = certificates.state().acme;
  const isKnown = before?.directory === directory && before.keyId === keyId;
  if (keyId !== undefined && hmac === undefined && !isKnown) return no("hmac");
  if (hmac !== undefined && (keyId === undefined || !/^[\w+/-]{8,}={0,2}$/.test(hmac)))
    return no(keyId === undefined ? "key" : "hmac");
  return root === undefined || isCertificate(root) ? undefined : no("root");
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).ca;
  } catch {
    return false;
  }
}
