// Splits and compares the names of people as lists write them. Pure.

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

/** One changed letter makes another name of a shorter word: Léa and Léo. */
const minRespelledLength = 4;

/** Whether two words may be one name: shortened, as Liz for Elizabeth, or with one letter changed, added or swapped. */
function isAlike(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  if (long.startsWith(short) || (short.length > 2 && long.includes(short))) return true;
  if (long.length < minRespelledLength) return false;
  let at = 0;
  while (short[at] === long[at]) at++;
  const swapped = `${short.charAt(at + 1)}${short.charAt(at)}${short.slice(at + 2)}`;
  const rest = long.slice(at + 1);
  return rest === short.slice(at) || rest === short.slice(at + 1) || swapped === long.slice(at);
}

/**
 * Whether a name is evidently not that of the account's owner. A surname may change, and a name may be shortened or
 * spelt otherwise. Another first name is another person: Lucas Martin gets the login `lmartin` after Léa Martin.
 */
export function namesAnotherPerson(
  account: { readonly login: string; readonly name: string },
  { first, last }: PersonName,
): boolean {
  const name = `${first} ${last}`;
  if (!isRenaming(account, name) || toComparableName(name) === toComparableName(account.login)) return false;
  const [known, listed] = [listNameWords(account.name), listNameWords(name)];
  const fitsInto = (words: readonly string[], others: readonly string[]): boolean =>
    words.every((word) => others.some((other) => isAlike(word, other)));
  const keepsFirstName = listNameWords(first).some((word) => known.includes(word));
  return !keepsFirstName && !fitsInto(known, listed) && !fitsInto(listed, known);
}
