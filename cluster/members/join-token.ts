// A join token: one line, for people to copy, with a cluster's addresses, its fingerprint, and a secret that
// admits one box.
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";

export interface Token {
  /** `host:port` of the voters. */
  readonly addresses: readonly string[];
  /** SHA-256 of the authority's certificate, in hex. */
  readonly pin: string;
  readonly secret: string;
  /**
   * Expiry time by the issuer's clock, ms since 1970. Informational only: the cluster decides whether the
   * token is still valid.
   */
  readonly until: number;
}

const tokenPrefix = "quoin1";
/** 128 bits. */
export const secretBytes = 16;

/** Encodes a join token as one line, with a checksum against mistakes in copying. */
export function encodeJoinToken({ addresses, pin, secret, until }: Token): string {
  const body = Buffer.from(JSON.stringify([addresses, pin, secret, until])).toString("base64url");
  return `${tokenPrefix}.${body}.${checksumOf(body)}`;
}

/** Decodes a join token. Returns undefined if the text is altered, truncated or not a token. */
export function decodeJoinToken(text: string): Token | undefined {
  const [start, body = "", sum, ...extraParts] = text.trim().split(".");
  if (start !== tokenPrefix || sum !== checksumOf(body) || extraParts.length > 0) return undefined;
  try {
    const [addresses, pin, secret, until] = JSON.parse(Buffer.from(body, "base64url").toString()) as [
      string[],
      string,
      string,
      number,
    ];
    const hasAddresses =
      Array.isArray(addresses) &&
      addresses.length > 0 &&
      addresses.every((address) => typeof address === "string");
    return hasAddresses &&
      /^[0-9a-f]{64}$/.test(pin) &&
      typeof secret === "string" &&
      Number.isSafeInteger(until)
      ? { addresses, pin, secret, until }
      : undefined;
  } catch {
    return undefined;
  }
}

/** Hashes a token's secret; the state stores only this hash. */
export const hashJoinSecret = (secret: string): string =>
  createHash("sha256").update(`quoin join ${secret}`).digest("base64url");

const checksumOf = (body: string): string => crc32(body).toString(36);
