// The key with which the boxes sign SAML requests and decrypt answers. It is in the replicated state, so every box
// of a cluster has the same.
import { KeyObject, webcrypto } from "node:crypto";
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { SamlKey } from "#domain/access/identity-provider.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { type Clock, dateOf } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";

interface KeyParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "encrypt">;
  readonly clock: Clock;
}

/** Federations ask for 3,072 bits in new keys. */
const algorithm = {
  name: "RSASSA-PKCS1-v1_5",
  hash: "SHA-256",
  modulusLength: 3072,
  publicExponent: new Uint8Array([1, 0, 1]),
};
/** Providers trust the key because it is in the metadata. The certificate only carries it, and must not run out. */
const validityMs = 20 * 365 * dayMs;

/** The key that is being made for each set of secrets, so that many requests at once cost one key. */
const pendingKeys = new WeakMap<KeyParts["secrets"], Promise<SamlKey>>();

/** Makes the key if there is none. */
export async function ensureSamlKey(parts: KeyParts, by: Actor): Promise<Refusal | undefined> {
  const { accounting, secrets } = parts;
  if (accounting.query({ name: "saml-key" })) return undefined;
  const pending = pendingKeys.get(secrets) ?? makeSamlKey(parts);
  pendingKeys.set(secrets, pending);
  const stored = await accounting.execute({ name: "set-saml-key", by, key: await pending });
  if (isRefusal(stored)) return stored;
  pendingKeys.delete(secrets);
  return undefined;
}

async function makeSamlKey({ secrets, clock }: KeyParts): Promise<SamlKey> {
  await import("reflect-metadata");
  const { X509CertificateGenerator } = await import("@peculiar/x509");
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await X509CertificateGenerator.createSelfSigned({
    name: "CN=Quoin",
    keys,
    signingAlgorithm: algorithm,
    notBefore: dateOf(clock.now() - dayMs),
    notAfter: dateOf(clock.now() + validityMs),
  });
  const key = KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" }).toString();
  return { key: secrets.encrypt(key), certificate: certificate.toString("pem") };
}
