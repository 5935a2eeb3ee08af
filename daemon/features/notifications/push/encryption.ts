// Web Push cryptography: encrypts a message for one browser (RFC 8291) and signs requests to its push service
// (VAPID, RFC 8292).
import { createCipheriv, createECDH, createPrivateKey, hkdfSync, sign } from "node:crypto";
import type { PushAddress } from "#domain/reports/push-address.ts";

const curve = "prime256v1";
const recordBytes = 4096;
const tokenValiditySeconds = 12 * 60 * 60;

const bytesOf = (text: string): Buffer => Buffer.from(text, "base64url");

/** Encrypts a push message. `secret` is a private key used for this message only, and `salt` is 16 bytes. */
export function encryptPushMessage(
  text: string,
  { key, auth }: PushAddress,
  { secret, salt }: { readonly secret: Uint8Array; readonly salt: Uint8Array },
): Buffer {
  const own = createECDH(curve);
  own.setPrivateKey(secret);
  const browserKey = bytesOf(key);
  const senderKey = own.getPublicKey();
  const deriveKey = (
    from: Uint8Array,
    saltedBy: Uint8Array,
    info: Uint8Array | string,
    length: number,
  ): Buffer => Buffer.from(hkdfSync("sha256", from, saltedBy, info, length));
  const shared = deriveKey(
    own.computeSecret(browserKey),
    bytesOf(auth),
    Buffer.concat([Buffer.from("WebPush: info\0"), browserKey, senderKey]),
    32,
  );
  const cipher = createCipheriv(
    "aes-128-gcm",
    deriveKey(shared, salt, "Content-Encoding: aes128gcm\0", 16),
    deriveKey(shared, salt, "Content-Encoding: nonce\0", 12),
  );
  const size = Buffer.alloc(5);
  size.writeUInt32BE(recordBytes);
  size.writeUInt8(senderKey.length, 4);
  // The padding delimiter 2 marks the last record.
  return Buffer.concat([
    salt,
    size,
    senderKey,
    cipher.update(text),
    cipher.update(Buffer.from([2])),
    cipher.final(),
    cipher.getAuthTag(),
  ]);
}

/**
 * The VAPID key that identifies this site's boxes to push services. It is derived from a secret that they
 * share.
 */
export class PushKey {
  readonly public: string;
  readonly #private: ReturnType<typeof createPrivateKey>;

  /** `secret` is the 32-byte private key. */
  constructor(secret: Uint8Array) {
    const own = createECDH(curve);
    own.setPrivateKey(secret);
    const point = own.getPublicKey();
    const part = (from: number): string => point.subarray(from, from + 32).toString("base64url");
    this.public = point.toString("base64url");
    const jwk = {
      kty: "EC",
      crv: "P-256",
      d: Buffer.from(secret).toString("base64url"),
      x: part(1),
      y: part(33),
    };
    this.#private = createPrivateKey({ key: jwk, format: "jwk" });
  }

  /**
   * Builds the Authorization header. `contact` is a `mailto:` or `https:` URL for the push service's operator, and `now`
   * is in ms since 1970.
   */
  authorization(endpoint: string, contact: string, now: number): string {
    const encode = (part: object): string => Buffer.from(JSON.stringify(part)).toString("base64url");
    const claims = {
      aud: new URL(endpoint).origin,
      exp: Math.floor(now / 1000) + tokenValiditySeconds,
      sub: contact,
    };
    const signed = `${encode({ typ: "JWT", alg: "ES256" })}.${encode(claims)}`;
    const signature = sign("sha256", Buffer.from(signed), { key: this.#private, dsaEncoding: "ieee-p1363" });
    return `vapid t=${signed}.${signature.toString("base64url")}, k=${this.public}`;
  }
}
