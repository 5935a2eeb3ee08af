// Verifies the HMAC signatures of payment notifications in constant time.
import { createHmac } from "node:crypto";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";

/** Says whether `signature` is the hex HMAC-SHA256 of `text`. Always false for an empty key. */
export function isValidHmac(text: string, key: string, signature: string): boolean {
  if (key === "") return false;
  return isSameSecret(createHmac("sha256", key).update(text).digest("hex"), signature.toLowerCase());
}
