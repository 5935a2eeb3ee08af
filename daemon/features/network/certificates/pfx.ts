// Reads PFX (PKCS #12) files as Windows exports them. It uses node-forge because OpenSSL 3, and so Node,
// cannot read the RC2-encrypted files of older Windows versions.
import forge from "node-forge";

/** Reads the certificates and keys of a PFX file as DER, or says what is wrong. */
export function readPfx(
  file: Uint8Array,
  passphrase: string,
): { readonly certificates: Buffer[]; readonly keys: Buffer[] } | "unknown" | "locked" | "passphrase" {
  let root: forge.asn1.Asn1;
  try {
    root = forge.asn1.fromDer(forge.util.createBuffer(Buffer.from(file).toString("latin1")));
  } catch {
    return "unknown";
  }
  let bags: forge.pkcs12.Bag[];
  try {
    bags = forge.pkcs12
      .pkcs12FromAsn1(root, false, passphrase)
      .safeContents.flatMap(({ safeBags }) => safeBags);
  } catch (error) {
    const isPfx = error instanceof Error && /MAC|password|decrypt/i.test(error.message);
    return isPfx ? (passphrase === "" ? "locked" : "passphrase") : "unknown";
  }
  const { oids, privateKeyToAsn1, wrapRsaPrivateKey, certificateToAsn1 } = forge.pki;
  const keys = bags.filter(({ type }) => type === oids["pkcs8ShroudedKeyBag"] || type === oids["keyBag"]);
  return {
    certificates: bags
      .filter(({ type }) => type === oids["certBag"])
      .map(({ cert, asn1 }) => toDer(cert ? certificateToAsn1(cert) : asn1)),
    // The library leaves non-RSA keys as unparsed ASN.1.
    keys: keys.map(({ key, asn1 }) =>
      toDer(key ? wrapRsaPrivateKey(privateKeyToAsn1(key as forge.pki.rsa.PrivateKey)) : asn1),
    ),
  };
}

const toDer = (asn1: forge.asn1.Asn1): Buffer => Buffer.from(forge.asn1.toDer(asn1).getBytes(), "latin1");
