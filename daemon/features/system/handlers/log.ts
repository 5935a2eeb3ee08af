// Searches the log, and hands out the bundle for support.
import { packDiagnostics } from "../diagnostics.ts";
import { writtenLine } from "../../../runtime/log-line.ts";
import type { LogLine, logRoutes } from "../routes/log.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";
import { fitting } from "../log-search.ts";

export const logHandlers: Handlers<typeof logRoutes, SystemContext> = {
  "GET /api/v1/log": async (deps, { query }) => {
    const at = deps.clock.now();
    const lines: LogLine[] = [];
    const oldest = writtenLine((await deps.kept.oldest()) ?? "");
    const from = oldest === undefined ? {} : { from: oldest.at };
    for await (const line of fitting(deps, query)) {
      if (lines.length === query.limit) return { at, lines, more: true, ...from };
      lines.push(line);
    }
    return { at, lines, more: false, ...from };
  },

  "GET /api/v1/log/lines": async function* (deps, { query }) {
    for await (const line of fitting(deps, query)) yield JSON.stringify(line);
  },

  "GET /api/v1/diagnostics": (deps, { language }) => packDiagnostics(deps, language),
};
