// The only place that draws random numbers.
import { randomBytes, randomFillSync } from "node:crypto";

export interface Random {
  bytes(length: number): Uint8Array;
}

/**
 * Pool of random bytes fetched in advance. Each request to the system for random bytes costs 10 µs regardless
 * of size, and a print job would need three such requests.
 */
const pool = new Uint8Array(4096);
let used = pool.length;

export const systemRandom: Random = {
  bytes(length) {
    if (length > pool.length / 16) return randomBytes(length);
    if (used + length > pool.length) {
      randomFillSync(pool);
      used = 0;
    }
    const drawn = pool.slice(used, used + length);
    // Wipe the used bytes from the pool, since they may become keys.
    pool.fill(0, used, used + length);
    used += length;
    return drawn;
  },
};

/** Makes a UUID of version 7 (RFC 9562 §5.7): 48 bits of ms since 1970, then random. */
export function uuidv7(now: number, random: Random): string {
  const bytes = Buffer.from(random.bytes(16));
  let rest = now;
  for (let i = 5; i >= 0; i--) {
    bytes[i] = rest % 256;
    rest = Math.floor(rest / 256);
  }
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x70;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = bytes.toString("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

/** Draws a 128-bit salt, for hashes that must resist guessing. */
export const newSalt = (random: Random): string => Buffer.from(random.bytes(16)).toString("base64url");

/** Omits characters that are easily confused: 0 and O; 1, I and L; 2 and Z; 5 and S; 8 and B. */
const readableLetters = "ACDEFGHJKMNPQRTUVWXY34679";

/** Draws a code for people to copy by hand. */
export function drawReadableCode(random: Random, length: number): string {
  let code = "";
  // Discard bytes of 250 and above to avoid modulo bias.
  while (code.length < length) {
    const byte = random.bytes(1)[0] ?? 255;
    if (byte < 250) code += readableLetters[byte % readableLetters.length];
  }
  return code;
}
