// Finds headings of the manual for a typed text.

export interface Entry {
  /** chapter#heading */
  readonly at: string;
  readonly chapter: string;
  readonly heading: string;
  readonly words: string;
}

/** Limit of results: longer lists are not read. */
const mostFound = 8;

/** A heading that says it comes before one whose text does. */
export function best(entries: readonly Entry[], wanted: readonly string[]): readonly Entry[] {
  if (wanted.length === 0) return [];
  const scored = entries.map((entry) => {
    const heading = plain(entry.heading);
    const chapter = plain(entry.chapter);
    const words = plain(entry.words);
    const each = wanted.map((word) =>
      begins(heading, word)
        ? 8
        : begins(chapter, word)
          ? 3
          : begins(words, word)
            ? 2
            : words.includes(word)
              ? 1
              : 0,
    );
    return { entry, score: each.includes(0) ? 0 : each.reduce((sum: number, one) => sum + one, 0) };
  });
  return scored
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, mostFound)
    .map(({ entry }) => entry);
}

const begins = (text: string, word: string): boolean => ` ${text}`.includes(` ${word}`);

/** Text without accents, capitals and signs, which are not typed in a search. */
export const plain = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
