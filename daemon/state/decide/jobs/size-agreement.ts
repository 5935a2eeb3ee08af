// Keeps a job from printing at another size until somebody has seen that change.

import type { Quote, UserPrices } from "#domain/jobs/charges/price.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { describeResizing } from "#domain/jobs/paper/resizing.ts";
import { encodeSizeChanges } from "#domain/jobs/paper/size-change.ts";
import { sizeChangesOfEffect } from "#domain/limits/rule-effect.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { Printer } from "#domain/printers/printing.ts";
import type { Refusal } from "#domain/refusal.ts";
import { findSizeQuestion } from "#state/release/size-question.ts";
import type { PrintWay, WayRequest } from "./driver-passthrough.ts";

interface PrintAtPrinter {
  readonly requested: Ticket;
  readonly printer: Printer;
  readonly prices: UserPrices;
}

/** Returns the fields of a quote that describe changed sizes. A tracked queue holds no job back for them. */
export function toSizeFields(
  { facts, format, queue }: WayRequest,
  { ticket, making, original }: PrintWay,
  { requested, printer: { capabilities }, prices }: PrintAtPrinter,
): Pick<Quote, "resized" | "asksSize"> {
  if (original) return {};
  const fields = describeResizing({ requested, ticket, making, facts, format, capabilities }, prices);
  if (!fields.resized) return {};
  return queue.mode === "tracked" ? { resized: fields.resized } : fields;
}

interface SeenTerms {
  readonly by: Actor;
  readonly shown?: Money;
  readonly effect?: string;
  readonly unseen?: true;
}

/**
 * Refuses a release that shows nobody the change, as by a direct queue or a card alone, or that showed another
 * change. A client of the API that sends no effect agrees to whatever effect there is.
 */
export function checkSizeAgreed(
  quote: Quote,
  { by, shown, effect, unseen }: SeenTerms,
): Refusal<"size-changes"> | undefined {
  const isAgreed =
    effect === undefined
      ? !unseen && (by.kind === "operator" || shown !== undefined)
      : encodeSizeChanges(sizeChangesOfEffect(effect)) === encodeSizeChanges(quote.resized);
  return isAgreed ? undefined : findSizeQuestion(quote);
}
