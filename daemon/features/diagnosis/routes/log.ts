// Routes for searching the box's log and for downloading a diagnostics bundle.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { count, time } from "../../../http/schemas/shapes.ts";

const levels = ["debug", "info", "warn", "error"] as const;

export const logLine = z
  .object({
    at: time,
    level: z.enum(levels),
    /** The component that wrote the line, or "" for the daemon itself. */
    part: z.string(),
    /** The log message: a fixed phrase in English. */
    event: z.string(),
    /** The values that were logged with the message, by name. */
    facts: z.record(z.string(), z.string()),
  })
  .meta({ id: "LogLine" });
export type LogLine = z.output<typeof logLine>;

const logView = z.object({
  /** Time of this response. Pass it as `since` to get only newer lines. */
  at: time,
  /** Newest first. */
  lines: z.array(logLine),
  /** Whether there are older lines that also match. */
  more: z.boolean(),
  /** Time of the oldest line that the box still keeps. Absent if the log is empty. */
  from: time.exactOptional(),
});
export type LogView = z.output<typeof logView>;

const logFilter = {
  /** The lowest level to include. */
  level: z.enum(levels).default("debug"),
  part: z.string().max(40).exactOptional(),
  text: z.string().max(100).exactOptional(),
  since: z.coerce.number().int().min(0).exactOptional(),
  before: z.coerce.number().int().min(0).exactOptional(),
};

export const logRoutes = defineRoutes({
  "GET /api/v1/log": {
    summary: {
      en: "Lines of the log, newest first, by level, part, words and time",
      fr: "Des lignes du journal, les plus récentes d'abord, par importance, partie, mots et date",
    },
    subject: "box",
    who: "operator",
    permission: "log.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ ...logFilter, limit: count(1000).default(200) }),
    answer: logView,
  },
  "GET /api/v1/log/lines": {
    summary: {
      en: "Every line of the log that fits, newest first, to keep as a file",
      fr: "Toutes les lignes du journal qui correspondent, la plus récente d'abord, à garder en fichier",
    },
    subject: "box",
    who: "operator",
    permission: "log.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject(logFilter),
    answer: logLine,
    lines: true,
  },
  "GET /api/v1/diagnostics": {
    summary: {
      en: "State, findings, versions, settings without secrets, printers, machine and log, as a .tar.gz for whoever helps",
      fr: "État, constats, versions, réglages sans secrets, imprimantes, machine et journal, en un .tar.gz pour qui vous aide",
    },
    subject: "box",
    who: "operator",
    permission: "box.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    audit: { act: "diagnostics downloaded", when: "after" },
    answer: z.unknown(),
    file: true,
  },
});
