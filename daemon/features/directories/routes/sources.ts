// API routes that set up, test, run and monitor user sources (LDAP directories, clouds and list files).

import { z } from "zod";
import type { DeepReadonly } from "#domain/deep-readonly.ts";
import { namePattern, type SourceName } from "#domain/ids.ts";
import { directoryPresets } from "#domain/people/person-fields.ts";
import { doubtedKinds, type RunCounts, sharedTraits } from "#domain/people/user-source.ts";
import { creditAs, importQuery, readingQuery } from "#features/lists/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { unusedSentences } from "#http/schemas/list-files.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { done, queryBoolean, text, time, version } from "#http/schemas/shapes.ts";
import { cloudOptions, cloudPresets } from "../sources/clouds/cloud-settings.ts";
import { directoryOptions, mappedFields } from "../sources/ldap/ldap-settings.ts";
import { listOptions } from "../sources/list-options.ts";
import { scimOptions } from "../sources/scim-settings.ts";

export const params = z.object({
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

const problem = z
  .object({
    code: z.string(),
    sentence: z.string(),
    fingerprint: z
      .string()
      .exactOptional()
      .describe("SHA-256 fingerprint of the server's certificate, for pinning."),
    server: z.string().exactOptional().describe("Which server, if the directory has several."),
  })
  .describe("Reason why a source could not be read.")
  .meta({ id: "SourceProblem" });
export type SourceProblemView = z.output<typeof problem>;

const refusedPerson = z.object({
  row: z.string().describe("Row of the list, or login in the directory."),
  why: z.string().describe("The reason, as a message."),
});

const unreadSheets = z
  .string()
  .exactOptional()
  .describe("A sentence that names the sheets of a workbook that are not read.");

const counts = z.object({
  read: z.int(),
  added: z.int(),
  changed: z.int(),
  left: z.int().describe("The people who have left."),
  refused: z.int(),
} satisfies ShapeOf<RunCounts>);

/** Progress of a synchronisation that is running on this box. */
const progress = z.object({
  read: z.int(),
  done: z.int(),
  total: z
    .int()
    .exactOptional()
    .describe("The number of changes to apply. Absent while the source is still being read."),
});
export type RunProgress = Readonly<z.output<typeof progress>>;

/** The people of a source who have the same groups, with the name of the first. */
const sameGroups = z.object({ groups: z.array(z.string()), people: z.int(), example: z.string() });
export type SameGroups = DeepReadonly<z.output<typeof sameGroups>>;

const doubt = z.object({
  kind: z.enum(doubtedKinds),
  name: z.string().describe("The unit's name, or the id of the person's account."),
  title: z.string(),
  now: z.string(),
  people: z.int(),
  entry: z
    .object({
      login: z.string(),
      newLogin: z.string(),
      shares: z.enum(sharedTraits),
      hasLeft: z.boolean().describe("The old account was closed before the new entry came."),
    })
    .exactOptional(),
});
export type DoubtView = z.output<typeof doubt>;

const run = z
  .object({
    run: z.int(),
    full: z.boolean().describe("A full synchronisation, not an incremental one."),
    startedAt: time,
    endedAt: time.exactOptional(),
    progress: progress.exactOptional(),
    counts: counts.exactOptional(),
    unreadSheets,
    unused: unusedSentences.exactOptional(),
    problem: problem.exactOptional(),
    awaits: z
      .int()
      .exactOptional()
      .describe("Users missing from the source, kept until an administrator confirms."),
    doubts: z
      .array(doubt)
      .exactOptional()
      .describe("The units that seem renamed, and the people whose entry seems to have been made again."),
  })
  .meta({ id: "SourceRun" });

const pushing = z.object({
  address: z
    .string()
    .exactOptional()
    .describe("The URL for SCIM clients; absent without a public host name."),
  token: z
    .object({
      createdAt: time,
      maker: z
        .string()
        .exactOptional()
        .describe("The token's creator; absent if no longer an administrator, which invalidates the token."),
    })
    .exactOptional(),
});

export const sourceView = z
  .object({
    name: z.string(),
    title: z.string().exactOptional(),
    kind: z.enum(["directory", "cloud", "list", "scim"]),
    order: z.int().describe("If several sources supply a user's field, the lowest number wins."),
    domains: z.array(z.string()),
    paused: z.boolean(),
    password: z.boolean(),
    directory: directoryOptions.exactOptional(),
    cloud: cloudOptions.exactOptional(),
    list: listOptions.exactOptional(),
    scim: scimOptions.exactOptional(),
    pushing: pushing.exactOptional().describe("How a SCIM client reaches this source."),
    run: run.exactOptional().describe("The running or last synchronisation."),
    version,
  })
  .meta({ id: "Source" });
export type SourceView = z.output<typeof sourceView>;

export const trialPerson = z.object({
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

const people = z.object({
  n: z.int(),
  names: z.array(z.string()).describe("The first hundred."),
});

const sourcePreview = z
  .object({
    problem: problem.exactOptional(),
    read: z.int(),
    added: people,
    changed: people,
    renamed: people.exactOptional().describe("The people who get another name, each as `before → after`."),
    left: people.describe("The people who have left."),
    asks: z.boolean().describe("So many users would leave that an administrator must confirm."),
    refused: z.array(refusedPerson),
    unreadSheets,
    unused: unusedSentences.exactOptional(),
    memberships: z
      .array(sameGroups)
      .exactOptional()
      .describe("With `groups=true`: all people of the source, counted by the groups that they are in."),
    groupTitles: z
      .array(z.object({ name: z.string(), title: z.string() }))
      .exactOptional()
      .describe("With `groups=true`: the titles of the groups whose names are codes."),
  })
  .meta({ id: "SourcePreview" });
export type SourcePreview = z.output<typeof sourcePreview>;

/** All of it but `same` is stored with the source, for later files too. */
const listUploadQuery = z.object({
  holds: listOptions.shape.holds,
  creditAs,
  columns: importQuery.shape.columns,
  ...readingQuery,
});
export type ListUploadQuery = z.output<typeof listUploadQuery>;

const maxOrder = 1_000;
/** Room for a key with its certificate. */
const maxPasswordLength = 16_000;

const clientKey = z
  .string()
  .min(1)
  .max(maxPasswordLength)
  .exactOptional()
  .describe("Private key (PEM) of `directory.clientCertificate`.");

export const sourceRoutes = defineRoutes("people", {
  "GET /api/v1/sources": {
    summary: {
      en: "The user sources (directories and lists), with their last synchronisation",
      fr: "Les sources d'utilisateurs (annuaires et listes), avec leur dernière synchronisation",
    },
    permission: "people.import",
    answer: z.object({
      sources: z.array(sourceView),
      presets: z
        .array(
          z.object({
            name: z.enum(directoryPresets),
            filter: z.string(),
            attributes: z.record(z.enum(mappedFields), z.string()),
          }),
        )
        .describe("Default filter and attributes for each kind of directory."),
      cloudPresets: z
        .array(z.object({ name: z.enum(cloudPresets), attributes: z.partialRecord(z.string(), z.string()) }))
        .describe("Default attributes for each cloud."),
      scimAttributes: z.partialRecord(z.string(), z.string()).describe("Default attributes for SCIM."),
    }),
  },
  "GET /api/v1/sources/{source}": {
    summary: {
      en: "One user source, with the records that its last synchronisation could not import unchanged",
      fr: "Une source d'utilisateurs, avec les fiches que sa dernière synchronisation n'a pas pu importer telles quelles",
    },
    permission: "people.import",
    params,
    answer: z.object({ source: sourceView, refused: z.array(refusedPerson) }),
  },
  "PUT /api/v1/sources/{source}": {
    summary: {
      en: "Add or change a user source. Omitted fields are kept; a new source needs `directory`, `cloud`, `list` or `scim`",
      fr: "Ajouter ou modifier une source d'utilisateurs. Les champs omis sont conservés ; une nouvelle source exige `directory`, `cloud`, `list` ou `scim`",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "when-large",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      title: z.string().trim().max(200).exactOptional(),
      order: z
        .int()
        .min(0)
        .max(maxOrder)
        .exactOptional()
        .describe("If several sources supply a user's field, the lowest number wins."),
      domains: z.array(domain).max(50).exactOptional(),
      paused: z.boolean().exactOptional(),
      directory: directoryOptions.exactOptional(),
      cloud: cloudOptions.exactOptional(),
      list: listOptions.exactOptional(),
      scim: scimOptions.exactOptional(),
      password: z
        .string()
        .max(maxPasswordLength)
        .exactOptional()
        .describe(
          "The bind account's password; for a cloud, the secret or the key file's text; empty: none.",
        ),
      clientKey,
      version: version.exactOptional(),
    }),
    answer: sourceView,
  },
  "DELETE /api/v1/sources/{source}": {
    summary: {
      en: "Remove a user source. Its users are kept, and their fields become editable",
      fr: "Retirer une source. Ses utilisateurs sont conservés, et leurs champs deviennent modifiables",
    },
    permission: "settings.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    answer: done,
  },
  "POST /api/v1/sources/trial": {
    summary: {
      en: "Test directory or cloud settings by reading ten users and their attributes. Saves nothing",
      fr: "Tester les réglages d'un annuaire ou d'un cloud en lisant dix utilisateurs et leurs attributs. N'enregistre rien",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({
      directory: directoryOptions.exactOptional(),
      cloud: cloudOptions.exactOptional(),
      password: z.string().max(maxPasswordLength).exactOptional(),
      clientKey,
      source: text.exactOptional().describe("The source whose stored password is used where none is given."),
    }),
    answer: z.object({
      problem: problem.exactOptional(),
      failures: z
        .array(problem)
        .exactOptional()
        .describe("Servers that could not be read, although another could."),
      people: z.array(trialPerson),
      attributes: z.array(z.object({ name: z.string(), example: z.string() })),
    }),
  },
  "POST /api/v1/sources/{source}/preview": {
    summary: {
      en: "Preview a source's synchronisation, with the names of the users affected",
      fr: "Prévisualiser la synchronisation d'une source, avec les noms des personnes concernées",
    },
    permission: "people.import",
    ...usualSafeguards,
    params,
    query: z.object({ groups: queryBoolean.exactOptional() }),
    answer: sourcePreview,
  },
  "POST /api/v1/sources/{source}/runs": {
    summary: {
      en: "Start synchronising a source. Responds once it has started",
      fr: "Lancer la synchronisation d'une source. Répond dès qu'elle a commencé",
    },
    permission: "people.import",
    reauthentication: "always",
    approval: "as-scheduled",
    repeat: "runs-again",
    rehearsable: true,
    params,
    body: z.strictObject({
      full: z.boolean().default(true).describe("A full synchronisation, not an incremental one."),
      leavers: z
        .int()
        .min(1)
        .exactOptional()
        .describe("The number of departures that the administrator confirms."),
      answer: z
        .strictObject({ kind: z.enum(doubtedKinds), name: z.string().max(1_000), isSame: z.boolean() })
        .exactOptional()
        .describe(
          "Answers one of the last run's `doubts`. The same unit is renamed; the same person keeps one account.",
        ),
    }),
    answer: sourceView,
  },
  "POST /api/v1/sources/{source}/file": {
    summary: {
      en: "Upload a source's user list as a CSV, XLSX or ODS body and synchronise it. Creates the source if needed",
      fr: "Importer la liste d'une source (corps CSV, XLSX ou ODS) et la synchroniser. Crée la source si besoin",
    },
    permission: "people.import",
    reauthentication: "always",
    approval: "when-large",
    repeat: "runs-again",
    params,
    query: listUploadQuery,
    document: ["application/octet-stream"],
    answer: sourceView,
  },
});
