// Says why a released job is not coming out of its printer at this moment. Pure.
import { isPrinterWorking, type PrintDelay, waitsForTrouble } from "#domain/printers/state-reasons.ts";
import { type Language, say } from "../say.ts";
import { standstillSentence } from "./standstill.ts";

export { isPrinterWorking, waitsForTrouble };

/** Whether to say "not printing yet" of a stuck print, and not "stopped": the printer may only be waking up. */
export const isOnlyDelayed = (screen: {
  readonly progress?: string | undefined;
  readonly reasons: readonly string[];
}): boolean => screen.progress === "waiting" || isPrinterWorking(screen.reasons);

/** Tells a job's owner how many documents come first. */
const describeOwnPlace = (language: Language, ahead: number | undefined): string =>
  ahead !== undefined && ahead > 1
    ? say(language, "screen.releasing.ahead", { n: ahead })
    : say(language, "screen.releasing.waiting");

/** Undefined while the job is being sent or printed. */
export function delaySentence(
  language: Language,
  { state, reasons = [], ahead }: PrintDelay,
  describePlace = describeOwnPlace,
): string | undefined {
  if (state !== "waiting" && state !== "stopped") return undefined;
  const why = { reasons: standstillSentence(language, reasons) };
  const hasStopped = !isPrinterWorking(reasons);
  if (state === "stopped") return say(language, hasStopped ? "screen.stopped" : "screen.delayed", why);
  if (reasons.length > 0 && ahead === undefined) return say(language, "screen.delayed", why);
  const place = describePlace(language, ahead);
  return reasons.length > 0 && hasStopped
    ? `${place} ${say(language, "screen.releasing.standstill", why)}`
    : place;
}
