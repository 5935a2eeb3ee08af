// The watermark that a print rule asks for, and the number on it. The number is computed from the job's id, so a
// box that is cut off needs no counter, and every attempt to print a job carries the same number.
import type { JobId } from "../ids.ts";

/** What a rule adds to the name, date, printer and number that every watermark has. */
export interface Watermark {
  /** The texts of several rules stand on a line each. */
  readonly message?: string;
  /** Set if the name and the number are also drawn across the page, where they cannot be cut off. */
  readonly diagonal?: true;
}

export const maxWatermarkMessageLength = 80;

export const listWatermarkTexts = ({ message }: Watermark = {}): string[] =>
  message ? message.split("\n") : [];

/** Adds a rule's watermark to that of the rules before it. No rule takes away what another asks for. */
export function joinWatermarks(earlier: Watermark | undefined, later: Watermark): Watermark {
  const texts = new Set([...listWatermarkTexts(earlier), ...listWatermarkTexts(later)]);
  return { ...earlier, ...later, ...(texts.size > 0 ? { message: [...texts].join("\n") } : {}) };
}

/** Crockford's base 32, which has no I, L, O or U. */
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** The number begins with the 48 bits of time in the job's UUID, and ends with 25 bits of a hash of the UUID. */
const timeDigits = 10;
const hashDigits = 5;

const toDigits = (value: number, count: number): string =>
  Array.from({ length: count }, (_, i) => alphabet[Math.floor(value / 32 ** (count - 1 - i)) % 32]).join("");

const toGroups = (digits: string): string => digits.replaceAll(/(.{5})(?=.)/g, "$1-");

/** FNV-1a, 32 bits. Watermarks and the ids of second prints are made from it: never change this. */
export function hashId(id: string): number {
  let hash = 0x811c9dc5;
  for (const character of id) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193) >>> 0;
  return hash;
}

/** Returns a job's watermark number, such as `01KDF-3M9QX-7T2BA`. Paper outlives releases: never change this. */
export function watermarkNumberOf(job: JobId): string {
  const time = Number.parseInt(job.slice(0, 8) + job.slice(9, 13), 16) || 0;
  return toGroups(toDigits(time, timeDigits) + toDigits(hashId(job), hashDigits));
}

/** Matches a watermark number as it is typed: in either case, with dashes, spaces or neither. */
export const watermarkNumberPattern = /^[0-7OoIiLl][0-9A-Za-z]{4}(?:[- ]?[0-9A-Za-z]{5}){2}$/;

/** Rewrites a typed number as it is printed. Letters that look like 0 and 1 are read as those digits. */
export const normalizeWatermarkNumber = (typed: string): string =>
  toGroups(typed.toUpperCase().replaceAll(/[- ]/g, "").replaceAll("O", "0").replaceAll(/[IL]/g, "1"));

/** Returns how the id of the job with this watermark number begins. */
export function jobIdPrefixOf(number: string): string {
  const digits = Array.from(number.replaceAll("-", "").slice(0, timeDigits));
  const time = digits.reduce((sum, digit) => sum * 32 + alphabet.indexOf(digit), 0);
  const hex = time.toString(16).padStart(12, "0");
  return `${hex.slice(0, 8)}-${hex.slice(8)}`;
}
