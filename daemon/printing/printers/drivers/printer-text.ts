// Sanitises text from printers for stores, logs and screens, and text from users for printers. Pure.

/** Puts text on one line, replacing invisible and direction-changing characters with spaces. */
export const toPrintableLine = (text: string): string => text.replace(/[\p{C}\p{Z}]+/gu, " ").trim();

/** Truncates text to at most this many UTF-8 bytes, never inside a character. */
export function truncateToBytes(text: string, octets: number): string {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length <= octets) return text;
  let end = octets;
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return new TextDecoder().decode(bytes.subarray(0, end));
}

/**
 * Strips the Windows domain or host from a sender's name, because a name like `SCHOOL\amelie` halts some
 * Kyoceras and their queue.
 */
export const withoutDomain = (name: string): string =>
  (/^(?:.*\\)?(.+?)(?:@.*)?$/su.exec(toPrintableLine(name)) ?? [])[1] ?? "";

/**
 * Reduces text to the characters that every printer accepts: accents are dropped, and anything but ASCII
 * letters, digits and spaces becomes `_`.
 */
export const toPlainAscii = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .replace(/[^A-Za-z0-9 ]+/g, "_");
