// Translates reason keywords, from printers and from charge reviews, into sentences.
import { fill, isKey, type Language } from "./say.ts";

/**
 * Translates a printer's state reason (RFC 8011 §5.4.12, PWG 5100.9), ignoring its severity suffix. Undefined
 * if there is no translation.
 */
export function reasonSentence(language: Language, reason: string): string | undefined {
  const key = `reason.${reason.replace(/-(?:error|warning|report)$/, "")}`;
  return isKey(key) ? fill(language, key, {}) : undefined;
}

/**
 * Describes a printer's state reasons, such as a paper jam. Keywords without a translation, such as
 * "printer-stopped", are shown only if none of the reasons has a translation.
 */
export function reasonsSentence(language: Language, reasons: readonly string[]): string {
  const inWords = reasons.flatMap((reason) => reasonSentence(language, reason) ?? []);
  const texts = inWords.length > 0 ? inWords : reasons.filter((reason) => reason !== "none");
  return [...new Set(texts)].filter((text) => text !== "").join(", ");
}

/**
 * Describes why a print stopped. Uses the reason keywords in the print's ledger row, leaving out those that
 * have no translation.
 */
export const stopReasonsSentence = (language: Language, reason = ""): string =>
  [...new Set(reason.split(", ").flatMap((keyword) => reasonSentence(language, keyword) ?? []))].join(", ");

/** Explains why a charge could not be verified (see `daemon/domain/jobs/charges/page-count-evidence.ts`). */
export function reviewSentence(language: Language, review: string): string | undefined {
  const key = `review.${review}`;
  return isKey(key) ? fill(language, key, {}) : undefined;
}
