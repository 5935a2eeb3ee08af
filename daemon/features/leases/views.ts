// Presents leases for the API and for the home page.

import { hash } from "node:crypto";
import type { Core } from "#core.ts";
import { dateAt, daysBetween } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { priceOneCopy, pricePlainPages, pricesFor } from "#domain/jobs/charges/price.ts";
import { sumBy } from "#domain/sum.ts";
import { hourMs } from "#domain/time-units.ts";
import { completeView } from "#http/complete-view.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { computeFigures } from "./figures.ts";
import { summarizeAccount } from "./invoices.ts";
import type { LeaseOfDevice } from "./queries/leases.ts";
import type { LeaseEnd, LeaseView } from "./routes.ts";
import { clickKinds, lastNoticeDayOf, leaseStageOn } from "./rules/lease.ts";
import type { LeasesContext } from "./service.ts";

/** Each machine costs years of readings, so a longer list uses figures that are up to an hour old. */
const maxFreshMachines = 20;

export async function listLeaseViews(
  context: LeasesContext,
  device: string | undefined,
  signal: AbortSignal,
): Promise<LeaseView[]> {
  const { accounting } = context;
  const leases = accounting
    .query({ name: "leases" })
    .filter(({ machines }) => device === undefined || machines.some(({ name }) => name === device));
  const maxAgeMs = sumBy(leases, ({ machines }) => machines.length) > maxFreshMachines ? hourMs : 0;
  const views: LeaseView[] = [];
  for await (const found of inTurns(leases)) {
    signal.throwIfAborted();
    views.push(await buildLeaseView(context, found, maxAgeMs));
  }
  return views;
}

export async function buildLeaseView(
  context: LeasesContext,
  found: LeaseOfDevice,
  maxAgeMs = 0,
): Promise<LeaseView> {
  const { printer, version, invoices, earlierPrices, pool, ...terms } = found.lease;
  const key = hash(
    "sha256",
    JSON.stringify([printer, terms, earlierPrices, pool, invoices, context.scope?.reach]),
  );
  return completeView({
    ...describeEnd(context, found),
    version,
    terms: { ...terms, ...defined({ earlierPrices, pool }) },
    ...(pool && { machines: found.machines.map(({ name, device }) => device?.title ?? name) }),
    kinds:
      found.machines.every(({ device }) => device?.mayPrintColor === false) && terms.colorPerThousand === 0
        ? ["black"]
        : clickKinds,
    prices: findPagePrices(context, found),
    ...(await context.leaseFigures.get(context.clock, key, maxAgeMs, async () => ({
      ...(await computeFigures(context, found)),
      ...(await summarizeAccount(context, found)),
    }))),
  });
}

/** The prices at the lease's own device or, once that was removed, at one that is still in the lease. */
function findPagePrices({ accounting, clock, zone }: Core, found: LeaseOfDevice): LeaseView["prices"] {
  const today = dateAt(clock.now(), zone);
  const device = found.device ?? found.machines.find((each) => each.device && each.days.to >= today)?.device;
  const profile = device && accounting.query({ name: "price", price: device.price });
  if (!profile) return undefined;
  const prices = pricesFor(profile, clock.now());
  return device.copier
    ? { black: priceOneCopy("copy", false, prices), color: priceOneCopy("copy", true, prices) }
    : { black: pricePlainPages(prices, 1, 0), color: pricePlainPages(prices, 0, 1) };
}

const describeEnd = ({ clock, zone }: Core, { lease, device }: LeaseOfDevice): LeaseEnd => ({
  printer: lease.printer,
  title: device?.title ?? lease.printer,
  stage: leaseStageOn(lease, dateAt(clock.now(), zone)),
  ends: lease.ends,
  noticeBy: lastNoticeDayOf(lease),
});

/** Lists the leases whose end needs a decision, the most pressing first. */
export const listEndingLeases = (core: Core): LeaseEnd[] =>
  core.accounting
    .query({ name: "leases" })
    .filter(({ lease }) => !lease.endSettled)
    .map((found) => describeEnd(core, found))
    .filter(({ stage }) => stage !== "running")
    .sort((a, b) => daysBetween(b.noticeBy, a.noticeBy));
