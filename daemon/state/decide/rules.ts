// Access rights and print rules: set by administrators, applied to each release before it is priced.
import { defined } from "../../domain/defined.ts";
import type { PackedFacts, Ticket } from "../../domain/document.ts";
import { isWithin, localTime } from "../../domain/hours.ts";
import type { PrinterName } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Quote, RuledQuote } from "../../domain/price.ts";
import type { Printer } from "../../domain/printing.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { type GroupRights, judgeRight, type PrinterFunction, type Ticks } from "../../domain/right.ts";
import {
  type Rule,
  type RuleBook,
  type RuledJob,
  type RuleOutcome,
  type RulePrinter,
  runRules,
} from "../../domain/rule.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface RuleCommands {
  /** Sets the ticks of one group: for all printers, a group of printers, or one. `null` takes a tick away; `everybody` is a group, too. */
  "set-right": {
    input: {
      group: string;
      ticks: { readonly [F in PrinterFunction]?: boolean | null };
      printer?: PrinterName;
      printerGroup?: string;
    };
    answer: GroupRights;
  };
  /** All rules, in their order. The former ones are kept, so that they can be brought back. */
  "set-rules": { input: { rules: readonly Rule[]; zone: string } & SeenVersion; answer: RuleBook };
}

export const ruleCommands: CommandTable<RuleCommands> = {
  "set-right": {
    decide: setRight,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "set-rules": {
    decide: setRules,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof RuleCommands> = CommandOf<RuleCommands, N>;

const mostRules = 200;
/** Versions of the rules that can be brought back. */
const versionsKept = 20;

/** Changes the ticks of a group for one printer, a group of printers, or all. `null` takes a tick away. */
function setRight(
  { group, ticks, printer, printerGroup, ...command }: Command<"set-right">,
  view: View,
): GroupRights {
  const rights = view.get(keys.rights) ?? {};
  const row: GroupRights = Object.hasOwn(rights, group) ? (rights[group] ?? { all: {} }) : { all: {} };
  const after = (before: Ticks = {}): Ticks =>
    Object.fromEntries(
      Object.entries({ ...before, ...ticks }).filter(([, tick]) => typeof tick === "boolean"),
    );
  const put = (
    name: string,
    list: Readonly<Record<string, Ticks>> = {},
  ): Readonly<Record<string, Ticks>> => ({
    ...list,
    [name]: after(list[name]),
  });
  const changed: GroupRights = {
    ...row,
    ...(printer !== undefined
      ? { printers: put(printer, row.printers) }
      : printerGroup !== undefined
        ? { printerGroups: put(printerGroup, row.printerGroups) }
        : { all: after(row.all) }),
  };
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  view.put(keys.rights, { ...rights, [group]: changed });
  const list = Object.entries(ticks).map(
    ([name, tick]) => `${name} ${tick === null ? "-" : tick ? "yes" : "no"}`,
  );
  const where = printer ?? printerGroup;
  audit(view, command, "right set", group, [...(where === undefined ? [] : [where]), ...list].join(", "));
  return changed;
}

/** Replaces all print rules by a new version, and keeps the last versions. */
function setRules(command: Command<"set-rules">, view: View, stamp: Stamp): RuleBook | Refusal {
  const before = view.get(keys.rules);
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "rule", name: "" });
  if (command.rules.length > mostRules)
    return refuse("bad-input", { field: "rules", detail: "too-many", n: mostRules });
  const version = nextVersion(before);
  const book: RuleBook = {
    ...before,
    rules: command.rules,
    zone: command.zone,
    version,
    at: stamp.at,
    by: command.by.name,
  };
  if (before) view.put(keys.formerRules(version - 1), before);
  if (view.get(keys.formerRules(version - versionsKept)))
    view.delete(keys.formerRules(version - versionsKept));
  view.put(keys.config, (view.get(keys.config) ?? 0) + 1);
  view.put(keys.rules, book);
  audit(
    view,
    command,
    "rules changed",
    `version ${version}`,
    `${command.rules.filter(({ off }) => !off).length} on`,
  );
  return book;
}

interface PrintCheck {
  readonly ruled: RuleOutcome;
  readonly user: User | undefined;
  readonly printer: Printer;
  readonly quote: Pick<Quote, "impressionsColor">;
}

/** Refuses a print for a rule, the printer's hours, a confidential document, or a right that no group of the person has. */
export function refusesPrint(view: Pick<View, "get" | "at">, check: PrintCheck): Refusal | undefined {
  const { ruled, printer } = check;
  const name = printer.title ?? printer.name;
  const { refused, redirected } = ruled;
  if (refused)
    return refuse("rule-refuses", refused.message === undefined ? undefined : { message: refused.message });
  if (redirected !== undefined)
    return refuse("rule-redirects", { name: view.get(keys.printer(redirected))?.title ?? redirected });
  if (ruled.ticket.confidential && !printer.cleared) return refuse("printer-not-cleared", { name });
  const { open } = printer;
  if (
    open &&
    open.hours.length > 0 &&
    !open.hours.some((hours) => isWithin(hours, localTime(view.at, open.zone)))
  )
    return refuse("printer-closed", { name, opens: open.hours.map(({ from }) => from).toSorted()[0] ?? "" });
  return refusesRight(view, check);
}

function refusesRight(view: Pick<View, "get">, { user, printer, quote }: PrintCheck): Refusal | undefined {
  const rights = view.get(keys.rights);
  if (!rights) return undefined;
  const needed: readonly PrinterFunction[] =
    quote.impressionsColor > 0 ? ["print", "print-color"] : ["print"];
  for (const wanted of needed) {
    const { allowed, group = "" } = judgeRight(rights, user?.groups ?? [], wanted, printer);
    if (!allowed)
      return refuse("right-missing", { function: wanted, name: printer.title ?? printer.name, group });
  }
  return undefined;
}

/** Effect of the rules, as people are told it with the price. */
export function ruledQuote({ applied, asks, suggested, activity }: RuleOutcome): RuledQuote {
  const becomes = applied.flatMap(({ action }) =>
    action.do === "black" || action.do === "two-sided" || action.do === "confidential" ? [action.do] : [],
  );
  return {
    rules: applied.map(({ id }) => id),
    becomes,
    ...(asks ? { asks: asks.message ?? "" } : {}),
    ...defined({ suggested, activity }),
  };
}

interface RuleParts {
  readonly job: Job;
  readonly facts: PackedFacts;
  readonly user: User | undefined;
  readonly printer: Printer;
  readonly ticket: Ticket;
  readonly at: RulePrinter;
}

/** Runs the print rules on a job at a printer, by the local time of their zone. */
export function applyRules(
  view: Pick<View, "get" | "at">,
  { job, facts, user, printer, ticket, at }: RuleParts,
): RuleOutcome {
  const book = view.get(keys.rules);
  if (!book || book.rules.length === 0) return { ticket, applied: [] };
  const ruled: RuledJob = {
    title: job.title,
    queue: job.queue,
    printer: printer.name,
    groups: user?.groups ?? [],
    facts,
    ticket,
    ...(user ? { login: user.login } : {}),
    ...defined({ department: user?.department }),
    ...(job.document ? { format: job.document.format } : {}),
  };
  return runRules(book.rules, ruled, localTime(view.at, book.zone), at);
}
