// Print rules: when a job is like this, do that. Run once from top to bottom, each on what those before it left. Pure, in linear time.
import type { PackedFacts, SizeClass, Ticket } from "./document.ts";
import { type Hours, isWithin, type LocalTime } from "./hours.ts";
import type { PrinterName, QueueName } from "./ids.ts";
import type { Money } from "./money.ts";
import { plain } from "./plain.ts";
import type { Quote } from "./price.ts";

/** All that are given must hold. */
export interface RuleCondition {
  /** One of these groups is the person's. */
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
  /** Format, as a media type. */
  readonly format?: string;
  /** Title with `*` for anything, without regard to capitals and accents. */
  readonly title?: string;
  readonly hours?: Hours;
}

export type RuleAction =
  | { readonly do: "black" }
  | { readonly do: "two-sided" }
  /** `message`: shown to the person. Absent: a plain sentence. */
  | { readonly do: "refuse"; readonly message?: string }
  /** The person has to say yes. */
  | { readonly do: "ask"; readonly message?: string }
  /** Offers a cheaper printer. */
  | { readonly do: "suggest"; readonly printer: PrinterName }
  /** Prints there only. */
  | { readonly do: "redirect"; readonly printer: PrinterName }
  /** Prints only at printers that are cleared for it. */
  | { readonly do: "confidential" }
  | { readonly do: "activity"; readonly activity: string }
  /** Share of the price that is paid, in permille: 500 is half of it, 0 nothing. */
  | { readonly do: "price"; readonly permille: number }
  /** Mails this address when it is printed. */
  | { readonly do: "mail"; readonly to: string };

export interface Rule {
  readonly id: string;
  readonly title?: string;
  readonly when: RuleCondition;
  readonly action: RuleAction;
  /** Switched off: kept, and without effect. */
  readonly off?: true;
}

/** All rules of a place, in their order. */
export interface RuleBook {
  readonly rules: readonly Rule[];
  /** Place whose clock counts for hours, by its IANA name. */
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
  readonly facts: PackedFacts;
  readonly ticket: Ticket;
}

/** Result of the rules for a job. */
export interface RuleOutcome {
  readonly ticket: Ticket;
  /** Rules that did something, in their order. */
  readonly applied: readonly Rule[];
  readonly refused?: Extract<RuleAction, { do: "refuse" }>;
  readonly asks?: Extract<RuleAction, { do: "ask" }>;
  readonly suggested?: PrinterName;
  readonly redirected?: PrinterName;
  readonly activity?: string;
  /** Share of the price, of all rules that set one. Absent: the whole. */
  readonly permille?: number;
}

/** The same ticket without colour. */
export const inBlack = (ticket: Ticket): Ticket => ({ ...ticket, color: "monochrome" });
/** The same ticket on both sides, turned on the long edge. */
export const onBothSides = (ticket: Ticket): Ticket => ({ ...ticket, sides: "two-sided-long-edge" });

export interface RulePrinter {
  /** The job as it would be printed with this ticket. Asked only where a rule looks at pages or the price. */
  readonly priced: (ticket: Ticket) => Quote;
  readonly can: (ticket: Ticket) => boolean;
}

/** Runs the rules. One that asks the printer for what it cannot do leaves the job as it is. */
export function runRules(
  rules: readonly Rule[],
  job: RuledJob,
  time: LocalTime,
  { priced: price, can }: RulePrinter,
): RuleOutcome {
  let outcome: RuleOutcome = { ticket: job.ticket, applied: [] };
  // Priced once for each ticket: most rules change none.
  let last: { readonly ticket: Ticket; readonly quote: Quote } | undefined;
  const priced = (ticket: Ticket): Quote => {
    if (last?.ticket !== ticket) last = { ticket, quote: price(ticket) };
    return last.quote;
  };
  for (const rule of rules) {
    if (rule.off || !holds(rule.when, { ...job, ticket: outcome.ticket }, time, priced)) continue;
    const after = act(outcome, rule.action, job.printer);
    if (after === outcome || (after.ticket !== outcome.ticket && !can(after.ticket))) continue;
    outcome = { ...after, applied: [...outcome.applied, rule] };
    if (outcome.refused) break;
  }
  return outcome;
}

function act(before: RuleOutcome, action: RuleAction, printer: PrinterName): RuleOutcome {
  const { ticket } = before;
  switch (action.do) {
    case "black":
      return ticket.color === "monochrome" || ticket.asSent ? before : { ...before, ticket: inBlack(ticket) };
    case "two-sided":
      return ticket.sides === "one-sided" ? { ...before, ticket: onBothSides(ticket) } : before;
    case "confidential":
      return ticket.confidential ? before : { ...before, ticket: { ...ticket, confidential: true } };
    case "refuse":
      return { ...before, refused: action };
    case "ask":
      return { ...before, asks: action };
    case "suggest":
      return action.printer === printer ? before : { ...before, suggested: action.printer };
    case "redirect":
      return action.printer === printer ? before : { ...before, redirected: action.printer };
    case "activity":
      return { ...before, activity: action.activity };
    case "mail":
      return { ...before };
    case "price":
      return { ...before, permille: Math.round(((before.permille ?? 1000) * action.permille) / 1000) };
  }
}

function holds(
  when: RuleCondition,
  job: RuledJob,
  time: LocalTime,
  priced: (ticket: Ticket) => Quote,
): boolean {
  const isOne = (wanted: readonly string[] | undefined, ...own: readonly (string | undefined)[]): boolean =>
    wanted === undefined ||
    own.some((each) => each !== undefined && wanted.some((one) => plain(one) === plain(each)));
  if (
    !isOne(when.groups, ...job.groups) ||
    !isOne(when.departments, job.department) ||
    !isOne(when.logins, job.login)
  )
    return false;
  if (
    !isOne(when.queues, job.queue) ||
    !isOne(when.printers, job.printer) ||
    !isOne(when.format === undefined ? undefined : [when.format], job.format)
  )
    return false;
  if (when.hours && !isWithin(when.hours, time)) return false;
  if (when.twoSided !== undefined && when.twoSided === (job.ticket.sides === "one-sided")) return false;
  if (when.title !== undefined && !isLike(when.title, job.title)) return false;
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

/** Compares a text with a pattern in which `*` is anything: each part is searched for once, from left to right. */
export function isLike(pattern: string, text: string): boolean {
  const parts = plain(pattern).split("*");
  const found = plain(text);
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
