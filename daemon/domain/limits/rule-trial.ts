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
import { withoutConfidentialTitle } from "../jobs/hidden-title.ts";
import { type JobReport, type JobRow, tallyReportedSides } from "../money/ledger.ts";
import { type Saving, type Savings, savingOf } from "../reports/saving.ts";
import { type GroupedPrinter, judgeByRows, type Rights, selectRightRows } from "./access-right.ts";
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

/** What a release reads of a printer. */
export interface TrialPrinter extends GroupedPrinter {
  readonly profile: PriceProfile;
  /** IANA time zone for the rule's hours. */
  readonly zone: string;
  /** A release skips a rule that asks for two sides at a printer that has only one. */
  readonly isOneSided?: boolean;
}

/** A rule to dry-run. It is tried in the ledger's thread, which cannot read the state. */
export interface TrialQuery {
  readonly rule: Rule;
  readonly printers: readonly TrialPrinter[];
  readonly rights: Rights;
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
export function tryRule(
  { rule: { off: _off, ...tried }, printers, rights, users }: TrialQuery,
  rows: Iterable<JobRow>,
): RuleTrial {
  const rule = { ...tried, when: { ...tried.when } };
  for (const name of Object.values(unrecorded).flat()) delete rule.when[name];
  const { sources, ...anySource } = rule.when;
  let lacksSource = false;
  const saved = { amount: 0, sheets: 0 };
  const jobs: JobRow[] = [];
  let examined = 0;
  let touched = 0;
  const included = users && new Set<UserId | undefined>(users);
  const byName = new Map<PrinterName | undefined, TrialPrinter>(printers.map((each) => [each.name, each]));
  const findPrices = createPriceFinder(rights);
  for (const stored of rows) {
    // A rule that tests titles would otherwise reveal this one.
    const row = withoutConfidentialTitle(stored);
    if (included && !included.has(row.user)) continue;
    const { report } = row;
    const printer = byName.get(row.printer);
    if (!printer || !report || row.impressions === 0 || (row.service ?? "print") !== "print") continue;
    examined++;
    const job = toRuledJob(row, printer.name, report);
    const pricedAt = (place: TrialPrinter) => (ticket: Ticket) =>
      quoteRow(row, job, ticket, findPrices(place, row.at, job.groups));
    const can = ({ sides }: Ticket): boolean => sides === job.ticket.sides || !printer.isOneSided;
    const at = { priced: pricedAt(printer), can };
    const rules = [report.source ? rule : { ...rule, when: anySource }];
    const outcome = runRules(rules, job, toLocalTime(row.at, printer.zone), at);
    if (outcome.applied.length === 0) continue;
    const elsewhere = byName.get(outcome.suggested ?? outcome.redirected);
    const savings = elsewhere
      ? [savingOf(at.priced(job.ticket), pricedAt(elsewhere)(job.ticket), row.impressions)]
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

/** Finds a person's prices as `pricesAtMachine` does, and looks up the rights of each set of groups once. */
function createPriceFinder(rights: Rights) {
  const known = new Map<string, ReturnType<typeof selectRightRows>>();
  return (printer: TrialPrinter, at: number, groups: readonly string[]): UserPrices => {
    const key = groups.join("\n");
    const rows = known.get(key) ?? selectRightRows(rights, groups);
    known.set(key, rows);
    const prices = pricesFor(printer.profile, at, groups);
    return judgeByRows(rows, "free", printer).allowed ? waivePrices(prices) : prices;
  };
}

/** Rebuilds a job from its ledger row, with each printed side as a page. */
function toRuledJob(
  row: JobRow,
  printer: PrinterName,
  { sides, twoSided, groups, department, format, source }: JobReport,
): RuledJob {
  const facts: PackedFacts = { pages: packCounts(tallyReportedSides(sides)), copiesInside: 1, engine: "" };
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
