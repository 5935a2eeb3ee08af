// Queries about jobs, their prices and their releases.

import { hasPermission, isWithinReach, reachOf } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type {
  BoxId,
  CommandId,
  JobId,
  OrderId,
  PrinterName,
  QueueName,
  ReservationId,
  UserId,
} from "#domain/ids.ts";
import type { Overrun } from "#domain/jobs/charges/overrun.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { Reservation, Resolution } from "#domain/jobs/charges/reservation.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import { type Delegation, isDelegationActive, isShareable } from "#domain/jobs/delegation.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { isHeld, type Job, mayRetryInspection } from "#domain/jobs/job.ts";
import type { JobField } from "#domain/jobs/job-field.ts";
import { findAwaitedPrinter } from "#domain/jobs/job-rerouting.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isTrustedToRelease } from "#state/access/trusted-credentials.ts";
import { hasAdminRightAt } from "#state/decide/jobs/delegations.ts";
import { priceRelease } from "#state/decide/jobs/payer-and-print-checks.ts";
import { findStandIns } from "#state/release/alike-printers.ts";
import type { EndedJob } from "#state/release/job-index.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { readTable } from "#state/storage/tables.ts";
import { findActiveUser } from "../people/people-lookup.ts";
import type { OperatorScope, QueryOf, QueryTable } from "../query-table.ts";
import { emptyInScope, ifUserInScope, recordsInScope } from "../scope-rules.ts";

export interface JobQueries {
  job: { input: { id: JobId }; answer: Job | undefined };
  "job-by-number": { input: { number: number }; answer: Job | undefined };
  /** Oldest first. */
  jobs: { input: JobFilter; answer: readonly Job[] };
  /**
   * Other people's held jobs that a user is allowed to release, oldest first. These are the jobs of people
   * who delegated to the user. `operates` adds the jobs of the people that the user is responsible for as an
   * operator. It adds everybody's jobs if the user has the "Admin" right at one of `printers`.
   */
  "shared-jobs": {
    input: { user: UserId; operates: boolean; printers?: readonly PrinterName[] };
    answer: readonly Job[];
  };
  "ended-job": { input: { number?: number; id?: JobId }; answer: EndedJob | undefined };
  /** Recently ended jobs, newest first. Only the last few hundred are kept. */
  "ended-jobs": { input: object; answer: readonly EndedJob[] };
  quote: {
    input: {
      job: JobId;
      printer?: PrinterName;
      ticket?: Ticket;
      /** Prices the job as if it had been moved to this queue. */
      queue?: QueueName;
      /** Prices the job as if it were this order of the print room. */
      order?: OrderId;
    };
    answer: Quote | Refusal;
  };
  /** How a job would print at a printer now: with the options that rules and the printer leave it. */
  "planned-print": {
    input: { job: JobId; printer: PrinterName; ticket?: Ticket | undefined };
    answer: Pick<Reservation, "ticket" | "facts" | "quote"> | Refusal;
  };
  reservation: { input: { id: ReservationId }; answer: Reservation | undefined };
  reservations: { input: object; answer: readonly Reservation[] };
  /** A box's epoch, which rises each time that it is declared dead. */
  "box-epoch": { input: { box: BoxId }; answer: number };
  /** How a reservation ended when nothing was printed; kept for as long as its job is live. */
  resolution: { input: { id: ReservationId }; answer: Resolution | undefined };
  /** The job that the command with this id released, for as long as its answer is stored. */
  "released-job": { input: { command: CommandId }; answer: JobId | undefined };
  /** Delegations in force that a user gave or received. */
  delegations: { input: { user: UserId }; answer: readonly Delegation[] };
  /** Custom job fields, in their configured order. */
  "job-fields": { input: object; answer: readonly JobField[] };
  /** Newest first. */
  overruns: { input: object; answer: readonly Overrun[] };
  /** Converters of this box, for printers that do not take a document's format. */
  engines: { input: object; answer: readonly ConversionEngine[] };
}

export interface JobFilter {
  readonly user?: UserId;
  readonly queue?: QueueName;
  readonly held?: boolean;
  readonly waitsFor?: PrinterName;
  /** The network address that the jobs came from. */
  readonly address?: string;
  /** Jobs without an owner. */
  readonly unclaimed?: boolean;
  /**
   * Selects only jobs on which a box can act without a user: those scheduled for later, those that failed
   * before anything was sent to the printer, those that needed approval, and those whose document is worth
   * analysing again.
   */
  readonly open?: true;
}

export const jobQueries: QueryTable<JobQueries> = {
  job: { answer: (state, query) => state.jobs.job(query.id), scope: { filter: jobInScope } },
  "job-by-number": {
    answer: (state, query) => state.jobs.byNumber(query.number),
    scope: { filter: jobInScope },
  },
  jobs: {
    answer: listJobs,
    scope: { filter: jobsInScope },
  },
  "shared-jobs": { answer: listSharedJobs, scope: { filter: jobsInScope } },
  "ended-job": {
    answer: (state, query) => state.jobs.ended(query),
    scope: {
      filter: (ended, scope) => (ended && scope.includesUser(ended.job.sender.user) ? ended : undefined),
    },
  },
  "ended-jobs": {
    answer: (state) => state.jobs.allEnded(),
    scope: { filter: (all, scope) => all.filter(({ job }) => scope.includesUser(job.sender.user)) },
  },
  quote: {
    answer: quoteJob,
    scope: { whole: "A price names nobody, and its job is found with a scoped query." },
  },
  "planned-print": {
    answer: planJob,
    scope: { whole: "Print options name nobody, and their job is found with a scoped query." },
  },
  reservation: {
    answer: (state, query) => state.get(keys.reservation(query.id)),
    scope: { whole: "Its id is known only from a job, which is found with a scoped query." },
  },
  reservations: { answer: (state) => [...state.scan("/q/reservation/")], scope: emptyInScope },
  "box-epoch": { answer: (state, query) => state.get(keys.epoch(query.box))?.epoch ?? 1, scope: "unscoped" },
  resolution: { answer: (state, query) => state.get(keys.resolve(query.id)), scope: "unscoped" },
  "released-job": {
    answer: findReleasedJob,
    scope: { whole: "It tells the sender of a command which job they named in it." },
  },
  delegations: { answer: (state, query) => listDelegations(state, query.user), scope: ifUserInScope([]) },
  "job-fields": { answer: (state) => state.get(keys.jobFields) ?? [], scope: "unscoped" },
  overruns: {
    answer: (state) =>
      readTable(state, "overruns")
        .values()
        .sort((a, b) => b.at - a.at),
    scope: recordsInScope,
  },
  engines: { answer: (state) => state.engines ?? [], scope: "unscoped" },
};

type Query<N extends keyof JobQueries> = QueryOf<JobQueries, N>;

function findReleasedJob(state: StateReader, { command }: Query<"released-job">): JobId | undefined {
  const asked: { name?: string; job?: JobId } = JSON.parse(
    state.get(keys.receipt(command))?.fingerprint ?? "{}",
  );
  return asked.name === "reserve" ? asked.job : undefined;
}

function jobsInScope(jobs: readonly Job[], scope: OperatorScope): readonly Job[] {
  return jobs.filter((job) => scope.includesUser(job.sender.user));
}

function jobInScope(job: Job | undefined, scope: OperatorScope): Job | undefined {
  return job && scope.includesUser(job.sender.user) ? job : undefined;
}

/** Ids are UUIDv7, so they sort by age. */
function listJobs(state: StateReader, filter: JobFilter): Job[] {
  const found: Job[] = [];
  for (const job of filter.user === undefined ? state.jobs.all() : state.jobs.jobsOf(filter.user)) {
    if (filter.queue !== undefined && job.queue !== filter.queue) continue;
    if (filter.address !== undefined && job.sender.address !== filter.address) continue;
    if (filter.held !== undefined && isHeld(job) !== filter.held) continue;
    if (filter.unclaimed !== undefined && (job.sender.user === undefined) !== filter.unclaimed) continue;
    if (filter.open && !job.unsent && !job.holdUntil && !job.approvals && !mayRetryInspection(job)) continue;
    found.push(job);
  }
  const { waitsFor } = filter;
  return (waitsFor ? keepWaitingFor(state, found, waitsFor) : found).sort((a, b) => (a.id < b.id ? -1 : 1));
}

function keepWaitingFor(state: StateReader, jobs: readonly Job[], printer: PrinterName): Job[] {
  const queues = new Map([...state.scan("/q/queue/")].map((queue) => [queue.name, queue]));
  return jobs.filter((job) => findAwaitedPrinter(job, queues.get(job.queue)) === printer);
}

/**
 * Returns the price of releasing the job now, at the given printer or else at the cheapest one that can print
 * it. A printer that needs agreement to another size counts only if all of them do.
 */
function planJob(state: StateReader, query: Query<"planned-print">): JobQueries["planned-print"]["answer"] {
  const job = state.jobs.job(query.job);
  if (!job) return refuse("job-not-found");
  const priced = priceRelease(state, job, query.printer, query.ticket ?? job.ticket, state.engines);
  return isRefusal(priced) ? priced : { ticket: priced.ticket, facts: priced.facts, quote: priced.quote };
}

function quoteJob(state: StateReader, query: Query<"quote">): Quote | Refusal {
  const stored = state.jobs.job(query.job);
  if (!stored) return refuse("job-not-found");
  const { queue, order } = query;
  const job = queue || order ? { ...stored, ...defined({ queue, order }) } : stored;
  const ticket = query.ticket ?? job.ticket;
  const printers =
    query.printer === undefined ? (state.get(keys.queue(job.queue))?.printers ?? []) : [query.printer];
  let best: Quote | Refusal = notFound("printer", "");
  const standIns = findStandIns(state, [job], printers);
  for (const [n, printer] of printers.entries()) {
    // If every printer refuses, the answer is the refusal of the last one.
    if (standIns[n] !== printer && n < printers.length - 1) continue;
    const priced = priceRelease(state, job, printer, ticket, state.engines);
    if (isRefusal(priced)) {
      if (isRefusal(best)) best = priced;
    } else if (isRefusal(best) || isBetterQuote(priced.quote, best)) best = priced.quote;
  }
  return best;
}

const isBetterQuote = (quote: Quote, other: Quote): boolean =>
  quote.asksSize === other.asksSize ? quote.total < other.total : !quote.asksSize;

function listDelegations(state: StateReader, user: UserId): Delegation[] {
  return [...state.scan("/q/delegation/")].filter(
    (each) =>
      (each.from === user || each.to === user) &&
      isDelegationActive(each, state.at, (id) => state.get(keys.user(id))),
  );
}

function listSharedJobs(
  state: StateReader,
  { user: id, operates, printers = [] }: Query<"shared-jobs">,
): Job[] {
  const user = findActiveUser(state, id);
  if (!user) return [];
  const isAdmin = operates && printers.some((printer) => hasAdminRightAt(state, user, printer));
  const isOperator = operates && hasPermission(user, "jobs.release") && isTrustedToRelease(state, user);
  const reach = reachOf(user, "jobs.release", []);
  const owners = new Set(
    listDelegations(state, id).flatMap(({ from, to }) =>
      to === id && isTrustedToRelease(state, user, state.get(keys.user(from))) ? [from] : [],
    ),
  );
  const mayRelease = ({ sender }: Job): boolean => {
    if (sender.user === undefined || sender.user === id) return false;
    if (isAdmin || owners.has(sender.user)) return true;
    const owner = isOperator ? findActiveUser(state, sender.user) : undefined;
    return owner !== undefined && isWithinReach(reach, owner);
  };
  // Such a job cannot print, and its refusal would show others why its owner is suspended.
  const isOfSuspendedOwner = ({ sender }: Job): boolean =>
    suspensionOf(sender.user && state.get(keys.user(sender.user)), state.at) !== undefined;
  const candidates =
    isAdmin || isOperator ? state.jobs.all() : [...owners].flatMap((owner) => [...state.jobs.jobsOf(owner)]);
  return [...candidates]
    .filter((job) => isHeld(job) && isShareable(job) && mayRelease(job) && !isOfSuspendedOwner(job))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}
