// Stores the print rules, and applies them and the access rights to each release before it is priced.

import { signatureOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { type Quote, type RuledQuote, ruledChanges } from "#domain/jobs/charges/price.ts";
import type { PackedFacts, Ticket } from "#domain/jobs/document.ts";
import { isLabelledConfidential, type Job } from "#domain/jobs/job.ts";
import type { ReleaseRefusal } from "#domain/jobs/release-refusals.ts";
import { judgeRight, type PrinterFunction } from "#domain/limits/access-right.ts";
import { toLocalTime } from "#domain/limits/opening-hours.ts";
import {
  maxRules,
  type Rule,
  type RuleBook,
  type RuledJob,
  type RuleOutcome,
  type RulePrinter,
  runRules,
  testsQuota,
} from "#domain/limits/print-rule.ts";
import type { User } from "#domain/people/user.ts";
import { mayPrintColor } from "#domain/printers/printer-capabilities.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { checkApproversExist } from "#state/limits/print-approvers.ts";
import { createQuotaLeftReader } from "#state/limits/remaining-quota.ts";
import { readRightsOf } from "#state/limits/rights.ts";
import { putRuleBook, readRuleBook } from "#state/limits/rule-books.ts";
import { findRuleRefusal } from "#state/limits/rule-refusal.ts";
import { activityOfChoice } from "#state/money/purse-choice.ts";
import { groupsOf } from "#state/people/groups.ts";
import { isClosedTo, isPrinterOpen, zoneOfSite } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { KeyReader, TimedReader, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { identifyPeople, type SentRules } from "./people-in-rules.ts";

export interface RuleCommands {
  /** Replaces all print rules, in order. Earlier versions are kept so that they can be restored. */
  "set-rules": { input: SentRules & { zone: string } & SeenVersion; answer: RuleBook };
}

export const ruleCommands: CommandTable<RuleCommands> = {
  "set-rules": { decide: setRules, ...usualRules.operator("local.change") },
};

function setRules(command: CommandOf<RuleCommands, "set-rules">, view: View): RuleBook | Refusal {
  const before = readRuleBook(view);
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "rule", name: "" });
  if (command.rules.length > maxRules) return badInput("rules", "too-many", { n: maxRules });
  const rules = identifyPeople(view, command);
  if (isRefusal(rules)) return rules;
  const unknown = checkApproversExist(view, rules, before?.rules ?? []);
  if (unknown) return unknown;
  const version = nextVersion(before);
  const { namedAt: _earlier, byUser: _author, ...kept }: Partial<RuleBook> = before ?? {};
  const book = { ...kept, rules, ...signatureOf(command.by), zone: command.zone, version, at: view.at };
  putRuleBook(view, book);
  appendAuditRow(
    view,
    command,
    "rules changed",
    `version ${version}`,
    `${command.rules.filter(({ off }) => !off).length} on`,
  );
  return book;
}

export interface PrintCheck {
  readonly ruled: RuleOutcome;
  readonly user: User | undefined;
  readonly printer: Printer;
  readonly queue: Queue;
  readonly quote: Pick<Quote, "impressionsColor">;
  /** Set if the document goes to the printer although its pages could not be counted. */
  readonly isUncounted?: true | undefined;
}

/** What each check of a print found, in the order in which a person is told. */
type Findings = readonly (ReleaseRefusal | undefined)[];

/** Checks a print against the rules, confidentiality, the printer's opening hours and the rights. */
export function checkPrintAllowed(view: TimedReader, check: PrintCheck): Findings {
  const { ruled, printer, user } = check;
  const name = printer.title ?? printer.name;
  const { redirected, applied } = ruled;
  const refusing = applied.flatMap(({ action }) => (action.do === "refuse" ? [action] : []));
  return [
    ...refusing.map((refused) => findRuleRefusal(view, { ...ruled, refused }, { ...check, machine: name })),
    redirected && refuse("rule-redirects", { name: view.get(keys.printer(redirected))?.title ?? redirected }),
    checkCleared(check),
    checkInService(printer),
    checkPrinterHours(view, printer) ??
      (isClosedTo(view, user, printer.site, view.at) ? refuse("printer-closed", { name }) : undefined),
    ...checkPrintRights(view, check),
  ];
}

const checkCleared = ({ ruled, printer }: PrintCheck): ReleaseRefusal | undefined =>
  ruled.ticket.confidential && !printer.cleared
    ? refuse("printer-not-cleared", { name: printer.title ?? printer.name })
    : undefined;

const checkInService = ({ outOfService, name, title = name }: Printer): ReleaseRefusal | undefined =>
  outOfService ? refuse("printer-closed", { name: title, out: 1 }) : undefined;

function checkPrinterHours(view: TimedReader, printer: Printer): ReleaseRefusal | undefined {
  const { open, title: name = printer.name } = printer;
  if (!open || isPrinterOpen(view, printer, view.at)) return undefined;
  return refuse("printer-closed", { name, opens: open.hours.map(({ from }) => from).toSorted()[0] ?? "" });
}

/** Checks the print of an order. The print room's staff make it, so a plain `no` does not bind them. */
export function checkOrderedPrint(view: TimedReader, check: PrintCheck, job: Job): Findings {
  // An order can be placed at night, and is then judged for the day.
  const isPlaced = job.order !== undefined && view.get(keys.order(job.order)) !== undefined;
  return [
    checkCleared(check),
    ...checkTrackedPrint(view, check, job),
    isPlaced ? checkPrinterHours(view, check.printer) : undefined,
  ];
}

/** Checks a print on a tracked queue, which only a `never` forbids. It also binds a sender who is only named. */
export function checkTrackedPrint(view: KeyReader, check: PrintCheck, { sender }: Job): Findings {
  const user = check.user ?? (sender.user && view.get(keys.user(sender.user)));
  return [checkInService(check.printer), ...checkPrintRights(view, { ...check, user }, "never")];
}

function checkPrintRights(
  view: KeyReader,
  { user, printer, quote, isUncounted }: PrintCheck,
  binding: "no" | "never" = "no",
): Findings {
  const groups = groupsOf(view, user);
  const rights = readRightsOf(view, groups, printer);
  const check = (
    printerFunction: PrinterFunction,
    minBinding: typeof binding,
  ): ReleaseRefusal | undefined => {
    const { allowed, group = "", never } = judgeRight(rights, groups, printerFunction, printer);
    if (allowed || (minBinding === "never" && !never)) return undefined;
    return refuse("right-missing", {
      function: printerFunction,
      name: printer.title ?? printer.name,
      group,
      ...(never ? { never: "never" } : {}),
    });
  };
  if (quote.impressionsColor > 0) return [check("print", binding), check("print-color", binding)];
  // A file that the box cannot read may hold colour.
  const mayHoldColor = isUncounted && printer.capabilities && mayPrintColor(printer.capabilities);
  return [check("print", binding), mayHoldColor ? check("print-color", "never") : undefined];
}

/** Summarises the rules' effect for display with the price. */
export function toRuledQuote({
  applied,
  asks,
  approvers,
  suggested,
  activity,
  watermark,
}: RuleOutcome): RuledQuote {
  const becomes = applied.flatMap(({ action }) =>
    ruledChanges.filter((change) => change === action.do && change !== "watermark"),
  );
  return {
    rules: applied.map(({ id }) => id),
    becomes: watermark ? [...becomes, "watermark"] : becomes,
    ...(asks ? { asks: asks.message ?? "" } : {}),
    ...defined({ approvers, suggested, activity, watermark }),
  };
}

interface RuleParts {
  readonly job: Job;
  readonly facts: PackedFacts;
  readonly user: User | undefined;
  readonly printer: Printer;
  readonly ticket: Ticket;
  readonly at: RulePrinter;
  /** Set to run the rules after one that refuses, too. */
  readonly passesRefusals: boolean;
}

/**
 * Runs the print rules on a job at a printer. On a tracked queue a sender who is only named counts as nobody,
 * except for watermarks: those of the named person apply too.
 */
export function applyRules(view: TimedReader, parts: RuleParts): RuleOutcome {
  const outcome = runRuleBook(view, parts);
  const named = parts.user ? undefined : parts.job.sender.user;
  if (named === undefined) return outcome;
  const { watermark, applied } = runRuleBook(view, { ...parts, user: view.get(keys.user(named)) });
  if (!watermark) return outcome;
  const added = applied.filter(
    ({ id, action }) => action.do === "watermark" && !outcome.applied.some((rule) => rule.id === id),
  );
  return { ...outcome, watermark, applied: [...outcome.applied, ...added] };
}

/**
 * A refusal may send people to the print room. A rule on quotas would be set off by the order's own pages, so it can
 * only ask for an approval, and only until those pages are set aside. The rest of a stopped order needs no new one.
 */
function listOrderRules(
  view: KeyReader,
  rules: readonly Rule[],
  order: NonNullable<Job["order"]>,
): readonly Rule[] {
  const { state, charged } = view.get(keys.order(order)) ?? {};
  return rules.filter(({ when, action }) =>
    action.do === "approve"
      ? !charged && !(testsQuota(when) && state === "accepted")
      : !testsQuota(when) && action.do !== "refuse" && action.do !== "redirect",
  );
}

function runRuleBook(view: TimedReader, parts: RuleParts): RuleOutcome {
  const { job, facts, user, printer, ticket, at, passesRefusals } = parts;
  const book = readRuleBook(view);
  if (!book || book.rules.length === 0) return { ticket, applied: [] };
  const ruled: RuledJob = {
    title: job.title,
    queue: job.queue,
    printer: printer.name,
    groups: groupsOf(view, user),
    facts,
    ticket,
    ...(user ? { user: user.id, login: user.login } : {}),
    isConfidential: isLabelledConfidential(job),
    ...defined({
      department: user?.department,
      source: job.source,
      quotaLeft:
        user && createQuotaLeftReader(view, view.today, user, () => activityOfChoice(view, user, job)),
    }),
    ...(job.document ? { format: job.document.format } : {}),
  };
  const rules = job.order === undefined ? book.rules : listOrderRules(view, book.rules, job.order);
  return runRules(
    rules,
    ruled,
    toLocalTime(view.at, zoneOfSite(view, printer.site, book.zone)),
    at,
    passesRefusals,
  );
}
