// Judges whether one job that waits for a stopped printer may be printed at another, without changing anything.
import { type PrinterName, type QueueName, type RowId, rowId } from "../../../domain/ids.ts";
import { isHeld, type Job } from "../../../domain/job.ts";
import { previousPartOf } from "../../../domain/job-parts.ts";
import { findChangedTerms, findJobObstacle, type ReroutingObstacle } from "../../../domain/job-rerouting.ts";
import { listPriceOf } from "../../../domain/offered-pages.ts";
import type { Quote } from "../../../domain/price.ts";
import { isRefusal, type Refusal } from "../../../domain/refusal.ts";
import { listOmittedOptions } from "../../../domain/ticket-adaptation.ts";
import { mayAutoPrint } from "../../../printing/jobs/auto-print-policy.ts";
import { chooseQueue } from "../job-changes.ts";
import { isToBeDeleted } from "../job-stop.ts";
import type { JobsContext } from "../service.ts";

export interface Route {
  readonly from: PrinterName;
  readonly to: PrinterName;
  /** The answer of {@link readBoxStops}. */
  readonly boxStops: ReadonlySet<RowId>;
}

/** A job whose stop lies further back in its owner's history at this printer stays with its owner. */
const maxRowsOfOwner = 100;

/**
 * Finds the rows of the attempts that a box began and gave up at this printer. A held job's record does not tell
 * these from attempts that a person stopped.
 */
export async function readBoxStops(
  { accounting, books }: JobsContext,
  printer: PrinterName,
): Promise<Set<RowId>> {
  const owners = accounting
    .query({ name: "jobs", held: true, waitsFor: printer })
    .flatMap(({ attempt, unsent, rest, sender }) =>
      attempt > 0 && !unsent && !rest ? (sender.user ?? []) : [],
    );
  const stops = new Set<RowId>();
  for (const user of new Set(owners))
    for (const { row } of await books.timeline({ user, printer, state: "stopped", limit: maxRowsOfOwner }))
      if (row.by.kind === "box") stops.add(row.id);
  return stops;
}

/** The print that the owner asked for, and the most that its unprinted pages may cost. */
export interface Consent {
  readonly quote: Quote;
  readonly maxPrice: number;
}

export interface Allowed {
  readonly consent: Consent;
  /** The queue from which the job prints at the other printer, and its quote there. */
  readonly queue: QueueName;
  readonly quote: Quote;
}

export type Judgement = Allowed | ReroutingObstacle | Refusal;

export const isAllowed = (judgement: Judgement): judgement is Allowed =>
  typeof judgement !== "string" && !isRefusal(judgement);

/** `known` is the consent of a job that has just been taken back from its printer. */
export function judgeJob(context: JobsContext, job: Job, route: Route, known?: Consent): Judgement {
  const { accounting } = context;
  if (isToBeDeleted(context, job)) return "gone";
  const own = accounting.query({ name: "queue", queue: job.queue });
  const consent = findJobObstacle(job, own) ?? known ?? findConsent(context, job, route);
  if (typeof consent === "string" || isRefusal(consent)) return consent;
  const isInQueue = own?.printers.includes(route.to);
  // A tracked job would begin to cost money in another queue.
  if (!own || (!isInQueue && own.mode === "tracked")) return "no-queue";
  const queue = isInQueue ? job.queue : chooseQueue(context, job, route.to);
  if (isRefusal(queue)) return "no-queue";
  const quote = accounting.query({ name: "quote", job: job.id, printer: route.to, queue });
  if (isRefusal(quote)) return quote;
  const changed = findChangedTerms(consent.quote, quote);
  if (changed || losesOptions(context, job, route)) return changed ?? "different";
  // A job that is still at its printer holds its offered pages, so only list prices can be compared.
  if (isHeld(job) ? quote.total > consent.maxPrice : listPriceOf(quote) > listPriceOf(consent.quote))
    return "dearer";
  const { asks, approvers } = quote.ruled ?? {};
  const isAnswered = asks === undefined || (job.agreed && asks === consent.quote.ruled?.asks);
  return isAnswered && (!approvers || job.approvals) ? { consent, queue, quote } : "needs-answer";
}

function findConsent(context: JobsContext, job: Job, route: Route): Consent | ReroutingObstacle | Refusal {
  const printer = route.from;
  const { accounting, books, printers } = context;
  const reservation = job.reservation && accounting.query({ name: "reservation", id: job.reservation });
  if (reservation) {
    if (reservation.ticket.confidential) return "confidential";
    if (printers.condition(printer).state === "unreachable") return "may-print-twice";
    // Stopping a print that leaves no rest would lose its missing pages.
    if (!reservation.resumable) return "still-printing";
    return { quote: reservation.quote, maxPrice: reservation.quote.total };
  }
  if (!job.rest && !wouldPrintByItself(context, job, route)) return "not-asked";
  const quote = accounting.query({ name: "quote", job: job.id, printer });
  if (isRefusal(quote)) return quote;
  if (!job.rest) return { quote, maxPrice: quote.total };
  const stopped = books.endedJob(previousPartOf(job.id));
  if (!stopped || stopped.user !== job.sender.user) return "not-asked";
  if (stopped.purse !== quote.purse) return "different";
  // A row has a `price` if no account was charged, and so nothing was refunded.
  return { quote, maxPrice: stopped.price === undefined ? (stopped.refunded ?? 0) : quote.total };
}

/** Whether the box itself tried to print a held job, and no person has stopped or held it since. */
function wouldPrintByItself(
  { accounting, clock, zone }: JobsContext,
  job: Job,
  { boxStops }: Route,
): boolean {
  const isGivenUp = boxStops.has(rowId(`stop.${job.resolved.at(-1)}`, 0));
  const untried: Job = isGivenUp ? { ...job, unsent: true } : job;
  return job.attempt > 0 && mayAutoPrint({ accounting, clock, zone }, untried);
}

/** Whether the other printer would leave out something that the first one does, such as colour or staples. */
function losesOptions({ accounting }: JobsContext, { ticket, document }: Job, { from, to }: Route): boolean {
  const facts = document?.facts;
  if (!facts) return false;
  const omittedAt = (printer: PrinterName) =>
    listOmittedOptions(
      ticket,
      facts,
      accounting.query({ name: "printer", printer })?.capabilities,
      document.format,
    );
  const before = omittedAt(from);
  return omittedAt(to).some((option) => !before.includes(option));
}
