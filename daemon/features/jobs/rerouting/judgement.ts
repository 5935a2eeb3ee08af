// Judges whether one job that waits for a stopped printer may be printed at another, without changing anything.
import { type PrinterName, type QueueName, type RowId, rowId } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { previousPartOf } from "#domain/jobs/job-parts.ts";
import { findChangedTerms, findJobObstacle, type ReroutingObstacle } from "#domain/jobs/job-rerouting.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import type { LongWork } from "#domain/long-work.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { listCurrentAlerts } from "#features/printers/index.ts";
import { mayAutoPrint } from "#printing/jobs/auto-print-policy.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { chooseQueue } from "../job-changes.ts";
import { isToBeDeleted } from "../job-stop.ts";
import { locateAtSettler } from "../job-view.ts";
import type { JobsContext } from "../service.ts";

export interface Route {
  readonly from: PrinterName;
  readonly to: PrinterName;
  /** The ledger rows of the attempts at `from` that a box gave up ({@link readBoxStops}). */
  readonly boxStops: ReadonlySet<RowId>;
}

/**
 * How many of an owner's latest stopped attempts at the printer are read. A job whose attempt is not among them
 * is treated as stopped by a person, and is not sent.
 */
const maxStopsPerOwner = 100;

/**
 * Returns the ids of the ledger rows that show that a box, and no person, ended an attempt to print one of these
 * jobs. A job that a person stopped must not be sent, and only the ledger records who stopped it.
 */
export async function readBoxStops(
  { books }: JobsContext,
  printer: PrinterName,
  jobs: readonly Job[],
): Promise<Set<RowId>> {
  const owners = jobs
    .filter((job) => isHeld(job) && job.attempt > 0 && !job.unsent && !job.rest)
    .flatMap(({ sender }) => sender.user ?? []);
  const stops = new Set<RowId>();
  for await (const user of inTurns(new Set(owners)))
    for (const { row } of await books.timeline({ user, printer, state: "stopped", limit: maxStopsPerOwner }))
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

/**
 * Says whether the job may print at the other printer, and on what terms. For a job that was just canceled at the
 * stopped printer, `known` has the terms of its reservation, which no longer exists.
 */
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
  const unreachable = checkBoxes(context, job, queue);
  if (unreachable) return unreachable;
  const quote = accounting.query({ name: "quote", job: job.id, printer: route.to, queue });
  if (isRefusal(quote)) return quote;
  const changed = findChangedTerms(consent.quote, quote);
  if (changed || losesOptions(context, job, route)) return changed ?? "different";
  // While a job is at its printer, the free pages of its quota are reserved and missing from a second quote.
  // Compare the prices before free pages in that case.
  if (isHeld(job) ? quote.total > consent.maxPrice : listPriceOf(quote) > listPriceOf(consent.quote))
    return "dearer";
  const { asks, approvers } = quote.ruled ?? {};
  const isAnswered = asks === undefined || (job.agreed && asks === consent.quote.ruled?.asks);
  return isAnswered && (!approvers || job.approvals) ? { consent, queue, quote } : "needs-answer";
}

interface JudgedJob {
  readonly job: Job;
  readonly judgement: Judgement;
}

/** Decides the releases of the allowed jobs in their order. One that is at its printer has its money and pages. */
export function* judgeTogether(
  { accounting }: Pick<JobsContext, "accounting">,
  judged: readonly JudgedJob[],
  to: PrinterName,
): LongWork<JudgedJob[]> {
  const held = judged.flatMap(({ job, judgement }) =>
    isAllowed(judgement) && isHeld(job) ? { job: job.id, printers: [to], queue: judgement.queue } : [],
  );
  const explained = yield* accounting.query({ name: "explain-many-releases", jobs: held, depth: "verdict" });
  const byJob = new Map(held.map(({ job }, n) => [job, explained[n]?.[0]]));
  const isDearer = ({ job, judgement }: JudgedJob): boolean => {
    const found = byJob.get(job.id);
    return isAllowed(judgement) && !found?.refusal && (found?.quote?.total ?? 0) > judgement.consent.maxPrice;
  };
  const byOwner = Map.groupBy(judged.filter(isDearer), ({ job }) => job.sender.user);
  if (byOwner.size === 0)
    return judged.map(({ job, judgement }) => ({ job, judgement: byJob.get(job.id)?.refusal ?? judgement }));
  // A job that stays back leaves its money and free pages to its owner's next ones, which are judged again.
  const staying = new Set([...byOwner.values()].map(([first]) => first));
  const rest = judged.map((each): JudgedJob => (staying.has(each) ? { ...each, judgement: "dearer" } : each));
  return yield* judgeTogether({ accounting }, rest, to);
}

/** Refuses a job whose release would fail for lack of another box, so that it is not canceled in vain. */
function checkBoxes(context: JobsContext, job: Job, queue: QueueName): Refusal | undefined {
  if (context.unreachableBox(job)) return refuse("job-not-here");
  if (!isHeld(job) && context.unreachableBox(locateAtSettler(context, job)))
    return refuse("job-prints-elsewhere");
  if (context.cutOff.since() === undefined) return undefined;
  // A box that is cut off can neither fetch a document, nor move a job, nor learn how another box's print ended.
  const { accounting, box } = context;
  const settler = job.reservation && accounting.query({ name: "reservation", id: job.reservation })?.settler;
  const isLocal = (job.spoolBox === box || job.copy === box) && (settler ?? box) === box;
  return isLocal && queue === job.queue ? undefined : refuse("box-cut-off");
}

/** Finds what the owner agreed to when the job was released, or sent to a direct queue. */
function findConsent(context: JobsContext, job: Job, route: Route): Consent | ReroutingObstacle | Refusal {
  const printer = route.from;
  const { accounting, books } = context;
  const reservation = job.reservation && accounting.query({ name: "reservation", id: job.reservation });
  if (reservation) {
    if (reservation.ticket.confidential) return "confidential";
    // An offline printer cannot confirm a cancellation.
    if (listCurrentAlerts(context, printer).some(({ cause }) => cause === "offline"))
      return "may-print-twice";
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
  // The rest may cost what was refunded when the print stopped. If no account paid, the row has a `price` and no
  // refund, and today's price at the stopped printer is the limit.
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
