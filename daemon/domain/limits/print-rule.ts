// Print rules: conditions on a job, each with an action. Rules run once, in order, and each sees the result
// of the previous ones. Pure, and linear in time.

import type { Signed } from "../access/actor.ts";
import type { PrinterName, QueueName, UserId } from "../ids.ts";
import type { Quote } from "../jobs/charges/price.ts";
import type { PackedFacts, SizeClass, Ticket } from "../jobs/document.ts";
import type { JobSource } from "../jobs/job.ts";
import { joinWatermarks, type Watermark } from "../jobs/watermark.ts";
import type { Money } from "../money/money.ts";
import { foldForSearch } from "../search-text.ts";
import { type Hours, isWithinHours, type LocalTime } from "./opening-hours.ts";
import { type Approver, isSameApprover } from "./print-approval.ts";
import type { Caveat } from "./print-terms.ts";
import type { QuotaUnit } from "./quota.ts";

/**
 * Where rules run without a real print: at `copiers`, at `code-copiers` (which manage user codes themselves and
 * report only totals), and on the `samples` that show what a person may print. `sample-refusals` concerns only
 * the rules that refuse a sample: refusing an option that people can change keeps nobody from printing.
 */
type RuleUse = "copiers" | "code-copiers" | "samples" | "sample-refusals";

/** How the audit shows a condition's value (`daemon/state/fields/field-table.ts`). Yes or no is a `word`. */
export type ConditionAudit = "name" | "text" | "hidden" | "word" | "number" | "money" | "hours" | "printer";

interface Print {
  readonly job: RuledJob;
  readonly time: LocalTime;
  readonly quote: () => Quote;
  readonly left: (unit: QuotaUnit) => number;
}

interface Condition<Value> {
  /** Where it cannot be answered. A rule that has the condition is skipped there. */
  readonly unknownTo: readonly RuleUse[];
  readonly audit: ConditionAudit;
  readonly matches: (value: Value, print: Print, users: NamedUsers | undefined) => boolean;
  /** Set for a threshold, such as "more than 50 pages": on which side of its value the condition matches. */
  readonly bound?: "over" | "under";
}

const condition = <Value>(
  unknownTo: readonly RuleUse[],
  audit: ConditionAudit,
  matches: Condition<Value>["matches"],
): Condition<Value> => ({ unknownTo, audit, matches });

/** Declares the condition that a figure of the job is over a bound. */
const over = <Bound extends number>(
  unknownTo: readonly RuleUse[],
  audit: ConditionAudit,
  measure: (print: Print) => Bound,
): Condition<Bound> => ({
  unknownTo,
  audit,
  bound: "over",
  matches: (n, print) => measure(print) > n,
});

/** Before this job, a quota of the user has less left than the bound. Never true without such a quota. */
const leftUnder = <Bound extends number>(unit: QuotaUnit, audit: ConditionAudit): Condition<Bound> => ({
  ...condition(["code-copiers"], audit, (n: Bound, { left }) => left(unit) < n),
  bound: "under",
});

type Names<Name = string> = readonly Name[];
type NamedUsers = readonly (UserId | null)[];

type Owner = Pick<RuledJob, "user" | "login" | "department" | "groups">;

function namesOwner(logins: Names, { job }: { readonly job: Owner }, users: NamedUsers | undefined): boolean {
  if (job.user !== undefined && users?.includes(job.user)) return true;
  return accepts(users ? logins.filter((_, n) => users[n] === null) : logins, job.login);
}

/** Whether a rule's conditions on the owner of a job hold for this person. */
export const concernsPerson = ({ when, users }: Rule, person: Owner): boolean =>
  (!when.groups || sharesName(when.groups, person.groups)) &&
  accepts(when.departments, person.department) &&
  (!when.logins || namesOwner(when.logins, { job: person }, users));

/** Conditions are tested in this order, so the costly ones come last. */
export const conditions = {
  groups: condition([], "name", (names: Names, { job }) => sharesName(names, job.groups)),
  departments: condition([], "name", (names: Names, { job }) => accepts(names, job.department)),
  logins: condition([], "hidden", namesOwner),
  queues: condition(["copiers"], "name", (names: Names<QueueName>, { job }) => accepts(names, job.queue)),
  printers: condition([], "printer", (names: Names<PrinterName>, { job }) => accepts(names, job.printer)),
  format: condition(["copiers", "samples"], "word", (type: string, { job }) => accepts([type], job.format)),
  sources: condition(["copiers", "samples"], "word", (ways: Names<JobSource>, { job }) =>
    accepts(ways, job.source),
  ),
  label: condition(["copiers", "samples"], "word", (label: Label, { job }) => label === labelOf(job)),
  hours: condition(["code-copiers", "samples"], "hours", (hours: Hours, { time }) =>
    isWithinHours(hours, time),
  ),
  twoSided: condition(
    ["copiers", "sample-refusals"],
    "word",
    (is: boolean, { job }) => is === (job.ticket.sides !== "one-sided"),
  ),
  title: condition(["copiers", "samples"], "text", (like: string, { job }) =>
    matchesWildcard(like, job.title),
  ),
  pagesOver: over(["code-copiers"], "number", ({ quote }) => quote().impressions),
  colorPagesOver: over(["code-copiers"], "number", ({ quote }) => quote().impressionsColor),
  costOver: over(["code-copiers"], "money", ({ quote }) => quote().total),
  color: condition([], "word", (is: boolean, { quote }) => is === quote().impressionsColor > 0),
  size: condition(["sample-refusals"], "word", (size: SizeClass, { quote }) =>
    quote().lines.some((line) => line.size === size && line.impressions > 0),
  ),
  pagesLeftUnder: leftUnder("pages", "number"),
  colorPagesLeftUnder: leftUnder("color", "number"),
  amountLeftUnder: leftUnder<Money>("amount", "money"),
};

type Conditions = typeof conditions;
type ConditionName = keyof Conditions;
const conditionNames = Object.keys(conditions) as ConditionName[];

type ConditionValues = { readonly [Name in ConditionName]: Parameters<Conditions[Name]["matches"]>[0] };

/** A rule's condition. All fields that are present must match. */
export type RuleCondition = Partial<ConditionValues>;

export const isKnownTo = (use: RuleUse, when: { readonly [Name in ConditionName]?: unknown }): boolean =>
  conditionNames.every((name) => when[name] === undefined || !conditions[name].unknownTo.includes(use));

/** The conditions on what is left of a quota, each with the quota's unit. */
export const quotaConditions = [
  ["pagesLeftUnder", "pages"],
  ["colorPagesLeftUnder", "color"],
  ["amountLeftUnder", "amount"],
] as const;

const quotaNames = quotaConditions.map(([name]) => name);

/** Whether a condition tests what is left of a quota. */
export const testsQuota = (when: RuleCondition): boolean =>
  quotaNames.some((name) => when[name] !== undefined);

/** What past prints do not record, with the conditions that a dry run therefore takes to match. */
export const unrecorded = { label: ["label"], quota: quotaNames } as const;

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

interface ActionKind {
  readonly atCopiers: boolean;
  /** The caveat that pages add if such a rule may apply to a person. */
  readonly caveat: Caveat | false;
  /** The conditions whose answer it changes for the rules after it. */
  readonly changes: readonly ConditionName[];
}

export const actions: Readonly<Record<RuleAction["do"], ActionKind>> = {
  black: { atCopiers: true, caveat: "limit", changes: ["color", "colorPagesOver", "costOver"] },
  "two-sided": { atCopiers: false, caveat: false, changes: ["twoSided", "pagesOver", "costOver"] },
  refuse: { atCopiers: true, caveat: "limit", changes: [] },
  ask: { atCopiers: false, caveat: false, changes: [] },
  approve: { atCopiers: true, caveat: false, changes: [] },
  suggest: { atCopiers: false, caveat: false, changes: [] },
  redirect: { atCopiers: false, caveat: "limit", changes: [] },
  confidential: { atCopiers: false, caveat: "limit", changes: ["label"] },
  activity: { atCopiers: true, caveat: "price", changes: quotaNames },
  price: { atCopiers: true, caveat: "price", changes: [] },
  watermark: { atCopiers: false, caveat: false, changes: [] },
  mail: { atCopiers: false, caveat: false, changes: [] },
};

export interface Rule {
  readonly id: string;
  readonly title?: string;
  readonly when: RuleCondition;
  /** Whom each of `when.logins` means. A login without an id means whoever has it. */
  readonly users?: NamedUsers;
  readonly action: RuleAction;
  /** Set if the rule is disabled. */
  readonly off?: true;
}

/** Every release runs all rules, so their number is limited. */
export const maxRules = 2_000;
/** The most groups, departments, logins, queues or printers that one condition lists. */
export const maxNamesInCondition = 1_000;

/** All of a site's rules, in order. */
export interface RuleBook extends Partial<Signed> {
  readonly rules: readonly Rule[];
  /** IANA time zone for the rules' hours. */
  readonly zone: string;
  readonly version?: number;
  /** ms since 1970. */
  readonly at?: number;
  /** For approvers without an id: their login means whoever had it at this time, or else at `at`. */
  readonly namedAt?: Readonly<Record<string, number>>;
}

export interface RuledJob {
  readonly title: string;
  readonly queue: QueueName;
  readonly printer: PrinterName;
  readonly user?: UserId;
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
  { priced, can }: RulePrinter,
  passesRefusals = false,
): RuleOutcome {
  let outcome: RuleOutcome = { ticket: job.ticket, applied: [] };
  // Cache the last quote, since most rules leave the ticket unchanged.
  let last: { readonly ticket: Ticket; readonly quote: Quote } | undefined;
  const quote = (): Quote => {
    const { ticket } = outcome;
    if (last?.ticket !== ticket) last = { ticket, quote: priced(ticket) };
    return last.quote;
  };
  const left = (unit: QuotaUnit): number => job.quotaLeft?.(unit, outcome.activity) ?? Infinity;
  let print: Print = { job, time, quote, left };
  for (const rule of rules) {
    // A tracked queue prints in spite of a refusal, so the watermarks of later rules still apply.
    if (outcome.refused && !passesRefusals && rule.action.do !== "watermark") continue;
    if (print.job.ticket !== outcome.ticket) print = { ...print, job: { ...job, ticket: outcome.ticket } };
    if (rule.off || !matchesCondition(rule, print)) continue;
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
      return { ...before, watermark: joinWatermarks(before.watermark, watermark) };
    }
    case "mail":
      return { ...before };
    case "price":
      return { ...before, permille: Math.round(((before.permille ?? 1000) * action.permille) / 1000) };
  }
}

const matchesCondition = ({ when, users }: Rule, print: Print): boolean =>
  conditionNames.every((name) => matchesValue(name, when[name], print, users));

function matchesValue<Name extends ConditionName>(
  name: Name,
  value: ConditionValues[Name] | undefined,
  print: Print,
  users: NamedUsers | undefined,
): boolean {
  const tests: {
    [Each in ConditionName]: Pick<Condition<ConditionValues[Each]>, "matches">;
  } = conditions;
  return value === undefined || tests[name].matches(value, print, users);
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
export const sharesName = (a: readonly string[], b: readonly string[]): boolean =>
  a.length > b.length ? sharesName(b, a) : a.some((name) => accepts(b, name));

type Label = "confidential" | "none";

const labelOf = ({ isConfidential, ticket }: RuledJob): Label =>
  isConfidential || ticket.confidential ? "confidential" : "none";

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
