// Finds pages that a printer counted and no job explains: copied at its glass, sent past the box, printed from a stick.
import { maxCounterLagMs } from "../../domain/life-count.ts";
import { type Money, money } from "../../domain/money.ts";
import { pricesAt } from "../../domain/price.ts";
import { deviceOf, type Printer } from "../../domain/printing.ts";
import { unexplainedByDay } from "../../domain/unexplained-pages.ts";
import { lastDays } from "../../runtime/days.ts";
import type { PrintersContext } from "./service.ts";
import type { Core } from "../../core.ts";

export interface UnexplainedDay {
  /** Day at the site, such as `2026-12-20`. */
  readonly day: string;
  readonly pages: number;
  /** Least value of the pages: what its price list takes for one side of A4, in colour where the printer counts that. */
  readonly amount: Money;
}

const shownDays = 7;

/** Newest first. undefined: the printer does not tell its count. */
export async function unexplained(
  deps: Core & Pick<PrintersContext, "printers">,
  printer: Printer,
): Promise<readonly UnexplainedDay[] | undefined> {
  const device = deviceOf(printer);
  const counted = deps.printers.counted(device);
  if (counted === undefined) return undefined;
  const [first] = counted.stretches;
  if (first === undefined) return [];
  const days = lastDays(deps.clock.now(), shownDays, deps.zone);
  // A locked print may have been sent days before the first page came out.
  const papers = await deps.books.printed(
    namesAt(deps, device),
    Math.min(first.since, days[0]?.from ?? 0) - maxCounterLagMs,
  );
  const found = unexplainedByDay(counted, papers, { days: days.map(({ from }) => from), box: deps.box });
  const profile = deps.accounting.query({ name: "price", price: printer.price });
  return days
    .flatMap(({ day, from }, i) => {
      const { pages = 0, color: inColor = 0 } = found[i] ?? {};
      const { mono = 0, color = 0 } = profile ? pricesAt(profile, from) : {};
      return pages > 0 ? { day, pages, amount: money((pages - inColor) * mono + inColor * color) } : [];
    })
    .toReversed();
}

/** Names under which the ledger has a machine's pages: a copier that is tied to no printer has its own. */
const namesAt = ({ accounting }: Core & Pick<PrintersContext, "printers">, device: string): string[] => [
  ...accounting
    .query({ name: "printers" })
    .flatMap((printer) => (deviceOf(printer) === device ? printer.name : [])),
  ...accounting
    .query({ name: "copiers" })
    .flatMap(({ name, address, printer }) => (address.toLowerCase() === device ? (printer ?? name) : [])),
];

export interface UnexplainedAt extends Omit<UnexplainedDay, "day"> {
  readonly printer: string;
}

/** Each open console asks twice a minute, and of three hundred printers the answer is a second's work. */
const keptMs = 5 * 60_000;

const kept = new WeakMap<
  PrintersContext["books"],
  { readonly at: number; readonly found: readonly UnexplainedAt[] }
>();

/** Unexplained pages of all printers in the same days, most pages first. */
export async function unexplainedAnywhere(
  deps: Core & Pick<PrintersContext, "printers">,
): Promise<readonly UnexplainedAt[]> {
  const before = kept.get(deps.books);
  if (before && deps.clock.monotonic() - before.at < keptMs) return before.found;
  const found = await lookedFor(deps);
  kept.set(deps.books, { at: deps.clock.monotonic(), found });
  return found;
}

async function lookedFor(deps: Core & Pick<PrintersContext, "printers">): Promise<readonly UnexplainedAt[]> {
  const devices = new Map(
    deps.accounting.query({ name: "printers" }).map((printer) => [deviceOf(printer), printer] as const),
  );
  const found: UnexplainedAt[] = [];
  for (const printer of devices.values()) {
    const days = (await unexplained(deps, printer)) ?? [];
    const pages = days.reduce((sum, day) => sum + day.pages, 0);
    if (pages > 0)
      found.push({
        printer: printer.name,
        pages,
        amount: money(days.reduce((sum, day) => sum + day.amount, 0)),
      });
  }
  return found.sort((a, b) => b.pages - a.pages);
}
