// Tells an operator what to do about a printer that does not print.
import { chooseCause, findWayRound } from "#domain/printers/ways-round.ts";
import { nameReason, reasonSentence } from "../reasons.ts";
import { type Language, say } from "../say.ts";

/** The test pages came out, and only the printer's counter is at fault. */
const countingFailures: readonly string[] = ["calibration-ambiguous", "calibration-counts-in-no-known-way"];

export const wayRoundSentence = (language: Language, reason: string): string =>
  say(language, `calibration.way.${countingFailures.includes(reason) ? "counter" : findWayRound(reason)}`);

/** Says why a printer's test pages did not come out, and the way round. */
export const calibrationFailureSentence = (language: Language, reason: string): string =>
  `${say(language, "calibration.failed", { reason: reasonSentence(language, reason) ?? reason })} ${wayRoundSentence(language, reason)}`;

/** Gives the way round the most telling of several causes. */
export const remedySentence = (language: Language, causes: readonly string[]): string =>
  wayRoundSentence(language, chooseCause(causes) ?? "");

/** Whether the printer gave no answer at all. A fault that names no trouble is a timeout. */
export const isSilence = (troubles: readonly string[]): boolean =>
  troubles.every((trouble) => trouble === "printer-unreachable");

/** Says why the box cannot use a device that did answer, and the way round. */
export const troubleSentence = (language: Language, trouble: string): string =>
  `${say(language, "printer.not-reached", { reason: nameReason(language, trouble) })} ${wayRoundSentence(language, trouble)}`;
