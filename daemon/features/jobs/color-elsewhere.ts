// Tells a user who has no right to print in colour at one printer whether another printer would take the job.
import type { Quote } from "#domain/jobs/charges/price.ts";
import { isRefusal, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { type Language, say } from "#words/index.ts";

const maxNamedPrinters = 3;

interface Verdict {
  /** The printer's name as people read it. */
  readonly title: string;
  readonly quote: Pick<Quote, "impressionsColor"> | Refusal;
}

export const lacksColorRight = (quote: Verdict["quote"]): boolean =>
  isRefusedAs(quote, "right-missing") && quote.with.function === "print-color";

/**
 * `verdicts` are those of all printers of the job's queue. Returns undefined if no printer takes the job in
 * colour now but one might later, such as a printer that is closed.
 */
export function describeColorElsewhere(language: Language, verdicts: readonly Verdict[]): string | undefined {
  const inColor = verdicts.filter(({ quote }) => !isRefusal(quote) && quote.impressionsColor > 0);
  if (inColor.length > 0) {
    const printers = inColor.slice(0, maxNamedPrinters).map(({ title }) => title);
    return say(language, "portal.color.elsewhere", { printers: printers.join(", ") });
  }
  const isFinal = verdicts.every(({ quote }) => !isRefusal(quote) || quote.refused === "right-missing");
  return isFinal ? say(language, "portal.color.nowhere") : undefined;
}
