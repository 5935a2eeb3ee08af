// Turns a reader's text into the number that the box compares. Makes of readers write one chip's number in many ways (hexadecimal or
// decimal, either end first, with or without parity bits): rules for each reader, as data, make them one. PURE.

/** Rules for a reader's text, in the order in which they are applied. */
export interface CardRules {
  /** Removed where present, such as a magnetic track's sentinels. */
  readonly prefix: string;
  readonly suffix: string;
  /** Characters removed at either end, whatever they are: a reader's own number, a check digit. */
  readonly cutStart: number;
  readonly cutEnd: number;
  /**
   * Notation of the number. facility: a facility code and a number of five decimal digits, as printed on many cards (123,45678); text: letters and
   * digits that are no number and stay as they are.
   */
  readonly written: "hex" | "decimal" | "facility" | "text";
  /** Length that a number may have as the reader writes it, without prefix, suffix and separators. */
  readonly least: number;
  readonly most: number;
  /** This reader could read a payment card's stripe. */
  readonly magnetic: boolean;
  /** Bits the reader means, where writing lost leading zeros, as decimal does; the low ones count. */
  readonly bits?: number | undefined;
  /** Last byte first. */
  readonly reverse: boolean;
  /** Without the first and the last bit, the parities of Wiegand formats. */
  readonly dropParity: boolean;
  /** Only the low bits: a reader that gives 7 bytes beside one that gives 4. */
  readonly keepBits?: number | undefined;
  /** Notation that the box uses; absent: as it came. */
  readonly write?: "hex" | "decimal" | "facility" | undefined;
  /** Length up to which the box fills the number with zeros. */
  readonly digits?: number | undefined;
}

export type CardNumberResult =
  | { readonly number: string }
  | { readonly dropped: "payment-card" | "unreadable" };

const unreadable: CardNumberResult = { dropped: "unreadable" };

const patterns = {
  hex: /^[0-9A-F]+$/,
  decimal: /^[0-9]+$/,
  facility: /^[0-9]{6,8}$/,
  text: /^[0-9A-Z]+$/,
} as const;

/** Turns a reader's text into a card's number by its rules, or says why it is dropped: unreadable, or a payment card. */
export function readCard(text: string, rules: CardRules): CardNumberResult {
  if (rules.magnetic && looksLikePaymentCard(text)) return { dropped: "payment-card" };
  // 04:A1:B2:C3, 04-A1-B2-C3 and "04 A1 B2 C3" are one number.
  const whole = stripped(text, rules)
    .replace(/[\s:.,-]/g, "")
    .toUpperCase();
  const bare = whole.slice(rules.cutStart, Math.max(rules.cutStart, whole.length - rules.cutEnd));
  if (bare.length < rules.least || bare.length > rules.most || !patterns[rules.written].test(bare))
    return unreadable;
  if (rules.written === "facility" && !isFacility(bare)) return unreadable;
  return asItCame(rules) ? { number: bare } : converted(bare, rules);
}

function stripped(text: string, { prefix, suffix }: CardRules): string {
  const start = text.startsWith(prefix) ? prefix.length : 0;
  const end = suffix !== "" && text.endsWith(suffix) ? text.length - suffix.length : text.length;
  return text.slice(start, Math.max(start, end));
}

const asItCame = ({ written, bits, reverse, dropParity, keepBits, write, digits }: CardRules): boolean =>
  written === "text" ||
  (bits === undefined &&
    !reverse &&
    !dropParity &&
    keepBits === undefined &&
    digits === undefined &&
    (write ?? written) === written);

/** A number of so many bits. */
interface Bits {
  readonly value: bigint;
  readonly width: number;
}

function converted(bare: string, rules: CardRules): CardNumberResult {
  let read = parsed(bare, rules);
  if (rules.reverse) {
    if (read.width % 8 !== 0) return unreadable;
    read = reversed(read);
  }
  if (rules.dropParity) {
    if (read.width < 3) return unreadable;
    read = low({ value: read.value >> 1n, width: read.width - 1 }, read.width - 2);
  }
  if (rules.keepBits !== undefined) read = low(read, rules.keepBits);
  const notation = rules.write ?? (rules.written === "text" ? "hex" : rules.written);
  return { number: written(read, notation).padStart(rules.digits ?? 0, "0") };
}

/** Decimal digits of the number behind a facility code: sixteen bits. */
const numberDigits = 5;

/** One byte and two: a larger number would be taken for that of another card. */
const isFacility = (bare: string): boolean =>
  Number(bare.slice(0, -numberDigits)) <= 0xff && Number(bare.slice(-numberDigits)) <= 0xffff;

/** Hexadecimal digits tell their width; of decimal ones the fewest whole bytes, unless the rules say. */
function parsed(bare: string, rules: CardRules): Bits {
  if (rules.written === "facility") {
    const value =
      (BigInt(bare.slice(0, -numberDigits)) << 16n) | BigInt.asUintN(16, BigInt(bare.slice(-numberDigits)));
    return low({ value, width: 24 }, rules.bits ?? 24);
  }
  const value = rules.written === "decimal" ? BigInt(bare) : BigInt(`0x${bare}`);
  const width =
    rules.written === "decimal" ? Math.max(1, Math.ceil(value.toString(16).length / 2)) * 8 : bare.length * 4;
  return rules.bits === undefined ? { value, width } : low({ value, width }, rules.bits);
}

const low = ({ value }: Bits, width: number): Bits => ({ value: BigInt.asUintN(width, value), width });

function reversed({ value, width }: Bits): Bits {
  let turned = 0n;
  for (let at = 0; at < width; at += 8) turned = (turned << 8n) | ((value >> BigInt(at)) & 0xffn);
  return { value: turned, width };
}

function written({ value, width }: Bits, as: "hex" | "decimal" | "facility"): string {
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

/** ISO/IEC 7812: 13 to 19 digits. First digit 2 to 6: the networks that issue payment cards. Numbers on badges that begin otherwise,
 *  such as NXP's seven-byte serial numbers in decimal (1…), are left alone. */
const accountNumber = /^[2-6][0-9]{12,18}$/;

/** A run of digits; people's terminals and some readers group them by spaces or dashes. */
const digitRuns = /[0-9](?:[ -]?[0-9]){12,}/g;

/** A magnetic reader reads whatever is swiped. A bank card's number must never be kept, compared or logged: it is dropped here. */
const looksLikePaymentCard = (text: string): boolean =>
  [...text.matchAll(digitRuns)].some(([run]) => {
    const digits = run.replace(/[ -]/g, "");
    return accountNumber.test(digits) && luhn(digits);
  });

/** ISO/IEC 7812-1 annex B: from the right, every second digit doubled. */
function luhn(digits: string): boolean {
  let sum = 0;
  for (let at = 0; at < digits.length; at++) {
    const digit = Number(digits[digits.length - 1 - at]);
    const twice = digit * 2;
    sum += at % 2 === 0 ? digit : twice > 9 ? twice - 9 : twice;
  }
  return sum % 10 === 0;
}
