// Sanitises text from printers for stores, logs and screens. Pure.

/** Printers know the box by this name, as the owner of all its jobs. */
export const boxUserName = "quoin";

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
