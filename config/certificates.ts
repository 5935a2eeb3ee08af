// Reads certificates out of a setting's text. A form's field may have turned its line breaks into spaces, or
// dropped them.
import { X509Certificate } from "node:crypto";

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
