// Cleans texts from printers for stores, logs and screens, and texts from users for printers. Pure.

/** Puts a text on one line, without what cannot be seen or turns the direction of writing. */
export const printable = (text: string): string => text.replace(/[\p{C}\p{Z}]+/gu, " ").trim();

/** Cuts a text to a number of UTF-8 octets, between two characters. */
export function cut(text: string, octets: number): string {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length <= octets) return text;
  let end = octets;
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return new TextDecoder().decode(bytes.subarray(0, end));
}

/** A sender's name without its Windows domain or its host: some Kyoceras stop, and their queue with them, at `SCHOOL\amelie`. */
export const withoutDomain = (name: string): string =>
  (/^(?:.*\\)?(.+?)(?:@.*)?$/su.exec(printable(name)) ?? [])[1] ?? "";

/** Reduces a text to the letters that every printer takes; accents are left out, all else becomes a `_`. */
export const inPlainLetters = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .replace(/[^A-Za-z0-9 ]+/g, "_");
