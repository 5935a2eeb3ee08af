// Time-based one-time passwords (TOTP, RFC 6238) for authenticator apps: six digits that change every 30
// seconds.
import { createHmac, timingSafeEqual } from "node:crypto";

const periodMs = 30_000;
const digits = 6;
/** The base32 alphabet of RFC 4648. */
const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/** Number of the period of 30 seconds that a time falls in, counted from 1970. */
export const totpPeriodAt = (now: number): number => Math.floor(now / periodMs);

/** Code of a secret in one period: HMAC-SHA-1, truncated as in RFC 4226. */
export function totpCodeAt(secret: Uint8Array, period: number): string {
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(period));
  const hash = createHmac("sha1", secret).update(counter).digest();
  const offset = (hash.at(-1) ?? 0) & 15;
  return String((hash.readUInt32BE(offset) & 0x7fffffff) % 10 ** digits).padStart(digits, "0");
}

/**
 * Returns the 30-second period for which a one-time code is valid. Checks the current period and the ones
 * just before and after it, to allow for clock skew.
 */
export function findTotpPeriod(secret: Uint8Array, code: string, now: number): number | undefined {
  if (!/^\d{6}$/.test(code)) return undefined;
  const current = totpPeriodAt(now);
  return [current, current - 1, current + 1].find((period) =>
    timingSafeEqual(Buffer.from(totpCodeAt(secret, period)), Buffer.from(code)),
  );
}

/** Writes bytes in base 32 without padding, as authenticator apps take a secret. */
export function toBase32(bytes: Uint8Array): string {
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  return (bits.match(/.{1,5}/g) ?? [])
    .map((five) => alphabet[Number.parseInt(five.padEnd(5, "0"), 2)])
    .join("");
}

/** Decodes base32. Returns undefined if the text is invalid. */
export function fromBase32(text: string): Uint8Array | undefined {
  if (!/^[A-Z2-7]+$/.test(text)) return undefined;
  const bits = [...text].map((letter) => alphabet.indexOf(letter).toString(2).padStart(5, "0")).join("");
  return Uint8Array.from(bits.match(/.{8}/g) ?? [], (byte) => Number.parseInt(byte, 2));
}

/** Builds the otpauth URI that an authenticator app reads from a QR code. */
export function buildOtpauthUri(secret: string, login: string, box: string): string {
  const label = encodeURIComponent(`${box}:${login}`);
  return `otpauth://totp/${label}?${new URLSearchParams({ secret, issuer: box }).toString().replaceAll("+", "%20")}`;
}
