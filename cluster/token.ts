// A join token: the addresses of a cluster, its fingerprint, and the secret that lets one box in. One line that people copy.
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";

export interface Token {
  /** `host:port` of the voters. */
  readonly addresses: readonly string[];
  /** SHA-256 of the authority's certificate, in hex. */
  readonly pin: string;
  readonly secret: string;
  /** ms since 1970, as its maker's clock had it: the cluster decides, this is for the person who reads it. */
  readonly until: number;
}

const mark = "quoin1";
/** 128 bits. */
export const secretBytes = 16;

/** Encodes a join token as one line, with a checksum against mistakes in copying. */
export function writeToken({ addresses, pin, secret, until }: Token): string {
  const body = Buffer.from(JSON.stringify([addresses, pin, secret, until])).toString("base64url");
  return `${mark}.${body}.${sumOf(body)}`;
}

/** Decodes a join token; undefined: it was altered, cut or is none. */
export function readToken(text: string): Token | undefined {
  const [start, body = "", sum, ...more] = text.trim().split(".");
  if (start !== mark || sum !== sumOf(body) || more.length > 0) return undefined;
  try {
    const [addresses, pin, secret, until] = JSON.parse(Buffer.from(body, "base64url").toString()) as [
      string[],
      string,
      string,
      number,
    ];
    const good =
      Array.isArray(addresses) && addresses.length > 0 && addresses.every((one) => typeof one === "string");
    return good && /^[0-9a-f]{64}$/.test(pin) && typeof secret === "string" && Number.isSafeInteger(until)
      ? { addresses, pin, secret, until }
      : undefined;
  } catch {
    return undefined;
  }
}

/** Hash of the secret, as the state keeps it. */
export const hashOf = (secret: string): string =>
  createHash("sha256").update(`quoin join ${secret}`).digest("base64url");

const sumOf = (body: string): string => crc32(body).toString(36);
