// Translates reason keywords, from printers and from charge reviews, into sentences.
import { isVagueReason, listCauses, withoutSeverity } from "#domain/printers/state-reasons.ts";
import { fill, isKey, type Language } from "./say.ts";

/** Keywords that have the words of another. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ["account-info-needed", "printer-wants-account"],
  ["compression-error", "document-format-error"],
  ["delivery-record-damaged", "driver-failed"],
  ["driver-hangs", "driver-failed"],
  ["errors-detected", "job-completed-with-errors"],
  ["job-data-insufficient", "submission-interrupted"],
  ["job-held-for-review", "printer-holds-job"],
  ["job-hold-until-specified", "printer-holds-job"],
  ["job-release-wait", "printer-holds-job"],
  ["overloaded", "printer-busy"],
  ["service-off-line", "offline"],
  ["spool-area-full", "printer-busy"],
  ["unsupported-compression", "document-format-error"],
  ["unsupported-document-format", "document-format-error"],
]);

/**
 * Translates a printer's state reason (RFC 8011 §5.4.12, PWG 5100.9), ignoring its severity suffix. Undefined
 * if there is no translation.
 */
export function reasonSentence(language: Language, reason: string): string | undefined {
  const keyword = withoutSeverity(reason);
  const key = `reason.${synonyms.get(keyword) ?? keyword}`;
  return isKey(key) ? fill(language, key, {}) : undefined;
}

/** Puts a keyword into words, or names it if there are none. A printer may put any character into a keyword. */
export const nameReason = (language: Language, reason: string): string =>
  reasonSentence(language, reason) ?? reason.replaceAll(/\p{C}+/gu, " ").trim();

const joinOnce = (texts: readonly string[]): string =>
  [...new Set(texts)].filter((text) => text !== "").join(", ");

/**
 * Describes a printer's state reasons, such as a paper jam. Vague keywords and those without a translation are
 * shown only if there is nothing better.
 */
export function reasonsSentence(language: Language, reasons: readonly string[]): string {
  const inWords = reasons.flatMap((reason) =>
    isVagueReason(reason) ? [] : (reasonSentence(language, reason) ?? []),
  );
  return inWords.length > 0 ? joinOnce(inWords) : causesSentence(language, reasons);
}

/** Says why a print did not come out as asked. A cause that has no words is named by its keyword. */
export const causesSentence = (language: Language, reasons: readonly string[] = []): string =>
  joinOnce(listCauses(reasons).map((reason) => nameReason(language, reason)));

/**
 * Describes why a print stopped, from the reason in its ledger row. That may also be what somebody typed, so only
 * keywords with a translation are used.
 */
export const stopReasonsSentence = (language: Language, reason = ""): string =>
  joinOnce(listCauses(reason.split(", ")).flatMap((keyword) => reasonSentence(language, keyword) ?? []));

/** Explains why a charge could not be verified (see `daemon/domain/jobs/charges/page-count-evidence.ts`). */
export function reviewSentence(language: Language, review: string): string | undefined {
  const key = `review.${review}`;
  return isKey(key) ? fill(language, key, {}) : undefined;
}
