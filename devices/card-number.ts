// Converts the text that a card reader sends to the card number by which the box identifies a card. Readers
// format the same chip's number in many ways (hexadecimal or decimal, either byte order, with or without
// parity bits), so each reader has rules that normalise it. Pure.

export const notations = ["hex", "decimal", "facility"] as const;
type Notation = (typeof notations)[number];

/** Rules for a reader's text, in the order in which they are applied. */
export interface CardRules {
  /** Removed where present, such as a magnetic track's sentinels. */
  readonly prefix: string;
  readonly suffix: string;
  /** Number of characters removed at either end, such as a reader's own id or a check digit. */
  readonly cutStart: number;
  readonly cutEnd: number;
  /**
   * The reader's notation. `facility` is a facility code and a five-digit decimal number, as printed on many
   * cards (123,45678). `text` is letters and digits that are not a number and are left unchanged.
   */
  readonly written: Notation | "text";
  /**
   * Minimum and maximum length of a number as the reader writes it, without prefix, suffix and separators.
   */
  readonly least: number;
  readonly most: number;
  /** True if this reader could read a bank card's magnetic stripe. */
  readonly magnetic: boolean;
  /**
   * Width of the number in bits, for notations such as decimal that lose leading zeros. Higher bits are
   * dropped.
   */
  readonly bits?: number | undefined;
  /** Reverses the byte order. */
  readonly reverse: boolean;
  /** Drops the first and the last bit, which are the parity bits of Wiegand formats. */
  readonly dropParity: boolean;
  /**
   * Keeps only this many low bits, for example to match a reader that gives 7 bytes with one that gives 4.
   */
  readonly keepBits?: number | undefined;
  /** The notation of the result; the reader's own if absent. */
  readonly write?: Notation | undefined;
  /** Pads the result with leading zeros to this length. */
  readonly digits?: number | undefined;
}

export type CardNumberResult =
  { readonly number: string } | { readonly dropped: "payment-card" | "unreadable" };

const unreadable: CardNumberResult = { dropped: "unreadable" };

const patterns = {
  hex: /^[0-9A-F]+$/,
  decimal: /^[0-9]+$/,
  facility: /^[0-9]{6,8}$/,
  text: /^[0-9A-Z]+$/,
} as const;

/**
 * Turns the text that a card reader sent into a card number, following that reader's `rules`. If the text is
 * unreadable or comes from a bank card, returns that reason instead.
 */
export function parseCardNumber(text: string, rules: CardRules): CardNumberResult {
  if (rules.magnetic && looksLikePaymentCard(text)) return { dropped: "payment-card" };
  // 04:A1:B2:C3, 04-A1-B2-C3 and "04 A1 B2 C3" are one number.
  const compact = stripAffixes(text, rules)
    .replace(/[\s:.,-]/g, "")
    .toUpperCase();
  const bare = compact.slice(rules.cutStart, Math.max(rules.cutStart, compact.length - rules.cutEnd));
  if (bare.length < rules.least || bare.length > rules.most || !patterns[rules.written].test(bare))
    return unreadable;
  if (rules.written === "facility" && !isFacility(bare)) return unreadable;
  return needsNoConversion(rules) ? { number: bare } : convertNumber(bare, rules);
}

function stripAffixes(text: string, { prefix, suffix }: CardRules): string {
  const start = text.startsWith(prefix) ? prefix.length : 0;
  const end = suffix !== "" && text.endsWith(suffix) ? text.length - suffix.length : text.length;
  return text.slice(start, Math.max(start, end));
}

const needsNoConversion = ({
  written,
  bits,
  reverse,
  dropParity,
  keepBits,
  write,
  digits,
}: CardRules): boolean =>
  written === "text" ||
  (bits === undefined &&
    !reverse &&
    !dropParity &&
    keepBits === undefined &&
    digits === undefined &&
    (write ?? written) === written);

/** A number and its width in bits. */
interface Bits {
  readonly value: bigint;
  readonly width: number;
}

function convertNumber(bare: string, rules: CardRules): CardNumberResult {
  let number = parseBits(bare, rules);
  if (rules.reverse) {
    if (number.width % 8 !== 0) return unreadable;
    number = reverseBytes(number);
  }
  if (rules.dropParity) {
    if (number.width < 3) return unreadable;
    number = keepLowBits({ value: number.value >> 1n, width: number.width - 1 }, number.width - 2);
  }
  if (rules.keepBits !== undefined) number = keepLowBits(number, rules.keepBits);
  const notation = rules.write ?? (rules.written === "text" ? "hex" : rules.written);
  return { number: formatBits(number, notation).padStart(rules.digits ?? 0, "0") };
}

/** Decimal digits of the 16-bit number that follows a facility code. */
const numberDigits = 5;

/**
 * Checks that the facility code fits in one byte and the card number in two bytes. A larger number would be
 * mistaken for another card's.
 */
const isFacility = (bare: string): boolean =>
  Number(bare.slice(0, -numberDigits)) <= 0xff && Number(bare.slice(-numberDigits)) <= 0xffff;

/**
 * Parses a card number and determines its width in bits. The width is `rules.bits` if that is set. Otherwise
 * it is four bits for each hexadecimal digit, or, for a decimal number, the fewest whole bytes that hold it.
 */
function parseBits(bare: string, rules: CardRules): Bits {
  if (rules.written === "facility") {
    const value =
      (BigInt(bare.slice(0, -numberDigits)) << 16n) | BigInt.asUintN(16, BigInt(bare.slice(-numberDigits)));
    return keepLowBits({ value, width: 24 }, rules.bits ?? 24);
  }
  const value = rules.written === "decimal" ? BigInt(bare) : BigInt(`0x${bare}`);
  const width =
    rules.written === "decimal" ? Math.max(1, Math.ceil(value.toString(16).length / 2)) * 8 : bare.length * 4;
  return rules.bits === undefined ? { value, width } : keepLowBits({ value, width }, rules.bits);
}

const keepLowBits = ({ value }: Bits, width: number): Bits => ({
  value: BigInt.asUintN(width, value),
  width,
});

function reverseBytes({ value, width }: Bits): Bits {
  let result = 0n;
  for (let at = 0; at < width; at += 8) result = (result << 8n) | ((value >> BigInt(at)) & 0xffn);
  return { value: result, width };
}

function formatBits({ value, width }: Bits, as: Notation): string {
  if (as === "decimal") return value.toString();
  if (as === "facility")
    return (
      `${BigInt.asUintN(8, value >> 16n)}`.padStart(3, "0") +
      `${BigInt.asUintN(16, value)}`.padStart(numberDigits, "0")
    );
  return value
    .toString(16)
    .toUpperCase()
    .padStart(Math.ceil(width / 4), "0");
}

/**
 * A payment card number (ISO/IEC 7812): 13 to 19 digits, the first from 2 to 6. Badge numbers that start
 * otherwise, such as NXP's seven-byte serial numbers in decimal (1…), do not match. Neither do library cards of
 * 14 digits that start with 2, although they have the same check digit: bank cards that start with 2 are longer.
 */
const paymentCardPattern = /^(?!2[0-9]{13}$)[2-6][0-9]{12,18}$/;

/** A run of digits, which some terminals and readers group with spaces or dashes. */
const digitRuns = /[0-9](?:[ -]?[0-9]){12,}/g;

/**
 * Says whether the text contains a bank card's number. A magnetic reader reads whatever is swiped, and such a
 * number must never be stored, compared or logged.
 */
const looksLikePaymentCard = (text: string): boolean =>
  [...text.matchAll(digitRuns)].some(([run]) => {
    const digits = run.replace(/[ -]/g, "");
    return paymentCardPattern.test(digits) && passesLuhnCheck(digits);
  });

/** The Luhn check (ISO/IEC 7812-1 annex B): from the right, every second digit is doubled. */
function passesLuhnCheck(digits: string): boolean {
  let sum = 0;
  for (let at = 0; at < digits.length; at++) {
    const digit = Number(digits[digits.length - 1 - at]);
    const twice = digit * 2;
    sum += at % 2 === 0 ? digit : twice > 9 ? twice - 9 : twice;
  }
  return sum % 10 === 0;
}
