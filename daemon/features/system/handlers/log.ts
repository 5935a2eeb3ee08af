// Searches the log, and hands out the bundle for support.

import type { Handlers } from "../../../http/handler.ts";
import { parseLogLine } from "../../../runtime/log-line.ts";
import { findLogLines } from "../log-search.ts";
import type { LogLine, logRoutes } from "../routes/log.ts";
import type { SystemContext } from "../service.ts";
import { packDiagnostics } from "../support-bundle.ts";

export const logHandlers: Handlers<typeof logRoutes, SystemContext> = {
  "GET /api/v1/log": async (context, { query }) => {
    const at = context.clock.now();
    const lines: LogLine[] = [];
    const oldest = parseLogLine((await context.logFiles.oldest()) ?? "");
    const from = oldest === undefined ? {} : { from: oldest.at };
    for await (const line of findLogLines(context, query)) {
      if (lines.length === query.limit) return { at, lines, more: true, ...from };
      lines.push(line);
    }
    return { at, lines, more: false, ...from };
  },

  "GET /api/v1/log/lines": async function* (context, { query }) {
    for await (const line of findLogLines(context, query)) yield JSON.stringify(line);
  },

  "GET /api/v1/diagnostics": (context, { language }) => packDiagnostics(context, language),
};
