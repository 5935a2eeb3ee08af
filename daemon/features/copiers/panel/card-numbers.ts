// Converts the number that a copier's reader gives into the spellings under which that card may be registered. Pure.
import type { CardNotation } from "#domain/printers/copier-panel.ts";

/** The lengths of chips' numbers in hexadecimal digits. A decimal number does not show its leading zeros. */
const hexLengths = [6, 8, 10, 14, 16, 20] as const;
const decimalLengths = [0, 8, 10] as const;

const reverseBytes = (hex: string): string =>
  ((hex.length % 2 === 0 ? hex : `0${hex}`).match(/../g) ?? []).reverse().join("");

/** The spellings differ only in zeros, so one search is one guess. Empty if the text does not fit the notation. */
export function listCardSpellings(text: string, notation: CardNotation): readonly string[] {
  if (notation === "same") return [text];
  const digits = text.replaceAll(/[\s:.-]/g, "").replace(/^0x/i, "");
  const inOrder = (hex: string): string => (notation.endsWith("reversed") ? reverseBytes(hex) : hex);
  if (notation.startsWith("decimal")) {
    if (!/^\d{1,32}$/.test(digits)) return [];
    const hex = BigInt(digits).toString(16);
    return hexLengths
      .filter((length) => length >= hex.length)
      .map((length) => inOrder(hex.padStart(length, "0")));
  }
  if (!/^[0-9a-f]{1,32}$/i.test(digits)) return [];
  if (notation === "reversed") return [inOrder(digits)];
  return decimalLengths.map((length) =>
    BigInt(`0x${inOrder(digits)}`)
      .toString()
      .padStart(length, "0"),
  );
}
