// Splits and compares the names of people as lists write them. Pure.
import { normalizeLogin } from "./login.ts";

export interface PersonName {
  readonly first: string;
  readonly last: string;
}

/** Whether a text has letters with case, and all are capitals. */
export const isInCapitals = (text: string): boolean => /\p{Lu}/u.test(text) && !/\p{Ll}/u.test(text);

/**
 * Splits a whole name. The surname is what stands before a comma, or the words in capitals, as French offices write
 * it. Without either sign, `isSurnameFirst` decides. One word alone is a surname only if it cannot be a first name
 * by its case.
 */
export function splitName(whole: string, isSurnameFirst: boolean): PersonName {
  const comma = whole.indexOf(",");
  if (comma > 0) return { last: whole.slice(0, comma).trim(), first: whole.slice(comma + 1).trim() };
  const words = whole.replace(/^(?:M\.|Mme\.?|Mlle\.?|Mrs?\.?|Ms\.?) /, "").split(" ");
  const join = (from: number, to?: number): string => words.slice(from, to).join(" ");
  if (words.length === 1)
    return /\p{Ll}/u.test(whole) ? { first: join(0), last: "" } : { first: "", last: join(0) };
  const isSurnameWord = (word: string): boolean => isInCapitals(word) && !/^\p{L}\.?$/u.test(word);
  const from = words.findIndex(isSurnameWord);
  const to = words.findLastIndex(isSurnameWord) + 1;
  if (from >= 0 && to < words.length) return { last: join(0, to), first: join(to) };
  // A particle in small letters belongs to the surname: Jean de LA FONTAINE.
  const start = words.findIndex((word, i) => i === from || (i > 0 && /^\p{Ll}/u.test(word)));
  if (from > 0) return { first: join(0, start), last: join(start) };
  return isSurnameFirst ? { last: join(0, -1), first: join(-1) } : { first: join(0, 1), last: join(1) };
}

/** Letters that have no accent to remove, and that offices type in two ways. */
const plainLetters: Readonly<Record<string, string>> = {
  œ: "oe",
  æ: "ae",
  ß: "ss",
  ø: "o",
  ł: "l",
  đ: "d",
  ı: "i",
};

/** Lists the words of a name without capitals, accents and punctuation. */
export const listNameWords = (name: string): string[] =>
  name
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[\u0300-\u036f'’ʼ`\p{Cf}]/gu, "")
    .replaceAll(/[œæßøłđı]/g, (letter) => plainLetters[letter] ?? letter)
    .split(/[^\p{L}\p{M}\p{N}]+/u)
    .filter((word) => word !== "");

/** Returns a text that is the same for all spellings of a name, whichever of its words comes first. */
export const toComparableName = (name: string): string => listNameWords(name).sort().join(" ");

/** Whether `name` is another name than the account's. Capitals and accents do not count, nor does a first naming. */
export const isRenaming = (
  account: { readonly login: string; readonly name: string },
  name: string,
): boolean => account.name !== account.login && toComparableName(account.name) !== toComparableName(name);

/**
 * Whether a name may be somebody else's than the account's, because it differs by more than typing. No likeness
 * counts: Louise Martin gets the login `lmartin` after Louis Martin. A first name or a surname alone need only be
 * part of the account's name.
 */
export function namesAnotherPerson(
  account: { readonly login: string; readonly name: string },
  { first, last }: PersonName,
): boolean {
  const name = `${first} ${last}`.trim();
  if (!isRenaming(account, name) || normalizeLogin(name) === account.login) return false;
  return (first !== "" && last !== "") || !includesName(account.name, name);
}

/** Whether every word of `part` is in the name `whole`. */
export const includesName = (whole: string, part: string): boolean =>
  listNameWords(part).every((word) => listNameWords(whole).includes(word));
