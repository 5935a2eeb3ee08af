// Decides whether a stopped print leaves a rest to finish at another printer, and where that rest begins.
//
// A stapled set, a booklet or a driver's file cannot be split, so the interrupted copy starts again. The box cannot
// tell that a printer prints the last page first, and would then resume with the wrong pages.

import { defined } from "../defined.ts";
import type { Capabilities } from "../printers/printer-capabilities.ts";
import { badInput, type Refusal, refuse } from "../refusal.ts";
import type { Evidence, Verdict } from "./charges/page-count-evidence.ts";
import type { Reservation, Resumable } from "./charges/reservation.ts";
import { type DocumentFormat, passThroughFormats, type ResumePoint, type Ticket } from "./document.ts";
import type { Job } from "./job.ts";
import { hasBlankBacks, toBilledFacts } from "./options/blank-backs.ts";
import {
  countSheetsOut,
  countTimesOut,
  findNextSide,
  findResumePoint,
  isBoundSet,
  outputOrderOf,
  toWholeSheets,
} from "./options/output-order.ts";
import { isLarge } from "./paper/paper-size.ts";

/** Where a print stopped. */
export interface Interruption {
  /** The sides that came out on whole sheets, as far as the printer counted. */
  readonly printed: number;
  /** Whether the printer confirmed the end, and its count and the order of its sheets are certain. */
  readonly isProven: boolean;
}

/** Describes how a print that is about to begin could be finished elsewhere. */
export function describeResumable(
  { facts, ticket, original }: Pick<Reservation, "facts" | "ticket" | "original">,
  format: DocumentFormat,
  printer: Capabilities | undefined,
): Omit<Resumable, "queue"> {
  const { copies, sidesInCopy, sidesPerSheet, isUncollated } = outputOrderOf(facts, ticket);
  const isUncut =
    original !== undefined ||
    passThroughFormats.includes(format) ||
    facts.copiesInside > 1 ||
    hasBlankBacks(facts, ticket) ||
    isBoundSet(ticket);
  const isOrderSet = original
    ? original.times === copies
    : printer?.copies === 1 || printer?.collations?.includes(isUncollated ? "uncollated" : "collated");
  const hasOneOrder = copies === 1 || sidesInCopy <= sidesPerSheet || isOrderSet;
  return { ...(isUncut ? { uncut: true } : {}), ...(hasOneOrder ? {} : { anyOrder: true }) };
}

/** Whether the printer stood still, lost the job, or gave it up for a jam or for lack of paper or toner. */
export const isBreakdown = ({ final, stoppedBy, interrupted, keeps, reasons = [] }: Evidence): boolean =>
  interrupted ||
  keeps ||
  (final === "unknown" && !stoppedBy) ||
  reasons.some((reason) => /jam|-empty|media-needed|printer-stopped/.test(reason));

/**
 * Says where a print stopped, if it leaves a rest. It leaves none if a person stopped a working printer, or if
 * every page is known to have come out. An order stays open after any stop, so it keeps its rest.
 */
export function findInterruption(
  reservation: Reservation,
  evidence: Evidence,
  verdict: Verdict,
): Interruption | undefined {
  const { resumable, ticket, quote } = reservation;
  const { final, source, stoppedBy, sheets = 0, firstBatch } = evidence;
  if (!resumable || verdict.none || final === "completed" || verdict.impressions >= quote.impressions)
    return undefined;
  if (stoppedBy && !isBreakdown(evidence) && reservation.order === undefined) return undefined;
  const order = outputOrderOf(toBilledFacts(reservation.facts, ticket), ticket);
  const printed = countFinishedSides(reservation, verdict.impressions);
  const countedSheets = sheets + (firstBatch?.sheets ?? 0);
  const hasCount = verdict.review === undefined && !reservation.facts.estimated;
  // Calibration tells how a printer counts backs, copies and A3. It is not needed for a job that has none of
  // them, or if the printer's count of sheets agrees with its count of sides.
  const isPlain = order.copies === 1 && order.sidesPerSheet === 1;
  const agrees =
    Boolean(evidence.impressions) && countedSheets === countSheetsOut(order, verdict.impressions);
  const isExact =
    verdict.verified ||
    (source === "ipp" && (isPlain || agrees) && !quote.lines.some(({ size }) => isLarge(size)));
  const lacksSheet = sheets > 0 && countedSheets < countSheetsOut(order, printed);
  // Blank backs are taken out of a count as if the copies were collated.
  const isMiscounted = order.isUncollated && verdict.impressions < countReportedSides(evidence);
  const isOrderKnown = !resumable.anyOrder || source === "paper-log";
  return { printed, isProven: hasCount && isExact && isOrderKnown && !lacksSheet && !isMiscounted };
}

/** Leaves out of a stopped print's count the front of a sheet that lacks its back, as its settlement will. */
export const countFinishedSides = ({ facts, ticket, quote }: Reservation, counted: number): number =>
  counted < quote.impressions
    ? toWholeSheets(outputOrderOf(toBilledFacts(facts, ticket), ticket), counted)
    : counted;

const countReportedSides = ({ impressions = 0, firstBatch }: Evidence): number =>
  impressions + (firstBatch?.impressions ?? 0);

/**
 * Builds the ticket of a stopped print's rest from the one that its owner chose. What the print rules changed
 * stays changed, so that both parts make one document.
 */
export function buildRestTicket(
  chosen: Ticket,
  { facts, ticket, quote, resumable }: Reservation,
  { printed, isProven }: Interruption,
): Ticket {
  const { resumeAt: _, ...whole } = chosen;
  const ruled: Ticket = {
    ...whole,
    ...(quote.ruled?.becomes.includes("black") ? { color: "monochrome" } : {}),
    ...(ticket.confidential || quote.ruled?.becomes.includes("confidential") ? { confidential: true } : {}),
  };
  if (!resumable?.uncut) {
    const point = findResumePoint(facts, ticket, printed);
    return { ...ruled, sides: ticket.sides, resumeAt: isProven ? point : { ...point, suggested: true } };
  }
  const order = outputOrderOf(toBilledFacts(facts, ticket), ticket);
  const finished = order.isUncollated ? 0 : findNextSide(order, isProven ? printed : 0).copy;
  // A file that holds several copies can only be sent whole.
  const step = facts.original?.own.copies ?? 1;
  const finishedFiles = Math.floor((finished * ticket.copies) / order.copies / step);
  return {
    ...ruled,
    ...(quote.ruled?.becomes.includes("two-sided") ? { sides: ticket.sides } : {}),
    copies: ticket.copies - finishedFiles * step,
  };
}

/** Sets where a rest begins, as a person chose it. That is the sheet which has the page. */
export function chooseResumePoint(
  { document, ticket }: Pick<Job, "document" | "ticket">,
  { page, copy }: Partial<Pick<ResumePoint, "page" | "copy">>,
): Ticket | Refusal {
  const { resumeAt, copies } = ticket;
  const facts = document?.facts;
  if (!facts || !resumeAt) return refuse("rest-begins-again");
  const point = { page: page ?? resumeAt.page, copy: copy ?? Math.min(resumeAt.copy, copies) };
  if (point.page > facts.pages.length) return badInput("resume-page", "too-big", { n: facts.pages.length });
  if (point.copy > copies) return badInput("resume-copy", "too-big", { n: copies });
  return { ...ticket, resumeAt: findResumePoint(facts, { ...ticket, resumeAt: point }, 0) };
}

/** Counts the copies whose last side is still to be printed. */
export function countUnfinishedCopies({ document, ticket }: Pick<Job, "document" | "ticket">): number {
  if (!ticket.resumeAt || !document?.facts) return ticket.copies;
  const order = outputOrderOf(document.facts, ticket);
  return countTimesOut(order, order.sidesInCopy - 1, Number.POSITIVE_INFINITY);
}

/** A rest as terminals and the API show it. */
export interface RestView {
  /** The printer at which the print stopped. */
  readonly printer: string;
  /** The page at which the rest begins. Absent if the interrupted copy begins again. */
  readonly page?: number;
  /** The copy in which it begins, if there are several. */
  readonly copy?: number;
  readonly suggested?: true;
  readonly mayComeOut?: true;
}

export function toRestView({
  rest,
  document,
  ticket,
}: Pick<Job, "rest" | "document" | "ticket">): RestView | undefined {
  if (!rest) return undefined;
  const point = ticket.resumeAt && document?.facts && findResumePoint(document.facts, ticket, 0);
  return {
    printer: rest.printer,
    ...defined({
      page: point?.page,
      copy: ticket.copies > 1 ? point?.copy : undefined,
      suggested: ticket.resumeAt?.suggested,
      mayComeOut: rest.mayComeOut,
    }),
  };
}
