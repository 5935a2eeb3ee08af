// Normalises text for searching: capitals and accents do not matter.

const plainOf = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/\p{Diacritic}/gu, "")
    .toLowerCase();

/** Names of groups and the like, which each release compares with those of prices, rights and rules. */
const known = new Map<string, string>();
const mostKnown = 10_000;
const longestKnown = 100;

/** Without accents, without capitals: "amelie" finds "Amélie". */
export function plain(text: string): string {
  if (text.length > longestKnown) return plainOf(text);
  const before = known.get(text);
  if (before !== undefined) return before;
  if (known.size >= mostKnown) known.clear();
  const made = plainOf(text);
  known.set(text, made);
  return made;
}

/** The words of a search: a row is found that holds all of them. */
export const wordsIn = (search: string): readonly string[] =>
  plain(search)
    .split(/\s+/)
    .filter((word) => word !== "");
