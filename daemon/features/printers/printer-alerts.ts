// Says what is wrong with a printer now and since when, and reads its past alerts from the ledger.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { findAwaitedPrinter } from "#domain/jobs/job-rerouting.ts";
import { deviceOf, type Printer } from "#domain/printers/printing.ts";
import { type AlertFacts, derivePrinterAlerts, isSameAlert } from "#domain/reports/alert.ts";
import { dayMs } from "#domain/time-units.ts";
import type { CurrentAlertView } from "./routes/printers.ts";
import type { PrintersContext } from "./service.ts";

type Context = Core & Pick<PrintersContext, "printers">;

const toFactsView = ({ cause, supply, keywords }: AlertFacts) => ({
  cause,
  ...defined({ supply }),
  reasons: keywords?.split(", ") ?? [],
});

/**
 * Lists a printer's alerts, starting with those that stop it. The box prefers the state that it observes
 * itself, because a recorded alert stays open for some minutes after its cause is gone. If only another box
 * sees the printer, it returns the recorded alerts.
 */
export function listCurrentAlerts({ accounting, printers }: Context, name: PrinterName): CurrentAlertView[] {
  const recorded = accounting.query({ name: "open-alerts", device: { kind: "printer", name } });
  const current = derivePrinterAlerts(printers.condition(name)) ?? recorded;
  return current
    .map((alert) => ({
      ...toFactsView(alert),
      ...defined({ since: recorded.find((each) => isSameAlert(each, alert))?.since }),
    }))
    .sort((a, b) => Number(a.cause === "supply") - Number(b.cause === "supply"));
}

/** Counts the documents that wait for each printer. */
export function countWaitingJobs({ accounting }: Core): ReadonlyMap<PrinterName, number> {
  const queues = new Map(accounting.query({ name: "queues" }).map((queue) => [queue.name, queue]));
  const counts = new Map<PrinterName, number>();
  for (const job of accounting.query({ name: "jobs" })) {
    const printer = findAwaitedPrinter(job, queues.get(job.queue));
    if (printer !== undefined) counts.set(printer, (counts.get(printer) ?? 0) + 1);
  }
  return counts;
}

/**
 * Picks the printers that most need attention: stopped ones, then offline ones, then those low on a supply.
 */
export function pickWorstPrinters(context: Context, limit: number) {
  const ranked = context.accounting.query({ name: "printers" }).map((printer) => {
    const cause = listCurrentAlerts(context, printer.name)[0]?.cause;
    const rank = cause === undefined ? 3 : cause === "supply" ? 2 : cause === "offline" ? 1 : 0;
    return { printer, rank, title: printer.title ?? printer.name };
  });
  const { compare } = new Intl.Collator(context.config.language, { numeric: true });
  ranked.sort((a, b) => a.rank - b.rank || compare(a.title, b.title));
  return {
    printers: ranked.slice(0, limit).map(({ printer }) => printer),
    total: ranked.length,
    working: ranked.filter(({ rank }) => rank >= 2).length,
  };
}

export async function readPrinterHistory(context: Context, printer: Printer, limit: number) {
  const now = context.clock.now();
  const device = { kind: "printer", name: printer.name } as const;
  const [year, jams] = await Promise.all([
    context.books.alerts({ device, from: now - 365 * dayMs, to: now + dayMs }, limit),
    context.books.alerts({ device, cause: "jam", from: now - 30 * dayMs, to: now + dayMs }, 0),
  ]);
  return {
    alerts: year.alerts.map((alert) => ({
      ...toFactsView(alert),
      since: alert.since,
      ...defined({ until: alert.until }),
    })),
    total: year.count,
    recentJams: jams.count,
    waiting: context.accounting.query({ name: "jobs", waitsFor: printer.name }).length,
    ...defined({ counter: context.printers.counted(deviceOf(printer))?.last }),
  };
}
