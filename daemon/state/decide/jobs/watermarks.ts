// Decides how a job prints when a rule stamps it. Unlike other rules, this one is never skipped: a job that
// cannot be stamped at its usual price is refused, on every kind of queue.

import { quoteDocument, type UserPrices } from "#domain/jobs/charges/price.ts";
import { passThroughFormats, type Ticket, toPrintFormat } from "#domain/jobs/document.ts";
import type { ReleaseRefusal } from "#domain/jobs/release-refusals.ts";
import { planStampedPrint } from "#domain/jobs/watermark-plan.ts";
import type { RuleOutcome } from "#domain/limits/print-rule.ts";
import type { Money } from "#domain/money/money.ts";
import { trustedCapabilities } from "#domain/printers/format-support.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { refuse } from "#domain/refusal.ts";
import { type PrintWay, planConvertedWay, type WayRequest } from "./driver-passthrough.ts";

interface RuledAtPrinter {
  readonly ruled: RuleOutcome;
  readonly printer: Printer;
  readonly prices: UserPrices;
}

/** Returns how a job prints with its watermark, or `unstamped` if no rule asks for one. */
export function planStampedWay(
  request: WayRequest,
  unstamped: PrintWay,
  { ruled, printer, prices }: RuledAtPrinter,
): PrintWay | ReleaseRefusal {
  if (!ruled.watermark) return unstamped;
  const { format, facts, engines } = request;
  const priceOf = (ticket: Ticket): Money => quoteDocument(facts, ticket, prices).total;
  if (unstamped.original?.raw) return refuse("watermark-raw-queue");
  if (facts.original?.uncounted || passThroughFormats.includes(format)) return refuse("watermark-format");
  if (!engines.includes("watermarks")) return refuse("watermark-unavailable");
  const way = unstamped.original ? planConvertedWay(request, unstamped.ticket, printer) : unstamped;
  if ("lacks" in way) return refuse("watermark-options");
  const plan = planStampedPrint(
    way.ticket,
    facts,
    toPrintFormat(format),
    trustedCapabilities(printer),
    engines,
  );
  return plan && priceOf(way.ticket) === priceOf(unstamped.ticket)
    ? { ...way, making: plan.making }
    : refuse("watermark-options");
}
