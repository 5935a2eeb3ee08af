// A user's history from the ledger, with the lines of each charge.
import { defined } from "../../../domain/defined.ts";
import { userAccount } from "../../../domain/ids.ts";
import type { JobRow, Service } from "../../../domain/ledger.ts";
import type { PriceLine } from "../../../domain/price.ts";
import { percentages } from "../../../domain/shares.ts";
import { dateOf } from "../../../runtime/clock.ts";
import type { MyEndedJobView, myHistoryRoutes } from "../routes/my-history.ts";
import type { Handlers } from "../../../http/handler.ts";
import { endedView } from "../job-view.ts";
import { ofJob, statementRows } from "../../credit/statement.ts";
import { chargesOfJob } from "../../credit/refunds.ts";
import type { JobsContext } from "../service.ts";

const services: readonly Service[] = ["copy", "print", "scan", "fax"];

export const myHistoryHandlers: Handlers<typeof myHistoryRoutes, JobsContext> = {
  "GET /api/v1/me/history": async (deps, { me, query: { before, ...asked } }) => {
    const seen = before === undefined ? undefined : deps.books.endedJob(before);
    const { jobs, total } = await deps.books.endedJobs({
      user: me.id,
      ...asked,
      ...(seen ? { before: seen.id } : {}),
    });
    return {
      jobs: jobs.map((job) => ({
        ...endedView(deps, job),
        ...chargeOf(deps, job),
        ...defined({ refunded: job.refunded }),
      })),
      total,
    };
  },

  "GET /api/v1/me/statement": (deps, { me, query, language }) => {
    const rows = deps.books.statement(userAccount(me.id), query);
    const lines = new Map(rows.map((row) => [row.id as string, row.lines ?? []]));
    return {
      rows: statementRows(language, rows, userAccount(me.id)).map((row) => ({
        ...row,
        lines: viewed(lines.get(row.id)),
        ...ofJob(deps, row),
      })),
    };
  },

  "GET /api/v1/me/use": async (deps, { me, query }) => {
    const since = begin(query.period, deps.clock.now());
    const { services: used, ...use } = await deps.books.use(me.id, since);
    const percents = percentages(services.map((service) => used[service]));
    const share = (service: Service) => ({
      impressions: used[service],
      percent: percents[services.indexOf(service)] ?? 0,
    });
    const { sheetsPerTree, source } = deps.config.paper;
    return {
      since,
      ...use,
      services: { copy: share("copy"), print: share("print"), scan: share("scan"), fax: share("fax") },
      spared: Math.max(0, use.mono + use.color - use.sheets),
      paper: { trees: use.sheets / sheetsPerTree, sheetsPerTree, source },
    };
  },
};

function chargeOf(
  deps: JobsContext,
  job: JobRow,
): Pick<MyEndedJobView, "lines" | "receipt" | "refundablePages"> {
  const { charge, whole } = chargesOfJob(deps, job).find((each) => each.whole.user === job.user) ?? {};
  // No leg belongs to a user where none could be charged.
  const isPaid = charge?.legs.some(({ n }) => n !== undefined) ?? false;
  return {
    lines: viewed(charge?.lines),
    ...(charge && isPaid ? { receipt: charge.id } : {}),
    ...defined({ refundablePages: whole?.pages || undefined }),
  };
}

/** Copies the lines of a price for an answer; an empty list where there are none. */
export const viewed = (lines: readonly PriceLine[] = []): PriceLine[] => [...lines];

/** The first moment of a period, ms since 1970: days and months begin as the box's own zone has them. */
function begin(period: "month" | "days" | "year", now: number): number {
  const first = dateOf(now);
  first.setHours(0, 0, 0, 0);
  return first.setDate(period === "month" ? 1 : first.getDate() - (period === "days" ? 30 : 365));
}
