// Handlers for a user's own job history, statement and usage, read from the ledger.
import { defined } from "../../../domain/defined.ts";
import { userAccount } from "../../../domain/ids.ts";
import type { Handlers } from "../../../http/handler.ts";
import { jobDetailsOf, toStatementRows } from "../../credit/index.ts";
import { buildEndedJobView } from "../job-view.ts";
import { chargeOf, summarizeUse } from "../my-history.ts";
import type { myHistoryRoutes } from "../routes/my-history.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";

export const myHistoryHandlers: Handlers<typeof myHistoryRoutes> = {
  "GET /api/v1/me/history": async (core, { me, query: { before, ...filter } }) => {
    const lastSeenJob = before === undefined ? undefined : core.books.endedJob(before);
    const { jobs, total } = await core.books.endedJobs({
      user: me.id,
      ...filter,
      ...(lastSeenJob ? { before: lastSeenJob.id } : {}),
    });
    return {
      jobs: await mapInTurns(jobs, (job) => ({
        ...buildEndedJobView(core, job),
        ...chargeOf(core, job),
        ...defined({ refunded: job.refunded }),
      })),
      total,
    };
  },

  "GET /api/v1/me/statement": (core, { me, query, language }) => {
    const rows = core.books.statement(userAccount(me.id), query);
    const lines = new Map(rows.map((row) => [row.id as string, row.lines ?? []]));
    return {
      rows: toStatementRows(core, language, rows, userAccount(me.id)).map((row) => ({
        ...row,
        lines: [...(lines.get(row.id) ?? [])],
        ...jobDetailsOf(core, row),
      })),
    };
  },

  "GET /api/v1/me/use": (core, { me, query }) => summarizeUse(core, me.id, query.period),
};
