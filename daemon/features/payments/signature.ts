// HMACs of notifications, compared in constant time.
import { createHmac, timingSafeEqual } from "node:crypto";

/** Says whether `given` is the HMAC-SHA256 of `text` in hexadecimal. An empty key signs nothing. */
export function isSigned(text: string, key: string, given: string): boolean {
  if (key === "") return false;
  const wanted = createHmac("sha256", key).update(text).digest();
  const got = /^[\da-f]{64}$/i.test(given) ? Buffer.from(given, "hex") : Buffer.alloc(0);
  return got.length === wanted.length && timingSafeEqual(wanted, got);
}
