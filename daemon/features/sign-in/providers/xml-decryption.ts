// Decrypts an element by XML Encryption 1.1: AES in GCM or CBC mode, under a key that is wrapped with RSA-OAEP.
import { constants, createDecipheriv, hash, privateDecrypt, timingSafeEqual } from "node:crypto";
import { childNamed, elementsNamed, readXml, type XmlElement } from "#runtime/formats/xml.ts";
import { SignInRejected } from "./protocol.ts";

interface Cipher {
  readonly bits: 128 | 192 | 256;
  readonly mode: "gcm" | "cbc";
}

interface WrappedKey {
  readonly bytes: Buffer;
  readonly digest: string;
  readonly maskDigest: string;
  readonly label: Buffer;
}

const xmlenc = "http://www.w3.org/2001/04/xmlenc#";
const xmlenc11 = "http://www.w3.org/2009/xmlenc11#";
const xmldsig = "http://www.w3.org/2000/09/xmldsig#";

const ciphers = new Map(
  ([128, 192, 256] as const).flatMap((bits): [string, Cipher][] => [
    [`${xmlenc11}aes${bits}-gcm`, { bits, mode: "gcm" }],
    [`${xmlenc}aes${bits}-cbc`, { bits, mode: "cbc" }],
  ]),
);
const keyTransports = new Map([
  [`${xmlenc}rsa-oaep-mgf1p`, { namesMask: false }],
  [`${xmlenc11}rsa-oaep`, { namesMask: true }],
]);
const digests = new Map<string, { readonly digest: string; readonly maskDigest?: string }>([
  [`${xmldsig}sha1`, { digest: "sha1" }],
  [`${xmlenc}sha256`, { digest: "sha256" }],
  [`${xmlenc}sha384`, { digest: "sha384" }],
  ["http://www.w3.org/2001/04/xmldsig-more#sha384", { digest: "sha384" }],
  [`${xmlenc}sha512`, { digest: "sha512" }],
  // No standard has these two names. The package xml-encryption writes them, and masks with the same digest.
  [`${xmldsig}sha256`, { digest: "sha256", maskDigest: "sha256" }],
  [`${xmldsig}sha512`, { digest: "sha512", maskDigest: "sha512" }],
]);
const maskDigests = new Map(
  ["sha1", "sha224", "sha256", "sha384", "sha512"].map((digest) => [`${xmlenc11}mgf1${digest}`, digest]),
);

/** A provider may wrap the key for several certificates. Each costs an RSA operation, which anybody can ask for. */
const maxWrappedKeys = 4;
const blockBytes = 16;
const gcmNonceBytes = 12;
const gcmTagBytes = 16;

/**
 * Returns the text in an `EncryptedAssertion` or an `EncryptedID`, or throws `SignInRejected`. The wrapped key may
 * stand inside the data or beside it, so no reference has to be followed. `privateKey` is PEM.
 */
export function decryptXml(xml: string, privateKey: string | Buffer): string {
  const wrapper = readXml(xml);
  const data = wrapper && childNamed(wrapper, "EncryptedData");
  const keys = wrapper ? [...elementsNamed(wrapper, "EncryptedKey")] : [];
  if (!data || keys.length === 0 || keys.length > maxWrappedKeys)
    throw new SignInRejected(`the answer lacks its data, or has ${keys.length} encrypted keys`, "other-key");
  const cipher = chooseAlgorithm(ciphers, childNamed(data, "EncryptionMethod"));
  for (const wrapped of keys.map(readWrappedKey))
    try {
      return decryptData(
        cipher,
        unwrapKey(wrapped, privateKey, cipher.bits / 8),
        cipherValueOf(data),
      ).toString();
    } catch {
      // All failures end in the same error, because their differences would help to guess the content.
    }
  throw new SignInRejected("the answer cannot be decrypted with the boxes' key", "other-key");
}

function chooseAlgorithm<T>(known: ReadonlyMap<string, T>, method: XmlElement | undefined): T {
  const name = method?.attributes["Algorithm"] ?? "";
  const found = known.get(name);
  if (found !== undefined) return found;
  // How a box fails on RSA 1.5's padding could reveal what its key encrypts or signs (Bleichenbacher's attack).
  throw /#(rsa-1_5|tripledes-cbc)$/.test(name)
    ? new SignInRejected("the answer is encrypted with RSA 1.5 or Triple DES", "weak-encryption")
    : new SignInRejected(`the answer names the unknown algorithm "${name.slice(0, 100)}"`, "other-key");
}

function cipherValueOf(element: XmlElement): Buffer {
  const data = childNamed(element, "CipherData");
  return Buffer.from((data && childNamed(data, "CipherValue")?.text) ?? "", "base64");
}

/** Both digests are SHA-1 unless the key names another (XML Encryption 1.1 §5.5.2). */
function readWrappedKey(key: XmlElement): WrappedKey {
  const method = childNamed(key, "EncryptionMethod");
  const { namesMask } = chooseAlgorithm(keyTransports, method);
  const [digestMethod, mask, label] = ["DigestMethod", "MGF", "OAEPparams"].map(
    (name) => method && childNamed(method, name),
  );
  const named = digestMethod && chooseAlgorithm(digests, digestMethod);
  return {
    bytes: cipherValueOf(key),
    digest: named?.digest ?? "sha1",
    maskDigest: namesMask && mask ? chooseAlgorithm(maskDigests, mask) : (named?.maskDigest ?? "sha1"),
    label: Buffer.from(label?.text ?? "", "base64"),
  };
}

/**
 * Decodes RSA-OAEP (RFC 8017 §7.1.2), which Node does only where both digests are the same. The key's length is
 * known, so one comparison in constant time checks all the padding, and no branch tells its faults apart (Manger's
 * attack).
 */
function unwrapKey(
  { bytes, digest, maskDigest, label }: WrappedKey,
  privateKey: string | Buffer,
  keyBytes: number,
): Uint8Array {
  const encoded = privateDecrypt({ key: privateKey, padding: constants.RSA_NO_PADDING }, bytes);
  const labelHash = hash(digest, label, "buffer");
  const maskedBlock = encoded.subarray(1 + labelHash.length);
  const seed = unmask(encoded.subarray(1, 1 + labelHash.length), maskedBlock, maskDigest);
  const block = unmask(maskedBlock, seed, maskDigest);
  const padding = Buffer.concat([encoded.subarray(0, 1), block.subarray(0, -keyBytes)]);
  const zeros = Buffer.alloc(padding.length - labelHash.length - 2);
  if (!timingSafeEqual(padding, Buffer.concat([Buffer.of(0), labelHash, zeros, Buffer.of(1)])))
    throw new Error("the key's padding is wrong");
  return block.subarray(-keyBytes);
}

/** Removes the mask that MGF1 makes of a seed (RFC 8017 §B.2.1). No RSA key needs more than 255 rounds. */
function unmask(masked: Uint8Array, seed: Uint8Array, digest: string): Uint8Array {
  let mask = Buffer.alloc(0);
  for (let round = 0; mask.length < masked.length; round++)
    mask = Buffer.concat([mask, hash(digest, Buffer.concat([seed, Buffer.of(0, 0, 0, round)]), "buffer")]);
  return masked.map((byte, at) => byte ^ mask.readUInt8(at));
}

function decryptData({ bits, mode }: Cipher, key: Uint8Array, data: Buffer): Buffer {
  if (mode === "gcm") {
    const gcm = createDecipheriv(`aes-${bits}-gcm` as const, key, data.subarray(0, gcmNonceBytes), {
      authTagLength: gcmTagBytes,
    });
    gcm.setAuthTag(data.subarray(-gcmTagBytes));
    return Buffer.concat([gcm.update(data.subarray(gcmNonceBytes, -gcmTagBytes)), gcm.final()]);
  }
  // Only the last byte of the padding counts. Java fills the others at random, which OpenSSL would refuse.
  const cbc = createDecipheriv(`aes-${bits}-cbc`, key, data.subarray(0, blockBytes)).setAutoPadding(false);
  const padded = Buffer.concat([cbc.update(data.subarray(blockBytes)), cbc.final()]);
  const paddingBytes = padded.at(-1) ?? 0;
  if (paddingBytes < 1 || paddingBytes > blockBytes) throw new Error("the data's padding is wrong");
  return padded.subarray(0, -paddingBytes);
}
