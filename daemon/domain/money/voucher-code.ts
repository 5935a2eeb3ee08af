// The form of a voucher's code: its alphabet and length, and how it is written and read.

/** Letters and digits that are not mistaken for one another. */
const alphabet = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
const codeLength = 12;

/** Builds a voucher code from random bytes. Its 60 bits cannot be guessed. */
export const createVoucherCode = (random: Uint8Array): string =>
  Array.from(random.subarray(0, codeLength), (byte) => alphabet[byte % alphabet.length]).join("");

/** Builds a code of digits, which a keypad can type. Its 39 bits need a limit on wrong attempts. */
export const createDigitCode = (random: Uint8Array): string =>
  Array.from(random.subarray(0, codeLength), (byte) => byte % 10).join("");

export const isDigitCode = (code: string): boolean => code.length === codeLength && /^\d+$/.test(code);

/** Formats a code for printing, as `ABCD-EFGH-JKLM`. */
export const formatVoucherCode = (code: string): string => code.match(/.{1,4}/g)?.join("-") ?? code;

/** Normalises a typed code for comparison: upper case, without spaces and dashes. */
export const normalizeVoucherCode = (text: string): string =>
  text
    .normalize("NFKC")
    .toUpperCase()
    .replaceAll(/[^A-Z0-9]/g, "");
