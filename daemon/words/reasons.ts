// Texts of reasons that are given as keywords; undefined where there is none.
import { fill, isKey, type Language } from "./say.ts";

/** Sentence for a printer's own keyword (RFC 8011 §5.4.12, PWG 5100.9), without the severity at its end. */
export function reasonSentence(language: Language, reason: string): string | undefined {
  const key = `reason.${reason.replace(/-(?:error|warning|report)$/, "")}`;
  return isKey(key) ? fill(language, key, {}) : undefined;
}

/**
 * Says several reasons of a printer in words.
 * A printer adds keywords for programs ("printer-stopped") to the one that tells: they are shown only where no reason has a text.
 */
export function reasonsSentence(language: Language, reasons: readonly string[]): string {
  const inWords = reasons.flatMap((reason) => reasonSentence(language, reason) ?? []);
  const told = inWords.length > 0 ? inWords : reasons.filter((reason) => reason !== "none");
  return [...new Set(told)].filter((text) => text !== "").join(", ");
}

/** Sentence for a stopped print, from the keywords in its row, of which some have texts. */
export const stoppedSentence = (language: Language, reason = ""): string =>
  [...new Set(reason.split(", ").flatMap((keyword) => reasonSentence(language, keyword) ?? []))].join(", ");

/** Sentence about a charge that was not proven (`daemon/domain/evidence.ts`). */
export function reviewSentence(language: Language, review: string): string | undefined {
  const key = `review.${review}`;
  return isKey(key) ? fill(language, key, {}) : undefined;
}
