// A user's history from the ledger, with the lines of each charge.
import { defined } from "../../../domain/defined.ts";
import { userAccount } from "../../../domain/ids.ts";
import type { myHistoryRoutes } from "../routes/my-history.ts";
import type { Handlers } from "../../../http/handler.ts";
import { endedView } from "../job-view.ts";
import { ofJob, statementRows } from "../../credit/index.ts";
import { chargeOf, summarizeUse } from "../my-history.ts";

export const myHistoryHandlers: Handlers<typeof myHistoryRoutes> = {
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
        lines: [...(lines.get(row.id) ?? [])],
        ...ofJob(deps, row),
      })),
    };
  },

  "GET /api/v1/me/use": (deps, { me, query }) => summarizeUse(deps, me.id, query.period),
};
