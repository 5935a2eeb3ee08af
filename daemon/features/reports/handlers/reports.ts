// Reports, as tables and as files.
import { isRefusal } from "../../../domain/refusal.ts";
import { mediaTypes, reportStream } from "../files.ts";
import type { reportRoutes, ReportView } from "../routes/reports.ts";
import type { Handlers } from "../../../http/handler.ts";
import { siteName } from "../site-name.ts";
import type { ReportsContext } from "../service.ts";
import { reportTable } from "../build-report.ts";
import { prepareReportFile } from "../long-report.ts";

export const reportHandlers: Handlers<typeof reportRoutes, ReportsContext> = {
  "GET /api/v1/reports/{report}": async (deps, { params, query, language }) => {
    const table = await reportTable(deps, params.report, query, language);
    return isRefusal(table)
      ? table
      : ({ ...structuredClone(table), site: await siteName(deps) } as unknown as ReportView);
  },

  "GET /api/v1/reports/{report}/file": async (deps, { params, query: { as, ...query }, language }) => {
    const file = await prepareReportFile(deps, params.report, query, { as, language });
    if (isRefusal(file)) return file;
    return { name: file.name, type: mediaTypes[as], body: await reportStream(file.order, file.more) };
  },
};
