// Presents leases for the API and for the home page.
import type { Core } from "../../core.ts";
import { dateAt, daysBetween } from "../../domain/calendar.ts";
import { defined } from "../../domain/defined.ts";
import { clickKinds, lastNoticeDayOf, leaseStageOn } from "../../domain/printers/lease.ts";
import { pricesAt } from "../../domain/jobs/price.ts";
import { hourMs } from "../../domain/time-units.ts";
import { inTurns } from "../../runtime/event-loop.ts";
import type { LeaseOfDevice } from "../../state/queries/printers/leases.ts";
import { computeFigures } from "./figures.ts";
import { listRecentInvoices, sumOverbilled } from "./invoices.ts";
import type { LeaseEnd, LeaseView } from "./routes.ts";
import type { LeasesContext } from "./service.ts";

/** Each lease costs a year of readings, so a longer list uses figures that are up to an hour old. */
const maxFreshLeases = 20;

export async function listLeaseViews(
  context: LeasesContext,
  device: string | undefined,
  signal: AbortSignal,
): Promise<LeaseView[]> {
  const { accounting } = context;
  const leases =
    device === undefined
      ? accounting.query({ name: "leases" })
      : [accounting.query({ name: "lease", device }) ?? []].flat();
  const views: LeaseView[] = [];
  for await (const found of inTurns(leases)) {
    signal.throwIfAborted();
    views.push(await buildLeaseView(context, found, leases.length > maxFreshLeases ? hourMs : 0));
  }
  return views;
}

export async function buildLeaseView(
  context: LeasesContext,
  found: LeaseOfDevice,
  maxAgeMs = 0,
): Promise<LeaseView> {
  const { printer, version, invoices, earlierPrices, ...terms } = found.lease;
  const recent = listRecentInvoices(invoices);
  const key = JSON.stringify([printer, terms, earlierPrices, recent, context.scope?.reach]);
  return {
    ...describeEnd(context, found),
    version,
    terms: { ...terms, ...defined({ earlierPrices: earlierPrices && [...earlierPrices] }) },
    kinds:
      found.device?.mayPrintColor === false && terms.colorPerThousand === 0 ? ["black"] : [...clickKinds],
    ...defined({ prices: findPagePrices(context, found) }),
    ...(await context.leaseFigures.get(context.clock, key, maxAgeMs, async () => ({
      ...(await computeFigures(context, found)),
      ...defined({ overbilled: await sumOverbilled(context, found, recent) }),
    }))),
  };
}

function findPagePrices({ accounting, clock }: Core, { device }: LeaseOfDevice): LeaseView["prices"] {
  const profile = device && accounting.query({ name: "price", price: device.price });
  if (!profile) return undefined;
  const prices = pricesAt(profile, clock.now());
  const { mono, color, sheet = 0 } = { ...prices, ...(device.copier && prices.copier) };
  return { black: mono + sheet, color: color + sheet };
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
