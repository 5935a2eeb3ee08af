// Says why a released job is not coming out of its printer at this moment. Pure.
import { isPrinterWorking } from "#domain/printers/state-reasons.ts";
import { type Language, say } from "../say.ts";
import { standstillSentence } from "./standstill.ts";

export { isPrinterWorking };

interface Delay {
  readonly state?: string | undefined;
  readonly reasons?: readonly string[] | undefined;
  /** The number of this box's jobs that print first. */
  readonly ahead?: number | undefined;
}

/** Undefined while the job is being sent or printed. */
export function delaySentence(language: Language, { state, reasons = [], ahead }: Delay): string | undefined {
  if (state !== "waiting" && state !== "stopped") return undefined;
  const why = { reasons: standstillSentence(language, reasons) };
  const hasStopped = !isPrinterWorking(reasons);
  if (state === "stopped") return say(language, hasStopped ? "screen.stopped" : "screen.delayed", why);
  if (reasons.length > 0 && ahead === undefined) return say(language, "screen.delayed", why);
  const place =
    ahead !== undefined && ahead > 1
      ? say(language, "screen.releasing.ahead", { n: ahead })
      : say(language, "screen.releasing.waiting");
  return reasons.length > 0 && hasStopped
    ? `${place} ${say(language, "screen.releasing.standstill", why)}`
    : place;
}
