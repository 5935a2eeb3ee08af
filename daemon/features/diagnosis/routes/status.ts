// API routes for the box's status and the list of its problems.
import { z } from "zod";
import { shutOutReasons } from "#domain/boxes/offline-status.ts";
import { verification } from "#features/credit/routes.ts";
import { clockView } from "#features/network/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { optionalFlag, time } from "#http/schemas/shapes.ts";
import type { ReportedCode } from "#words/finding-codes.ts";

const statusView = z
  .object({
    box: z.string(),
    name: z.string(),
    version: z.string(),
    startedAt: time,
    now: time,
    currency: z.string(),
    http: z.string(),
    https: z.string().exactOptional(),
    ipp: z.string(),
    ipps: z.string().exactOptional(),
    store: z.object({
      engine: z.string(),
      revision: z.int(),
      keys: z.int(),
      bytes: z.int(),
      breaches: z.array(z.string()).describe("Inconsistencies found in the data when the box started."),
    }),
    books: z
      .object({
        rows: z.int(),
        behind: z.int(),
        problem: z
          .string()
          .exactOptional()
          .describe("The system's error message, if the last write to the ledger failed."),
        lacksRows: optionalFlag.describe(
          "Set if the problem is that no main box supplies the rows that are missing here.",
        ),
        verified: verification
          .extend({ at: time })
          .exactOptional()
          .describe("The result and time of the ledger's last verification. Absent before the first."),
        repair: z
          .enum(["awaited", "impossible", "done"])
          .exactOptional()
          .describe("The progress of repairing a damaged ledger from the other boxes."),
      })
      .describe("The ledger. `behind` counts the rows that are not written to it yet."),
    spool: z
      .object({ jobs: z.int(), bytes: z.int(), most: z.int(), free: z.int() })
      .describe("The stored documents. `most` is their limit and `free` the room on the disk, in bytes."),
    jobs: z
      .object({ held: z.int(), unclaimed: z.int(), printing: z.int(), orders: z.int() })
      .describe("Job counts. `orders` counts the print room's orders that wait to be priced or printed."),
    users: z.int(),
    shutOut: z
      .array(z.object({ name: z.string(), why: z.enum(shutOutReasons) }))
      .exactOptional()
      .describe(
        "The boxes, this one included, that the cluster does not let back in. Absent if there are none.",
      ),
    printers: z.array(z.object({ name: z.string(), state: z.string(), reasons: z.array(z.string()) })),
    devices: z.array(z.object({ name: z.string(), kind: z.string(), state: z.string() })),
    engines: z.array(z.string()).describe("The available programs for inspecting documents, best first."),
    selfTest: z
      .enum(["running", "passed", "failed"])
      .exactOptional()
      .describe(
        "The state of the self-test, in which the box inspects and converts a test page. Present only while a newly installed update is on trial, that is, being checked before it is kept or rolled back.",
      ),
    memoryBytes: z.int(),
    freeMemoryBytes: z
      .int()
      .describe("The free memory of the machine, or what is left under its container's limit."),
    loop: z
      .object({ longestMs: z.int(), long: z.int(), totalMs: z.int() })
      .describe("Stalls of the box's main thread since its start. `long` counts those over 50 ms."),
    zone: z.string(),
    clock: clockView,
  })
  .meta({ id: "Status" });
export type StatusView = z.output<typeof statusView>;

/** Takes any text, because a box also shows what the boxes of another release find. */
export const findingCode = z.string() as z.ZodType<ReportedCode>;

export const finding = z
  .object({
    level: z.enum(["needs", "advice"]),
    code: findingCode,
    subject: z.string().exactOptional(),
    sentence: z.string(),
    remedy: z.string(),
    command: z
      .string()
      .exactOptional()
      .describe("A shell command that fixes the problem when run on the box."),
    boxes: z
      .array(z.string())
      .exactOptional()
      .describe("In a cluster, the ids of the boxes that found it. Absent if it concerns the whole site."),
  })
  .describe(
    "A problem that the box found. The level `needs` means that someone must act. The level `advice` means that the box works, but something could be improved.",
  )
  .meta({ id: "Finding" });
export type FindingView = z.output<typeof finding>;

export const boxRoutes = defineRoutes("box", {
  "GET /api/v1/status": {
    summary: { en: "The box's status", fr: "L'état du boîtier" },
    permission: "console.open",
    answer: statusView,
  },
  "GET /api/v1/findings": {
    summary: { en: "Detected problems and their remedies", fr: "Les problèmes détectés et leurs solutions" },
    permission: "box.see",
    answer: z.object({ findings: z.array(finding) }),
  },
  "DELETE /api/v1/dangling-names": {
    summary: {
      en: "Take the names of removed things out of the settings that still have them",
      fr: "Retirer des réglages les noms d'éléments supprimés qui y restent",
    },
    permission: "settings.change",
    ...usualSafeguards,
    answer: z.object({ dropped: z.number().int() }),
  },
});
