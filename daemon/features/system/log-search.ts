// Searches the log files.
import type { z } from "zod";
import { plain, wordsIn } from "../../domain/plain.ts";
import { writtenLine } from "../../runtime/log-line.ts";
import type { LogLine, logRoutes } from "./routes/log.ts";
import type { SystemContext } from "./service.ts";

const order = ["debug", "info", "warn", "error"];

type LogFilter = Pick<
  z.output<(typeof logRoutes)["GET /api/v1/log"]["query"]>,
  "level" | "part" | "text" | "since" | "before"
>;

/** Newest first. */
export async function* fitting(
  { kept }: Pick<SystemContext, "kept">,
  wanted: LogFilter,
): AsyncGenerator<LogLine> {
  const { level, part, text = "", since = 0, before = Number.POSITIVE_INFINITY } = wanted;
  const words = wordsIn(text);
  for await (const raw of kept.newestFirst()) {
    const line = writtenLine(raw);
    if (line === undefined || line.at >= before) continue;
    if (line.at < since) return;
    if (order.indexOf(line.level) < order.indexOf(level) || (part !== undefined && line.part !== part))
      continue;
    const whole = plain(raw);
    if (words.every((word) => whole.includes(word))) yield line;
  }
}
