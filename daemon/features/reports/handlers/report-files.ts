// Files of reports that are made in the background: started, listed and downloaded.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { prepareReportFile } from "../long-report.ts";
import type { reportFileRoutes } from "../routes/report-files.ts";
import type { ReportsContext } from "../service.ts";

export const reportFileHandlers: Handlers<typeof reportFileRoutes, ReportsContext> = {
  "GET /api/v1/report-files": ({ backgroundFiles }, { by }) => ({ files: backgroundFiles.list(by.name) }),

  "POST /api/v1/report-files": async (context, { body: { report, as, query = {} }, by, language }) => {
    const file = await prepareReportFile(context, report, query, { as, language });
    return isRefusal(file) ? file : context.backgroundFiles.start(file, by.name);
  },

  "GET /api/v1/report-files/{file}": ({ backgroundFiles }, { params, by }) =>
    backgroundFiles.find(params.file, by.name) ??
    refuse("no-such-thing", { kind: "report", name: params.file }),
};
