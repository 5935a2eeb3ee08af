// Finds pages that a printer counted and no job explains: copied at its glass, sent past the box, printed from a stick.
import { type Money, money } from "../domain/money.ts";
import { pricesAt } from "../domain/price.ts";
import { deviceOf, type Printer } from "../domain/printing.ts";
import { lastDays } from "./days.ts";
import type { CountedPages } from "../printing/printers/page-counts.ts";
import type { Deps } from "./deps.ts";

export interface UnexplainedDay {
  /** Day at the site, such as `2026-12-20`. */
  readonly day: string;
  readonly pages: number;
  /** Least value of the pages: what its price list takes for one side of A4, in colour where the printer counts that. */
  readonly amount: Money;
}

const shownDays = 7;

/** Newest first. undefined: the printer does not tell its count. */
export async function unexplained(deps: Deps, printer: Printer): Promise<readonly UnexplainedDay[] | undefined> {
  const device = deviceOf(printer);
  const counted = deps.printers.counted(device);
  if (counted === undefined) return undefined;
  const names = deps.accounting.ask({ name: "printers" }).flatMap((one) => (deviceOf(one) === device ? [one.name] : []));
  const profile = deps.accounting.ask({ name: "price", price: printer.price });
  const days: UnexplainedDay[] = [];
  for (const { day, from, to } of lastDays(deps.clock.now(), shownDays, deps.zone).toReversed()) {
    const found = await beyondJobs(deps, names, counted, { from, to });
    const { mono = 0, color = 0 } = profile ? pricesAt(profile, from) : {};
    if (found.pages > 0) days.push({ day, pages: found.pages, amount: money((found.pages - found.color) * mono + found.color * color) });
  }
  return days;
}

export interface UnexplainedAt extends Omit<UnexplainedDay, "day"> {
  readonly printer: string;
}

/** Each open console asks twice a minute, and of three hundred printers the answer is a second's work. */
const keptMs = 5 * 60_000;

const kept = new WeakMap<Deps["books"], { readonly at: number; readonly found: readonly UnexplainedAt[] }>();

/** Unexplained pages of all printers in the same days, most pages first. */
export async function unexplainedAnywhere(deps: Deps): Promise<readonly UnexplainedAt[]> {
  const before = kept.get(deps.books);
  if (before && deps.clock.monotonic() - before.at < keptMs) return before.found;
  const found = await lookedFor(deps);
  kept.set(deps.books, { at: deps.clock.monotonic(), found });
  return found;
}

async function lookedFor(deps: Deps): Promise<readonly UnexplainedAt[]> {
  const devices = new Map(deps.accounting.ask({ name: "printers" }).map((printer) => [deviceOf(printer), printer] as const));
  const found: UnexplainedAt[] = [];
  for (const printer of devices.values()) {
    const days = (await unexplained(deps, printer)) ?? [];
    const pages = days.reduce((sum, day) => sum + day.pages, 0);
    if (pages > 0) found.push({ printer: printer.name, pages, amount: money(days.reduce((sum, day) => sum + day.amount, 0)) });
  }
  return found.sort((a, b) => b.pages - a.pages);
}

/** Compared from look to look of the box, for only then no job was under way; a stretch belongs to the day it began in. */
async function beyondJobs(
  { books }: Deps,
  printers: readonly string[],
  { unit, stretches }: CountedPages,
  { from, to }: { readonly from: number; readonly to: number },
): Promise<{ pages: number; color: number }> {
  const those = stretches.filter(({ since }) => since >= from && since < to);
  const [first, last] = [those[0], those.at(-1)];
  if (first === undefined || last === undefined) return { pages: 0, color: 0 };
  const sum = (of: "pages" | "color"): number => those.reduce((total, each) => total + each[of], 0);
  const explained = await books.printed(printers, first.since, last.until);
  const pages = Math.max(0, sum("pages") - explained[unit]);
  return { pages, color: Math.min(pages, Math.max(0, sum("color") - explained.color)) };
}
