// Searches the log files.
import type { z } from "zod";
import { logLevels } from "#domain/log-level.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { parseLogLine } from "#runtime/logs/log-line.ts";
import type { LogLine, LogView, logRoutes } from "./routes/log.ts";
import type { DiagnosisContext } from "./service.ts";

type LogFilter = Pick<
  z.output<(typeof logRoutes)["GET /api/v1/log"]["query"]>,
  "level" | "part" | "text" | "since" | "before"
>;

/** Yields the log lines that match the filter, newest first. */
export async function* findLogLines(
  { logFiles }: Pick<DiagnosisContext, "logFiles">,
  filter: LogFilter,
): AsyncGenerator<LogLine> {
  const { level, part, text = "", since = 0, before = Number.POSITIVE_INFINITY } = filter;
  const words = splitSearchWords(text);
  for await (const stored of logFiles.newestFirst()) {
    // An error's message may quote a URL with its password, which a reader of the log need not know.
    const raw = stripUrlCredentials(stored);
    const line = parseLogLine(raw);
    if (line === undefined || line.at >= before) continue;
    if (line.at < since) return;
    if (
      logLevels.indexOf(line.level) < logLevels.indexOf(level) ||
      (part !== undefined && line.part !== part)
    )
      continue;
    const searchText = foldForSearch(raw);
    if (containsAllWords(searchText, words)) yield line;
  }
}

/** Returns the newest lines that match, up to the limit. */
export async function readLogPage(
  context: DiagnosisContext,
  query: LogFilter & { readonly limit: number },
): Promise<LogView> {
  const at = context.clock.now();
  const lines: LogLine[] = [];
  const oldest = parseLogLine((await context.logFiles.oldest()) ?? "");
  const from = oldest === undefined ? {} : { from: oldest.at };
  for await (const line of findLogLines(context, query)) {
    if (lines.length === query.limit) return { at, lines, more: true, ...from };
    lines.push(line);
  }
  return { at, lines, more: false, ...from };
}
