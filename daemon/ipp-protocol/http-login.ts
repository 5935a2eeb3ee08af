// Answers a printer's demand for a password, by HTTP's Basic (RFC 7617) or Digest (RFC 7616). Nothing is sent
// before the printer has asked.
import { createHash } from "node:crypto";

export interface Credentials {
  readonly user: string;
  readonly password: string;
}

const digestHashes: Readonly<Record<string, string>> = {
  MD5: "md5",
  "SHA-256": "sha256",
  "SHA-512-256": "sha512-256",
};

type Challenge = "basic" | ReadonlyMap<string, string>;

const quote = (text: string): string => `"${text.replaceAll(/["\\]/g, "\\$&")}"`;

/** Picks from a `WWW-Authenticate` header the first Digest challenge that can be answered, or else Basic. */
function chooseChallenge(header: string): Challenge | undefined {
  const offers: { readonly scheme: string; readonly fields: Map<string, string> }[] = [];
  for (const [, name = "", quoted, bare] of header.matchAll(
    /([\w-]+)(?:\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s,]*)))?/g,
  )) {
    const value = quoted?.replaceAll(/\\(.)/g, "$1") ?? bare;
    if (value === undefined) offers.push({ scheme: name.toLowerCase(), fields: new Map() });
    else offers.at(-1)?.fields.set(name.toLowerCase(), value);
  }
  const digest = offers.find(({ scheme, fields }) => scheme === "digest" && hashOf(fields) !== undefined);
  return digest?.fields ?? (offers.some(({ scheme }) => scheme === "basic") ? "basic" : undefined);
}

const hashOf = (fields: ReadonlyMap<string, string>): string | undefined =>
  digestHashes[fields.get("algorithm")?.toUpperCase() ?? "MD5"];

/** One printer's password, and the printer's last challenge. */
export class HttpLogin {
  readonly #credentials: Credentials;
  #challenge: Challenge | undefined;
  #wasAskedEncrypted = false;
  #uses = 0;

  constructor(credentials: Credentials) {
    this.#credentials = credentials;
  }

  /** Notes a challenge. Returns false if it is of a kind that cannot be answered, such as Kerberos. */
  noteChallenge(header: string, isEncrypted = false): boolean {
    this.#wasAskedEncrypted = isEncrypted;
    this.#challenge = chooseChallenge(header);
    this.#uses = 0;
    return this.#challenge !== undefined;
  }

  /** Returns the `Authorization` header for a POST, or undefined if the printer has not asked on such a line. */
  authorize(path: string, isEncrypted = false): string | undefined {
    if (this.#wasAskedEncrypted && !isEncrypted) return undefined;
    const { user, password } = this.#credentials;
    if (this.#challenge === "basic") return `Basic ${Buffer.from(`${user}:${password}`).toString("base64")}`;
    return this.#challenge && this.#answerDigest(this.#challenge, path);
  }

  #answerDigest(challenge: ReadonlyMap<string, string>, path: string): string {
    const { user, password } = this.#credentials;
    const hash = (...parts: readonly string[]): string =>
      createHash(hashOf(challenge) ?? "md5")
        .update(parts.join(":"))
        .digest("hex");
    const { realm = "", nonce = "", qop, opaque, algorithm } = Object.fromEntries(challenge);
    this.#uses += 1;
    const count = this.#uses.toString(16).padStart(8, "0");
    // The printer must not be able to foresee this value, which holds because it depends on the password.
    const ownNonce = hash(password, nonce, count).slice(0, 16);
    const counted = qop === undefined ? [] : [count, ownNonce, "auth"];
    const response = hash(hash(user, realm, password), nonce, ...counted, hash("POST", path));
    return `Digest ${[
      `username=${quote(Buffer.from(user).toString("latin1"))}`,
      `realm=${quote(realm)}`,
      `nonce=${quote(nonce)}`,
      `uri=${quote(path)}`,
      `response="${response}"`,
      ...(algorithm === undefined ? [] : [`algorithm=${algorithm}`]),
      ...(opaque === undefined ? [] : [`opaque=${quote(opaque)}`]),
      ...(qop === undefined ? [] : ["qop=auth", `nc=${count}`, `cnonce="${ownNonce}"`]),
    ].join(", ")}`;
  }
}
