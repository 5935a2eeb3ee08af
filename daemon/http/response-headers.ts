// The headers that tell a browser how to treat a response.

/** Content security policy of every response that sets none itself: inline styles and nothing else. */
const defaultPolicy = [
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/** The headers that every response has, unless its route sets another value. */
export const defaultHeaders: Readonly<Record<string, string>> = {
  "cache-control": "no-store",
  "content-security-policy": defaultPolicy,
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "x-frame-options": "DENY",
};

/** The further headers of a page without scripts whose forms go to the box. */
export const formPageHeaders: Readonly<Record<string, string>> = {
  "content-security-policy": defaultPolicy.replace("form-action 'none'", "form-action 'self'"),
  // Under "no-referrer", browsers post a form with the origin "null", which the box refuses.
  "referrer-policy": "same-origin",
  // Old browsers each obey another of these.
  "cache-control": "no-store, no-cache, must-revalidate",
  pragma: "no-cache",
  expires: "0",
};

/**
 * Builds the Content-Disposition header of a download (RFC 6266). A name that is not plain ASCII is sent a
 * second time, percent-encoded.
 */
export function attachmentHeader(name: string): string {
  const plain = name.replaceAll(/[^\x20-\x7e]|["\\/%]/gu, "_");
  if (plain === name) return `attachment; filename="${name}"`;
  const encoded = Array.from(Buffer.from(name), (byte) => `%${byte.toString(16).padStart(2, "0")}`).join("");
  return `attachment; filename="${plain}"; filename*=UTF-8''${encoded}`;
}
