// Routes for searching the box's log and for downloading a diagnostics bundle.
import { z } from "zod";
import { logLevels } from "#domain/log-level.ts";
import { defineRoutes } from "#http/route.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { count, nonNegativeInt, time } from "#http/schemas/shapes.ts";
import type { LogFileLine } from "#runtime/logs/log-line.ts";

export const logLine = z
  .object({
    at: time,
    level: z.enum(logLevels),
    part: z.string().describe('The component that wrote the line, or "" for the daemon itself.'),
    event: z.string().describe("The log message: a fixed phrase in English."),
    facts: z
      .record(z.string(), z.string())
      .describe("The values that were logged with the message, by name."),
  } satisfies ShapeOf<LogFileLine>)
  .meta({ id: "LogLine" });
export type LogLine = z.output<typeof logLine>;

const logView = z.object({
  at: time.describe("Time of this response. Pass it as `since` to get only newer lines."),
  lines: z.array(logLine).describe("Newest first."),
  more: z.boolean().describe("Whether there are older lines that also match."),
  from: time
    .exactOptional()
    .describe("Time of the oldest line that the box still keeps. Absent if the log is empty."),
});
export type LogView = z.output<typeof logView>;

const logFilter = {
  level: z.enum(logLevels).default("debug").describe("The lowest level to include."),
  part: z.string().max(40).exactOptional().describe("Only the lines of this component."),
  text: z.string().max(100).exactOptional(),
  since: nonNegativeInt.exactOptional().describe("In milliseconds since 1970."),
  before: nonNegativeInt.exactOptional().describe("In milliseconds since 1970."),
};

export const logRoutes = defineRoutes("box", {
  "GET /api/v1/log": {
    summary: {
      en: "Log lines, newest first, filtered by level, component, text and time",
      fr: "Les lignes du journal, les plus récentes d'abord, filtrées par niveau, composant, texte et date",
    },
    permission: "log.see",
    query: z.strictObject({ ...logFilter, limit: count(1000).default(200) }),
    answer: logView,
  },
  "GET /api/v1/log/lines": {
    summary: {
      en: "All matching log lines as a download, newest first",
      fr: "Toutes les lignes correspondantes du journal à télécharger, les plus récentes d'abord",
    },
    permission: "log.see",
    query: z.strictObject(logFilter),
    answer: logLine,
    lines: true,
  },
  "GET /api/v1/diagnostics": {
    summary: {
      en: "A support bundle (.tar.gz) with status, problems, versions, settings without secrets, printers, hardware and log",
      fr: "Une archive d'assistance (.tar.gz) : état, problèmes, versions, réglages sans secrets, imprimantes, matériel et journal",
    },
    permission: "box.see",
    audit: { act: "diagnostics downloaded", when: "after" },
    answer: z.unknown(),
    file: true,
  },
});
