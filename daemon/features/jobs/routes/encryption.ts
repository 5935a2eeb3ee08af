// API route that tells who still prints without TLS.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { time } from "#http/schemas/shapes.ts";

const plainPrinting = z
  .object({
    /** Whether IPP is answered without TLS: the setting `listen.plainIpp`. */
    open: z.boolean(),
    /** Whether this box takes jobs over TLS. */
    tls: z.boolean(),
    /** The time from which the list is complete. */
    since: time,
    /** One entry for each computer, user and protocol, the latest first. */
    senders: z.array(
      z.object({
        address: z.string(),
        /** Absent if the jobs had no owner. */
        user: z.object({ login: z.string(), name: z.string() }).exactOptional(),
        /** "ipp", "lpd" or "socket". */
        protocol: z.string(),
        /** The queue of the last job. */
        queue: z.string(),
        jobs: z.int(),
        lastAt: time,
      }),
    ),
  })
  .meta({ id: "PlainPrinting" });
export type PlainPrintingView = z.output<typeof plainPrinting>;

export const encryptionRoutes = defineRoutes("jobs", {
  "GET /api/v1/plain-printing": {
    summary: {
      en: "Who sent jobs to this box without encryption lately",
      fr: "Qui a récemment envoyé des impressions à ce boîtier sans chiffrement",
    },
    who: "operator",
    permission: "jobs.see",
    answer: plainPrinting,
  },
});
