// The box's log, as its operator reads it; and a bundle with everything that helps to find a fault.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { count, time } from "../../../http/schemas/shapes.ts";

const levels = ["debug", "info", "warn", "error"] as const;

export const logLine = z
  .object({
    at: time,
    level: z.enum(levels),
    /** The part of the box that says it; "" for the box itself. */
    part: z.string(),
    /** A fixed phrase, in English. */
    event: z.string(),
    /** Facts of the event, by name. */
    facts: z.record(z.string(), z.string()),
  })
  .meta({ id: "LogLine" });
export type LogLine = z.output<typeof logLine>;

const logView = z.object({
  /** Time of the answer: with this as `since`, the next answer continues it. */
  at: time,
  /** Newest first. */
  lines: z.array(logLine),
  /** Older ones fit, too. */
  more: z.boolean(),
  /** The oldest line that is kept; absent where there is none. */
  from: time.exactOptional(),
});
export type LogView = z.output<typeof logView>;

const wanted = {
  /** The least important that is wanted. */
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
    permission: "box.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ ...wanted, limit: count(1000).default(200) }),
    answer: logView,
  },
  "GET /api/v1/log/lines": {
    summary: {
      en: "Every line of the log that fits, newest first, to keep as a file",
      fr: "Toutes les lignes du journal qui correspondent, la plus récente d'abord, à garder en fichier",
    },
    subject: "box",
    who: "operator",
    permission: "box.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject(wanted),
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
    answer: z.unknown(),
    file: true,
  },
});
