// Sources of people: directories and lists, tried, read and watched.
import { z } from "zod";
import { namePattern, type SourceName } from "../../domain/ids.ts";
import { directoryOptions, mappedFields, presets } from "../../people/sources/directory-options.ts";
import { listOptions } from "../../people/sources/list-options.ts";
import { routes } from "./route.ts";
import { done, text, time, version } from "./shapes.ts";

const operator = { who: "operator" as const };

const params = z.object({
  source: z
    .string()
    .regex(namePattern)
    .transform((value) => value as SourceName),
});

const domain = z
  .string()
  .trim()
  .min(1)
  .max(253)
  .regex(/^[^\\@/\s]+$/);

/** Reason why a source could not be read. */
const problem = z
  .object({
    code: z.string(),
    sentence: z.string(),
    fingerprint: z
      .string()
      .exactOptional()
      .describe("SHA-256 of the certificate that the server shows, to be trusted by it"),
  })
  .meta({ id: "SourceProblem" });
export type SourceProblemView = z.output<typeof problem>;

const refusedPerson = z.object({
  row: z.string().describe("row of the list, or login in the directory"),
  why: z.string().describe("a sentence"),
});

const counts = z.object({ read: z.int(), added: z.int(), changed: z.int(), left: z.int(), refused: z.int() });

const run = z
  .object({
    run: z.int(),
    full: z.boolean().describe("everybody was read, not only those who changed"),
    startedAt: time,
    endedAt: time.exactOptional(),
    progress: z.object({ read: z.int(), done: z.int(), total: z.int().exactOptional() }).exactOptional(),
    counts: counts.exactOptional(),
    problem: problem.exactOptional(),
    awaits: z
      .int()
      .exactOptional()
      .describe("people who left the source and stay here until an administrator says yes"),
  })
  .meta({ id: "SourceRun" });

export const sourceView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    kind: z.enum(["directory", "list"]),
    order: z.int().describe("of several sources that know one person, the lowest gives a field"),
    domains: z.array(z.string()),
    paused: z.boolean(),
    password: z.boolean(),
    directory: directoryOptions.exactOptional(),
    list: listOptions.exactOptional(),
    run: run.exactOptional(),
    version,
  })
  .meta({ id: "Source" });
export type SourceView = z.output<typeof sourceView>;

const triedPerson = z.object({
  login: z.string(),
  id: z.string(),
  name: z.string(),
  email: z.string().exactOptional(),
  department: z.string().exactOptional(),
  site: z.string().exactOptional(),
  groups: z.array(z.string()),
  activities: z.array(z.string()),
  cards: z.array(z.string()),
  disabled: z.boolean(),
  problems: z.array(z.string()),
});

const people = z.object({ n: z.int(), names: z.array(z.string()).describe("the first hundred") });

export const sourcePreview = z
  .object({
    problem: problem.exactOptional(),
    read: z.int(),
    added: people,
    changed: people,
    left: people,
    asks: z.boolean().describe("so many leave that an administrator has to say yes"),
    refused: z.array(refusedPerson),
  })
  .meta({ id: "SourcePreview" });
export type SourcePreview = z.output<typeof sourcePreview>;

const mostOrder = 1_000;
const longestPassword = 1_024;

export const sourceRoutes = routes({
  "GET /api/v1/sources": {
    ...operator,
    summary: "Directories and lists that people come from, with their last run",
    answer: z.object({
      sources: z.array(sourceView),
      presets: z
        .array(
          z.object({
            name: z.enum(presets),
            filter: z.string(),
            attributes: z.record(z.enum(mappedFields), z.string()),
          }),
        )
        .describe("filter and attributes of each kind of directory, where a source names no others"),
    }),
  },
  "GET /api/v1/sources/{source}": {
    ...operator,
    summary: "One source, with those whom its last run could not take as they are",
    params,
    answer: z.object({ source: sourceView, refused: z.array(refusedPerson) }),
  },
  "PUT /api/v1/sources/{source}": {
    ...operator,
    summary:
      "Add or change a source. What is not given stays as it is; a new one needs `directory` or `list`",
    params,
    body: z.strictObject({
      title: z.string().trim().max(200).exactOptional(),
      order: z.int().min(0).max(mostOrder).exactOptional(),
      domains: z.array(domain).max(50).exactOptional(),
      paused: z.boolean().exactOptional(),
      directory: directoryOptions.exactOptional(),
      list: listOptions.exactOptional(),
      password: z
        .string()
        .max(longestPassword)
        .exactOptional()
        .describe("of the account that reads; empty: none"),
      version: version.exactOptional(),
    }),
    answer: sourceView,
  },
  "DELETE /api/v1/sources/{source}": {
    ...operator,
    summary: "Remove a source. Its people stay, and every field of theirs can be changed",
    params,
    answer: done,
  },
  "POST /api/v1/sources/trial": {
    ...operator,
    summary:
      "Read ten people of a directory with these options, and the attributes they have. Saves and changes nothing",
    body: z.strictObject({
      directory: directoryOptions,
      password: z.string().max(longestPassword).exactOptional(),
      source: text.exactOptional().describe("the source whose stored password is used where none is given"),
    }),
    answer: z.object({
      problem: problem.exactOptional(),
      people: z.array(triedPerson),
      attributes: z.array(z.object({ name: z.string(), example: z.string() })),
    }),
  },
  "POST /api/v1/sources/{source}/preview": {
    ...operator,
    summary: "Read everybody and say what a run would do, with names. Changes nothing",
    params,
    answer: sourcePreview,
  },
  "POST /api/v1/sources/{source}/runs": {
    ...operator,
    summary: "Read a source now. Answers when it has begun",
    params,
    body: z.strictObject({
      full: z.boolean().default(true),
      leavers: z
        .int()
        .min(1)
        .exactOptional()
        .describe("the number of leavers that an administrator has seen and says yes to"),
    }),
    answer: sourceView,
  },
  "POST /api/v1/sources/{source}/file": {
    ...operator,
    summary:
      "Bring the list of a source (CSV or XLSX; the body is the file itself) and read it. A new source is made where there is none",
    params,
    document: ["application/octet-stream"],
    answer: sourceView,
  },
});
