// Print rules: conditions on a job, each with an action. Rules run once, in order, and each sees the result
// of the previous ones. Pure, and linear in time.

import type { PrinterName, QueueName } from "../ids.ts";
import type { Quote } from "../jobs/charges/price.ts";
import type { PackedFacts, SizeClass, Ticket } from "../jobs/document.ts";
import type { JobSource } from "../jobs/job.ts";
import type { Watermark } from "../jobs/watermark.ts";
import type { Money } from "../money/money.ts";
import { foldForSearch } from "../search-text.ts";
import { type Hours, isWithinHours, type LocalTime } from "./opening-hours.ts";
import { type Approver, isSameApprover } from "./print-approval.ts";
import type { QuotaUnit } from "./quota.ts";

/** A rule's condition. All fields that are present must match. */
export interface RuleCondition {
  /** The user must be in at least one of these groups. */
  readonly groups?: readonly string[];
  readonly departments?: readonly string[];
  readonly logins?: readonly string[];
  readonly queues?: readonly QueueName[];
  readonly printers?: readonly PrinterName[];
  /** More printed sides than this. */
  readonly pagesOver?: number;
  readonly colorPagesOver?: number;
  readonly costOver?: Money;
  readonly color?: boolean;
  readonly twoSided?: boolean;
  readonly size?: SizeClass;
  /** The document's format, as a media type. */
  readonly format?: string;
  /** Title pattern in which `*` matches anything. Case and accents are ignored. */
  readonly title?: string;
  readonly hours?: Hours;
  /** The ways by which the job may have arrived. */
  readonly sources?: readonly JobSource[];
  /** How sensitive the document is marked to be. */
  readonly label?: "confidential" | "none";
  /** Before this job, a quota of the user has fewer pages left than this. Never true without such a quota. */
  readonly pagesLeftUnder?: number;
  readonly colorPagesLeftUnder?: number;
  readonly amountLeftUnder?: Money;
}

/** The conditions on what is left of a quota, each with the quota's unit. */
export const quotaConditions = [
  ["pagesLeftUnder", "pages"],
  ["colorPagesLeftUnder", "color"],
  ["amountLeftUnder", "amount"],
] as const;

/** Whether a condition tests what is left of a quota. */
export const testsQuota = (when: RuleCondition): boolean =>
  quotaConditions.some(([condition]) => when[condition] !== undefined);

export type RuleAction =
  | { readonly do: "black" }
  | { readonly do: "two-sided" }
  /** Refuses the job, showing `message` or a default text. */
  | { readonly do: "refuse"; readonly message?: string }
  /** Asks the user to confirm. */
  | { readonly do: "ask"; readonly message?: string }
  /** Holds the job until somebody else approves it. */
  | { readonly do: "approve"; readonly approver: Approver }
  /** Offers a cheaper printer. */
  | { readonly do: "suggest"; readonly printer: PrinterName }
  /** Allows the job only at this printer. */
  | { readonly do: "redirect"; readonly printer: PrinterName }
  /** Allows the job only at printers cleared for confidential documents. */
  | { readonly do: "confidential" }
  | { readonly do: "activity"; readonly activity: string }
  /** Multiplies the price by a factor in permille: 500 is half price, 0 is free. */
  | { readonly do: "price"; readonly permille: number }
  /** Stamps each printed side with the owner's name, the date, the printer and the job's watermark number. */
  | ({ readonly do: "watermark" } & Watermark)
  /** Sends a mail to this address when the job is printed. */
  | { readonly do: "mail"; readonly to: string };

export interface Rule {
  readonly id: string;
  readonly title?: string;
  readonly when: RuleCondition;
  readonly action: RuleAction;
  /** Set if the rule is disabled. */
  readonly off?: true;
}

/** Every release runs all rules, so their number is limited. */
export const maxRules = 2_000;
/** The most groups, departments, logins, queues or printers that one condition lists. */
export const maxNamesInCondition = 1_000;

/** All of a site's rules, in order. */
export interface RuleBook {
  readonly rules: readonly Rule[];
  /** IANA time zone for the rules' hours. */
  readonly zone: string;
  readonly version?: number;
  /** ms since 1970. */
  readonly at?: number;
  readonly by?: string;
}

export interface RuledJob {
  readonly title: string;
  readonly queue: QueueName;
  readonly printer: PrinterName;
  readonly login?: string;
  readonly department?: string;
  readonly groups: readonly string[];
  readonly format?: string;
  readonly source?: JobSource;
  /** Set if the job is marked as confidential before any rule runs. */
  readonly isConfidential?: boolean;
  /**
   * Returns the least that the user's quotas have left in a unit, or undefined if none limits it. `activity`
   * is the one that an earlier rule has set.
   */
  readonly quotaLeft?: (unit: QuotaUnit, activity: string | undefined) => number | undefined;
  readonly facts: PackedFacts;
  readonly ticket: Ticket;
}

/** Result of the rules for a job. */
export interface RuleOutcome {
  readonly ticket: Ticket;
  /** The rules that had an effect, in order. */
  readonly applied: readonly Rule[];
  readonly refused?: Extract<RuleAction, { do: "refuse" }>;
  readonly asks?: Extract<RuleAction, { do: "ask" }>;
  /** All who must approve. */
  readonly approvers?: readonly Approver[];
  readonly suggested?: PrinterName;
  readonly redirected?: PrinterName;
  readonly activity?: string;
  readonly watermark?: Watermark;
  /** The combined price factor of all price rules, in permille. Full price if absent. */
  readonly permille?: number;
}

/** The same ticket without colour. */
export const withMonochrome = (ticket: Ticket): Ticket => ({ ...ticket, color: "monochrome" });
/** The same ticket on both sides, turned on the long edge. */
export const withDuplex = (ticket: Ticket): Ticket => ({ ...ticket, sides: "two-sided-long-edge" });

export interface RulePrinter {
  /** Quotes the job with this ticket. Called only if a rule tests pages or the price. */
  readonly priced: (ticket: Ticket) => Quote;
  readonly can: (ticket: Ticket) => boolean;
}

/** Runs the rules on a job. A rule whose change the printer cannot carry out is skipped. */
export function runRules(
  rules: readonly Rule[],
  job: RuledJob,
  time: LocalTime,
  { priced: price, can }: RulePrinter,
): RuleOutcome {
  let outcome: RuleOutcome = { ticket: job.ticket, applied: [] };
  // Cache the last quote, since most rules leave the ticket unchanged.
  let last: { readonly ticket: Ticket; readonly quote: Quote } | undefined;
  const priced = (ticket: Ticket): Quote => {
    if (last?.ticket !== ticket) last = { ticket, quote: price(ticket) };
    return last.quote;
  };
  let current = job;
  for (const rule of rules) {
    // A tracked queue prints in spite of a refusal, so the watermarks of later rules still apply.
    if (outcome.refused && rule.action.do !== "watermark") continue;
    if (current.ticket !== outcome.ticket) current = { ...job, ticket: outcome.ticket };
    if (rule.off || !matchesCondition(rule.when, current, time, priced)) continue;
    if (!matchesQuotas(rule.when, job, outcome.activity)) continue;
    const after = applyAction(outcome, rule.action, job.printer);
    if (after === outcome || (after.ticket !== outcome.ticket && !can(after.ticket))) continue;
    outcome = { ...after, applied: [...outcome.applied, rule] };
  }
  return outcome;
}

function applyAction(before: RuleOutcome, action: RuleAction, printer: PrinterName): RuleOutcome {
  const { ticket } = before;
  switch (action.do) {
    case "black":
      return ticket.color === "monochrome" || ticket.asSent
        ? before
        : { ...before, ticket: withMonochrome(ticket) };
    case "two-sided":
      return ticket.sides === "one-sided" ? { ...before, ticket: withDuplex(ticket) } : before;
    case "confidential":
      return ticket.confidential ? before : { ...before, ticket: { ...ticket, confidential: true } };
    case "refuse":
      return { ...before, refused: action };
    case "ask":
      return { ...before, asks: action };
    case "approve": {
      const others = (before.approvers ?? []).filter((each) => !isSameApprover(each, action.approver));
      return { ...before, approvers: [...others, action.approver] };
    }
    case "suggest":
      return action.printer === printer ? before : { ...before, suggested: action.printer };
    case "redirect":
      return action.printer === printer ? before : { ...before, redirected: action.printer };
    case "activity":
      return { ...before, activity: action.activity };
    case "watermark": {
      const { do: _, ...watermark } = action;
      return { ...before, watermark: { ...before.watermark, ...watermark } };
    }
    case "mail":
      return { ...before };
    case "price":
      return { ...before, permille: Math.round(((before.permille ?? 1000) * action.permille) / 1000) };
  }
}

export const matchesUnits = (
  when: RuleCondition,
  groups: readonly string[],
  department: string | undefined,
): boolean => (!when.groups || sharesName(when.groups, groups)) && accepts(when.departments, department);

function matchesCondition(
  when: RuleCondition,
  job: RuledJob,
  time: LocalTime,
  priced: (ticket: Ticket) => Quote,
): boolean {
  if (!matchesUnits(when, job.groups, job.department) || !accepts(when.logins, job.login)) return false;
  if (!accepts(when.queues, job.queue) || !accepts(when.printers, job.printer)) return false;
  if (when.format !== undefined && !accepts([when.format], job.format)) return false;
  if (!accepts(when.sources, job.source)) return false;
  if (when.label !== undefined && when.label !== labelOf(job)) return false;
  if (when.hours && !isWithinHours(when.hours, time)) return false;
  if (when.twoSided !== undefined && when.twoSided === (job.ticket.sides === "one-sided")) return false;
  if (when.title !== undefined && !matchesWildcard(when.title, job.title)) return false;
  if (
    [when.pagesOver, when.colorPagesOver, when.costOver, when.color, when.size].every(
      (each) => each === undefined,
    )
  )
    return true;
  const { impressions, impressionsColor, total, lines } = priced(job.ticket);
  return (
    impressions > (when.pagesOver ?? -1) &&
    impressionsColor > (when.colorPagesOver ?? -1) &&
    total > (when.costOver ?? -1) &&
    (when.color === undefined || when.color === impressionsColor > 0) &&
    (when.size === undefined || lines.some(({ size, impressions: sides }) => size === when.size && sides > 0))
  );
}

const foldedLists = new WeakMap<readonly string[], ReadonlySet<string>>();

/**
 * Whether a condition's list has a value, whatever its capitals and accents. Without a list, anything is
 * accepted.
 */
export function accepts(list: readonly string[] | undefined, value: string | undefined): boolean {
  if (list === undefined || value === undefined) return list === undefined;
  if (list.length <= 8) return list.some((each) => foldForSearch(each) === foldForSearch(value));
  if (!foldedLists.has(list)) foldedLists.set(list, new Set(list.map(foldForSearch)));
  return foldedLists.get(list)?.has(foldForSearch(value)) === true;
}

/** Whether two lists have a name in common. Each name of the shorter list is looked up in the longer one. */
const sharesName = (a: readonly string[], b: readonly string[]): boolean =>
  a.length > b.length ? sharesName(b, a) : a.some((name) => accepts(b, name));

const labelOf = ({ isConfidential, ticket }: RuledJob): RuleCondition["label"] =>
  isConfidential || ticket.confidential ? "confidential" : "none";

const matchesQuotas = (when: RuleCondition, job: RuledJob, activity: string | undefined): boolean =>
  quotaConditions.every(([condition, unit]) => {
    const bound = when[condition];
    return bound === undefined || (job.quotaLeft?.(unit, activity) ?? bound) < bound;
  });

/** Matches a text against a pattern in which `*` matches anything, in one left-to-right pass. */
export function matchesWildcard(pattern: string, text: string): boolean {
  const parts = foldForSearch(pattern).split("*");
  const found = foldForSearch(text);
  if (parts.length === 1) return found === parts[0];
  const [first = "", last = ""] = [parts.at(0), parts.at(-1)];
  if (!found.startsWith(first) || !found.endsWith(last) || found.length < first.length + last.length)
    return false;
  let from = first.length;
  const end = found.length - last.length;
  for (const part of parts.slice(1, -1)) {
    const at = found.indexOf(part, from);
    if (at < 0 || at + part.length > end) return false;
    from = at + part.length;
  }
  return true;
}
