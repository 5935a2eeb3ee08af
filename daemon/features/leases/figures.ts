// Gathers a lease's pages of the last twelve months, for its costs and its included pages.
import type { Core } from "#core.ts";
import { addDays, addMonths, dateAt, intersectPeriods, type Period } from "#domain/calendar.ts";
import { assumesSummer } from "#domain/closures.ts";
import { defined } from "#domain/defined.ts";
import { copierOfMeter, listMeterSteps } from "#domain/printers/meter-reading.ts";
import { costOf, noSums, type PeriodSums, pagesOf, type ReportSums } from "#domain/reports/report.ts";
import { sumBy } from "#domain/sum.ts";
import { readMeterReadings } from "#features/reports/index.ts";
import { beginningOf } from "#runtime/days.ts";
import { inTurns } from "#runtime/event-loop.ts";
import type { LeaseOfDevice, MachineOfLease } from "./queries/leases.ts";
import type { LeaseFigures } from "./routes.ts";
import {
  countDays,
  countSharedDays,
  includedPeriodOn,
  type LeaseTerms,
  spanPeriods,
  splitByIncludedPeriod,
} from "./rules/lease.ts";
import { computePageCost, expectYearCost, measureIncludedUse, toClicks } from "./rules/lease-cost.ts";
import { type ClickHistory, mergeHistories } from "./rules/lease-forecast.ts";
import { readCounter } from "./rules/lease-meters.ts";

interface KnownPages extends Pick<NonNullable<LeaseFigures["cost"]>, "basis" | "hasBreak"> {
  readonly known: Period;
  readonly machine: MachineOfLease;
  readonly history: ClickHistory;
  /** The sums of the device's jobs on the known days, in one or more parts. */
  readonly jobs: readonly ReportSums[];
}

/** A machine may be switched off for two weeks of holidays. */
const maxUnreadDays = 17;

export async function computeFigures(core: Core, found: LeaseOfDevice): Promise<LeaseFigures> {
  const { lease } = found;
  const today = dateAt(core.clock.now(), core.zone);
  const year = intersectPeriods(
    { from: addMonths(today, -12), to: today },
    { from: lease.starts, to: today },
  );
  if (year.from > today) return {};
  const counted: KnownPages[] = [];
  const machines = found.machines.filter(({ days }) => countSharedDays(days, year) > 0);
  for await (const machine of inTurns(machines)) {
    const pages =
      (await countByMeter(core, lease, machine, year)) ?? (await countByJobs(core, lease, machine, year));
    if (pages) counted.push(pages);
  }
  if (counted.length === 0) return {};
  const known = spanPeriods(counted.map((pages) => pages.known));
  const calendar = core.accounting.query({ name: "calendar" });
  const history = {
    ...mergeHistories(counted.map((pages) => pages.history)),
    ...(!assumesSummer(calendar) && { closed: calendar }),
  };
  const sum = (pick: (sums: ReportSums) => number): number =>
    sumBy(
      counted.flatMap(({ jobs }) => jobs),
      pick,
    );
  const sheetsPerClick = sum(({ sheets }) => sheets) / sum(pagesOf) || 1;
  const unread = machines.filter((machine) => {
    const own = counted.find((pages) => pages.machine === machine);
    if (own?.basis === "jobs" && machines.length > 1) return true;
    return countSharedDays(machine.days, known) - (own ? countDays(own.known) : 0) > maxUnreadDays;
  });
  return {
    cost: {
      ...computePageCost(lease, history, known, sheetsPerClick),
      ...defined({ year: expectYearCost(lease, history, known, sheetsPerClick) }),
      basis: counted.find(({ basis }) => basis !== "counters")?.basis ?? "counters",
      hasBreak: counted.some(({ hasBreak }) => hasBreak),
      ...(unread.length > 0 && { unread: unread.map(({ name, device }) => device?.title ?? name) }),
      // An operator of one site sees only the charges of that site's people, which are not the printer's.
      ...(core.scope ? {} : { charged: sum(costOf) }),
    },
    use: measureIncludedUse(lease, history, today),
  };
}

const sumJobs = (
  { books, zone }: Core,
  { name }: MachineOfLease,
  periods: readonly Period[],
): Promise<PeriodSums> =>
  books.periodSums({
    only: { printer: copierOfMeter(name) ?? name },
    periods: periods.map(({ from, to }) => ({
      from: beginningOf(from, zone),
      to: beginningOf(addDays(to, 1), zone),
    })),
  });

async function countByMeter(
  core: Core,
  lease: LeaseTerms,
  machine: MachineOfLease,
  year: Period,
): Promise<KnownPages | undefined> {
  // Included pages are settled over their whole period, and the months before a lease show its seasons.
  const wanted = { from: includedPeriodOn(lease, addMonths(year.to, -12)).from, to: year.to };
  const served = { from: machine.days.from, to: addDays(machine.days.to, 1) };
  const readings = await readMeterReadings(core, machine.name, intersectPeriods(wanted, served));
  const first = readings.find(({ day }) => day >= year.from);
  const last = readings.at(-1);
  if (!first || !last || first === last) return undefined;
  const known = { from: first.day, to: addDays(last.day, -1) };
  const [jobs = noSums] = (await sumJobs(core, machine, [known])).sums;
  const colorShare = jobs.color / pagesOf(jobs) || 0;
  const steps = listMeterSteps(readings);
  const spans = steps
    .filter((step) => "clicks" in step)
    .map(({ before, after, clicks }) => ({
      from: before.day,
      to: addDays(after.day, -1),
      ...toClicks(lease, clicks, colorShare),
    }));
  const isSplit = machine.device?.mayPrintColor === false || readCounter(last, "color") !== undefined;
  return {
    machine,
    known,
    history: { from: (readings[0] ?? first).day, to: known.to, spans },
    jobs: [jobs],
    basis: isSplit ? "counters" : "total",
    hasBreak: steps.some((step) => "cause" in step && step.before.day >= known.from),
  };
}

async function countByJobs(
  core: Core,
  lease: LeaseTerms,
  machine: MachineOfLease,
  year: Period,
): Promise<KnownPages | undefined> {
  if (core.scope) return undefined;
  const { firstJobAt } = await sumJobs(core, machine, []);
  if (firstJobAt === undefined) return undefined;
  const known = intersectPeriods(intersectPeriods(year, machine.days), {
    ...year,
    from: dateAt(firstJobAt, core.zone),
  });
  const parts = splitByIncludedPeriod(lease, known);
  const { sums } = await sumJobs(core, machine, parts);
  const spans = parts.map((part, at) => ({
    ...part,
    black: sums[at]?.mono ?? 0,
    color: sums[at]?.color ?? 0,
  }));
  return parts.length > 0
    ? { machine, known, history: { ...known, spans }, jobs: sums, basis: "jobs", hasBreak: false }
    : undefined;
}
