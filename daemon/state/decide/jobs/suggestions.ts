// Finds the cheaper printer that a rule suggests for a job of a queue that prints without a card.
import type { PrinterName } from "#domain/ids.ts";
import type { Suggestion } from "#domain/jobs/charges/price.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import type { Job } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { displayName } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { TimedReader } from "#state/storage/transaction-view.ts";
import { type PricedJob, priceRelease } from "./payer-and-print-checks.ts";

/** A printer is suggested only if the job's owner could print there at once, and would pay less. */
export function findSuggestion(
  view: TimedReader,
  job: Job,
  { quote, payer }: PricedJob,
  engines: readonly ConversionEngine[] | undefined,
): (Suggestion & { readonly printer: PrinterName }) | undefined {
  const printer = quote.ruled?.suggested && view.get(keys.printer(quote.ruled.suggested));
  if (!printer || !payer) return undefined;
  const other = priceRelease(view, job, printer.name, job.ticket, engines);
  if (isRefusal(other) || other.quote.asksSize || other.quote.ruled?.approvers) return undefined;
  const saved = quote.total - other.quote.total;
  return saved > 0 ? { printer: printer.name, name: displayName(printer), saved: money(saved) } : undefined;
}
