// Phrases that all screens share, made of the same sentences as the terminals in text.
import { useMemo } from "react";
import { reasonSentence } from "../../daemon/words/reasons.ts";
import { useWords, type Words } from "../shared/words.tsx";

export interface Wording extends Words {
  readonly title: (title: string) => string;
  readonly reasons: (reasons: readonly string[]) => string;
}

/** Titles come from strangers: no control character and no direction override reaches the screen. */
export const legible = (text: string): string =>
  text.replaceAll(/[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Cn}]+/gu, " ").trim();

/** Translates a printer's reasons, and leaves out those without a text. */
export const inWords = (language: Words["language"], reasons: readonly string[]): string[] =>
  reasons.flatMap((reason) => reasonSentence(language, reason) ?? []);

/** Returns the shared phrases of the screens in the page's language. */
export function useWording(): Wording {
  const words = useWords();
  return useMemo(() => wordingOf(words), [words]);
}

/** Adds the phrases for titles and for a printer's reasons to the words of a page. */
export const wordingOf = (words: Words): Wording => ({
  ...words,
  title: (title) => legible(title) || words.say("screen.untitled"),
  reasons: (given) => {
    // A printer adds keywords for programs to the one that tells: they are shown only where no reason has a text.
    const said = given.filter((reason) => reason !== "none");
    const told = inWords(words.language, said);
    return (
      [...new Set(told.length > 0 ? told : said.map(legible))].join(", ") ||
      words.say("screen.stopped.unsaid")
    );
  },
});
