// Reads what a print rule needs from the site in order to have an effect, and lists the rules that lack it.
import { findIneffective, type Ineffective, type RuleSite } from "#domain/limits/ineffective-rule.ts";
import { accepts, type Rule } from "#domain/limits/print-rule.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { mayLeaveQueue } from "../decide/jobs/payer-and-print-checks.ts";
import { isForCopies } from "../decide/printers/copier-rules.ts";
import { readWholeNesting } from "../people/units.ts";
import type { StateReader } from "../storage/reader.ts";
import { readTable } from "../storage/tables.ts";
import { readAllRights } from "./rights.ts";

export interface RulesToCheck {
  /** All rules, in order. */
  readonly rules: readonly Rule[];
  /** Those of them that are checked. */
  readonly checked: readonly Rule[];
  readonly hasMailServer: boolean;
}

export type IneffectiveRule = Ineffective & { readonly rule: Rule };

export function* listIneffectiveRules(state: StateReader, query: RulesToCheck): LongWork<IneffectiveRule[]> {
  const found: IneffectiveRule[] = [];
  let site: RuleSite | undefined;
  for (const rule of query.checked) {
    site ??= readRuleSite(state, query);
    const ineffective = findIneffective(rule, query.rules, site);
    if (ineffective) found.push({ ...ineffective, rule });
    yield;
  }
  return found;
}

/** A job of a queue that prints without a card may leave for a suggested printer, where all rules bind it. */
function withSuggestedPrinters(queue: Queue, suggestions: readonly Rule[]): Queue {
  if (!mayLeaveQueue(queue)) return queue;
  const suggested = suggestions.flatMap(({ when, action }) =>
    "printer" in action &&
    accepts(when.queues, queue.name) &&
    queue.printers.some((name) => accepts(when.printers, name))
      ? action.printer
      : [],
  );
  if (suggested.length === 0) return queue;
  return { ...queue, mode: "direct", printers: [...new Set([...queue.printers, ...suggested])] };
}

function readRuleSite(state: StateReader, { rules, checked, hasMailServer }: RulesToCheck): RuleSite {
  const printers = new Map([...state.scan("/q/printer/")].map((each) => [each.name as string, each]));
  const suggestions = [...rules.filter(({ off }) => !off), ...checked].filter(
    ({ action }) => action.do === "suggest",
  );
  const queues = [...state.scan("/q/queue/")].map((queue) => withSuggestedPrinters(queue, suggestions));
  const routes = queues.flatMap((queue) =>
    queue.printers.flatMap((name) => printers.get(name) ?? []).map((printer) => ({ queue, printer })),
  );
  const routesByPrinter = Map.groupBy(routes, ({ printer }) => printer.name as string);
  const copiers = [...state.scan("/q/copier/")];
  const quotas = [...state.scan("/q/quota/"), ...readTable(state, "group-quotas").values()];
  const listPeopled = (kind: "group" | "department") =>
    new Set(state.people.labels.countAll(kind, readWholeNesting(state)).keys().map(foldForSearch));
  const peopled = { group: listPeopled("group"), department: listPeopled("department") };
  return {
    hasMailServer,
    hasMembers: (kind, name) => peopled[kind].has(foldForSearch(name)),
    hasQuota: (unit) => quotas.some(({ limits }) => limits[unit] !== undefined),
    findPrinter: (name) => printers.get(name),
    routesTo: (names) => names?.flatMap((name) => routesByPrinter.get(name) ?? []) ?? routes,
    copiersOf: (rule) =>
      isForCopies(rule)
        ? copiers.filter(({ name, printer }) => accepts(rule.when.printers, printer ?? name))
        : [],
    hasFreePrinters: Object.values(readAllRights(state)).some((row) =>
      [row.printers, row.printerGroups].some((cells = {}) =>
        Object.values(cells).some((ticks) => "free" in ticks),
      ),
    ),
  };
}
