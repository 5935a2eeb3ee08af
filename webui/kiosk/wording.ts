// Text helpers shared by all kiosk screens. They use the same translations as the text-only terminals.
import { useMemo } from "react";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { standstillSentence } from "#words/printing/standstill.ts";

export interface Wording extends Words {
  readonly title: (title: string) => string;
  readonly reasons: (reasons: readonly string[]) => string;
}

/** Removes control characters and direction overrides from untrusted text, such as a job's title. */
export const sanitizeText = (text: string): string =>
  text.replaceAll(/[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Cn}]+/gu, " ").trim();

/** Returns the kiosk's text helpers for the page's language. */
export function useWording(): Wording {
  const words = useWords();
  return useMemo(() => buildWording(words), [words]);
}

/** Extends the page's translation helpers with formatters for job titles and printer state reasons. */
export const buildWording = (words: Words): Wording => ({
  ...words,
  title: (title) => sanitizeText(title) || words.say("screen.untitled"),
  reasons: (keywords) => standstillSentence(words.language, keywords),
});
