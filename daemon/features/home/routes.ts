// Routes for the signed-in operator's tasks on the console's home page.
import { z } from "zod";
import { obstacles } from "#domain/limits/print-terms.ts";
import { finding } from "#features/diagnosis/routes.ts";
import { currentAlert } from "#features/printers/routes.ts";
import { shortage } from "#features/tills/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { consequencesView } from "#http/schemas/consequences.ts";
import type { ShapeWith } from "#http/schemas/shape-of.ts";
import { done, moneyOut, optionalFlag, queryBoolean, time } from "#http/schemas/shapes.ts";
import type { BlockedPeople } from "#state/people/blocked-people.ts";

const ownTask = z.discriminatedUnion("kind", [
  z
    .object({
      kind: z.literal("printer"),
      printer: z.string(),
      title: z.string(),
      alert: currentAlert,
      waiting: z.int(),
    })
    .describe("A printer that does not print. `waiting` counts the documents that wait for it."),
  z.object({
    kind: z.literal("blocked"),
    obstacle: z.enum(obstacles),
    people: z.int(),
    units: z.array(z.string()),
    moreUnits: z.int(),
    hasExceptions: optionalFlag.describe(
      "Set if a rule gives some of their documents another price or payer.",
    ),
  } satisfies ShapeWith<keyof BlockedPeople>),
  z
    .object({
      kind: z.literal("change"),
      id: z.string(),
      at: time,
      cause: z.string(),
      consequences: consequencesView,
    })
    .describe("A directory, a script or a date has harmed somebody. `cause` says which, in words."),
  z.object({
    kind: z.literal("refund"),
    reservation: z.string(),
    name: z.string(),
    title: z.string().exactOptional().describe("The title of the document, unless it is hidden or erased."),
    pages: z.int(),
    amount: moneyOut,
    asksColor: optionalFlag.describe("Set if the amount depends on how many of the pages were in colour."),
    reason: z.string(),
    at: time,
  }),
  z.object({ kind: z.literal("shortage"), ...shortage.shape }),
  z
    .object({
      kind: z.literal("pile"),
      of: z.enum(["approvals", "print-approvals", "orders", "unclaimed"]),
      count: z.int(),
      since: time,
    })
    .describe(
      "One task that stands for all waiting items of a kind, such as approvals or orders, which the console lists on another page. `since` is the time of the oldest item.",
    ),
  z
    .object({
      kind: z.literal("finding"),
      finding,
      why: z.string(),
      similar: z
        .int()
        .exactOptional()
        .describe("Set if `fold` made this task stand for several findings: the number of the others."),
    })
    .describe("`why` says what is at stake or what to do, without a shell command."),
]);

const defineInbox = <Extra extends readonly z.ZodObject[]>(extraTasks: Extra) =>
  z.object({
    tasks: z
      .array(z.discriminatedUnion("kind", [...ownTask.options, ...extraTasks]).meta({ id: "Task" }))
      .describe(
        "The most urgent tasks come first. Each kind has a limit, so that one kind cannot hide the others.",
      ),
    total: z.int().describe("The number of tasks, including those beyond the limits."),
    isCostly: z
      .boolean()
      .describe("True on a large site, where clients should ask at intervals instead of after every change."),
  });

const inboxQuery = z.strictObject({
  fold: queryBoolean
    .exactOptional()
    .describe("Makes one task of many findings with the same code and level."),
  finding: z
    .string()
    .max(100)
    .exactOptional()
    .describe("Lists all the findings with this code, and no other task."),
});
export type InboxQuery = z.output<typeof inboxQuery>;

/** `extraTasks` are the kinds of task that extras add, each with a `kind` of its own. */
export const routesWith = <const Extra extends readonly z.ZodObject[]>(extraTasks: Extra) =>
  defineRoutes("box", {
    "GET /api/v1/inbox": {
      summary: {
        en: "The signed-in user's tasks, most severe first. Empty for an API key or a token",
        fr: "Les tâches de la personne connectée, les plus graves d'abord. Vide pour une clé d'API ou un jeton",
      },
      permission: "console.open",
      query: inboxQuery,
      answer: defineInbox(extraTasks),
    },
    "DELETE /api/v1/inbox/changes/{change}": {
      summary: {
        en: "Dismiss the task about a change that harmed somebody, for all administrators",
        fr: "Classer la tâche liée à un changement qui a lésé quelqu'un, pour tous les administrateurs",
      },
      permission: "settings.change",
      ...usualSafeguards,
      params: z.object({ change: z.string().max(100) }),
      answer: done,
    },
  });
