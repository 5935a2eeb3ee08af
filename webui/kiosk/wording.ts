// Text helpers shared by all kiosk screens. They use the same translations as the text-only terminals.
import { useMemo } from "react";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { reasonSentence } from "#words/reasons.ts";

export interface Wording extends Words {
  readonly title: (title: string) => string;
  readonly reasons: (reasons: readonly string[]) => string;
}

/** Removes control characters and direction overrides from untrusted text, such as a job's title. */
export const sanitizeText = (text: string): string =>
  text.replaceAll(/[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Cn}]+/gu, " ").trim();

/** Translates a printer's state reasons, dropping those that have no translation. */
export const translateReasons = (language: Words["language"], reasons: readonly string[]): string[] =>
  reasons.flatMap((reason) => reasonSentence(language, reason) ?? []);

/** Returns the kiosk's text helpers for the page's language. */
export function useWording(): Wording {
  const words = useWords();
  return useMemo(() => buildWording(words), [words]);
}

/** Extends the page's translation helpers with formatters for job titles and printer state reasons. */
export const buildWording = (words: Words): Wording => ({
  ...words,
  title: (title) => sanitizeText(title) || words.say("screen.untitled"),
  reasons: (keywords) => {
    // Among the reasons for its state, a printer reports technical keywords next to the one that matters to
    // users. So show only the reasons that have a translation, and the raw keywords only if none has.
    const meaningful = keywords.filter((reason) => reason !== "none");
    const translated = translateReasons(words.language, meaningful);
    return (
      [...new Set(translated.length > 0 ? translated : meaningful.map(sanitizeText))].join(", ") ||
      words.say("screen.stopped.unsaid")
    );
  },
});
