// Finds the printers at which a release is decided in the same way, so that a job is decided once for each
// kind of printer instead of once for each of hundreds.

import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import {
  type GroupRights,
  hasTick,
  judgeByRows,
  type Rights,
  selectRightRows,
} from "#domain/limits/access-right.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { displayName, type Printer } from "#domain/printers/printing.ts";
import type { Refusal } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { pickDeciding } from "../fields/deciding-fields.ts";
import { readRightsOf } from "../limits/rights.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import { groupsOf } from "../people/groups.ts";
import { calendarOf } from "../place-time.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";

/** With up to this many printers, deciding at each costs less than comparing them. */
const maxUncompared = 3;

/** Returns a text that is equal for printers with the same equipment. */
function describeEquipment(printer: Printer): string {
  const capabilities = printer.capabilities && { ...printer.capabilities, askedAt: 0 };
  return JSON.stringify({
    ...pickDeciding.printer(printer),
    capabilities,
    scheme: printer.uri.split(":", 1),
  });
}

const descriptions = new WeakMap<Printer, string>();

/** Gives equal texts the same number. */
function numberTexts(texts: readonly string[]): Uint16Array {
  const numbers = new Map<string, number>();
  for (const text of texts) if (!numbers.has(text)) numbers.set(text, numbers.size);
  return Uint16Array.from(texts, (text) => numbers.get(text) ?? 0);
}

const maxKnownRights = 1_000;

/** Numbers all printers so that those with the same equipment and the same rights have the same number. */
class PrinterKinds {
  /** Each printer's index in the arrays of numbers. */
  readonly positions: ReadonlyMap<PrinterName, number>;
  readonly sites: readonly (string | undefined)[];
  readonly #printers: readonly Printer[];
  readonly #equipment: Uint16Array;
  readonly #known = new Map<string, { readonly rows: readonly GroupRights[]; readonly kinds: Uint16Array }>();

  constructor(printers: readonly Printer[]) {
    this.#printers = printers;
    this.sites = printers.map(({ site }) => site);
    this.positions = new Map(printers.map(({ name }, n) => [name, n]));
    for (const printer of printers)
      if (!descriptions.has(printer)) descriptions.set(printer, describeEquipment(printer));
    this.#equipment = numberTexts(printers.map((printer) => descriptions.get(printer) ?? ""));
  }

  /** `rights` has only the rows that apply to one person. */
  numberFor(rights: Rights): Uint16Array {
    const groups = Object.keys(rights);
    const rows = Object.values(rights);
    const key = JSON.stringify(groups);
    const known = this.#known.get(key);
    if (known?.rows.every((row, n) => row === rows[n])) return known.kinds;
    const functions = (["print", "print-color", "free"] as const).filter((each) =>
      rows.some((row) => hasTick(row, each, true, false, "never")),
    );
    const deciding = selectRightRows(rights, groups);
    const describe = (printer: Printer, n: number): string =>
      JSON.stringify([this.#equipment[n], functions.map((each) => judgeByRows(deciding, each, printer))]);
    const kinds = functions.length === 0 ? this.#equipment : numberTexts(this.#printers.map(describe));
    if (this.#known.size >= maxKnownRights) this.#known.clear();
    this.#known.set(key, { rows, kinds });
    return kinds;
  }
}

const readPrinterKinds = deriveFrom("/q/printer/", (printers) => new PrinterKinds(printers));

/**
 * Maps each printer's name, without capitals and accents, to a text that says which rules name it, and how.
 */
export function listNamingRules(rules: readonly Rule[]): ReadonlyMap<string, string> {
  const named = new Map<string, string>();
  const add = (name: string, mark: string): void =>
    void named.set(foldForSearch(name), `${named.get(foldForSearch(name)) ?? ""} ${mark}`);
  for (const [n, { when, action }] of rules.entries()) {
    for (const name of when.printers ?? []) add(name, `${n}`);
    if ("printer" in action) add(action.printer, "target");
  }
  return named;
}

/**
 * Returns for each printer the first of `printers` at which these jobs of one sender are decided in the same
 * way. The decisions differ at most in the printer that a refusal names: see `renameRefusal`.
 */
export function findStandIns(
  state: StateReader,
  jobs: readonly Job[],
  printers: readonly PrinterName[],
): readonly PrinterName[] {
  if (printers.length <= maxUncompared) return printers;
  const known = readPrinterKinds(state);
  const owner = jobs[0]?.sender.user;
  const groups = groupsOf(state, owner && state.get(keys.user(owner)));
  const kinds = known.numberFor(readRightsOf(state, groups, "every"));
  const rules = listNamingRules(readRuleBook(state)?.rules ?? []);
  const queues = [...new Set(jobs.map(({ queue }) => queue))].map((name) => state.get(keys.queue(name)));
  const members = queues.map((queue) => new Set(queue?.printers));
  const tied = new Set(
    queues.flatMap((queue) => (queue?.driver ? queue.driver.printers.map(({ name }) => name) : [])),
  );
  const { hours = [] } = calendarOf(state);
  const hasOwnTime = (site: string): boolean =>
    state.get(keys.unit("site", site))?.zone !== undefined || hours.some((each) => each.site === site);
  const sitesApart = [...new Set(known.sites)].filter((site) => site !== undefined && hasOwnTime(site));
  const firsts = new Map<string, PrinterName>();
  return printers.map((name) => {
    const position = known.positions.get(name);
    const naming = rules.get(foldForSearch(name)) ?? "";
    if (position === undefined || tied.has(name) || naming.includes("target")) return name;
    const site = sitesApart.indexOf(known.sites[position]);
    const kind = `${kinds[position]}/${site}/${naming}/${members.map((queue) => queue.has(name))}`;
    if (!firsts.has(kind)) firsts.set(kind, name);
    return firsts.get(kind) as PrinterName;
  });
}

/** Adapts a refusal that was decided at a stand-in printer, so that it names the printer `name` instead. */
export function renameRefusal(state: StateReader, refusal: Refusal, name: PrinterName): Refusal {
  const { names = "other" } = reasonOfRefusal(refusal.refused);
  const printer = names !== "other" && state.get(keys.printer(name));
  if (!printer) return refusal;
  return { ...refusal, with: { ...refusal.with, name: names === "printer" ? name : displayName(printer) } };
}
