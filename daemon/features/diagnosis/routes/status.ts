// API routes for the box's status and the list of its problems.
import { z } from "zod";
import { shutOutReasons } from "#domain/boxes/offline-status.ts";
import { verification } from "#features/credit/routes.ts";
import { clockView } from "#features/network/routes.ts";
import { defineRoutes } from "#http/route.ts";
import { time } from "#http/schemas/shapes.ts";

export const statusView = z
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
      breaches: z.array(z.string()),
    }),
    books: z.object({
      rows: z.int(),
      behind: z.int(),
      problem: z.string().exactOptional(),
      /** Set if the problem is that no main box supplies the rows that are missing here. */
      lacksRows: z.literal(true).exactOptional(),
      verified: verification.extend({ at: time }).exactOptional(),
      /** How far a damaged ledger is mended from the other boxes. */
      repair: z.enum(["awaited", "impossible", "done"]).exactOptional(),
    }),
    spool: z.object({ jobs: z.int(), bytes: z.int(), most: z.int(), free: z.int() }),
    /** Job counts. `orders` counts the print room's orders that wait to be priced or printed. */
    jobs: z.object({ held: z.int(), unclaimed: z.int(), printing: z.int(), orders: z.int() }),
    users: z.int(),
    /** The boxes, this one included, that the cluster does not let back in. Absent if there are none. */
    shutOut: z.array(z.object({ name: z.string(), why: z.enum(shutOutReasons) })).exactOptional(),
    printers: z.array(z.object({ name: z.string(), state: z.string(), reasons: z.array(z.string()) })),
    devices: z.array(z.object({ name: z.string(), kind: z.string(), state: z.string() })),
    engines: z.array(z.string()),
    /**
     * The state of the self-test, in which the box inspects and converts a test page. Present only while a
     * newly installed update is on trial, that is, being checked before it is kept or rolled back.
     */
    selfTest: z.enum(["running", "passed", "failed"]).exactOptional(),
    memoryBytes: z.int(),
    /** The free memory of the machine, or what is left under its container's limit. */
    freeMemoryBytes: z.int(),
    loop: z.object({ longestMs: z.int(), long: z.int(), totalMs: z.int() }),
    zone: z.string(),
    clock: clockView,
  })
  .meta({ id: "Status" });
export type StatusView = z.output<typeof statusView>;

/**
 * A problem that the box found. The level `needs` means that someone must act. The level `advice` means that
 * the box works, but something could be improved.
 */
export const finding = z
  .object({
    level: z.enum(["needs", "advice"]),
    code: z.string(),
    subject: z.string().exactOptional(),
    sentence: z.string(),
    remedy: z.string(),
    /** A shell command that fixes the problem when run on the box. */
    command: z.string().exactOptional(),
    /** In a cluster, the ids of the boxes that found it. Absent if it concerns the whole site. */
    boxes: z.array(z.string()).exactOptional(),
  })
  .meta({ id: "Finding" });
export type FindingView = z.output<typeof finding>;

export const boxRoutes = defineRoutes("box", {
  "GET /api/v1/status": {
    summary: { en: "The box's status", fr: "L'état du boîtier" },
    who: "operator",
    permission: "console.open",
    answer: statusView,
  },
  "GET /api/v1/findings": {
    summary: { en: "Detected problems and their remedies", fr: "Les problèmes détectés et leurs solutions" },
    who: "operator",
    permission: "box.see",
    answer: z.object({ findings: z.array(finding) }),
  },
});
