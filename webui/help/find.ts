// Searches the manual's headings for a typed text.

export interface SearchIndexEntry {
  /** Link target, in the form `chapter#heading`. */
  readonly at: string;
  readonly chapter: string;
  readonly heading: string;
  readonly words: string;
}

/** Maximum number of results, because nobody reads a longer list. */
const maxResults = 8;

/**
 * Returns the entries of the manual's search index that match all search words, best first. A match in a
 * heading ranks above a match in the body text.
 */
export function findBestHeadings(
  entries: readonly SearchIndexEntry[],
  searchWords: readonly string[],
): readonly SearchIndexEntry[] {
  if (searchWords.length === 0) return [];
  const scored = entries.map((entry) => {
    const heading = toSearchWords(entry.heading);
    const chapter = toSearchWords(entry.chapter);
    const words = toSearchWords(entry.words);
    const scores = searchWords.map((word) =>
      hasWordStartingWith(heading, word)
        ? 8
        : hasWordStartingWith(chapter, word)
          ? 3
          : hasWordStartingWith(words, word)
            ? 2
            : words.includes(word)
              ? 1
              : 0,
    );
    return { entry, score: scores.includes(0) ? 0 : scores.reduce((sum: number, score) => sum + score, 0) };
  });
  return scored
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, maxResults)
    .map(({ entry }) => entry);
}

const hasWordStartingWith = (text: string, word: string): boolean => ` ${text}`.includes(` ${word}`);

/** Normalises text for searching: removes accents, capitals and punctuation. */
export const toSearchWords = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
