// Builds reports from the ledger, and serves them as tables or as files.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { buildReportTable } from "../build-report.ts";
import { reportMediaTypes, streamReportFile } from "../files.ts";
import { prepareReportFile } from "../long-report.ts";
import type { ReportView, reportRoutes } from "../routes/reports.ts";
import type { ReportsContext } from "../service.ts";
import { getReportSiteName } from "../site-name.ts";

export const reportHandlers: Handlers<typeof reportRoutes, ReportsContext> = {
  "GET /api/v1/reports/{report}": async (context, { params, query, language }) => {
    const table = await buildReportTable(context, params.report, query, language);
    return isRefusal(table)
      ? table
      : ({ ...table, site: await getReportSiteName(context) } as unknown as ReportView);
  },

  "GET /api/v1/reports/{report}/file": async (context, { params, query: { as, ...query }, language }) => {
    const file = await prepareReportFile(context, params.report, query, { as, language });
    if (isRefusal(file)) return file;
    return {
      name: file.name,
      type: reportMediaTypes[as],
      body: await streamReportFile(file.order, file.more),
    };
  },
};
