// Encrypts a SAML element as providers do. node-forge wraps the key, since Node cannot mix OAEP's two digests.
import { createCipheriv, randomBytes } from "node:crypto";
import forge from "node-forge";

/** The defaults are Shibboleth's. */
export interface Encryption {
  readonly bits?: 128 | 192 | 256;
  readonly mode?: "gcm" | "cbc";
  readonly digest?: "sha256" | "sha512";
  /** With a mask, the key goes by the `rsa-oaep` of XML Encryption 1.1, and else by `rsa-oaep-mgf1p`. */
  readonly mask?: "sha1" | "sha256" | "sha384" | "sha512";
  readonly isKeyBeside?: boolean;
}

export const keycloakDefault: Encryption = { bits: 256, digest: "sha256", mask: "sha256" };

const xmlenc = "http://www.w3.org/2001/04/xmlenc#";
const xmlenc11 = "http://www.w3.org/2009/xmlenc11#";
const xmldsig = "http://www.w3.org/2000/09/xmldsig#";

const dataOf = (bytes: Buffer): string =>
  `<CipherData><CipherValue>${bytes.toString("base64")}</CipherValue></CipherData>`;

function wrapKey(key: Buffer, publicKey: string, { digest, mask }: Encryption): string {
  const { md: digests } = forge;
  const wrapped = forge.pki.publicKeyFromPem(publicKey).encrypt(key.toString("binary"), "RSA-OAEP", {
    md: digests[digest ?? "sha1"].create(),
    mgf1: { md: digests[mask ?? "sha1"].create() },
  });
  const transport = mask ? `${xmlenc11}rsa-oaep` : `${xmlenc}rsa-oaep-mgf1p`;
  const details = [
    digest ? `<DigestMethod xmlns="${xmldsig}" Algorithm="${xmlenc}${digest}"></DigestMethod>` : "",
    mask ? `<MGF xmlns="${xmlenc11}" Algorithm="${xmlenc11}mgf1${mask}"></MGF>` : "",
  ].join("");
  return `<EncryptedKey xmlns="${xmlenc}"><EncryptionMethod Algorithm="${transport}">${details}</EncryptionMethod>${dataOf(Buffer.from(wrapped, "binary"))}</EncryptedKey>`;
}

function encryptText(text: string, key: Buffer, { bits = 128, mode }: Encryption): Buffer {
  const iv = randomBytes(mode === "cbc" ? 16 : 12);
  if (mode === "cbc") {
    const cbc = createCipheriv(`aes-${bits}-cbc`, key, iv);
    return Buffer.concat([iv, cbc.update(text), cbc.final()]);
  }
  const gcm = createCipheriv(`aes-${bits}-gcm` as const, key, iv);
  return Buffer.concat([iv, gcm.update(text), gcm.final(), gcm.getAuthTag()]);
}

/** Returns the content of an `EncryptedAssertion` or an `EncryptedID`, in canonical form. `publicKey` is PEM. */
export function encryptXml(xml: string, publicKey: string, how: Encryption): string {
  const { bits = 128, mode = "gcm", isKeyBeside } = how;
  const key = randomBytes(bits / 8);
  const wrapped = wrapKey(key, publicKey, how);
  const method = `<EncryptionMethod Algorithm="${mode === "gcm" ? xmlenc11 : xmlenc}aes${bits}-${mode}"></EncryptionMethod>`;
  const [inside, beside] = isKeyBeside
    ? ["", wrapped]
    : [`<KeyInfo xmlns="${xmldsig}">${wrapped}</KeyInfo>`, ""];
  return `<EncryptedData xmlns="${xmlenc}">${method}${inside}${dataOf(encryptText(xml, key, how))}</EncryptedData>${beside}`;
}
