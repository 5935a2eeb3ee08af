// Searches the log, and hands out the bundle for support.

import type { Handlers } from "../../../http/handler.ts";
import { findLogLines, readLogPage } from "../log-search.ts";
import type { logRoutes } from "../routes/log.ts";
import type { DiagnosisContext } from "../service.ts";
import { packDiagnostics } from "../support-bundle.ts";

export const logHandlers: Handlers<typeof logRoutes, DiagnosisContext> = {
  "GET /api/v1/log": (context, { query }) => readLogPage(context, query),

  "GET /api/v1/log/lines": async function* (context, { query }) {
    for await (const line of findLogLines(context, query)) yield JSON.stringify(line);
  },

  "GET /api/v1/diagnostics": (context, { language }) => packDiagnostics(context, language),
};
