// Verifies the HMAC signatures of payment notifications in constant time.
import { createHmac, timingSafeEqual } from "node:crypto";

/** Says whether `signature` is the hex HMAC-SHA256 of `text`. Always false for an empty key. */
export function isValidHmac(text: string, key: string, signature: string): boolean {
  if (key === "") return false;
  const expected = createHmac("sha256", key).update(text).digest();
  const actual = /^[\da-f]{64}$/i.test(signature) ? Buffer.from(signature, "hex") : Buffer.alloc(0);
  return actual.length === expected.length && timingSafeEqual(expected, actual);
}
