// Decides whether a job is allowed to print at a printer, who pays, and how much. Quoting a price and
// reserving it run the same checks. If several checks would fail, the first one gives the refusal.

import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { type Quote, quoteDocument, type UserPrices } from "#domain/jobs/charges/price.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import { checkReleaser } from "#domain/jobs/delegation.ts";
import { type DocumentFormat, type PackedFacts, type Ticket, toPrintFormat } from "#domain/jobs/document.ts";
import type { OriginalPlan } from "#domain/jobs/driver-passthrough.ts";
import { hasStrength, type Job } from "#domain/jobs/job.ts";
import { optionFeatures } from "#domain/jobs/options/print-options.ts";
import { type PassedRefusals, type ReleaseRefusal, stopAt } from "#domain/jobs/release-refusals.ts";
import { mayOverrideBlackRule } from "#domain/limits/access-right.ts";
import { toPrintSequence } from "#domain/limits/offered-pages.ts";
import type { RuleOutcome } from "#domain/limits/print-rule.ts";
import { computeRuleSavings } from "#domain/limits/rule-trial.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { refuseIfBlocked } from "#domain/people/patron.ts";
import { refuseIfOwnerSuspended } from "#domain/people/suspension.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { type Feature, namesNoFormat } from "#domain/printers/printer-capabilities.ts";
import {
  displayName,
  isPaused,
  type Printer,
  type Queue,
  queueAtPrinter,
} from "#domain/printers/printing.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { readRightsOf } from "#state/limits/rights.ts";
import { readRuleBook } from "#state/limits/rule-books.ts";
import { isOfferedActivities } from "#state/money/offered-activities.ts";
import { chargesNothing, checkNamedAccount } from "#state/money/purse-choice.ts";
import { groupsOf } from "#state/people/groups.ts";
import {
  applyRulePriceFactor,
  type PricedPages,
  pricePages,
  pricesAtMachine,
} from "#state/prices/pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { TimedReader } from "#state/storage/transaction-view.ts";
import {
  applyRules,
  checkOrderedPrint,
  checkPrintAllowed,
  checkTrackedPrint,
  type PrintCheck,
  toRuledQuote,
} from "../limits/rights-and-print-rules.ts";
import { ownerOfJob } from "../users.ts";
import { mayReleaseAsUser } from "./delegations.ts";
import {
  createPrintPlanner,
  mayRuleChange,
  type PrintWay,
  toQuoteFields,
  unchangeableDocument,
  type WayRequest,
} from "./driver-passthrough.ts";
import { continuesSheets, offerToBeginAgain, planWithBatches } from "./job-rests.ts";
import { validateTicket } from "./jobs.ts";
import { toSizeFields } from "./size-agreement.ts";
import { planStampedWay } from "./watermarks.ts";

export interface PricedJob extends PricedPages {
  /** The ticket as this printer will print it. A monochrome printer prints and charges in black. */
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  /** Present if the printer gets the driver's original file. */
  readonly original?: OriginalPlan;
  readonly profile: UserPrices;
  readonly queue: Queue;
}

/** A print as the rules leave it, before it is checked. */
export type RuledPrint = PrintCheck;

/** What a rehearsal learns of a print while it is priced. */
interface PricingWatch {
  readonly onRuled?: ((print: RuledPrint) => void) | undefined;
  readonly passed?: PassedRefusals | undefined;
}

interface ReleaseRequest {
  readonly job: Job;
  readonly queue: Queue;
  readonly printerName: PrinterName;
  readonly requested: Ticket;
  readonly engines: readonly ConversionEngine[];
}

/** A queue that prints without a card often has one printer, so its jobs may go to another that a rule suggests. */
export const mayLeaveQueue = ({ mode, raw }: Queue): boolean => mode !== "pull" && !raw;

/** Lists the printers at which a job may be released: those of its queue, then the suggested ones. */
export function listPrintersOfJob(
  view: TimedReader,
  job: Job,
  ticket: Ticket,
  engines: readonly ConversionEngine[] | undefined,
): readonly PrinterName[] {
  const queue = view.get(keys.queue(job.queue));
  if (!queue) return [];
  if (!mayLeaveQueue(queue) || !readRuleBook(view)?.rules.some(({ action }) => action.do === "suggest"))
    return queue.printers;
  const printers = new Set(queue.printers);
  const addNamedPrinter = ({ ruled, user }: RuledPrint): void => {
    const other = user && ruled.suggested && view.get(keys.printer(ruled.suggested));
    if (other && !other.uri.startsWith("counted:")) printers.add(other.name);
  };
  for (const printer of queue.printers)
    priceRelease(view, job, printer, ticket, engines, { onRuled: addNamedPrinter });
  return [...printers];
}

/** The print room's staff choose the printer of an order, so its owner's queue does not limit them. */
const mayPrintOrderAt = ({ order }: Job, { raw }: Queue, { uri }: Printer): boolean =>
  order !== undefined && !raw && !uri.startsWith("counted:");

/** Checks that the document has been counted, and that the printer takes the job and has a price. */
function findDocumentAndPrinter(
  view: TimedReader,
  { job, queue, printerName, requested, engines }: ReleaseRequest,
):
  | (Required<Pick<NonNullable<Job["document"]>, "facts" | "format">> & { readonly printer: Printer })
  | ReleaseRefusal {
  if (!job.document) return refuse("job-not-possible");
  const { facts, format } = job.document;
  if (!facts) return refuse(job.document.problem ?? "job-not-possible", job.document.exceeds);
  const problem = validateTicket(requested);
  if (problem) return problem;
  const printer = view.get(keys.printer(printerName));
  if (!printer) return notFound("printer", printerName);
  if (
    !queue.printers.includes(printerName) &&
    !mayPrintOrderAt(job, queue, printer) &&
    !listPrintersOfJob(view, job, requested, engines).includes(printerName)
  )
    return refuse("printer-not-compatible", { name: printerName });
  if (!view.get(keys.price(printer.price)) && !chargesNothing(view)) return notFound("price", printer.price);
  return { facts, format, printer };
}

function choosePrintCheck({ mode }: Pick<Queue, "mode">, { order }: Job) {
  if (mode === "tracked") return checkTrackedPrint;
  return order === undefined ? checkPrintAllowed : checkOrderedPrint;
}

function findQueueAndPayer(
  view: TimedReader,
  job: Job,
  printer: PrinterName,
  passed?: PassedRefusals,
): { readonly queue: Queue; readonly payer: User | undefined } | ReleaseRefusal {
  const own = view.get(keys.queue(job.queue));
  if (!own) return notFound("queue", job.queue);
  const paused = isPaused(own, job) && stopAt(passed, refuse("queue-paused", { name: own.name }));
  const payer = paused || payerOf(view, job, own, passed);
  return payer && "refused" in payer ? payer : { queue: queueAtPrinter(own, printer), payer };
}

/** Checks a reserved job again at its turn. Its price and the rules' effect stay as they were confirmed. */
export function checkStillAllowed(
  view: TimedReader,
  job: Job,
  reservation: Reservation,
): ReleaseRefusal | undefined {
  const origin = findQueueAndPayer(view, job, reservation.printer);
  if (isRefusal(origin)) return origin;
  const { queue, payer: user } = origin;
  const printer = view.get(keys.printer(reservation.printer));
  if (!printer) return notFound("printer", reservation.printer);
  if (!mayRelease(view, job, queue, reservation)) return refuse("account-authorization-failed");
  const { ticket, quote, facts } = reservation;
  const ruled = { ticket, applied: [] };
  const print = { ruled, user, printer, queue, quote, isUncounted: facts.original?.uncounted };
  return choosePrintCheck(queue, job)(view, print, job).find(isRefusal);
}

/**
 * Even a tracked queue waits, rather than charge somebody's credit in place of the account that they typed, or drop
 * the code of an activity where those are offered.
 */
function checkTrackedAccount(
  view: TimedReader,
  { payer, choice, quote }: PricedPages,
  job: Job,
): ReleaseRefusal | undefined {
  const isFromCredit = choice?.purse === "credit" && quote.total > 0;
  return payer && (isFromCredit || isOfferedActivities(view, payer))
    ? checkNamedAccount(view, payer, job)
    : undefined;
}

/** Checks and prices the release of a job at one printer, without writing anything. */
export function priceRelease(
  view: TimedReader,
  job: Job,
  printerName: PrinterName,
  requested: Ticket,
  engines: readonly ConversionEngine[] = [],
  { onRuled, passed }: PricingWatch = {},
): PricedJob | ReleaseRefusal {
  // This counter changes whenever a price, queue or printer does. Reading it is therefore enough to detect a
  // concurrent change to any of those that are read below.
  view.get(keys.config);
  const origin = findQueueAndPayer(view, job, printerName, passed);
  if (isRefusal(origin)) return origin;
  const { queue, payer } = origin;
  const found = findDocumentAndPrinter(view, { job, queue, printerName, requested, engines });
  if (isRefusal(found)) return found;
  const { facts, format, printer } = found;
  const prices = pricesAtMachine(view, payer, printer);
  const request = { job, format, facts, queue, engines };
  const ways = createPrintPlanner(view, request);
  // The rules, their savings and the price all ask about the same few tickets.
  const planned = new Map<string, ReturnType<typeof ways>>();
  const waysTo = (ticket: Ticket): ReturnType<typeof ways> => {
    const key = JSON.stringify(ticket);
    const way = planned.get(key) ?? planWithBatches(ways, facts, ticket, printer);
    planned.set(key, way);
    return way;
  };
  const priced = (ticket: Ticket): Quote => {
    const way = waysTo(ticket);
    return quoteDocument(facts, "lacks" in way ? ticket : way.ticket, prices);
  };
  const baseTicket = buildBaseTicket(view, requested, { queue, payer, printer });
  const lackOf = (ticket: Ticket): string => {
    const way = waysTo(ticket);
    return "lacks" in way ? way.lacks.join() : "";
  };
  const can = (ticket: Ticket): boolean =>
    (ticket.sides === baseTicket.sides || !continuesSheets(job, facts, baseTicket)) &&
    (mayRuleChange(queue, facts, ticket, waysTo(ticket)) ||
      // A rehearsal goes on as if the printer could make the print, so its rules must apply as they would then.
      (passed !== undefined && lackOf(ticket) !== "" && lackOf(ticket) === lackOf(baseTicket)));
  const at = { priced, can };
  const isLenient = queue.mode === "tracked";
  const passesRefusals = passed !== undefined && !isLenient;
  const outcome = applyRules(view, {
    job,
    facts,
    user: payer,
    printer,
    ticket: baseTicket,
    at,
    passesRefusals,
  });
  const ruled = { ...defined({ watermark: job.rest?.watermark }), ...outcome };
  const canPrint = (other: Printer): boolean =>
    !("lacks" in planWithBatches(ways, facts, ruled.ticket, other));
  const way = planRuledWay(view, request, { ruled, printer, prices }, { waysTo, canPrint }, passed);
  if (isRefusal(way)) return way;
  const ruledPrices = applyRulePriceFactor(prices, ruled);
  const sizes = toSizeFields(request, way, { requested, printer, prices });
  const total = { ...quoteDocument(facts, way.ticket, ruledPrices), ...sizes };
  if (total.impressions === 0) return refuse("document-empty");
  const print = { ruled, user: payer, printer, queue, quote: total, isUncounted: facts.original?.uncounted };
  onRuled?.(print);
  const refused = stopAt(passed, ...choosePrintCheck(queue, job)(view, print, job));
  if (refused) return refused;
  // An order got its purse and its offered pages when it was accepted.
  const isOrder = job.order !== undefined;
  const isRuled = ruled.applied.length > 0 || ruled.watermark;
  const pages = pricePages(view, {
    payer,
    named: job,
    ruledActivity: ruled.activity,
    listed: { ...(isRuled ? withRules(total, ruled, baseTicket, priced) : total), ...toQuoteFields(way) },
    listSides: () => (isOrder ? undefined : toPrintSequence(facts, way.ticket, ruledPrices)),
    shortfall: isOrder || isLenient ? "record" : "refuse",
    passed,
  });
  if (isRefusal(pages)) return pages;
  const doubt = isLenient && !isOrder && stopAt(passed, checkTrackedAccount(view, pages, job));
  if (doubt) return doubt;
  return {
    ...pages,
    ticket: way.ticket,
    facts,
    profile: ruledPrices,
    queue,
    ...defined({ original: way.original }),
  };
}

interface Planner {
  readonly waysTo: (ticket: Ticket) => ReturnType<ReturnType<typeof createPrintPlanner>>;
  readonly canPrint: (other: Printer) => boolean;
}

/** Plans how the printer makes what the rules have left, with its watermark. Refuses if it cannot. */
function planRuledWay(
  view: TimedReader,
  request: WayRequest,
  at: Parameters<typeof planStampedWay>[2],
  { waysTo, canPrint }: Planner,
  passed: PassedRefusals | undefined,
): PrintWay | ReleaseRefusal {
  const { ticket } = at.ruled;
  const format = toPrintFormat(request.format);
  const usual = waysTo(ticket);
  const unfit =
    usual === unchangeableDocument
      ? refuse("document-unchangeable")
      : "lacks" in usual
        ? offerToBeginAgain(
            refuseUnsupportedFeature(view, request.queue, at.printer, format, usual.lacks[0], canPrint),
            ticket,
            waysTo,
          )
        : undefined;
  const unstamped: PrintWay = "lacks" in usual ? { ticket } : usual;
  const stamped = planStampedWay(request, unstamped, at);
  if (!isRefusal(stamped)) return stopAt(passed, unfit) ?? stamped;
  // Options that the printer lacks anyway are not the watermark's fault.
  const isOwnFault = !unfit || stamped.refused !== "watermark-options";
  return stopAt(passed, unfit, isOwnFault ? stamped : undefined) ?? unstamped;
}

function withRules(
  quote: Quote,
  ruled: RuleOutcome,
  baseTicket: Ticket,
  priced: (ticket: Ticket) => Quote,
): Quote {
  const savings = computeRuleSavings(ruled, baseTicket, priced);
  return { ...quote, ruled: toRuledQuote(ruled), ...(Object.keys(savings).length === 0 ? {} : { savings }) };
}

export function priceAtOtherPrinter(
  view: TimedReader,
  { payer, facts, ticket }: PricedJob,
  name: PrinterName,
): Money | undefined {
  const printer = view.get(keys.printer(name));
  const profile = printer && view.get(keys.price(printer.price));
  return profile && quoteDocument(facts, ticket, pricesAtMachine(view, payer, printer)).total;
}

/** Returns the ticket to which the print rules are applied. */
function buildBaseTicket(
  view: TimedReader,
  { asSent, ...ticket }: Ticket,
  {
    queue,
    payer,
    printer,
  }: { readonly queue: Queue; readonly payer: User | undefined; readonly printer: Printer },
): Ticket {
  const groups = groupsOf(view, payer);
  return {
    ...ticket,
    ...(asSent && mayOverrideBlackRule(readRightsOf(view, groups, printer), groups, printer)
      ? { asSent }
      : {}),
    ...(queue.confidential ? { confidential: true } : {}),
  };
}

function payerOf(
  view: TimedReader,
  job: Job,
  queue: Queue,
  passed?: PassedRefusals,
): User | ReleaseRefusal | undefined {
  const proven = hasStrength(job.sender.strength, "bound");
  if (job.sender.user === undefined)
    return queue.mode === "tracked" ? undefined : refuse("account-info-needed");
  const user = view.get(keys.user(job.sender.user));
  // Like a `never`, a suspension also binds a sender who is only named.
  const suspended = refuseIfOwnerSuspended(user, view.at);
  if (queue.mode === "tracked" && !proven) return stopAt(passed, suspended);
  if (!user || !isUserActive(user, view.at)) return refuse("account-closed");
  return stopAt(passed, suspended, refuseIfBlocked(user)) ?? user;
}

/**
 * Refuses because the printer lacks a feature, naming another of the queue's printers that can print the job.
 */
function refuseUnsupportedFeature(
  view: TimedReader,
  queue: Queue,
  printer: Printer,
  format: DocumentFormat,
  feature: Feature,
  can: (other: Printer) => boolean,
): Refusal<"printer-not-compatible" | "document-format-not-supported"> {
  const capablePrinter = queue.printers
    .values()
    .map((name) => (name === printer.name ? undefined : view.get(keys.printer(name))))
    .find((other) => other !== undefined && can(other));
  const other = capablePrinter ? displayName(capablePrinter) : "";
  if (feature === "document-format") {
    const { name, capabilities } = printer;
    const lacksPdf =
      toPrintFormat(format) === "application/pdf" || (capabilities && namesNoFormat(capabilities));
    return refuse("document-format-not-supported", {
      name,
      format,
      other,
      ...(lacksPdf ? { noPdf: 1 } : {}),
    });
  }
  const option = optionFeatures.find((each) => each === feature);
  return refuse("printer-not-compatible", { name: printer.name, feature, other, ...defined({ option }) });
}

/**
 * Says whether `by` may have the job printed at this printer: an operator, a user who may release it, or the
 * box itself where the queue prints without a card.
 */
export function mayRelease(
  view: TimedReader,
  job: Job,
  queue: Queue,
  { by, printer }: { readonly by: Actor; readonly printer: PrinterName },
): boolean {
  if (checkReleaser(job, by, ownerOfJob(view, job))) return false;
  if (by.kind === "operator") return true;
  if (by.kind === "user") return mayReleaseAsUser(view, job, by, printer);
  if (queue.mode === "tracked") return true;
  return queue.mode === "direct" && hasStrength(job.sender.strength, "bound");
}
