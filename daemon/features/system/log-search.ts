// Searches the log files.
import type { z } from "zod";
import { foldForSearch, splitSearchWords } from "../../domain/search-text.ts";
import { parseLogLine } from "../../runtime/log-line.ts";
import type { LogLine, logRoutes } from "./routes/log.ts";
import type { SystemContext } from "./service.ts";

const levelOrder = ["debug", "info", "warn", "error"];

type LogFilter = Pick<
  z.output<(typeof logRoutes)["GET /api/v1/log"]["query"]>,
  "level" | "part" | "text" | "since" | "before"
>;

/** Yields the log lines that match the filter, newest first. */
export async function* findLogLines(
  { logFiles }: Pick<SystemContext, "logFiles">,
  filter: LogFilter,
): AsyncGenerator<LogLine> {
  const { level, part, text = "", since = 0, before = Number.POSITIVE_INFINITY } = filter;
  const words = splitSearchWords(text);
  for await (const raw of logFiles.newestFirst()) {
    const line = parseLogLine(raw);
    if (line === undefined || line.at >= before) continue;
    if (line.at < since) return;
    if (
      levelOrder.indexOf(line.level) < levelOrder.indexOf(level) ||
      (part !== undefined && line.part !== part)
    )
      continue;
    const searchText = foldForSearch(raw);
    if (words.every((word) => searchText.includes(word))) yield line;
  }
}
