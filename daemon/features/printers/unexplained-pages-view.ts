// Finds pages that a printer's counter shows but no job explains, such as photocopies, jobs that bypassed the
// box, and prints from a USB stick.

import type { Core } from "#core.ts";
import { noPrices, pricePlainPages, pricesFor } from "#domain/jobs/charges/price.ts";
import { money } from "#domain/money/money.ts";
import { maxCounterLagMs } from "#domain/printers/lifetime-counter.ts";
import { deviceOf, type Printer } from "#domain/printers/printing.ts";
import { explainOwnPrint, findUnexplainedPagesByDay } from "#domain/printers/unexplained-pages.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import type { ClientAnswer } from "#http/route.ts";
import { lastDays } from "#runtime/days.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import type { printerRoutes } from "./routes/printers.ts";
import type { PrintersContext } from "./service.ts";

export type UnexplainedDay = ClientAnswer<
  (typeof printerRoutes)["GET /api/v1/printers/{printer}/unexplained"]
>["days"][number];

const shownDays = 7;

/**
 * Lists a printer's unexplained pages by day, newest first. Returns undefined if the printer reports no page
 * counter.
 */
export async function findUnexplainedPages(
  context: Core & Pick<PrintersContext, "printers">,
  printer: Printer,
): Promise<readonly UnexplainedDay[] | undefined> {
  const device = deviceOf(printer);
  const counted = context.printers.counted(device);
  if (counted === undefined) return undefined;
  const [first] = counted.stretches;
  if (first === undefined) return [];
  const days = lastDays(context.clock.now(), shownDays, context.zone);
  // Read the ledger from before the first day shown. A job can wait, locked, in the printer itself, so the
  // box may have sent it days before its pages were printed and counted.
  const printedJobs = await context.books.printed(
    listLedgerNames(context, device),
    Math.min(first.since, days[0]?.from ?? 0) - maxCounterLagMs,
  );
  const ownPrints = context.accounting
    .query({ name: "printers" })
    .flatMap((each) => (deviceOf(each) === device ? (each.ownPrints ?? []) : []));
  const papers = [...printedJobs, ...ownPrints.map(explainOwnPrint)].sort((a, b) => a.at - b.at);
  const countsByDay = findUnexplainedPagesByDay(counted, papers, {
    days: days.map(({ from }) => from),
    box: context.box,
  });
  const profile =
    context.accounting.query({ name: "price", price: printer.price }) ?? noPrices(printer.price);
  return days
    .flatMap(({ day, from }, i) => {
      const { pages = 0, color = 0 } = countsByDay[i] ?? {};
      // A counter does not say how many sheets these sides took.
      const amount = pricePlainPages(pricesFor(profile, from), pages - color, color, 0);
      return pages > 0 ? { day, pages, amount } : [];
    })
    .toReversed();
}

/**
 * Lists the names under which the ledger records a device's pages. A copier that is not tied to a printer is
 * recorded under its own name.
 */
const listLedgerNames = (
  { accounting }: Core & Pick<PrintersContext, "printers">,
  device: string,
): string[] => [
  ...accounting
    .query({ name: "printers" })
    .flatMap((printer) => (deviceOf(printer) === device ? printer.name : [])),
  ...accounting
    .query({ name: "copiers" })
    .flatMap(({ name, address, printer }) => (address.toLowerCase() === device ? (printer ?? name) : [])),
];

export interface UnexplainedTotal extends Omit<UnexplainedDay, "day"> {
  readonly printer: string;
}

/**
 * The result is cached because every open console polls twice a minute, and computing it for 300 printers
 * takes a second.
 */
const cacheTtlMs = 5 * 60_000;

const cache = new WeakMap<
  PrintersContext["printers"],
  {
    readonly at: number;
    /** If set, the result holds only while the ledger has this many rows. */
    readonly rows: number | undefined;
    /** The time of the latest own print. Its pages may have been counted here before another box reported it. */
    readonly ownPrintAt: number;
    readonly found: readonly UnexplainedTotal[];
  }
>();

/**
 * Lists for each printer how many pages its counter shows that no job explains, over the last `shownDays`
 * days, most pages first.
 */
export async function listUnexplainedTotals(
  context: Core & Pick<PrintersContext, "printers">,
): Promise<readonly UnexplainedTotal[]> {
  const { books, clock, startedAt, scope } = context;
  // An operator with a scope sees only some of the printers.
  if (scope) return computeUnexplainedTotals(context);
  const cached = cache.get(context.printers);
  const printers = context.accounting.query({ name: "printers" });
  const ownPrintAt = Math.max(0, ...printers.map(({ ownPrints }) => ownPrints?.at(-1)?.at ?? 0));
  const isValid = cached && clock.monotonic() - cached.at < cacheTtlMs && cached.ownPrintAt === ownPrintAt;
  if (isValid && (cached.rows ?? books.rowCount) === books.rowCount) return cached.found;
  // After a power cut, the ledger may still be fetching the jobs that the counters show already.
  const rows = clock.now() - startedAt < cacheTtlMs ? books.rowCount : undefined;
  const found = await computeUnexplainedTotals(context);
  cache.set(context.printers, { at: clock.monotonic(), rows, ownPrintAt, found });
  return found;
}

async function computeUnexplainedTotals(
  context: Core & Pick<PrintersContext, "printers">,
): Promise<readonly UnexplainedTotal[]> {
  const devices = new Map(
    context.accounting.query({ name: "printers" }).map((printer) => [deviceOf(printer), printer] as const),
  );
  const totals: UnexplainedTotal[] = [];
  for (const printer of devices.values()) {
    await yieldToEventLoop();
    const days = (await findUnexplainedPages(context, printer)) ?? [];
    const pages = sumBy(days, (day) => day.pages);
    if (pages > 0)
      totals.push({
        printer: printer.name,
        pages,
        amount: money(totalAmount(days)),
      });
  }
  return totals.sort((a, b) => b.pages - a.pages);
}
