// Holds the rest of a stopped print as a job of its own, in the transaction that settles the print.

import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Settlement } from "#domain/jobs/charges/final-charge.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { MissingFeatures } from "#domain/jobs/conversion-plan.ts";
import type { PackedFacts, Ticket } from "#domain/jobs/document.ts";
import { type Job, type RestOrigin, toHeldJob } from "#domain/jobs/job.ts";
import { maxRests, restIdOf, restNumberOf } from "#domain/jobs/job-parts.ts";
import { buildRestTicket, describeResumable, isBreakdown } from "#domain/jobs/job-rest.ts";
import { countSides, splitIntoBatches } from "#domain/jobs/options/output-order.ts";
import { trustedCapabilities } from "#domain/printers/format-support.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { addFacts, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { ownerOfJob } from "../users.ts";
import type { PrintWay } from "./driver-passthrough.ts";

/** Nobody could fetch the rest of a job without an owner. */
export function toResumableField(
  view: View,
  job: Job,
  print: Pick<Reservation, "facts" | "ticket" | "original">,
  printer: PrinterName,
): Pick<Reservation, "resumable"> {
  const { id, sender, document } = job;
  if (!document || sender.user === undefined || restNumberOf(id) >= maxRests) return {};
  const capabilities = trustedCapabilities(view.get(keys.printer(printer)));
  return {
    resumable: {
      queue: chooseRestQueue(view, job, printer),
      ...describeResumable(print, document.format, capabilities),
    },
  };
}

/**
 * Stores the rest of a job, if its settlement leaves one. The rest takes over the job's finished attempts, by
 * which the box that has the document knows that no other box still prints it. Answers and approvals are not
 * carried over. The order that was being printed goes on with the rest.
 */
export function holdRest(
  view: View,
  job: Job,
  reservation: Reservation,
  { interruption, evidence }: Settlement,
): Job | undefined {
  const owner = interruption && ownerOfJob(view, job);
  if (!interruption || !owner || owner.closed || !job.document) return undefined;
  const {
    reservation: _settled,
    printer: _stopped,
    unsent: _unsent,
    agreed: _agreed,
    approvals: _approvals,
    question: _question,
    turnedAway: _turnedAway,
    holdUntil: _holdUntil,
    warned: _warned,
    leaving: _leaving,
    order: orderId,
    ...carried
  } = job;
  const { sentTwice: _sentTwice, ...document } = job.document;
  const isCertain = interruption.isProven && isBreakdown(evidence) && !reservation.resumable?.uncut;
  const order = orderId && orderId === reservation.order ? view.get(keys.order(orderId)) : undefined;
  const rest = toHeldJob({
    ...carried,
    ...defined({ order: order?.id }),
    id: restIdOf(job.id),
    queue: view.get(keys.queue(reservation.resumable?.queue ?? job.queue))?.name ?? job.queue,
    document,
    ticket: buildRestTicket(job.ticket, reservation, interruption),
    resolved: [...job.resolved, reservation.id],
    rest: {
      printer: reservation.printer,
      at: view.at,
      output: outputOf(reservation.facts, reservation.ticket),
      ...defined({ watermark: reservation.quote.ruled?.watermark }),
      ...(evidence.final === "unknown" ? { mayComeOut: true } : {}),
      ...(isCertain ? { certain: true } : {}),
    },
  });
  view.put(keys.resolve(reservation.id), "settled");
  view.put(keys.job(rest.id), rest);
  if (order) view.put(keys.order(order.id), { ...order, job: rest.id });
  return rest;
}

const outputOf = (
  facts: PackedFacts,
  { resumeAt: _, ...whole }: Ticket,
): NonNullable<RestOrigin["output"]> => ({
  sides: whole.sides,
  impressions: countSides(facts, whole),
});

/**
 * Whether a ticket only continues a stopped print. No rule changes its sides then, since its sheets must follow
 * those that came out.
 */
export function continuesSheets({ rest }: Job, facts: PackedFacts, ticket: Ticket): boolean {
  if (!ticket.resumeAt || !rest?.output) return false;
  const { sides, impressions } = outputOf(facts, ticket);
  return sides === rest.output.sides && impressions <= rest.output.impressions;
}

/** A direct queue with one printer has no other to offer, so its rests wait in the default pull queue. */
function chooseRestQueue(view: View, { queue, document }: Job, printer: PrinterName): Job["queue"] {
  const own = view.get(keys.queue(queue));
  if (own?.mode !== "direct" || own.printers.length > 1 || document?.facts?.original) return queue;
  const name = view.get(keys.defaultQueue);
  const other = name && view.get(keys.queue(name));
  return other?.mode === "pull" && other.printers.length > 1 && other.printers.includes(printer)
    ? other.name
    : queue;
}

type Planner = (ticket: Ticket, printer: Printer) => PrintWay | MissingFeatures;

/**
 * Plans a print, and for a rest each of its batches too. Cutting may need a conversion that the whole document
 * does not, and that may choose the paper.
 */
export function planWithBatches(
  plan: Planner,
  facts: PackedFacts,
  ticket: Ticket,
  printer: Printer,
): PrintWay | MissingFeatures {
  const way = plan(ticket, printer);
  if (!ticket.resumeAt || "lacks" in way) return way;
  const batches = splitIntoBatches(facts, way.ticket).map((batch) => plan(batch, printer));
  const [media] = batches.flatMap((batch) => ("lacks" in batch ? [] : (batch.ticket.media ?? [])));
  return (
    batches.find((batch) => "lacks" in batch) ?? { ...way, ticket: { ...defined({ media }), ...way.ticket } }
  );
}

/** Adds to the refusal of a rest that cannot be cut the page, and if need be the copy, from which it prints. */
export function offerToBeginAgain(
  refusal: Refusal<"printer-not-compatible" | "document-format-not-supported">,
  ticket: Ticket,
  plan: (ticket: Ticket) => PrintWay | MissingFeatures,
): typeof refusal {
  const printsFrom = (copy: number): boolean =>
    !("lacks" in plan({ ...ticket, resumeAt: { page: 1, copy } }));
  if (!ticket.resumeAt || !printsFrom(1)) return refusal;
  return addFacts(refusal, { page: 1, ...(printsFrom(ticket.resumeAt.copy) ? {} : { copy: 1 }) });
}
