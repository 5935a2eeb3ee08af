// Tells an operator what to do about a printer that does not print.
import { findWayRound } from "#domain/printers/ways-round.ts";
import { reasonSentence } from "../reasons.ts";
import { type Language, say } from "../say.ts";

/** The test pages came out, and only the printer's counter is at fault. */
const countingFailures: readonly string[] = ["calibration-ambiguous", "calibration-counts-in-no-known-way"];

export const wayRoundSentence = (language: Language, reason: string): string =>
  say(language, `calibration.way.${countingFailures.includes(reason) ? "counter" : findWayRound(reason)}`);

/** Says why a printer's test pages did not come out, and the way round. */
export const calibrationFailureSentence = (language: Language, reason: string): string =>
  `${say(language, "calibration.failed", { reason: reasonSentence(language, reason) ?? reason })} ${wayRoundSentence(language, reason)}`;
