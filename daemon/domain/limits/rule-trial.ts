// Computes the savings from print rules, for one release or for a dry run of a new rule on recent prints.
import { defined } from "../defined.ts";
import type { PrinterName, UserId } from "../ids.ts";
import {
  type PriceProfile,
  pricesFor,
  type Quote,
  quoteDocument,
  quotePrintedPart,
  type UserPrices,
  waivePrices,
} from "../jobs/charges/price.ts";
import { type PackedFacts, packCounts, plainTicket, type Ticket, tallyOfCopy } from "../jobs/document.ts";
import type { JobReport, JobRow } from "../money/ledger.ts";
import { type Saving, type Savings, savingOf } from "../reports/saving.ts";
import { judgeByRows, type Rights, selectRightRows } from "./access-right.ts";
import { toLocalTime } from "./opening-hours.ts";
import {
  type Rule,
  type RuledJob,
  type RuleOutcome,
  type RulePrinter,
  runRules,
  unrecorded,
  withDuplex,
  withMonochrome,
} from "./print-rule.ts";

/**
 * Returns the savings of each rule that changed the ticket, relative to the result of the rules before it.
 */
export function computeRuleSavings(
  { applied }: RuleOutcome,
  requested: Ticket,
  priced: RulePrinter["priced"],
): Savings {
  const savings: Partial<Record<"black" | "two-sided", Saving>> = {};
  let ticket = requested;
  for (const { action } of applied) {
    if (action.do !== "black" && action.do !== "two-sided") continue;
    const before = priced(ticket);
    ticket = action.do === "black" ? withMonochrome(ticket) : withDuplex(ticket);
    const after = priced(ticket);
    const sides =
      action.do === "black"
        ? before.impressionsColor - after.impressionsColor
        : 2 * (before.sheets - after.sheets);
    const saving = savingOf(before, after, sides);
    if (saving) savings[action.do] = saving;
  }
  return savings;
}

/** A rule to dry-run, with the time zone and prices to use. */
export interface TrialQuery {
  readonly rule: Rule;
  /** IANA time zone for the rule's hours. */
  readonly zone: string;
  /** Replaces `zone` at the printers of a site that has its own. */
  readonly zones?: Readonly<Partial<Record<PrinterName, string>>>;
  /** The printers that cannot print two-sided, at which a release skips such a rule. */
  readonly oneSided?: readonly PrinterName[];
  /** Prices at each printer. */
  readonly prices: Readonly<Partial<Record<PrinterName, PriceProfile>>>;
  /** Present if somebody has the right "free": all rights, and the groups that each printer is in. */
  readonly free?: { readonly rights: Rights; readonly groups: Readonly<Record<string, readonly string[]>> };
  /** If present, only the prints of these people count. */
  readonly users?: readonly UserId[];
}

/** Effect that a rule would have had. */
export interface RuleTrial {
  /** Number of prints examined; `touched` is how many the rule would have affected. */
  readonly looked: number;
  readonly touched: number;
  /** Money and sheets that the rule would have saved. */
  readonly saved: { readonly amount: number; readonly sheets: number };
  /** The first few affected jobs, as examples. */
  readonly jobs: readonly JobRow[];
  /** Conditions that past prints do not record. They were taken to match, so the figures are upper bounds. */
  readonly unknown: readonly UnrecordedFact[];
}

type UnrecordedFact = "source" | keyof typeof unrecorded;
export const unrecordedFacts = ["source", ...Object.keys(unrecorded)] as UnrecordedFact[];

/** Maximum number of example jobs. */
const maxExamples = 20;

/** Dry-runs a rule on past prints, at the current prices. Jobs without report data are skipped. */
export function tryRule(query: TrialQuery, rows: Iterable<JobRow>): RuleTrial {
  const { off: _off, ...tried } = query.rule;
  const { zone, zones, oneSided = [], users } = query;
  const rule = { ...tried, when: { ...tried.when } };
  for (const name of Object.values(unrecorded).flat()) delete rule.when[name];
  const { sources, ...anySource } = rule.when;
  let lacksSource = false;
  const saved = { amount: 0, sheets: 0 };
  const jobs: JobRow[] = [];
  let examined = 0;
  let touched = 0;
  const included = users && new Set<UserId | undefined>(users);
  const findPrices = createPriceFinder(query);
  for (const row of rows) {
    if (included && !included.has(row.user)) continue;
    const { printer, report } = row;
    if (!printer || !report || row.impressions === 0 || (row.service ?? "print") !== "print") continue;
    const own = findPrices(printer, row.at, report.groups);
    if (!own) continue;
    examined++;
    const job = toRuledJob(row, printer, report);
    const pricedBy = (by: UserPrices) => (ticket: Ticket) => quoteRow(row, job, ticket, by);
    const can = ({ sides }: Ticket): boolean => sides === job.ticket.sides || !oneSided.includes(printer);
    const at = { priced: pricedBy(own), can };
    const outcome = runRules(
      [report.source ? rule : { ...rule, when: anySource }],
      job,
      toLocalTime(row.at, zones?.[printer] ?? zone),
      at,
    );
    if (outcome.applied.length === 0) continue;
    const elsewhere = outcome.suggested ?? outcome.redirected;
    const otherPrices = elsewhere && findPrices(elsewhere, row.at, report.groups);
    const savings = otherPrices
      ? [savingOf(at.priced(job.ticket), pricedBy(otherPrices)(job.ticket), row.impressions)]
      : Object.values(computeRuleSavings(outcome, job.ticket, at.priced));
    // A job does not count as affected if it is already black, or if printing it two-sided would save no sheet.
    if (rule.action.do === "black" && row.impressionsColor === 0) continue;
    if (rule.action.do === "two-sided" && savings.length === 0) continue;
    // Only a cheaper printer is suggested.
    if (outcome.suggested && !savings[0]?.amount) continue;
    touched++;
    lacksSource ||= sources !== undefined && report.source === undefined;
    if (jobs.length < maxExamples) jobs.push(row);
    for (const saving of savings) {
      saved.amount += saving?.amount ?? 0;
      saved.sheets += saving?.sheets ?? 0;
    }
  }
  const unknown = unrecordedFacts.filter((fact) =>
    fact === "source" ? lacksSource : unrecorded[fact].some((name) => name in tried.when),
  );
  return { looked: examined, touched, saved, jobs, unknown };
}

/** Finds prices as `pricesAtMachine` does, from what the ledger's thread knows of the state. */
function createPriceFinder({ prices, free }: TrialQuery) {
  const rowsByGroups = new Map<string, ReturnType<typeof selectRightRows>>();
  return (name: PrinterName, at: number, groups: readonly string[]): UserPrices | undefined => {
    const own = prices[name] && pricesFor(prices[name], at, groups);
    if (!own || !free) return own;
    const rows = rowsByGroups.get(groups.join("\n")) ?? selectRightRows(free.rights, groups);
    rowsByGroups.set(groups.join("\n"), rows);
    return judgeByRows(rows, "free", { name, groups: free.groups[name] ?? [] }).allowed
      ? waivePrices(own)
      : own;
  };
}

/** Rebuilds a job from its ledger row, with each printed side as a page. */
function toRuledJob(
  row: JobRow,
  printer: PrinterName,
  { sides, twoSided, groups, department, format, source }: JobReport,
): RuledJob {
  const counts = Object.entries(sides).flatMap(([size, [mono, color]]) => [
    { size: size as keyof typeof sides, color: false, count: mono },
    { size: size as keyof typeof sides, color: true, count: color },
  ]);
  const facts: PackedFacts = { pages: packCounts(counts), copiesInside: 1, engine: "" };
  return {
    title: row.title,
    queue: row.queue,
    printer,
    groups,
    facts,
    ticket: twoSided > 0 ? withDuplex(plainTicket) : plainTicket,
    ...defined({ login: row.login, department, format, source }),
  };
}

/**
 * Prices a rebuilt job. It is a single copy, and so may fit on fewer sheets than the real copies, each of which
 * began a new one. The row's own sheets therefore count, unless a rule has changed the sides.
 */
function quoteRow({ sheets }: JobRow, job: RuledJob, ticket: Ticket, prices: UserPrices): Quote {
  return ticket.sides === job.ticket.sides
    ? quotePrintedPart(job.facts, ticket, prices, {
        sides: tallyOfCopy(job.facts, ticket),
        sheets,
        finished: 1,
      })
    : quoteDocument(job.facts, ticket, prices);
}
