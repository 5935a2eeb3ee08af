// A user's history in the ledger: what each job cost, and their use over a period.

import type { Core } from "#core.ts";
import { addDays, dateAt, firstDayOfSpan } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { JobRow, Service } from "#domain/money/ledger.ts";
import { labelActivity } from "#domain/people/activity.ts";
import type { User } from "#domain/people/user.ts";
import { toPercentages } from "#domain/reports/percentages.ts";
import { chargesOfJob, isWorthRefunding, listPriceLines } from "#features/credit/index.ts";
import { beginningOf } from "#runtime/days.ts";
import type { Language } from "#words/index.ts";
import { buildEndedJobView, buildJustEndedView } from "./job-view.ts";
import type { MyEndedJobView } from "./routes/my-history.ts";
import type { LastPrintView } from "./routes/my-jobs.ts";

const services: readonly Service[] = ["copy", "print", "scan", "fax"];

export function chargeOf(
  core: Core,
  job: JobRow,
): Pick<MyEndedJobView, "lines" | "receipt" | "refundablePages" | "givenBack"> {
  const own = chargesOfJob(core, job).find((each) => each.whole.user === (job.user ?? each.whole.user));
  const { charge, refund } = own ?? {};
  const pages = own && isWorthRefunding(own, job) ? own.whole.pages : 0;
  // The job counts as paid only if the charge's ledger row debits a user's account. It does not if the user
  // could not be charged, or if a budget paid.
  const isPaid = charge?.purse === undefined && charge?.legs.some(({ n }) => n !== undefined);
  return {
    lines: listPriceLines(core, charge),
    ...(charge && isPaid ? { receipt: charge.id } : {}),
    ...defined({ refundablePages: pages || undefined, givenBack: refund?.legs[0]?.amount }),
  };
}

export const labelActivityOf = ({ accounting }: Core, { activity: name }: JobRow): string | undefined =>
  name && labelActivity(accounting.query({ name: "unit", kind: "activity", unit: name })?.unit ?? { name });

/** Returns a user's latest print. What a cut-off box has printed is not in the ledger yet, but in its memory. */
export async function findLastPrint(
  core: Core,
  user: UserId,
  language: Language,
): Promise<LastPrintView | undefined> {
  const { accounting, books } = core;
  const recent = accounting
    .query({ name: "ended-jobs" })
    .find(({ job, impressions }) => job.sender.user === user && impressions > 0);
  const [booked] = (await books.endedJobs({ user, printed: true, limit: 1 })).jobs;
  // An order that another machine made has no pages to tell of.
  const isBooked =
    booked?.impressions && (!recent || booked.job === recent.job.id || booked.at > recent.endedAt);
  const view = isBooked
    ? buildEndedJobView(core, booked, language)
    : recent && buildJustEndedView(core, recent, language);
  if (!view?.charged) return view;
  const { purse } = isBooked ? view : (recent ?? {});
  return { ...view, ...defined({ payer: accounting.query({ name: "purse", user, purse }) }) };
}

/** Returns the start of a period in ms since 1970, in the place's time zone. */
function startOfPeriod(period: "month" | "days" | "year", { clock, zone }: Core): number {
  const today = dateAt(clock.now(), zone);
  return beginningOf(
    period === "month" ? firstDayOfSpan("month", today) : addDays(today, period === "days" ? -30 : -365),
    zone,
  );
}

/** Sums what a user printed, copied, scanned and faxed in a period, and the paper that it took. */
export async function summarizeUse(core: Core, user: User, period: "month" | "days" | "year") {
  const since = startOfPeriod(period, core);
  const { services: used, ...use } = await core.books.use(user.id, since, user.joinedFrom);
  const percents = toPercentages(services.map((service) => used[service]));
  const share = (service: Service) => ({
    impressions: used[service],
    percent: percents[services.indexOf(service)] ?? 0,
  });
  const { sheetsPerTree, source } = core.config.paper;
  return {
    since,
    ...use,
    services: { copy: share("copy"), print: share("print"), scan: share("scan"), fax: share("fax") },
    spared: Math.max(0, used.print + used.copy - use.sheets),
    paper: { trees: use.sheets / sheetsPerTree, sheetsPerTree, source },
  };
}
