// Gathers a leased device's pages of the last twelve months, for its costs and its included pages.
import type { Core } from "../../core.ts";
import { addDays, addMonths, dateAt, intersectPeriods, type Period } from "../../domain/calendar.ts";
import { readCounter } from "../../domain/printers/invoice-check.ts";
import {
  type ClickSpan,
  computePageCost,
  measureIncludedUse,
  toClicks,
} from "../../domain/printers/lease-cost.ts";
import { splitByIncludedPeriod } from "../../domain/printers/lease.ts";
import { copierOfMeter, listMeterSteps } from "../../domain/printers/meter-reading.ts";
import { costOf, noSums, type PeriodSums, pagesOf, type ReportSums } from "../../domain/reports/report.ts";
import { sumBy } from "../../domain/sum.ts";
import { beginningOf } from "../../runtime/days.ts";
import type { LeaseOfDevice } from "../../state/queries/printers/leases.ts";
import { readMeterReadings } from "../meters/index.ts";
import type { LeaseFigures } from "./routes.ts";

interface KnownPages extends Pick<NonNullable<LeaseFigures["cost"]>, "basis" | "hasBreak"> {
  readonly known: Period;
  readonly spans: readonly ClickSpan[];
  /** The sums of the device's jobs on the known days, in one or more parts. */
  readonly jobs: readonly ReportSums[];
}

export async function computeFigures(core: Core, found: LeaseOfDevice): Promise<LeaseFigures> {
  const { lease } = found;
  const today = dateAt(core.clock.now(), core.zone);
  const year = intersectPeriods(
    { from: addMonths(today, -12), to: today },
    { from: lease.starts, to: today },
  );
  if (year.from > today) return {};
  const pages = (await countByMeter(core, found, year)) ?? (await countByJobs(core, found, year));
  if (!pages) return {};
  const { known, spans, jobs, basis, hasBreak } = pages;
  const sum = (pick: (sums: ReportSums) => number): number => sumBy(jobs, pick);
  const sheetsPerClick = sum(({ sheets }) => sheets) / sum(pagesOf) || 1;
  return {
    cost: {
      ...computePageCost(lease, spans, known, sheetsPerClick),
      basis,
      hasBreak,
      // An operator of one site sees only the charges of that site's people, which are not the printer's.
      ...(core.scope ? {} : { charged: sum(costOf) }),
    },
    use: measureIncludedUse(lease, spans, known, today),
  };
}

const sumJobs = (
  { books, zone }: Core,
  { lease }: LeaseOfDevice,
  periods: readonly Period[],
): Promise<PeriodSums> =>
  books.periodSums({
    only: { printer: copierOfMeter(lease.printer) ?? lease.printer },
    periods: periods.map(({ from, to }) => ({
      from: beginningOf(from, zone),
      to: beginningOf(addDays(to, 1), zone),
    })),
  });

async function countByMeter(core: Core, found: LeaseOfDevice, year: Period): Promise<KnownPages | undefined> {
  const readings = await readMeterReadings(core, found.lease.printer, year);
  const [first] = readings;
  const last = readings.at(-1);
  if (!first || !last || first === last) return undefined;
  const known = { from: first.day, to: addDays(last.day, -1) };
  const [jobs = noSums] = (await sumJobs(core, found, [known])).sums;
  const colorShare = jobs.color / pagesOf(jobs) || 0;
  const steps = listMeterSteps(readings);
  const spans = steps
    .filter((step) => "clicks" in step)
    .map(({ before, after, clicks }) => ({
      from: before.day,
      to: addDays(after.day, -1),
      ...toClicks(found.lease, clicks, colorShare),
    }));
  const isSplit = found.device?.mayPrintColor === false || readCounter(last, "color") !== undefined;
  return {
    known,
    spans,
    jobs: [jobs],
    basis: isSplit ? "counters" : "total",
    hasBreak: spans.length < steps.length,
  };
}

async function countByJobs(core: Core, found: LeaseOfDevice, year: Period): Promise<KnownPages | undefined> {
  if (core.scope) return undefined;
  const { firstJobAt } = await sumJobs(core, found, []);
  if (firstJobAt === undefined) return undefined;
  const known = intersectPeriods(year, { ...year, from: dateAt(firstJobAt, core.zone) });
  const parts = splitByIncludedPeriod(found.lease, known);
  const { sums } = await sumJobs(core, found, parts);
  const spans = parts.map((part, at) => ({
    ...part,
    black: sums[at]?.mono ?? 0,
    color: sums[at]?.color ?? 0,
  }));
  return parts.length > 0 ? { known, spans, jobs: sums, basis: "jobs", hasBreak: false } : undefined;
}
