// Reads certificates out of a setting's text. A form's field may have turned its line breaks into spaces, or
// dropped them.
import { createPrivateKey, X509Certificate } from "node:crypto";

const certificatePattern = /-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g;

/**
 * Returns undefined if the text holds no certificate, a damaged one, or any other PEM block, such as a
 * private key.
 */
export function parseCertificates(text: string): readonly X509Certificate[] | undefined {
  const bodies = [...text.matchAll(certificatePattern)].map(([, body = ""]) => Buffer.from(body, "base64"));
  if (bodies.length === 0 || bodies.length !== text.split("-----BEGIN ").length - 1) return undefined;
  try {
    return bodies.map((body) => new X509Certificate(body));
  } catch {
    return undefined;
  }
}

const keyPattern = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----([^-]+)-----END \1-----/;

/** Reads a client's key and certificates as TLS takes them. Undefined unless one certificate is the key's. */
export function parseClientCertificate(text: string): { key: string; cert: string } | undefined {
  const [block = "", kind, body = ""] = keyPattern.exec(text) ?? [];
  const key = `-----BEGIN ${kind}-----\n${body.replaceAll(/\s/g, "")}\n-----END ${kind}-----\n`;
  const chain = parseCertificates(text.replace(block, "")) ?? [];
  try {
    const own = chain.find((each) => each.checkPrivateKey(createPrivateKey(key)));
    return own && { key, cert: [...new Set([own, ...chain])].join("") };
  } catch {
    return undefined;
  }
}
