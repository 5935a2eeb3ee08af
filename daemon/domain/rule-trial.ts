// Savings by print rules: of one release, and of the prints of the last weeks that a new rule would have changed.
import { defined } from "./defined.ts";
import { type PackedFacts, packCounts, plainTicket, type Ticket } from "./document.ts";
import { localTime } from "./hours.ts";
import type { PrinterName } from "./ids.ts";
import type { JobReport, JobRow } from "./ledger.ts";
import { type PriceProfile, pricesFor, quote } from "./price.ts";
import {
  inBlack,
  onBothSides,
  type Rule,
  type RuledJob,
  type RuleOutcome,
  type RulePrinter,
  runRules,
} from "./rule.ts";
import { type Saving, savingOf, type Savings } from "./saving.ts";

/** Savings of each rule that changed the ticket, on what those before it left. */
export function savingsOf({ applied }: RuleOutcome, asked: Ticket, priced: RulePrinter["priced"]): Savings {
  const savings: Partial<Record<"black" | "two-sided", Saving>> = {};
  let ticket = asked;
  for (const { action } of applied) {
    if (action.do !== "black" && action.do !== "two-sided") continue;
    const before = priced(ticket);
    ticket = action.do === "black" ? inBlack(ticket) : onBothSides(ticket);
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

/** A rule, and what it is tried with. */
export interface TrialQuery {
  readonly rule: Rule;
  /** Place whose clock counts for hours, by its IANA name. */
  readonly zone: string;
  /** Prices at each printer. */
  readonly prices: Readonly<Partial<Record<PrinterName, PriceProfile>>>;
}

/** Effect that a rule would have had. */
export interface RuleTrial {
  /** Prints that it was tried on. */
  readonly looked: number;
  readonly touched: number;
  /** Money and sheets of paper that they would have cost less. */
  readonly saved: { readonly amount: number; readonly sheets: number };
  /** The first of them. */
  readonly jobs: readonly JobRow[];
}

/** Prints named as examples. */
const mostNamed = 20;

/** Judges prints as they came out, at today's prices. Of those without facts for reports nothing is known. */
export function tryRule(
  { rule: { off: _off, ...rule }, zone, prices }: TrialQuery,
  rows: Iterable<JobRow>,
): RuleTrial {
  const saved = { amount: 0, sheets: 0 };
  const jobs: JobRow[] = [];
  let looked = 0;
  let touched = 0;
  for (const row of rows) {
    const { printer, report } = row;
    const profile = printer && prices[printer];
    if (!printer || !report || !profile || row.impressions === 0 || (row.service ?? "print") !== "print")
      continue;
    looked++;
    const job = printedJob(row, printer, report);
    const pricedBy = (by: PriceProfile) => (ticket: Ticket) =>
      quote(job.facts, ticket, pricesFor(by, row.at, job.groups));
    const at = { priced: pricedBy(profile), can: () => true };
    const outcome = runRules([rule], job, localTime(row.at, zone), at);
    if (outcome.applied.length === 0) continue;
    const elsewhere = outcome.suggested ?? outcome.redirected;
    const there = elsewhere && prices[elsewhere];
    const savings = there
      ? [savingOf(at.priced(job.ticket), pricedBy(there)(job.ticket), row.impressions)]
      : Object.values(savingsOf(outcome, job.ticket, at.priced));
    // A black page stays as it is where a rule takes colours away.
    if ((rule.action.do === "black" || rule.action.do === "two-sided") && savings.length === 0) continue;
    touched++;
    if (jobs.length < mostNamed) jobs.push(row);
    for (const saving of savings) {
      saved.amount += saving?.amount ?? 0;
      saved.sheets += saving?.sheets ?? 0;
    }
  }
  return { looked, touched, saved, jobs };
}

/** The print as a document that is sent once more: its sides are the pages. */
function printedJob(
  row: JobRow,
  printer: PrinterName,
  { sides, twoSided, groups, department, format }: JobReport,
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
    ticket: twoSided > 0 ? onBothSides(plainTicket) : plainTicket,
    ...defined({ login: row.login, department, format }),
  };
}
